/**
 * A real `ClientMachine` that tries to resume another client's session. With a wrong password it
 * must be refused, without any effect on the session. With the right password it holds the session,
 * like a second process of the owner, until the owner takes it back.
 */
import { ClientMachine, type SessionIdentity } from '@quorate/client/internal';
import type { Random, VirtualClock } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import type { Knobs } from '../world/knobs.js';
import { between, chance, millis } from '../world/random-streams.js';
import { SimProcess } from '../world/sim-process.js';
import type { ClientEnd, ClientWire } from './client-wire.js';

export interface StrangerOptions {
  /** The stranger's client number. */
  readonly id: number;
  readonly knobs: Knobs;
  readonly clock: VirtualClock;
  readonly random: Random;
  readonly wire: ClientWire;
}

export class Stranger {
  readonly #options: StrangerOptions;
  #machine: ClientMachine | undefined;
  #process: SimProcess | undefined;
  readonly #ends = new Set<ClientEnd>();

  constructor(options: StrangerOptions) {
    this.#options = options;
  }

  /** Tries to resume the session at one of the servers. Does nothing during an earlier visit. */
  visit(session: SessionIdentity, knowsPassword: boolean, sids: readonly Sid[]): void {
    if (this.#machine !== undefined) return;
    const { id, knobs, clock, random, wire } = this.#options;
    const process = new SimProcess(clock);
    this.#process = process;
    this.#machine = new ClientMachine({
      connector: wire.connector({ client: id, isForeign: true, process, sids, ends: this.#ends }),
      clock: process,
      random,
      sessionTimeoutMs: knobs.sessionTimeoutTicks * knobs.tickTimeMs,
      canBeReadOnly: knobs.readOnlyMode,
      session: { id: session.id, password: knowsPassword ? session.password : spoilt(random, session.password) },
      onState: (state) => {
        if (state === 'CONNECTED') clock.setTimer(millis(random, 0, 500), () => this.leave());
        else if (state !== 'CONNECTING') process.defer(() => this.leave());
      },
    });
    this.#machine.start();
  }

  /** Disconnects without closing the session. */
  leave(): void {
    const { random } = this.#options;
    if (chance(random, 300)) for (const end of this.#ends) end.vanish({ unsent: 0, delayMs: millis(random, 0, 2000) });
    this.#machine?.abandon();
    this.#process?.end();
    this.#machine = undefined;
    this.#process = undefined;
    this.#ends.clear();
  }
}

/** Returns a copy of the password with one bit flipped. */
function spoilt(random: Random, password: Uint8Array): Uint8Array {
  const bytes = password.slice();
  const at = between(random, 0, bytes.length - 1);
  bytes[at] = (bytes[at] as number) ^ (1 << between(random, 0, 7));
  return bytes;
}
