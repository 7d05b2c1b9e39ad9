/** The bank under transfers, while its processes and disks fail. */
import { setTimeout as pause } from 'node:timers/promises';
import type { ServerProcess } from '../../harness/server-process.ts';
import { Branches, type Setting } from './branches.ts';
import { Customers } from './customers.ts';

type Fault = (branches: Branches, customers: Customers) => Promise<void>;

const FAULTS: Readonly<Record<string, Fault>> = {
  async 'the leader is killed'(branches, customers) {
    const leader = await branches.leader();
    await branches.kill(leader);
    await customers.progress([...branches.running.keys()]);
    await branches.start(leader);
  },
  async 'the leader is frozen'(branches, customers) {
    const leader = await branches.leader();
    branches.at(leader).freeze();
    await customers.progress(branches.sids.filter((sid) => sid !== leader));
    branches.at(leader).thaw();
    await branches.at(leader).call('ready');
  },
  async 'a disk is wiped'(branches) {
    const leader = await branches.leader();
    await branches.kill(leader);
    branches.wipe(leader);
    await branches.start(leader);
  },
  async 'a member is replaced'(branches) {
    await branches.replace(branches.sids[0] as number);
  },
  async 'all are killed at once'(branches) {
    await Promise.all(branches.sids.map((sid) => branches.kill(sid)));
    await Promise.all(branches.sids.map((sid) => branches.start(sid)));
  },
};

/** The time for which a process is frozen, so that its session expires. */
const FROZEN_MS = 6_000;

/** Returns the faults of a bank whose processes are clients of separate servers. */
function faultsWith(servers: readonly ServerProcess[]): Readonly<Record<string, Fault>> {
  const leaderOf = async (): Promise<ServerProcess> =>
    servers[(await Promise.all(servers.map((server) => server.serving()))).indexOf('leader')] ?? leaderOf();
  return {
    async 'the leader is killed'(_branches, customers) {
      const leader = await leaderOf();
      await leader.kill();
      await customers.progress();
      await leader.start();
    },
    async 'the leader is frozen'(_branches, customers) {
      const leader = await leaderOf();
      leader.signal('SIGSTOP');
      await customers.progress().finally(() => leader.signal('SIGCONT'));
    },
    async 'a process is frozen'(branches) {
      const teller = branches.at(branches.sids[0] as number);
      teller.freeze();
      await pause(FROZEN_MS);
      teller.thaw();
    },
    'a process is replaced': (branches) => branches.replace(branches.sids[0] as number),
    async 'all processes and servers are killed at once'(branches) {
      await Promise.all([...servers.map((server) => server.kill()), ...branches.sids.map((sid) => branches.kill(sid))]);
      await Promise.all(servers.map((server) => server.start()));
      await Promise.all(branches.sids.map((sid) => branches.start(sid)));
    },
  };
}

export async function surviveFaults(setting: Setting, rounds: number): Promise<string> {
  await using branches = new Branches(setting);
  await branches.found();
  const faults = setting.servers === undefined ? FAULTS : faultsWith(setting.servers);
  using customers = new Customers(branches);
  for (let round = 1; round <= rounds; round++)
    for (const [name, fault] of Object.entries(faults)) {
      await customers.progress();
      await fault(branches, customers).catch((cause) => Promise.reject(new Error(`round ${round}: ${name}`, { cause })));
    }
  const audit = await customers.audit();
  const snapshots = await branches.at(branches.sids[0] as number).call('snapshots');
  return `${rounds * Object.keys(faults).length} faults${snapshots === undefined ? '' : `, ${snapshots} snapshots`}: ${audit}`;
}
