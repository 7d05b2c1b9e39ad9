import { Peer } from '@quorate/zab';
import { afterEach, expect, test, vi } from 'vitest';
import { type Exploration, explore } from '../src/self-test/model/explore.ts';
import { Fingerprinter } from '../src/self-test/model/fingerprinter.js';
import type { Scope } from '../src/self-test/model/scope.ts';

const NONE = { timeouts: 0, cuts: 0, wipes: 0, beats: 0, handOvers: 0 };
const TINY: Scope = { ...NONE, servers: 2, txns: 1, crashes: 1, elections: 3, from: 'elected', orders: 'one' };

const run = (scope: Scope, order: 'breadth' | 'depth' = 'breadth', statesMax = 100_000): Exploration =>
  explore({ scope, order, statesMax });

afterEach(() => {
  vi.restoreAllMocks();
});

test.each<[string, Scope]>([
  ['from after an election', { ...TINY, elections: 2 }],
  ['from the start', { ...TINY, from: 'start', elections: 1 }],
  ['with a timeout', { ...TINY, crashes: 0, timeouts: 1 }],
  ['with a cut', { ...TINY, crashes: 0, cuts: 1 }],
])('every property holds %s, and breadth-first and depth-first find the same worlds', (_, scope) => {
  const breadth = run(scope);
  const depth = run(scope, 'depth');
  for (const found of [breadth, depth]) expect(found).toMatchObject({ exhausted: true, violation: undefined });
  const counts = ({ states, transitions, bounded, ends, happened }: Exploration) => [states, transitions, bounded, ends, new Map(happened)];
  expect(counts(depth)).toEqual(counts(breadth));
  expect(breadth.states).toBeGreaterThan(300);
  expect(breadth.depth).toBeLessThanOrEqual(depth.depth);
});

test('the search reaches the important messages and actions', () => {
  const { happened } = run({ ...TINY, elections: 1 });
  const kinds = ['DIFF', 'PROPOSAL', 'COMMIT', 'NEWLEADER', 'ACK', 'UPTODATE', 'crash', 'restart', 'complete', 'close'];
  expect(kinds.filter((kind) => !happened.has(kind))).toEqual([]);
});

test('a fingerprint depends on the members of a set, and not on their order', () => {
  const of = (...sids: number[]) => new Fingerprinter().fingerprint({ doubters: new Set(sids) });
  expect(of(1, 2)).toEqual(of(2, 1));
  expect(of(1, 2)).not.toEqual(of(1, 3));
  expect(of(1)).not.toEqual(of());
});

test('a search that stops at statesMax reports that it is not exhausted', () => {
  expect(run(TINY, 'breadth', 100)).toMatchObject({ exhausted: false, violation: undefined });
  expect(run(TINY, 'depth', 100)).toMatchObject({ exhausted: false, violation: undefined });
});

test.each(['breadth', 'depth'] as const)('a %s-first search detects a delivery before the flush, and reports the steps to it', (order) => {
  vi.spyOn(Peer.prototype, 'deliver').mockImplementation(function (this: Peer) {
    const { state } = this;
    for (const part of state.log.runs(state.lastDelivered, state.lastCommitted)) this.effects.push({ type: 'deliver', run: part });
    state.lastDelivered = state.lastCommitted;
  });
  // With three servers, two followers can form the quorum while the leader's disk is slow.
  const { violation } = run({ ...TINY, servers: 3, crashes: 0, elections: 1, from: 'discovered' }, order);
  expect(violation?.property).toBe('AppliedDurable');
  expect(violation?.trace.length).toBeGreaterThan(violation?.depth ?? 0);
  expect(violation?.trace.some((line) => /^S\d proposes$/.test(line))).toBe(true);
  expect(violation?.trace.at(-1)).toMatch(/^S\d → S\d ACK 1\.1$/);
});

test('the search detects a promise that was never flushed', () => {
  vi.spyOn(Peer.prototype, 'saveAcceptedEpoch').mockImplementation(function (this: Peer, epoch: number) {
    this.state.acceptedEpoch = epoch;
    this.state.durable.acceptedEpoch = epoch;
  });
  expect(run(TINY).violation?.property).toBe('PromiseHonesty');
});
