/** The places in which a process of the bank can have its replica. The process runs this code. */
import type { Machine, MachineReplica } from '@quorate/machine';
import { startMachine } from '@quorate/node';

/** The settings of one process. */
export interface Seat {
  readonly place: PlaceName;
  /** The number of the process. A replacement gets a new one. */
  readonly sid: number;
  readonly dataDir: string;
  /** The addresses of all processes, this one included. */
  readonly peers: Readonly<Record<number, string>>;
}

export interface Opened<State, C> {
  readonly replica: MachineReplica<State, C>;
  /** Returns true if this process leads. */
  leads(): boolean | Promise<boolean>;
  /** Makes this process a member instead of another, which is gone. */
  replace(sid: number): Promise<unknown>;
  close(): Promise<unknown>;
}

type Open = <State, C>(machine: Machine<State, C>, seat: Seat) => Promise<Opened<State, C>>;

export const PLACES = {
  async zab(machine, { sid, dataDir, peers }) {
    // Small logs make the processes catch up by snapshots too.
    const replica = await startMachine(machine, { sid, dataDir, peers, secret: 'machines'.repeat(4), snapshotEvery: 500 });
    return {
      replica,
      leads: () => replica.status.leader === sid,
      replace: (gone) => replica.changeMembers({ add: [sid], remove: [gone] }),
      close: () => replica.close(),
    };
  },
} satisfies Record<string, Open>;

export type PlaceName = keyof typeof PLACES;
