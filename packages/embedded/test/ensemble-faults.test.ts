/** The table of faults in docs/testing/in-your-tests.md. No step sleeps, or polls for a state. */
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LogStorage } from '@quorate/log';
import { FileDisk } from '@quorate/system';
import { virtualEnsemble } from '@quorate/testkit';
import { Client, CreateMode, Ensemble, type EnsembleMedium, realClock, type Sid } from 'quorate';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openPlace, parseWhere } from '../src/internal.js';

interface Setting {
  readonly ensemble: Ensemble;
  wipe(sid: Sid): void;
}

interface Scene extends Setting {
  readonly leader: Sid;
  readonly follower: Sid;
  /** The other follower. */
  readonly third: Sid;
}

/** Returns a client, and the end of its ephemeral znode as another client sees it. */
async function witnessed(ensemble: Ensemble): Promise<{ client: Client; gone: Promise<unknown> }> {
  const [client, witness] = [await ensemble.connect({ sessionTimeoutMs: 2_000 }), await ensemble.connect()];
  const events = new EventEmitter();
  await client.create('/alive', '', { mode: CreateMode.EPHEMERAL });
  await witness.sync();
  await witness.getData('/alive', { watch: ({ type }) => events.emit(type) });
  return { client, gone: once(events, 'NODE_DELETED') };
}

/** Each step causes a fault, and ends it. */
const STEPS: Record<string, (scene: Scene) => Promise<unknown>> = {
  async 'a follower crashes'({ ensemble, leader, follower }) {
    const { connectionSignal } = await ensemble.connect({ server: follower });
    ensemble.crash(follower);
    await (await ensemble.connect()).sync();
    expect([connectionSignal.aborted, ensemble.leader]).toEqual([true, leader]);
    ensemble.restart(follower);
    await ensemble.ready({ server: follower });
  },
  async 'a disk is lost'({ ensemble, follower, wipe }) {
    ensemble.crash(follower);
    wipe(follower);
    ensemble.restart(follower);
    await ensemble.ready({ server: follower });
  },
  async 'the leader crashes'({ ensemble, leader }) {
    ensemble.crash();
    expect(await ensemble.ready({ leaderNot: leader })).not.toBe(leader);
    ensemble.restart(leader);
    await ensemble.ready({ server: leader });
  },
  async 'the leader is cut off'({ ensemble, leader, follower, third }) {
    ensemble.partition([follower, third]);
    expect(await ensemble.ready({ leaderNot: leader })).not.toBe(leader);
    ensemble.heal();
    await ensemble.ready({ server: leader });
  },
  async 'a follower is cut off'({ ensemble, leader, follower, third }) {
    const stopped = once((await ensemble.connect({ server: follower })).connectionSignal, 'abort');
    ensemble.partition([leader, third]);
    expect(await ensemble.ready({ leaderNot: follower })).toBe(leader);
    await stopped;
    expect(ensemble.servers.find(({ sid }) => sid === follower)?.serving).toBe(false);
    ensemble.heal();
    await ensemble.ready({ server: follower });
  },
  async 'the leader hands over'({ ensemble, follower }) {
    expect(await ensemble.handOver({ to: follower })).toBe(follower);
  },
  async 'a session expires'({ ensemble }) {
    const { client, gone } = await witnessed(ensemble);
    ensemble.expireSession(client);
    await Promise.all([once(client.leaseSignal, 'abort'), gone]);
  },
  async 'a client is cut off'({ ensemble }) {
    const { client, gone } = await witnessed(ensemble);
    ensemble.cutOff(client);
    await Promise.all([once(client.leaseSignal, 'abort'), gone]);
    ensemble.heal();
  },
  async "the leader's disk hangs"({ ensemble, leader, follower }) {
    const client = await ensemble.connect({ server: follower });
    ensemble.stallDisk();
    await client.setData('/', '');
    await ensemble.ready({ leaderNot: leader });
    ensemble.healDisk(leader);
    await ensemble.ready({ server: leader });
  },
  async 'the leader is replaced'({ ensemble, leader }) {
    await ensemble.add();
    await ensemble.remove(leader);
    expect(await ensemble.ready({ leaderNot: leader })).not.toBe(leader);
  },
};

async function play(setting: Setting, names: readonly string[], isReversed = false): Promise<void> {
  const { ensemble } = setting;
  const expectWhole = (moment: string): void =>
    expect(ensemble.servers, moment).toMatchObject(Array(3).fill({ serving: true, votes: true, leader: ensemble.leader }));
  onTestFinished(() => ensemble.close());
  expectWhole('after the start');
  await (await ensemble.connect()).create('/kept');
  for (const name of names) {
    const leader = ensemble.leader as Sid;
    const followers = ensemble.config.voters.filter((sid) => sid !== leader);
    const [follower, third] = (isReversed ? followers.reverse() : followers) as [Sid, Sid];
    await STEPS[name]?.({ ...setting, leader, follower, third });
    expectWhole(`after ${name}`);
  }
  expect(await (await ensemble.connect()).exists('/kept')).toBeDefined();
}

const inMemory = (ensemble: Ensemble): Setting => ({ ensemble, wipe: (sid) => ensemble.wipe(sid) });

/** Times with which a busy computer causes no fault of its own. */
const TIMES = { tickTimeMs: 200, syncLimit: 20 };

async function onFiles(): Promise<Setting> {
  const root = mkdtempSync(join(tmpdir(), 'quorate-faults-'));
  const disks: FileDisk[] = [];
  const newDirectory = (): string => mkdtempSync(join(root, 'store-'));
  const directories = new Map([1, 2, 3, 4].map((sid) => [sid, newDirectory()]));
  onTestFinished(async () => {
    await Promise.all(disks.map(({ released }) => released));
    rmSync(root, { recursive: true, maxRetries: 5 });
  });
  const storage = (sid: Sid): LogStorage => {
    const disk = FileDisk.open(directories.get(sid) as string);
    disks.push(disk);
    return new LogStorage({ disk, clock: realClock, segmentBytes: 65_536 });
  };
  for (const store of [1, 2, 3].map(storage)) {
    await new Promise((done) => store.format({ ensembleId: 'test' }, done));
    store.close();
  }
  return { ensemble: await Ensemble.start({ ...TIMES, storage }), wipe: (sid) => directories.set(sid, newDirectory()) };
}

function bus(later: (task: () => void) => unknown = setImmediate): EnsembleMedium {
  const events = new EventEmitter();
  return {
    send: (address, packet) => void later(() => events.emit(address, packet)),
    listen(address, onPacket) {
      events.on(address, onPacket);
      return () => events.off(address, onPacket);
    },
  };
}

const NAMES = Object.keys(STEPS);

test.each<[string, () => Promise<Setting>]>([
  ['in memory', async () => inMemory(await Ensemble.start(TIMES))],
  ['on files', onFiles],
  ['on a medium', async () => inMemory(await Ensemble.start({ ...TIMES, medium: bus() }))],
])('all faults in a row, %s', async (_, open) => play(await open(), NAMES), 120_000);

test('sessions that begin in an outage of an ensemble on a medium wait longer than a failover', async () => {
  await using ensemble = await virtualEnsemble({ tickTimeMs: 200, medium: bus(queueMicrotask) });
  const { clock } = ensemble;
  const place = await openPlace(parseWhere(ensemble), {});
  for (const sid of [1, 2]) ensemble.crash(sid);
  clock.setTimer(6_000, () => ensemble.restart(1));
  const clients = await ensemble.settle(Promise.all([place.connect({}), Client.connect({ connector: ensemble.connector(), clock })]));
  expect(clients.map(({ state }) => state)).toEqual(['CONNECTED', 'CONNECTED']);
});

describe.each([0, 3])('in virtual time, with flushes of %d ms at server 1', (flushMs) => {
  test.each(NAMES)('each fault can follow at once after %s', async (first) => {
    for (const second of NAMES)
      for (const isReversed of [false, true]) {
        const ensemble = await virtualEnsemble();
        if (flushMs > 0) ensemble.stallDisk(1, { flushMs });
        await ensemble.settle(play(inMemory(ensemble), [first, second], isReversed));
      }
  });
});
