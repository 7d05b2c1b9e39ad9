/** Checks the numbered invariants of `StateCopies` while the steps of both lanes interleave. */
import { oneIn, pick, SeededRandom } from '@quorate/ports/internal';
import { concatBytes } from '@quorate/protocol/internal';
import { expect, test } from 'vitest';
import { type LogRecord, Type } from '../../src/core/state/records.js';
import { pack } from '../../src/core/values/tokens.js';
import { defineMachine } from '../../src/index.js';
import { copiesOf } from '../support/replica-parts.js';

const counter = defineMachine({ name: 'm', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });

function stateIn(snapshot: Iterable<Uint8Array>): unknown {
  const { copies, clock } = copiesOf(counter);
  copies.restore([...snapshot]);
  clock.advance(0);
  return copies.view();
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])('the copies keep their invariants under queries that change the state (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const { copies, queue, clock, spoken, onFailure } = copiesOf(counter);
  /** The same log, without queries and snapshots, and applied at once. */
  const model = copiesOf(counter);
  const snapshots = new Map<Iterable<Uint8Array>, number>();
  let [count, round, wasQueried] = [0, 0, false];
  const deliver = (record: LogRecord): void => {
    for (const each of [copies, model.copies]) each.deliver(concatBytes([pack([1, 1, count, 0]), pack(record)]), 0);
    model.clock.advance(0);
  };
  const add = (): void => {
    count++;
    deliver([Type.COMMAND, 'add', null, 0]);
  };
  const compare = (): void => deliver([Type.CHECK, ++round, oneIn(random, 2)]);
  const snapshot = (): void => {
    const pieces = copies.snapshot(() => {});
    snapshots.set(pieces, count);
  };
  const query = (): void => {
    (copies.view() as { count: number }).count += pick(random, [0, 1_000]);
    wasQueried = true;
  };
  deliver([Type.HELLO, 'm', 1, 'a', 0]);
  clock.advance(0);
  for (let step = 0; step < 150; step++) {
    const lane = pick(random, [queue.live, queue.trailing]);
    if (oneIn(random, 40)) query();
    else if (oneIn(random, 6)) pick(random, [add, add, add, compare, snapshot])();
    else if (!lane.isIdle) lane.step();
    if (wasQueried) expect(copies.speaker === copies.live, 'invariant 1').toBe(false);
    expect(spoken, 'invariant 2').toEqual(model.spoken.slice(0, spoken.length));
    expect(copies.speaker.ledger?.index ?? 0, 'invariant 3').toBeLessThanOrEqual(copies.live.ledger?.index ?? 0);
  }
  clock.advance(0);
  expect(onFailure).not.toHaveBeenCalled();
  expect(spoken, 'invariant 2').toEqual(model.spoken);
  for (const [pieces, delivered] of snapshots) expect(stateIn(pieces), 'invariant 4').toEqual({ count: delivered });
});
