import { type DecodedTxn, decodeTxn, makeZxid, OPEN_ACL_UNSAFE, OpCode } from '@quorate/protocol';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runs } from '../../../checks/harness/runs.ts';
import { Leadership } from '../src/leader/leadership.ts';
import type { TreeWrite } from '../src/messages/forwarded-request.ts';
import { ServerCounts } from '../src/monitoring/server-counts.ts';
import { Database } from '../src/state/database.ts';
import { TestEnsemble, TICK_MS } from './support/test-ensemble.ts';

const CHECK_MS = 1_000;
const NO_DATA = new Uint8Array(0);
const SESSION = 5n;

const made = (path: string) => ({ path, data: NO_DATA, acl: OPEN_ACL_UNSAFE });
const container = (path: string): TreeWrite => ({ type: OpCode.createContainer, ...made(path), flags: 4 });
const withTtl = (path: string, ttl: number): TreeWrite => ({ type: OpCode.createTTL, ...made(path), flags: 5, ttl });
const create = (path: string): TreeWrite => ({ type: OpCode.create, ...made(path), flags: 0 });
const setData = (path: string): TreeWrite => ({ type: OpCode.setData, path, data: NO_DATA, version: -1 });
const remove = (path: string): TreeWrite => ({ type: OpCode.delete, path, version: -1 });

/** A leader whose clock and commits the test controls. */
class Scene {
  readonly database = new Database();
  /** Everything that was proposed. */
  readonly proposals: DecodedTxn[] = [];
  now = 0;
  readonly #leader: Leadership;
  #applied = 0;
  #cxid = 0;

  constructor(containersPerMinuteMax = 60_000, containerNeverUsedMaxMs = 0) {
    this.database.sessions.add(SESSION, 2 ** 30);
    const scene = this;
    this.#leader = new Leadership({
      epoch: 1,
      broadcast: {
        get nextZxid() {
          return makeZxid(1, scene.proposals.length + 1);
        },
        propose: (payload) => makeZxid(1, this.proposals.push(decodeTxn(payload.slice()))),
        request: () => {},
        revalidate: () => {},
        answerRevalidate: () => {},
        sync: () => {},
        renew: () => {},
      },
      database: this.database,
      counts: new ServerCounts(),
      clock: { now: () => this.now, wallNow: () => 1_000_000 + this.now, setTimer: () => ({ cancel: () => {} }), defer: () => {} },
      tickTimeMs: TICK_MS,
      containerCheckIntervalMs: CHECK_MS,
      containersPerMinuteMax,
      quotas: { enforce: false, onExcess: () => {} },
      containerNeverUsedMaxMs,
      tell: () => {},
    });
  }

  write(...requests: readonly TreeWrite[]): void {
    for (const request of requests) this.#leader.take(1, { session: SESSION, cxid: ++this.#cxid, authIds: [], request });
  }

  apply(count = Number.POSITIVE_INFINITY): void {
    const end = Math.min(this.proposals.length, this.#applied + count);
    while (this.#applied < end) {
      const { header, txn, digest } = this.proposals[this.#applied++] as Scene['proposals'][number];
      this.#leader.takePrepared(header.zxid);
      this.database.apply(header, txn, () => {});
      this.database.checkDigest(digest);
      this.#leader.onApplied(header, txn);
    }
  }

  /** Advances by `ms`, one tick at a time, and returns the paths that the sweep deleted. */
  run(ms: number, apply = true): string[] {
    const before = this.proposals.length;
    for (const end = this.now + ms; this.now < end;) {
      this.now += TICK_MS;
      this.#leader.tick();
      if (apply) this.apply();
    }
    return this.proposals.slice(before).flatMap(({ txn }) => (txn.type === OpCode.deleteContainer ? [txn.path] : []));
  }

  has(path: string): boolean {
    return this.database.tree.find(path) !== undefined;
  }
}

describe('containers', () => {
  it('are deleted by the next scan after losing their last child', () => {
    const scene = new Scene();
    scene.write(container('/used'), create('/used/child'), container('/unused'));
    scene.apply();
    expect(scene.run(3 * CHECK_MS)).toEqual([]);
    scene.write(remove('/used/child'));
    scene.apply();
    expect(scene.run(CHECK_MS - TICK_MS)).toEqual([]);
    expect(scene.run(TICK_MS)).toEqual(['/used']);
    expect([scene.has('/used'), scene.has('/unused')]).toEqual([false, true]);
    expect(scene.proposals.at(-1)?.header).toMatchObject({ clientId: 0n, cxid: 0, type: OpCode.deleteContainer });
  });

  it('that are nested are deleted one level per scan', () => {
    const scene = new Scene();
    scene.write(container('/a'), container('/a/b'), container('/a/b/c'), create('/a/b/c/d'), remove('/a/b/c/d'));
    scene.apply();
    expect([1, 2, 3, 4].map(() => scene.run(CHECK_MS))).toEqual([['/a/b/c'], ['/a/b'], ['/a'], []]);
  });

  it('stay while a change to them is pending', () => {
    const scene = new Scene();
    scene.write(container('/c'), create('/c/1'), remove('/c/1'));
    scene.apply();
    scene.write(create('/c/2'));
    expect(scene.run(2 * CHECK_MS, false)).toEqual([]);
    scene.write(remove('/c/2'));
    expect(scene.run(2 * CHECK_MS, false)).toEqual([]);
    scene.apply();
    expect(scene.run(CHECK_MS, false)).toEqual(['/c']);
    // It is proposed once, however long that takes.
    expect(scene.run(3 * CHECK_MS, false)).toEqual([]);
    scene.apply();
    expect(scene.has('/c')).toBe(false);
  });

  it('are removed no faster than the limit, and one that is used again before its turn stays', () => {
    const scene = new Scene(600);
    for (const name of ['a', 'b', 'c', 'd']) scene.write(container(`/${name}`), create(`/${name}/x`), remove(`/${name}/x`));
    scene.apply();
    expect(scene.run(CHECK_MS + TICK_MS)).toEqual(['/a', '/b']);
    scene.write(create('/c/y'));
    scene.apply();
    expect(scene.run(TICK_MS)).toEqual([]);
    expect(scene.run(TICK_MS)).toEqual(['/d']);
    expect(scene.run(2 * CHECK_MS)).toEqual([]);
  });

  it('stay if recreated before their turn, and use none of the rate limit while in use', () => {
    const scene = new Scene(600);
    for (const name of ['a', 'b']) scene.write(container(`/${name}`), create(`/${name}/x`), remove(`/${name}/x`));
    scene.write(container('/used'), create('/used/x'), withTtl('/t', 500), withTtl('/u', 500));
    scene.apply();
    expect(scene.run(CHECK_MS)).toEqual(['/a']);
    scene.write(remove('/b'), container('/b'), setData('/t'));
    scene.apply();
    expect([scene.run(TICK_MS), scene.run(TICK_MS), scene.run(TICK_MS)]).toEqual([[], [], ['/u']]);
  });

  it('are found up to the per-minute limit in one scan', () => {
    const scene = new Scene(3);
    for (const name of ['a', 'b', 'c', 'd']) scene.write(container(`/${name}`), create(`/${name}/x`), remove(`/${name}/x`));
    scene.apply();
    expect(scene.run(CHECK_MS + 59_000)).toEqual(['/a', '/b']);
    expect(scene.run(60_000)).toEqual(['/c', '/d']);
  });
});

describe('znodes with a TTL', () => {
  it('are deleted once the TTL has passed since the last data change', () => {
    const scene = new Scene();
    scene.write(withTtl('/t', 2_500));
    scene.apply();
    expect(scene.run(2_000)).toEqual([]);
    scene.write(setData('/t'));
    scene.apply();
    expect(scene.run(2_500)).toEqual([]);
    expect(scene.run(500)).toEqual(['/t']);
  });

  it('stay while they have children, and are then deleted without a new wait', () => {
    const scene = new Scene();
    scene.write(withTtl('/t', 100), create('/t/x'));
    scene.apply();
    expect(scene.run(5 * CHECK_MS)).toEqual([]);
    scene.write(remove('/t/x'));
    scene.apply();
    expect(scene.run(CHECK_MS)).toEqual(['/t']);
  });

  it('stay while a setData is pending', () => {
    const scene = new Scene();
    scene.write(withTtl('/t', 100));
    scene.apply();
    scene.write(setData('/t'));
    expect(scene.run(2 * CHECK_MS, false)).toEqual([]);
  });

  it('are deleted only when their age exceeds the TTL', () => {
    const scene = new Scene();
    scene.write(withTtl('/t', CHECK_MS));
    scene.apply();
    expect(scene.run(CHECK_MS)).toEqual([]);
    expect(scene.run(CHECK_MS)).toEqual(['/t']);
  });
});

// Random requests and delays, checked against the rules for deletion.
const path = fc.constantFrom('/a', '/b', '/a/a', '/a/b', '/a/a/a');
const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ do: fc.constantFrom('container' as const, 'ttl' as const, 'create' as const), path }) },
  { weight: 4, arbitrary: fc.record({ do: fc.constantFrom('remove' as const, 'setData' as const), path }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('run' as const), ticks: fc.integer({ min: 1, max: 15 }), apply: fc.boolean() }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('apply' as const), count: fc.integer({ min: 1, max: 4 }) }) },
);
const TTL_MS = 700;

/** Replays the proposals into a map. Throws if a znode is deleted too early. */
function replay(proposals: Scene['proposals']): Map<string, { kind: string; created: number; mtime: number }> {
  const znodes = new Map<string, { kind: string; created: number; mtime: number }>();
  const hasChildren = (parent: string): boolean => [...znodes.keys()].some((other) => other.startsWith(`${parent}/`));
  for (const { header, txn } of proposals) {
    if (!('path' in txn)) continue;
    const znode = znodes.get(txn.path);
    if (txn.type === OpCode.setData) {
      if (znode !== undefined) znode.mtime = header.time;
    } else if (txn.type === OpCode.delete || txn.type === OpCode.deleteContainer) {
      if (txn.type === OpCode.deleteContainer) {
        const isDue = znode?.kind === 'container' ? znode.created > 0 : znode?.kind === 'ttl' && header.time - znode.mtime > TTL_MS;
        if (!isDue || hasChildren(txn.path)) throw new Error(`${txn.path} may not go`);
      }
      znodes.delete(txn.path);
    } else {
      const kind = txn.type === OpCode.createContainer ? 'container' : txn.type === OpCode.createTTL ? 'ttl' : 'plain';
      znodes.set(txn.path, { kind, created: 0, mtime: header.time });
      const parent = znodes.get(txn.path.slice(0, txn.path.lastIndexOf('/')));
      if (parent !== undefined) parent.created++;
    }
  }
  return znodes;
}

describe('in random histories', () => {
  it('no znode is deleted too early, and every expired znode is deleted eventually', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 50, size: 'max' }), (steps) => {
        const scene = new Scene(1_200);
        const writes = { container, ttl: (at: string) => withTtl(at, TTL_MS), create, remove, setData };
        for (const s of steps) {
          if (s.do === 'run') scene.run(s.ticks * TICK_MS, s.apply);
          else if (s.do === 'apply') scene.apply(s.count);
          else scene.write(writes[s.do](s.path));
        }
        scene.apply();
        scene.run(5 * CHECK_MS);
        const left = replay(scene.proposals);
        expect([...left.keys()].filter((at) => !scene.has(at))).toEqual([]);
        const due = [...left].filter(([at, { kind, created }]) => {
          const isEmpty = ![...left.keys()].some((other) => other.startsWith(`${at}/`));
          return isEmpty && (kind === 'ttl' || (kind === 'container' && created > 0));
        });
        expect(due).toEqual([]);
      }),
      { numRuns: runs(300) },
    );
  });
});

describe('an ensemble', () => {
  it('replies to each create with its own type, even if a plain create makes a container', () => {
    const ensemble = new TestEnsemble(3).ready();
    const client = ensemble.client(ensemble.followers[0]!);
    const asked: number[] = [];
    for (const type of [OpCode.create, OpCode.create2, OpCode.createContainer]) {
      const xid = client.send({ type, ...made(`/${type}`), flags: 4 });
      asked.push(xid);
      client.create(`/${type}/x`);
      client.delete(`/${type}/x`);
    }
    asked.push(client.send({ type: OpCode.createTTL, ...made('/t'), flags: 6, ttl: 5 }));
    ensemble.settle();
    expect(client.isClosed).toBe(false);
    expect(asked.map((xid) => client.reply(xid)?.response)).toMatchObject([
      { type: OpCode.create, path: '/1' },
      { type: OpCode.create2, path: '/15', stat: { ephemeralOwner: 0n } },
      { type: OpCode.createContainer, path: '/19', stat: { ephemeralOwner: 0n } },
      { type: OpCode.createTTL, path: '/t0000000003', stat: { ephemeralOwner: 0n } },
    ]);
    expect([...ensemble.leader.tree.containersAndTtls()]).toEqual(['/1', '/15', '/19', '/t0000000003']);
  });

  it('deletes expired znodes on every server, fires watches, and continues under a new leader', () => {
    const ensemble = new TestEnsemble(3, { containerCheckIntervalMs: CHECK_MS }).ready();
    const client = ensemble.client(ensemble.followers[0]!);
    client.send(container('/c'));
    client.create('/c/x');
    client.send(withTtl('/t', 500));
    client.exists('/c', true);
    client.exists('/t', true);
    client.delete('/c/x');
    ensemble.settle();
    ensemble.run(CHECK_MS + 2 * TICK_MS);
    for (const { tree } of ensemble.servers.values()) expect([tree.find('/c'), tree.find('/t')]).toEqual([undefined, undefined]);
    expect(client.events.toSorted()).toEqual(['2 /c', '2 /t']);

    const xid = client.send(withTtl('/late', 500));
    ensemble.settle();
    expect(client.reply(xid)?.response).toMatchObject({ type: OpCode.createTTL, path: '/late', stat: { ephemeralOwner: 0n } });
    ensemble.crash(ensemble.leader.sid);
    ensemble.ready();
    expect(ensemble.leader.tree.find('/late')).toBeDefined();
    ensemble.run(CHECK_MS + 2 * TICK_MS);
    for (const { tree } of ensemble.servers.values()) expect(tree.find('/late')).toBe(undefined);
  });
});

describe('containers that never had a child', () => {
  it('are deleted after containerNeverUsedMaxMs, if it is set', () => {
    const scene = new Scene(60_000, 2_500);
    scene.write(container('/unused'), container('/late'), create('/plain'));
    scene.apply();
    expect(scene.run(2_000)).toEqual([]);
    scene.write(setData('/late'));
    scene.apply();
    expect(scene.run(CHECK_MS)).toEqual(['/unused']);
    expect(scene.run(CHECK_MS)).toEqual([]);
    // The setData on /late restarted its wait (`ContainerManager.getElapsed`).
    expect(scene.run(CHECK_MS)).toEqual(['/late']);
    expect([scene.has('/unused'), scene.has('/plain')]).toEqual([false, true]);
  });
});
