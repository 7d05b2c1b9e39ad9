/** Callers that hold no state, on one server in virtual time. */
import { Client, CreateMode, Ensemble, SeededRandom, VirtualClock } from 'quorate';
import { describe, expect, test } from 'vitest';
import { pack } from '../src/core/values/tokens.js';
import { ZnodeLayout } from '../src/core/znode-layout.js';
import { defineMachine, type OpenMachineOptions, openCaller, openMachine, openZnodeReplica, type ZnodeCaller } from '../src/internal.js';
import { TappedConnector } from './support/tapped-connector.js';
import { settled } from './support/virtual-time.js';

const list = defineMachine({
  name: 'list',
  initial: (): unknown[] => [],
  commands: {
    push: (items, item: unknown) => items.push(item),
    clear: (items) => void items.splice(0),
    text: (_, length: number) => 'x'.repeat(length),
    fail() {
      throw new RangeError('no');
    },
    watch: (_, item: string, { monitor }) => monitor('push', item),
  },
});

const queries = { at: (items: unknown[], at: number) => items[at] };
const ANSWER = /^setData \/m\/callers/;
const layout = new ZnodeLayout('/m');

const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);
const never = (): Promise<void> => new Promise(() => {});

async function openWorld(clock: VirtualClock) {
  const random = new SeededRandom(1);
  const ensemble = await Ensemble.start({ servers: 1, clock, random, tickTimeMs: 2_000, enforceQuota: true });
  const admin = await ensemble.connect();
  const logger = { info() {}, warn() {}, error() {} };
  const connect = async () => {
    const tap = new TappedConnector(ensemble.connector());
    return { tap, client: await Client.connect({ connector: tap, clock, random, logger, sessionTimeoutMs: 40_000 }) };
  };
  return {
    ...{ ensemble, admin, clock },
    sleep: (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve)),
    children: async (path: string) => (await admin.getChildren(path)).children,
    head: () => admin.getData(layout.head).then(({ data, stat }) => layout.decodeHead(data, stat)),
    async hold(options: OpenMachineOptions = {}) {
      const { tap, client } = await connect();
      const { replica } = await openZnodeReplica(client, { path: '/m', machine: list, options, queries });
      return Object.assign(replica, { tap, client });
    },
    async call(options: Parameters<typeof openCaller>[3] = {}) {
      const { tap, client } = await connect();
      const caller = await openCaller(client, '/m', list, options);
      return Object.assign(caller, { tap, client, inner: caller as unknown as ZnodeCaller<unknown, unknown> });
    },
  };
}

function inWorld(body: (world: Awaited<ReturnType<typeof openWorld>>) => Promise<void>): () => Promise<void> {
  return async () => {
    const clock = new VirtualClock();
    const world = await settled(clock, openWorld(clock));
    await settled(clock, body(world), 3_600_000).finally(() => world.ensemble.close());
  };
}

describe('beside a replica, a caller', () => {
  test(
    'gets results and errors, reads no entry, and costs two writes for a batch',
    inWorld(async ({ hold, call }) => {
      const replicas = [await hold(), await hold()];
      const caller = await call();
      for (const { tap } of [caller, ...replicas]) tap.requests.length = 0;
      expect(await Promise.all(upTo(50).map((item) => caller.submit('push', item)))).toEqual(upTo(50));
      expect(caller.tap.requests).toEqual([expect.stringContaining('create /m/log/'), expect.stringMatching(/^getData \/m\/callers/)]);
      expect(replicas.map(({ tap }) => tap.count(ANSWER)).sort()).toEqual([0, 1]);
      await expect(caller.submit('fail')).rejects.toMatchObject({ code: 'COMMAND_FAILED', cause: { name: 'RangeError' } });
      expect([await caller.submit('push', 0, { id: 'a' }), await replicas[0]?.submit('push', 0, { id: 'a' })]).toEqual([51, 51]);
    }),
  );

  test(
    'gets large results in several answers, and an error for one that fits into none',
    inWorld(async ({ hold, call }) => {
      await hold();
      const caller = await call();
      const lengths = [600_000, 890_000, 900_001, 1].map((length) =>
        caller.submit('text', length).then(
          (text) => text.length,
          ({ code }) => code,
        ),
      );
      expect(await Promise.all(lengths)).toEqual([600_000, 890_000, 'BAD_VALUE', 1]);
    }),
  );

  test(
    'keeps its own limits, and the limit of the replica on the state',
    inWorld(async ({ hold, call, sleep }) => {
      const replica = await hold({ stateBytesMax: 5_000 });
      const caller = await call({ callsMax: 1 });
      const first = caller.submit('push', 'x'.repeat(9_000));
      await expect(caller.submit('clear')).rejects.toMatchObject({ code: 'BUSY' });
      await first.then(() => sleep(3_000));
      await caller.submit('text', 1, { shrinks: true });
      await expect(caller.submit('push', 1)).rejects.toMatchObject({ code: 'STATE_TOO_LARGE', mayHaveBeenApplied: false });
      await replica.submit('clear', undefined, { shrinks: true }).then(() => sleep(3_000));
      await caller.submit('text', 1).catch(() => sleep(100));
      expect(await caller.submit('push', 1)).toBe(1);
    }),
  );

  test(
    'says what a call has waited for',
    inWorld(async ({ hold, call }) => {
      await hold();
      const caller = await call({ timeoutMs: 5_000 });
      caller.tap.isAway = true;
      caller.tap.cut();
      const message = expect.stringContaining('no server can be reached');
      await expect(caller.submit('push', 1)).rejects.toMatchObject({ code: 'TIMEOUT', message, mayHaveBeenApplied: false });
    }),
  );

  test(
    'leaves no znode and no session behind',
    inWorld(async ({ hold, call, children }) => {
      const replica = await hold();
      const caller = await call();
      await caller.submit('watch', 'gone');
      await caller.close();
      await replica.submit('push', 'next');
      expect([await replica.read((items) => items), await children(layout.callers)]).toEqual([['gone', 'next'], []]);
      await expect(caller.submit('clear')).rejects.toMatchObject({ code: 'CLOSED' });
    }),
  );

  test(
    'writes nothing while idle, and goes on after the log has forgotten it',
    inWorld(async ({ hold, call, sleep }) => {
      const first = await hold({ segmentBytes: 1 });
      const caller = await call();
      caller.tap.requests.length = 0;
      await sleep(700_000);
      for (let round = 0; round < 10; round++) await first.submit('clear').then(() => sleep(500));
      await hold().then(() => first.close());
      expect([caller.tap.count(/create/), await caller.submit('push', 1), caller.isReplica]).toEqual([0, 1, false]);
    }),
  );

  test(
    'keeps many waiting queries when a replica that has never seen them takes over',
    inWorld(async ({ hold, call }) => {
      const first = await hold({ segmentBytes: 1 });
      const caller = await call();
      const answers = Promise.all(upTo(500).map((item) => caller.inner.ask({ name: 'at', args: item - 1, waits: true }, undefined)));
      for (let round = 0; round < 10; round++) await first.submit('clear');
      const second = await hold();
      await first.close();
      await Promise.all(upTo(500).map((item) => second.submit('push', item)));
      expect(await answers).toEqual(upTo(500));
    }),
  );

  test(
    'appends nothing to a segment that has ended meanwhile',
    inWorld(async ({ hold, call, head, sleep }) => {
      const [replica, caller] = [await hold({ segmentBytes: 2_000 }), await call()];
      void caller.tap.before(/create \/m\/log/, async () => {
        for (const { generation } = await head(); (await head()).generation === generation; await sleep(1)) await replica.submit('clear');
      });
      expect([await caller.submit('push', 1), await (await hold()).read((items) => items)]).toEqual([1, [1]]);
    }),
  );

  test(
    'goes on if its znode is overwritten or deleted, or an entry has a bad request',
    inWorld(async ({ hold, call, admin, children, head }) => {
      await hold();
      const caller = await call();
      const path = `${layout.callers}/${await children(layout.callers)}`;
      const { id, generation } = await head();
      for (const request of [7, [], ['a/../b', 1, 1, '*', [[1, null, null]], []]])
        await admin.create(layout.nextEntry(id, generation), pack([1, 0, 0, 0, request]), { mode: CreateMode.PERSISTENT_SEQUENTIAL });
      await admin.setData(path, 'nonsense');
      expect(await caller.submit('push', 1)).toBe(1);
      await admin.delete(path);
      expect([await caller.submit('push', 2), caller.isReplica]).toEqual([2, false]);
    }),
  );
});

describe('if the answering replica', () => {
  test(
    'stands still, another answers from then on',
    inWorld(async ({ hold, call }) => {
      const frozen = await hold();
      const caller = await call({ timeoutMs: 1_500 });
      await hold();
      void frozen.tap.before(ANSWER, never);
      expect([await caller.submit('push', 1), await caller.submit('push', 2, { timeoutMs: 1 }), caller.isReplica]).toEqual([1, 2, false]);
    }),
  );

  test(
    'is the only one and stands still, one caller becomes a replica',
    inWorld(async ({ hold, call, children, sleep }) => {
      const frozen = await hold();
      const callers = await Promise.all(upTo(4).map(() => call({ timeoutMs: 5_000 })));
      void frozen.tap.before(ANSWER, never);
      expect((await Promise.all(callers.map((caller) => caller.submit('push', 0)))).sort()).toEqual(upTo(4));
      await sleep(5_000);
      expect(callers.filter(({ isReplica }) => isReplica)).toHaveLength(1);
      expect(await children('/m')).not.toContain('stand-in');
    }),
  );

  test(
    'answers every call, but late, the caller becomes a replica',
    inWorld(async ({ hold, call, sleep }) => {
      const [slow, caller] = [await hold(), await call()];
      for (const item of upTo(10)) {
        void slow.tap.before(ANSWER, () => sleep(300));
        expect(await caller.submit('push', item)).toBe(item);
      }
      expect(caller.isReplica).toBe(true);
    }),
  );

  test(
    'is only slow, a caller that cannot hold the state waits for it',
    inWorld(async ({ hold, admin, sleep, children }) => {
      const slow = await hold();
      const caller = await openCaller(admin, '/m', { ...list, initial: (): unknown[] => [Symbol()] });
      void slow.tap.before(ANSWER, () => sleep(9_000));
      expect(await caller.submit('push', 1)).toBe(1);
      expect(await children('/m')).not.toContain('stand-in');
      await slow.close();
      expect(await caller.ended).toMatchObject({ code: 'BAD_VALUE' });
    }),
  );

  test(
    'closes, or there is no machine yet, one caller becomes a replica without any call',
    inWorld(async ({ call, sleep }) => {
      let callers = await Promise.all(upTo(3).map(() => call()));
      for (const left of [2, 1, 0]) {
        await sleep(1_000);
        const standIn = callers.find(({ isReplica }) => isReplica);
        callers = callers.filter(({ isReplica }) => !isReplica);
        expect(callers).toHaveLength(left);
        await standIn?.close();
      }
    }),
  );
});

test(
  'the name of a replica ends in .a, without which the callers of release 0.10.0 would pass it by',
  inWorld(async ({ hold, admin }) => {
    await hold();
    expect((await admin.getChildren(layout.replicas)).children).toEqual([expect.stringMatching(/\.a$/)]);
  }),
);

test(
  'a caller that becomes a replica keeps the order of its calls',
  inWorld(async ({ hold, call, sleep }) => {
    const slow = await hold();
    const caller = await call();
    void slow.tap.before(ANSWER, never);
    const results: Promise<number>[] = [];
    for (const item of upTo(30)) {
      results.push(caller.submit('push', item));
      if (item === 5) caller.inner.becomeReplica();
      await sleep(item % 10);
    }
    expect([await Promise.all(results), caller.isReplica]).toEqual([upTo(30), true]);
  }),
);

describe('a caller stops', () => {
  test(
    'at a hard quota, but only if the replicas can make no room',
    inWorld(async ({ hold, call, admin }) => {
      await hold();
      await admin.create('/zookeeper/quota/m/zookeeper_limits', 'byteHardLimit=100000', { parents: true });
      await admin.create('/zookeeper/quota/m/zookeeper_stats', 'count=0,bytes=0');
      const caller = await call();
      for (let round = 0; round < 10; round++) await Promise.all([caller.submit('push', 'x'.repeat(30_000)), caller.submit('clear')]);
      const message = expect.stringContaining('a hard quota is used up');
      await expect(caller.submit('push', 'x'.repeat(200_000))).rejects.toMatchObject({ code: 'FAILED', message });
    }),
  );

  test(
    'at another machine',
    inWorld(async ({ hold, admin }) => {
      await hold();
      await expect(openCaller(admin, '/m', { ...list, name: 'other' })).rejects.toMatchObject({ code: 'WRONG_MACHINE' });
    }),
  );

  test(
    'once a version has begun that it lacks, while a newer caller goes on',
    inWorld(async ({ hold, call, admin, sleep }) => {
      const next = { ...list, version: 2, previous: list };
      const old = await hold();
      const [caller, newer] = [await call(), await openCaller(admin, '/m', next)];
      await newer.submit('push', 1);
      await openMachine(admin, '/m', next);
      await old.close().then(() => sleep(1_000));
      await expect(caller.submit('push', 0)).rejects.toMatchObject({ code: 'WRONG_VERSION', mayHaveBeenApplied: false });
      expect([await newer.submit('push', 2), newer.isReplica]).toEqual([2, false]);
    }),
  );

  test(
    'if its machine is deleted, or its only session ends',
    inWorld(async ({ hold, call, admin, ensemble }) => {
      await hold();
      const [expired, orphan] = [await call(), await call()];
      ensemble.expireSession(expired.client);
      expect(await expired.ended).toMatchObject({ code: 'FAILED', cause: { code: 'SESSION_EXPIRED' } });
      await admin.delete(layout.head);
      expect(await orphan.ended).toMatchObject({ code: 'FAILED', message: expect.stringContaining('/m/head is missing') });
    }),
  );
});

test(
  'with standIn: false, a caller becomes no replica, and its timeout says why',
  inWorld(async ({ hold, call }) => {
    const options = { standIn: false, timeoutMs: 5_000 };
    const timeout = { code: 'TIMEOUT', message: expect.stringContaining('remove the option standIn') };
    await expect(call(options)).rejects.toMatchObject(timeout);
    const replica = await hold();
    const caller = await call(options);
    await replica.close();
    await expect(caller.submit('text', 1)).rejects.toMatchObject(timeout);
    await hold();
    expect(await caller.submit('push', 1)).toBe(1);
    expect(caller.isReplica).toBe(false);
  }),
);
