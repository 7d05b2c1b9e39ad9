import type { Presence } from '@quorate/server/internal';
import { hasQuorum } from '@quorate/zab';
import * as fc from 'fast-check';
import { CreateMode, formatSessionId, type Zxid } from 'quorate';
import { expect, test } from 'vitest';
import type { Health } from '../src/answers/health.js';
import { assess } from '../src/health/assess.js';
import { mayFail } from '../src/health/may-fail.js';
import { localProbes, type Reading, withOutlook } from '../src/health/probe.js';
import { parseSrvr } from '../src/health/srvr.js';
import { inVirtualTime } from './support/virtual.ts';

const statesOf = ({ servers }: Pick<Health, 'servers'>): string => servers.map(({ state }) => state).join(' ');

test('mayFail is one less than the fewest failures that break the quorum', async () => {
  const voter = fc.record({ group: fc.nat(2), weight: fc.nat(3), isUp: fc.boolean() });
  const property = fc.property(fc.array(voter, { minLength: 1, maxLength: 8 }), fc.boolean(), (drawn, hasGroups) => {
    const voters = drawn.map((_, sid) => sid);
    const up = voters.filter((sid) => drawn[sid]?.isUp);
    const inGroup = (wanted: number) => drawn.flatMap(({ group, weight }, sid) => (group === wanted ? [[sid, weight] as const] : []));
    const groups = hasGroups ? [0, 1, 2].map(inGroup) : undefined;
    const config = { version: 0, voters, ...(groups && { groups: groups.map((weights) => ({ weights: new Map(weights) })) }) };
    const failures = Array.from({ length: 2 ** up.length }, (_, mask) => up.filter((_sid, bit) => mask & (1 << bit)));
    const fatal = failures.filter((failed) => !hasQuorum(config, (sid) => up.includes(sid) && !failed.includes(sid)));
    expect(mayFail({ voters, groups }, up)).toBe(Math.min(...fatal.map(({ length }) => length)) - 1);
  });
  await fc.assert(property, { numRuns: 500 });
});

test('the number follows each crash and return within two seconds, and the last state outlives the quorum', () =>
  inVirtualTime({ servers: 5 }, async ({ ensemble, monitor, pass }) => {
    const look = async (): Promise<Health> => {
      for (let polls = 0; polls < 3; polls++) await monitor.health().then(() => pass(400));
      return monitor.health();
    };
    expect(await monitor.health()).toMatchObject({ mayFail: 2, leader: ensemble.leader, warnings: [] });
    const first = ensemble.crash();
    expect(await look()).toMatchObject({ mayFail: 1, warnings: [{ text: `Server ${first} is down.` }] });
    ensemble.crash();
    const fragile = await look();
    expect(fragile.mayFail).toBe(0);
    expect(fragile.events.filter(({ type }) => type === 'leader')).toHaveLength(3);
    ensemble.crash();
    expect(await look()).toMatchObject({ mayFail: null, leader: null, lastKnown: fragile, events: fragile.events });
    for (const { sid, state } of ensemble.servers) if (state === 'DOWN') ensemble.restart(sid);
    await ensemble.ready();
    await look();
    expect(await look()).toMatchObject({ mayFail: 2, warnings: [] });
  }));

test('a server whose disk hangs does not count, and the warning names the disk', () =>
  inVirtualTime({ servers: 3 }, async ({ ensemble, monitor, pass }) => {
    const client = await ensemble.connect({ server: 2 });
    const look = async (): Promise<Health> => {
      for (let polls = 0; polls < 20; polls++) await pass(400).then(() => monitor.health());
      return monitor.health();
    };
    await monitor.health();
    ensemble.stallDisk(1);
    await client.create('/a');
    const health = await look();
    expect([health.mayFail, health.servers[0]?.state]).toEqual([0, 'lagging']);
    expect(health.warnings.at(-1)?.text).toMatch('Server 1 has a disk that is slow or hangs');
    ensemble.healDisk(1);
    expect(await look()).toMatchObject({ mayFail: 1, warnings: [] });
  }));

test('a leader that is cut off is not believed', () =>
  inVirtualTime({ servers: 3 }, async ({ ensemble, monitor, pass }) => {
    const old = ensemble.leader as number;
    await monitor.health();
    ensemble.partition(
      [old],
      [1, 2, 3].filter((sid) => sid !== old),
    );
    for (let polls = 0; polls < 10; polls++) await pass(400).then(() => monitor.health());
    expect(await monitor.health()).toMatchObject({ mayFail: 0, leader: ensemble.leader });
    expect(ensemble.leader).not.toBe(old);
  }));

test('expired sessions and new members are events, and closed sessions are not', () =>
  inVirtualTime({ servers: 3, reconfigEnabled: true }, async ({ ensemble, monitor, pass }) => {
    const [expiring, closing] = [await ensemble.connect(), await ensemble.connect()];
    await expiring.create('/mine', '', { mode: CreateMode.EPHEMERAL });
    await closing.close();
    ensemble.expireSession(expiring);
    await ensemble.reconfigure({ voters: [1, 2, 3], observers: [4] });
    await pass(2_000);
    const health = await monitor.health();
    expect(health.events.filter(({ type }) => type !== 'leader')).toMatchObject([
      { type: 'members', observers: [4] },
      { type: 'expired', session: formatSessionId(expiring.sessionId), ephemerals: 1 },
    ]);
    expect(health).toMatchObject({ mayFail: 1, servers: [{}, {}, {}, { votes: false, state: 'following', behind: 0 }] });
  }));

test('the history begins before the first look, and goes on while somebody looks', () =>
  inVirtualTime({ servers: 1 }, async ({ client, monitor, pass }) => {
    for (let second = 0; second < 60; second++) {
      await Promise.all([client.setData('/', ''), client.setData('/', '')]);
      for (let half = 0; half < 2; half++) await Promise.all([pass(500), second >= 30 && monitor.health()]);
    }
    const [server] = (await monitor.history()).servers;
    expect(server?.samples.slice(0, 5).map(({ writesPerSecond }) => Math.round(writesPerSecond))).toEqual([2, 2, 2, 2, 2]);
  }));

test('a removed server is no warning', () =>
  inVirtualTime({ servers: 4, reconfigEnabled: true }, async ({ ensemble, monitor }) => {
    await ensemble.remove(1);
    expect(await monitor.health()).toMatchObject({ mayFail: 1, warnings: [], servers: [{ sid: 2 }, { sid: 3 }, { sid: 4 }] });
  }));

test('real znodes in the place of the virtual ones are neither believed nor deleted', () =>
  inVirtualTime({ servers: 1 }, async ({ client, monitor, inspector }) => {
    for (const name of ['status', 'history', 'sessions', 'leader'])
      await client.create(`/zookeeper/quorate/${name}`, '{}', { parents: true });
    expect(await monitor.health()).toMatchObject({ mayFail: 0, leader: 1 });
    expect([await monitor.history(), await inspector.lists.coordination()]).toMatchObject([
      { servers: [{ samples: [] }] },
      { sessions: [] },
    ]);
    await expect(inspector.handOver()).rejects.toThrow('is in the way');
  }));

test('the sessions of a dashboard end when nobody looks', () =>
  inVirtualTime({ servers: 3 }, async ({ ensemble, monitor, inspector, pass }) => {
    const count = (): number => [...(ensemble.reportingServer?.sessions ?? [])].length;
    await Promise.all([monitor.health(), inspector.lists.coordination()]);
    expect(count()).toBe(5);
    await pass(31_000);
    expect(count()).toBe(1);
    expect(await monitor.health()).toMatchObject({ mayFail: 1, warnings: [] });
  }));

function serving(sid: number, report: Partial<NonNullable<Reading['report']>> = {}): Reading {
  const ensemble = { leader: 1, epoch: 1, voters: [1, 2, 3], observers: [], synchronized: [1, 2, 3], lastZxid: 1 as Zxid };
  return { sid, state: 'serving', report: { sid, ...ensemble, startedMs: 0, znodes: 3, connections: 1, events: [], ...report } };
}

const foreign = (sid: number): Reading => serving(sid, { synchronized: [], leader: sid === 1 ? 1 : undefined });
const learner = (sid: number, behind: number) => ({ sid, isSynchronized: true, behind });
const disk = (free: number, total: number) => ({ disks: { 2: { free: free * 2 ** 30, total: total * 2 ** 30 } } });

test.each<[string, Reading[], number, string, string?]>([
  ['one follower vouches for all', [serving(2)], 1, 'leading following following'],
  ['a frozen follower', [serving(1), { sid: 3, state: 'silent' }], 0, 'leading following lagging', 'Server 3 lags behind.'],
  ['a follower that only we cannot reach', [serving(1), { sid: 3, state: 'unreachable' }], 1, 'leading following following'],
  ['a slow follower', [serving(1, { learners: [learner(2, 900), learner(3, 90_000)] })], 0, 'leading following lagging', 'lags'],
  ['a follower without a vote yet', [serving(1, { synchronized: [1, 2] }), serving(3)], 0, 'leading following lagging', 'lags'],
  ['Apache, all named', [1, 2, 3].map(foreign), 1, 'leading following following'],
  ['Apache, one not named', [1, 2].map(foreign), 0, 'leading following unknown', 'is not seen from here'],
  ['Apache, one never up', [...[1, 2].map(foreign), { sid: undefined, state: 'unreachable' }], 0, 'leading following down', 'is down'],
  ['a full disk', [serving(1, disk(0.5, 10))], 1, 'leading following following', 'Server 2 has only 512 MiB'],
  ['a large disk with room', [serving(1, disk(50, 1_000))], 1, 'leading following following'],
  ['a small disk with room', [serving(1, disk(0.5, 1))], 1, 'leading following following'],
])('%s', (_, readings, spare, states, warning) => {
  const health = assess(readings, undefined);
  expect([health.mayFail, statesOf(health)]).toEqual([spare, states]);
  expect(health.warnings.map(({ text }) => text).join()).toEqual(warning === undefined ? '' : expect.stringContaining(warning));
});

/** Returns the reading of instance 2 of a service. Instance 4 has no vote. */
function instance(states: readonly Presence['state'][], report: Parameters<typeof serving>[1] = {}): Reading {
  const instances = Object.fromEntries(states.map((state, index) => [index + 1, { state, host: `shop-${index + 1}` }]));
  return { ...serving(2, { service: 'shop', observers: states.length > 3 ? [4] : [], instances, ...report }), isLocal: true };
}

const UP = ['serving', 'serving'] as const;
const TWO = { synchronized: [1, 2] };

test.each<[string, Reading, number, string, RegExp]>([
  ['a spare that only the leader sees', instance([...UP, 'serving', 'serving']), 1, 'leading following following following', /^$/],
  ['a spare that has left', instance([...UP, 'serving', 'left']), 1, 'leading following following left', /^$/],
  ['a spare that has failed', instance([...UP, 'serving', 'absent']), 1, 'leading following following down', /^shop-4 has failed.*no vote/],
  ['a stopping voter', instance([...UP, 'stopping']), 0, 'leading following stopping', /shop-3 is stopping/],
  ['a stopping leader', instance(['stopping', ...UP]), 0, 'stopping following following', /shop-1 is stopping/],
  ['a voter that has left', instance([...UP, 'left'], TWO), 0, 'leading following left', /shop-3 has left/],
  ['a voter that has failed', instance([...UP, 'absent'], TWO), 0, 'leading following down', /shop-3 has failed/],
  ['a voter that is cut off', instance([...UP, 'waiting'], TWO), 0, 'leading following looking', /shop-3 runs, but/],
])('in a service, %s', (_, reading, spare, states, warning) => {
  const health = assess([reading], undefined);
  const said = health.warnings.map(({ text, advice }) => `${text} ${advice}`).join(' ');
  expect([health.service, health.mayFail, statesOf(health), said]).toEqual(['shop', spare, states, expect.stringMatching(warning)]);
  expect(said).not.toMatch(/connect string|Start it|client port/);
});

test('a local server is down only if its process says so, and then with its reason', () => {
  const { report } = instance(['absent', 'waiting', 'absent']);
  const outlook = { service: 'shop', isRunning: true, problem: undefined, report: undefined };
  for (const state of ['silent', 'unreachable'] as const)
    expect(statesOf(assess([withOutlook({ sid: 2, state }, outlook)], report))).toBe('unknown looking unknown');
  const stopped = { ...outlook, isRunning: false, problem: 'process 7 does not answer' };
  const health = assess([withOutlook({ sid: 2, state: 'silent' }, stopped)], report);
  expect([statesOf(health), health.warnings]).toMatchObject(['unknown down unknown', [{ advice: 'Process 7 does not answer.' }]]);
});

test('a local server shows its own report, even if its sessions are at another server', () => {
  const { report } = instance(UP);
  const elsewhere: Reading = { sid: 3, state: 'serving', report: report && { ...report, sid: 3 } };
  expect(withOutlook(elsewhere, { service: 'shop', isRunning: true, problem: undefined, report })).toMatchObject({ sid: 2, report });
});

test('the open health has the states of the instances, and none of their hosts or addresses', () => {
  const { report } = instance(UP, { instances: { 3: { state: 'absent', host: 'canary', problem: 'it may be at canary' } }, ...TWO });
  const server = { sid: 2, reporter: { status: () => report } } as Parameters<typeof localProbes>[0];
  const health = assess(
    localProbes(server, true)
      .all()
      .map(({ reading }) => reading),
    undefined,
  );
  expect([statesOf(health), JSON.stringify(health)]).toEqual(['leading following down', expect.not.stringContaining('canary')]);
});

test('servers that share a host are named by their addresses', () => {
  const instances = { 1: { state: 'serving', host: 'a' }, 2: { state: 'serving', host: 'a' }, 3: { state: 'serving', host: 'b' } } as const;
  const { servers } = assess([serving(1, { instances, addresses: { 1: 'a:1', 3: 'b:1' } })], undefined);
  expect(servers.map(({ name }) => name)).toEqual(['a:1', 'Server 2', 'b']);
});

test('srvr is read as ZooKeeper writes it, and other text is no answer', () => {
  const text = 'Latency min/avg/max: 0/0.5/3\nReceived: 12\nSent: 11\nConnections: 2\nZxid: 0x200000003\nMode: leader\nNode count: 5\n';
  expect(parseSrvr(text)).toEqual({ leads: true, lastZxid: 2 * 2 ** 32 + 3, received: 12, connections: 2, znodes: 5 });
  expect(parseSrvr('This ZooKeeper instance is not currently serving requests\n')).toBe('looking');
  for (const other of ['', 'HTTP/1.1 400 Bad Request', text.replace('12', 'many')]) expect(parseSrvr(other)).toBeUndefined();
});

test.each([
  [{ tickTimeMs: 2_000, syncLimit: 5 }, undefined],
  [{ tickTimeMs: 2_000, syncLimit: 2 }, undefined],
  [{ tickTimeMs: 500, syncLimit: 5 }, undefined],
  [{ tickTimeMs: 2_000, syncLimit: 10 }, 'raise minSessionTimeout to 20000'],
  [{ tickTimeMs: 2_000, syncLimit: 10, minSessionTimeoutMs: 20_000 }, undefined],
  [{ tickTimeMs: 2_000, syncLimit: 10, servers: 2 }, undefined],
  [{ tickTimeMs: 2_000, syncLimit: 5, maxSessionTimeoutMs: 6_000 }, 'raise minSessionTimeout and maxSessionTimeout to 10000'],
])('the advice on the times %j is: %s', (times, advice) =>
  inVirtualTime({ servers: 3, ...times }, async ({ monitor }) => {
    const { warnings } = await monitor.health();
    expect(warnings.find(({ text }) => text.includes('falls silent'))?.advice).toEqual(advice && expect.stringContaining(advice));
  }),
);

test.each([
  ['its host', ['a', 'b'], 'unreachable', 'looking down'],
  ['counting', ['c', 'c'], 'looking', 'looking looking'],
  ['its address alone', ['c', 'c'], 'unreachable', 'unknown unknown'],
] as const)('a server that runs without a leader is told by %s', (_, [first, second], state, states) => {
  const members = { voters: [1, 2, 3, 4, 5], observers: [], synchronized: [3, 4, 5], addresses: { 1: first, 2: second } };
  const report = { ...members, sid: 5, leader: 5, epoch: 1, lastZxid: 0 as Zxid, startedMs: 0, znodes: 0, connections: 0, events: [] };
  const readings: Reading[] = [
    { sid: undefined, address: 'a:2181', state: 'looking' },
    { sid: undefined, address: 'b:2181', state },
    ...[3, 4, 5].map((sid): Reading => ({ sid, state: 'serving', report: { ...report, sid } })),
  ];
  const health = assess(readings, undefined);
  expect(statesOf(health)).toBe(`${states} following following leading`);
  expect(health.warnings.map(({ text }) => text).join()).toMatch('a:2181 runs, but');
});

const dead = (address: string): Reading => ({ sid: undefined, address, state: 'unreachable', problem: `refused at ${address}` });

/** Assesses five voters, of which 1 to 3 answer at `a:1`, `a:2` and `a:3`. */
function withThreeUp(hosts: string, synchronized: readonly number[], others: readonly Reading[]): ReturnType<typeof assess> {
  const report = {
    voters: [1, 2, 3, 4, 5],
    synchronized,
    addresses: Object.fromEntries([...hosts].map((host, index) => [index + 1, host])),
  };
  return assess([...[1, 2, 3].map((sid) => ({ ...serving(sid, report), address: `a:${sid}` })), ...others], undefined);
}

test.each<[string, string, Reading[], string, string[]]>([
  ['is named by its host', 'aaaab', [dead('b:5')], 'b:5', []],
  ['is named as the only one that the leader misses', 'aaaaa', [dead('a:5')], 'a:5', []],
  ['is named if the configuration has other names for all hosts', 'vwxyz', [dead('a:5')], 'a:5', []],
  [
    'is named once if the configuration has its address too',
    'vwxyz',
    [dead('a:5'), { ...dead('z:5'), sid: 5, isLearned: true }],
    'a:5',
    [],
  ],
  ['gets no address of a foreign host', 'aaaab', [dead('old:5')], 'b', ['old:5']],
  ['gets neither of two addresses', 'aaaab', [dead('b:5'), dead('b:6')], 'b', ['b:5', 'b:6']],
  ['keeps the address that it has in the connect string', 'vwxyz', [dead('old:5'), { ...dead('a:5'), sid: 5 }], 'a:5', ['old:5']],
])('a server that has never answered %s', (_, hosts, readings, name, strays) => {
  const { servers, warnings } = withThreeUp(
    hosts,
    [1, 2, 3, 4],
    [{ ...serving(4, { voters: [1, 2, 3, 4, 5], synchronized: [] }), address: 'a:4' }, ...readings],
  );
  expect(servers[4]).toMatchObject({ name, state: 'down' });
  const expected = [...strays.map((address) => `${address} does not answer: refused at ${address}.`), `${name} is down.`];
  expect(warnings.map(({ text }) => text)).toEqual(expected);
});

test.each([
  ['runs unread', [dead('a:44')]],
  [
    'has another port in the configuration',
    [
      dead('a:44'),
      { ...serving(4, { voters: [1, 2, 3, 4, 5], synchronized: [] }), address: 'a:4' },
      { ...dead('a:5'), sid: 5, isLearned: true },
    ],
  ],
])('a mistyped port names no server that is down, if a member %s', (_, readings) => {
  const { servers, warnings } = withThreeUp('aaaaa', [1, 2, 3, 4], readings);
  expect(servers[4]?.name).not.toBe('a:44');
  expect(warnings.map(({ text }) => text)).toContain('a:44 does not answer: refused at a:44.');
});

test('two servers of one host that have never answered get one warning each, and both reasons', () => {
  const { servers, warnings } = withThreeUp('aaaaa', [1, 2, 3], [dead('a:4'), dead('a:5')]);
  expect(warnings.slice(1).map(({ text }) => text)).toEqual(['Server 4 is down.', 'Server 5 is down.']);
  expect(servers[4]?.problem).toBe('refused at a:4, or refused at a:5');
});

test('a wrong port of a server that follows keeps its warning', () => {
  const { servers, warnings } = withThreeUp('aaaab', [1, 2, 3, 4, 5], [dead('b:55')]);
  expect([servers[4], warnings]).toMatchObject([{ name: 'b', state: 'following' }, [{ text: 'b:55 does not answer: refused at b:55.' }]]);
});

test('a frozen server has the reason why it lags, and a slow one has none', () => {
  const leader = serving(1, { learners: [learner(2, 90_000), learner(3, 0)] });
  expect(assess([leader, serving(2), { sid: 3, state: 'silent' }], undefined).servers.slice(1)).toMatchObject([
    { state: 'lagging', problem: undefined },
    { state: 'lagging', problem: 'it has stopped answering' },
  ]);
});
