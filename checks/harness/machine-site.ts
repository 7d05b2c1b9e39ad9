/** Directories, ports and files for the machines of one test. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineMachine, type Machine, type MachineMember } from '@quorate/machine';
import { type StartMachineOptions, startMachine } from '@quorate/node';
import { freePorts } from './free-ports.ts';

export const QUIET = { info() {}, warn() {}, error() {} };

export const bank = defineMachine({
  name: 'bank',
  initial: () => ({ balance: 0 }),
  commands: { deposit: (state) => ++state.balance },
});

export class MachineSite {
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-machine-'));
  readonly #started: Pick<MachineMember, 'close'>[] = [];

  path(name: string | number): string {
    return join(this.#folder, String(name));
  }

  /** Returns the options of each replica of a new group. */
  async group(...sids: number[]): Promise<StartMachineOptions[]> {
    const ports = await freePorts(sids.length);
    const peers = Object.fromEntries(sids.map((sid, at) => [sid, `127.0.0.1:${ports[at]}`]));
    return sids.map((sid, at) => ({ sid, peers, dataDir: this.path(`${sid}-${ports[at]}`), logger: QUIET }));
  }

  async start<State, C>(machine: Machine<State, C>, options: StartMachineOptions): Promise<MachineMember<State, C>> {
    const member = await startMachine(machine, options);
    this.#started.push(member);
    return member;
  }

  /** Starts the only replica of a new group, and returns it with its options. */
  async alone<State, C>(machine: Machine<State, C>, more: Partial<StartMachineOptions> = {}) {
    const options = { ...((await this.group(1))[0] as StartMachineOptions), ...more };
    return { options, replica: await this.start(machine, options) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#started.map((member) => member.close()));
    rmSync(this.#folder, { recursive: true });
  }
}
