/** The places in which a process of the bank can have its replica. The process runs this code. */
import { basename, dirname } from 'node:path';
import type { Client } from '@quorate/client';
import { type Machine, type MachineReplica, openMachine } from '@quorate/machine';
import { connect, joinEnsemble, startMachine } from '@quorate/node';
import { until } from '../../harness/until.ts';

const SECRET = 'machines'.repeat(4);

/** A short timeout, so that the session of a frozen process expires. */
const SESSION_TIMEOUT_MS = 4_000;

/** The settings of one process. */
export interface Seat {
  readonly place: PlaceName;
  /** The number of the process. A replacement gets a new one. */
  readonly sid: number;
  readonly dataDir: string;
  /** The addresses of all processes, this one included. */
  readonly peers: Readonly<Record<number, string>>;
  /** The connect string of the separate servers, if the place has some. */
  readonly hosts: string | undefined;
}

export interface Opened<State, C> {
  readonly replica: MachineReplica<State, C>;
  /** Returns true if this process leads. */
  leads(): boolean | Promise<boolean>;
  /** Makes this process a member instead of another, which is gone. */
  replace(sid: number): Promise<unknown>;
  close(): Promise<unknown>;
  /** Returns the number of snapshots so far. Only a log in znodes has this function. */
  snapshots?(): Promise<number>;
}

type Open = <State, C>(machine: Machine<State, C>, seat: Seat) => Promise<Opened<State, C>>;

export const PLACES = {
  async zab(machine, { sid, dataDir, peers }) {
    // Small logs make the processes catch up by snapshots too.
    const replica = await startMachine(machine, { sid, dataDir, peers, secret: SECRET, snapshotEvery: 500 });
    return {
      replica,
      leads: () => replica.status.leader === sid,
      replace: (gone) => replica.changeMembers({ add: [sid], remove: [gone] }),
      close: () => replica.close(),
    };
  },
  async join(machine, { dataDir, sid, peers }) {
    const listen = peers[sid] as string;
    const options = { name: 'bank', dataDir, listen, members: Object.values(peers), secret: SECRET };
    const { member } = await joinEnsemble({ ...options, client: { sessionTimeoutMs: SESSION_TIMEOUT_MS } });
    return {
      ...(await overClients(machine, '/bank', (signal) => member.connect({ signal }))),
      leads: () => member.server?.status.mode === 'leader',
      replace: () => until('the new member votes', () => member.votes),
    };
  },
  async apache(machine, { dataDir, hosts = '' }) {
    // Several banks use the same servers, one after the other.
    const path = `/${basename(dirname(dataDir))}`;
    const opened = await overClients(machine, path, (signal) => connect(hosts, { signal, sessionTimeoutMs: SESSION_TIMEOUT_MS }));
    return { ...opened, leads: () => false, replace: async () => {} };
  },
} satisfies Record<string, Open>;

/** Opens a replica that gets a new client after the end of each session. */
async function overClients<State, C>(
  machine: Machine<State, C>,
  path: string,
  newClient: (signal: AbortSignal) => Promise<Client>,
): Promise<Omit<Opened<State, C>, 'leads' | 'replace'>> {
  let client: Client;
  const next = async ({ signal }: { readonly signal: AbortSignal }): Promise<Client> => {
    client = await newClient(signal);
    return client;
  };
  const replica = await openMachine(next, path, machine);
  return { replica, close: () => replica.close(), snapshots: async () => (await client.getData(`${path}/head`)).stat.version };
}

export type PlaceName = keyof typeof PLACES;
