/** Compares the verdict on a lock with a model of kernels, mounts and containers. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isLockName, lockOf, noteName, parseNote } from '../src/store/lock/lock-names.ts';
import { needsNote, type OwnView, verdictOf } from '../src/store/lock/verdict.ts';

/** The disk belongs to kernel 0, as its mount 0. Every other mount passes calls on to that one. */
const place = fc.record({ kernel: fc.nat(1), mount: fc.nat(1), blursRefusals: fc.boolean(), container: fc.nat(1) });

const worlds = fc.record({
  holder: place,
  asker: place,
  fate: fc.constantFrom('runs', 'has a full queue', 'has lost its thread', 'was killed'),
  isPidTaken: fc.boolean(),
  hidesSockets: fc.boolean(),
  /** The kernel that is macOS, if one is. */
  macos: fc.nat(2),
});
type World = typeof worlds extends fc.Arbitrary<infer Value> ? Value : never;

function viewAt({ kernel, mount, container, blursRefusals }: World['holder'], macos: number): OwnView {
  const pids = `${kernel}.${kernel === macos ? 0 : container}`;
  return {
    mount: `${kernel}.${mount}`,
    folder: 'a',
    pids,
    isDirect: kernel === 0 && mount === 0,
    refusesWhenBusy: kernel === macos,
    blursRefusals,
  };
}

function play({ fate, isPidTaken, hidesSockets, macos, ...places }: World) {
  const [holder, asker] = [viewAt(places.holder, macos), viewAt(places.asker, macos)];
  const lives = fate === 'runs' || fate === 'has a full queue';
  const isSameSide = holder.mount === asker.mount;
  const accepts = lives && isSameSide && !(fate === 'has a full queue' && (holder.refusesWhenBusy || asker.blursRefusals));
  const failure = hidesSockets && !isSameSide && !holder.isDirect ? 'missing' : 'refused';
  const pidExists = isPidTaken || (holder.pids === asker.pids && fate !== 'was killed');
  const verdict = verdictOf(accepts ? 'accepted' : failure, needsNote(holder) ? [{ ...holder, pidExists }] : [], asker);
  return { verdict, lives, isSameSide, mayBeBusy: asker.blursRefusals || (asker.refusesWhenBusy && pidExists) };
}

test('a living holder is never dead, and a dead one is never alive', async () => {
  const property = fc.property(worlds, (world) => {
    const { verdict, lives } = play(world);
    expect(verdict).not.toBe(lives ? 'dead' : 'alive');
  });
  await fc.assert(property, { numRuns: 5_000 });
});

test('nobody waits for a dead holder of the same side, unless its socket may only be busy', async () => {
  const property = fc.property(worlds, (world) => {
    const { verdict, lives, isSameSide, mayBeBusy } = play(world);
    expect(verdict === 'dead' || lives || !isSameSide || mayBeBusy).toBe(true);
  });
  await fc.assert(property, { numRuns: 5_000 });
});

const OWN: OwnView = { mount: 'a', folder: 'b', pids: 'c', isDirect: true, refusesWhenBusy: true, blursRefusals: false };

test('nobody waits for a process that is gone, or for the holder of the original of a copy', () => {
  expect(verdictOf('refused', [{ ...OWN, mount: 'other', pidExists: false }], OWN)).toBe('dead');
  expect(verdictOf('refused', [{ ...OWN, folder: 'other', pidExists: true }], OWN)).toBe('dead');
});

test('a runtime that blurs refusals does not wait for a process of its own kind that is gone', () => {
  const own = { ...OWN, refusesWhenBusy: false, blursRefusals: true };
  expect(needsNote(own)).toBe(true);
  expect(verdictOf('refused', [{ ...own, pidExists: false }], own)).toBe('dead');
});

test('the name of a note has all of it, and is no socket to release 0.3.0', () => {
  const note = { mount: '0a', folder: '1b', pids: '2c', pid: 7, descriptor: 0 };
  const name = noteName('lock-12', note);
  expect([parseNote(name), lockOf(name), isLockName(name), name.startsWith('lock-')]).toEqual([note, 'lock-12', true, false]);
});
