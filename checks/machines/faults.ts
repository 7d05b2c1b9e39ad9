/** The bank under transfers, while its processes and disks fail. */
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

export async function surviveFaults(setting: Setting, rounds: number): Promise<string> {
  await using branches = new Branches(setting);
  await branches.found();
  using customers = new Customers(branches);
  for (let round = 1; round <= rounds; round++)
    for (const [name, fault] of Object.entries(FAULTS)) {
      await customers.progress();
      await fault(branches, customers).catch((cause) => Promise.reject(new Error(`round ${round}: ${name}`, { cause })));
    }
  return `${rounds * Object.keys(FAULTS).length} faults: ${await customers.audit()}`;
}
