import { EventType } from '@quorate/protocol';
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { runs } from '../../../checks/harness/runs.ts';
import { type WatchChange, type WatchFiring, type WatchKind, WatchTable } from '../src/index.js';

const PATHS = ['/', '/a', '/a/b', '/a/b/c', '/a/c', '/ab'];
const KINDS: readonly WatchKind[] = ['data', 'exist', 'child', 'persistent', 'recursive'];
const WATCHERS = ['w0', 'w1', 'w2', 'w3'];

type Table = Exclude<WatchKind, 'exist'>;
const tableOf = (kind: WatchKind): Table => (kind === 'exist' ? 'data' : kind);

interface ModelWatch {
  readonly table: Table;
  readonly path: string;
  readonly watcher: string;
}

/** An event for one watcher. */
interface Event {
  readonly watcher: string;
  readonly type: EventType;
  readonly path: string;
}

/** Flattens firings into one event per watcher. */
const eachOf = (firings: readonly WatchFiring<string>[]): Event[] =>
  firings.flatMap(({ type, path, watchers }) => watchers.map((watcher) => ({ watcher, type, path })));

/** The reference model: a list of watches with linear search. */
class WatchModel {
  watches: ModelWatch[] = [];

  has(kind: WatchKind, path: string, watcher: string): boolean {
    return this.watches.some((one) => one.table === tableOf(kind) && one.path === path && one.watcher === watcher);
  }

  add(kind: WatchKind, path: string, watcher: string): void {
    if (!this.has(kind, path, watcher)) this.watches.push({ table: tableOf(kind), path, watcher });
  }

  remove(kind: WatchKind, path: string, watcher: string): boolean {
    const had = this.has(kind, path, watcher);
    this.watches = this.watches.filter((one) => one.table !== tableOf(kind) || one.path !== path || one.watcher !== watcher);
    return had;
  }

  trigger(change: WatchChange, path: string): Event[] {
    const parent = path.split('/').slice(0, -1).join('/') || '/';
    const above = (one: ModelWatch) => one.path === '/' || path === one.path || path.startsWith(`${one.path}/`);
    const ofData = this.take([
      (one) => one.table === 'data' && one.path === path,
      (one) => one.table === 'persistent' && one.path === path,
      ...['/a/b/c', '/a/b', '/a/c', '/a', '/ab', '/'].map(
        (at) => (one: ModelWatch) => one.table === 'recursive' && one.path === at && above(one),
      ),
    ]);
    const ofChild = (at: string) =>
      this.take([(one) => one.table === 'child' && one.path === at, (one) => one.table === 'persistent' && one.path === at]);
    const tell = (watchers: string[], type: EventType, at: string) => watchers.map((watcher) => ({ watcher, type, path: at }));
    if (change === 'dataChanged') return tell(ofData, EventType.nodeDataChanged, path);
    if (change === 'created')
      return [...tell(ofData, EventType.nodeCreated, path), ...tell(ofChild(parent), EventType.nodeChildrenChanged, parent)];
    const others = ofChild(path).filter((watcher) => !ofData.includes(watcher));
    return [...tell([...ofData, ...others], EventType.nodeDeleted, path), ...tell(ofChild(parent), EventType.nodeChildrenChanged, parent)];
  }

  /** Returns each matching watcher once, ordered by predicate. Removes the standard watches. */
  private take(matches: ((one: ModelWatch) => boolean)[]): string[] {
    const fired = matches.flatMap((match) => this.watches.filter(match));
    this.watches = this.watches.filter((one) => !fired.includes(one) || one.table === 'persistent' || one.table === 'recursive');
    return [...new Set(fired.map(({ watcher }) => watcher))];
  }
}

const path = fc.constantFrom(...PATHS);
const belowRoot = fc.constantFrom(...PATHS.slice(1));
const watcher = fc.constantFrom(...WATCHERS);
const kind = fc.constantFrom(...KINDS);
const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ do: fc.constant('add' as const), kind, path, watcher }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('remove' as const), kind, path, watcher }) },
  {
    weight: 3,
    arbitrary: fc.record({
      do: fc.constant('trigger' as const),
      change: fc.constantFrom<WatchChange>('created', 'deleted', 'dataChanged'),
      path: belowRoot,
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('leave' as const), watcher }) },
);

test('a table fires what the model fires, in its order, and forgets what the model forgets', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
      const table = new WatchTable<string>();
      const model = new WatchModel();
      for (const one of steps) {
        if (one.do === 'add') {
          table.add(one.kind, one.path, one.watcher);
          model.add(one.kind, one.path, one.watcher);
        } else if (one.do === 'remove') {
          expect(table.remove(one.kind, one.path, one.watcher)).toBe(model.remove(one.kind, one.path, one.watcher));
        } else if (one.do === 'trigger') {
          expect(eachOf(table.trigger(one.change, one.path))).toEqual(model.trigger(one.change, one.path));
        } else {
          table.removeWatcher(one.watcher);
          model.watches = model.watches.filter((watch) => watch.watcher !== one.watcher);
        }
        expect(WATCHERS.every((w) => KINDS.every((k) => PATHS.every((p) => table.has(k, p, w) === model.has(k, p, w))))).toBe(true);
        expect(table.watchCount).toBe(model.watches.length);
        expect(table.pathCount).toBe(new Set(model.watches.map((watch) => watch.table + watch.path)).size);
        expect(table.watcherCount).toBe(new Set(model.watches.map((watch) => watch.table + watch.watcher)).size);
      }
    }),
    { numRuns: runs(500) },
  );
});

describe('the events that a change fires', () => {
  const c = {
    created: EventType.nodeCreated,
    deleted: EventType.nodeDeleted,
    data: EventType.nodeDataChanged,
    children: EventType.nodeChildrenChanged,
  };

  test.each<[WatchKind, string, WatchChange, EventType | undefined]>([
    ['data', '/a/b', 'created', c.created],
    ['exist', '/a/b', 'created', c.created],
    ['child', '/a/b', 'created', undefined],
    ['child', '/a', 'created', c.children],
    ['data', '/a', 'created', undefined],
    ['data', '/a/b', 'deleted', c.deleted],
    ['exist', '/a/b', 'deleted', c.deleted],
    ['child', '/a/b', 'deleted', c.deleted],
    ['child', '/a', 'deleted', c.children],
    ['exist', '/a', 'deleted', undefined],
    ['data', '/a/b', 'dataChanged', c.data],
    ['exist', '/a/b', 'dataChanged', c.data],
    ['child', '/a/b', 'dataChanged', undefined],
    ['child', '/a', 'dataChanged', undefined],
  ])('a %s watch on %s, when /a/b is %s', (watchKind, watched, change, type) => {
    const table = new WatchTable<string>();
    table.add(watchKind, watched, 'w');
    expect(eachOf(table.trigger(change, '/a/b'))).toEqual(type === undefined ? [] : [{ watcher: 'w', type, path: watched }]);
    expect(table.watchCount).toBe(type === undefined ? 1 : 0);
    expect(eachOf(table.trigger(change, '/a/b'))).toEqual([]);
  });

  test('a deletion notifies a watcher once, and also removes its child watch', () => {
    const table = new WatchTable<string>();
    table.add('exist', '/a', 'both');
    table.add('child', '/a', 'both');
    table.add('child', '/a', 'child');
    table.add('child', '/', 'both');
    expect(eachOf(table.trigger('deleted', '/a'))).toEqual([
      { watcher: 'both', type: c.deleted, path: '/a' },
      { watcher: 'child', type: c.deleted, path: '/a' },
      { watcher: 'both', type: c.children, path: '/' },
    ]);
    expect(table.watchCount).toBe(0);
  });

  test.each<[WatchKind, string, WatchChange, readonly (readonly [EventType, string])[]]>([
    ['persistent', '/a/b', 'created', [[c.created, '/a/b']]],
    ['persistent', '/a', 'created', [[c.children, '/a']]],
    ['persistent', '/a/b', 'deleted', [[c.deleted, '/a/b']]],
    ['persistent', '/a', 'deleted', [[c.children, '/a']]],
    ['persistent', '/a/b', 'dataChanged', [[c.data, '/a/b']]],
    ['persistent', '/a', 'dataChanged', []],
    ['persistent', '/', 'created', []],
    ['recursive', '/a/b', 'created', [[c.created, '/a/b']]],
    ['recursive', '/a', 'created', [[c.created, '/a/b']]],
    ['recursive', '/', 'deleted', [[c.deleted, '/a/b']]],
    ['recursive', '/a', 'dataChanged', [[c.data, '/a/b']]],
    ['recursive', '/a/b/c', 'dataChanged', []],
    ['recursive', '/a/bc', 'deleted', []],
  ])('a %s watch on %s, each time /a/b is %s', (watchKind, watched, change, events) => {
    const table = new WatchTable<string>();
    table.add(watchKind, watched, 'w');
    for (let time = 0; time < 2; time++)
      expect(eachOf(table.trigger(change, '/a/b'))).toEqual(events.map(([type, path]) => ({ watcher: 'w', type, path })));
    expect(table.watchCount).toBe(1);
  });

  test('several matching watches fire one event, and only the standard ones are removed', () => {
    const table = new WatchTable<string>();
    for (const watchKind of KINDS) table.add(watchKind, '/a', 'w');
    table.add('recursive', '/', 'w');
    expect(eachOf(table.trigger('dataChanged', '/a'))).toEqual([{ watcher: 'w', type: c.data, path: '/a' }]);
    expect(table.has('data', '/a', 'w')).toBe(false);
    expect(eachOf(table.trigger('deleted', '/a'))).toEqual([{ watcher: 'w', type: c.deleted, path: '/a' }]);
    expect(table.has('child', '/a', 'w')).toBe(false);
    expect(table.watchCount).toBe(3);
  });
});

describe('the cost in map operations', () => {
  /** Returns a table with `count` watches below /other, each with its own watcher. */
  function tableWith(kind: WatchKind, count: number): WatchTable<string> {
    const table = new WatchTable<string>();
    for (let i = 0; i < count; i++) table.add(kind, `/other/${i}`, `watcher-${i}`);
    return table;
  }

  function lookUps(task: () => void): number {
    const methods = (['get', 'set', 'delete'] as const).map((name) => vi.spyOn(Map.prototype, name));
    task();
    const count = methods.reduce((sum, { mock }) => sum + mock.calls.length, 0);
    for (const method of methods) method.mockRestore();
    return count;
  }

  test('finding recursive watches depends on the depth of the path, not on their number', () => {
    const cost = (watches: number, depth: number) => {
      const table = tableWith('recursive', watches);
      return lookUps(() => table.trigger('dataChanged', '/a'.repeat(depth)));
    };
    expect(cost(10_000, 5)).toBe(cost(1, 5));
    expect(cost(10_000, 50) - cost(10_000, 5)).toBe(45);
    expect(cost(1, 10_000)).toBe(cost(1, 1_000));
  });

  test.each<WatchKind>(['data', 'child', 'persistent', 'recursive'])(
    'removing a watcher depends only on its own watches: %s',
    (watchKind) => {
      const cost = (others: number, own: number) => {
        const table = tableWith(watchKind, others);
        for (let i = 0; i < own; i++) table.add(watchKind, `/own/${i}`, 'leaver');
        return lookUps(() => table.removeWatcher('leaver'));
      };
      expect(cost(10_000, 3)).toBe(cost(0, 3));
      expect(cost(100, 30)).toBeLessThanOrEqual(cost(100, 3) * 10);
    },
  );
});

test('watches on deep paths fire from the deepest up, and go without a trace', () => {
  const table = new WatchTable<number>();
  const depths = [20_000, 9_000, 129, 128, 1];
  const path = '/a'.repeat(20_000);
  for (const depth of depths) {
    table.add('recursive', '/a'.repeat(depth), depth);
    table.add('recursive', '/a'.repeat(depth), 20_000);
    table.add('recursive', `${'/a'.repeat(depth)}b`, -1);
  }
  table.add('data', path, 0);
  expect(table.trigger('dataChanged', path)[0]?.watchers).toEqual([0, ...depths]);
  table.removeWatcher(20_000);
  expect(table.remove('recursive', '/a'.repeat(129), 129)).toBe(true);
  expect(table.trigger('dataChanged', path)[0]?.watchers).toEqual([9_000, 128, 1]);
  for (const watcher of [-1, ...depths]) table.removeWatcher(watcher);
  expect([...table.entries()]).toEqual([]);
});
