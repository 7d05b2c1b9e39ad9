import * as fc from 'fast-check';
import { lengthOf, SIDS, STEP_BYTES_MAX, type TransportStep } from '../suites/transport/steps.js';

type Steps = readonly TransportStep[];

/** Sizes on both sides of the usual limits of datagrams, buffers and request bodies. */
const SIZES = [0, 10, 100, 1_000, 2_000, 20_000, 70_000, 300_000, 1_100_000, STEP_BYTES_MAX];

/** Returns the steps of each run. Short ones come first, because shrinking takes real time. */
export async function drawSteps(breaks: Steps, { runs, seed }: { readonly runs: number; readonly seed: number }): Promise<Steps[]> {
  const fixed = oneOfEach(breaks).slice(0, runs >> 1);
  const drawn = await fc.sample(fc.noBias(transportSteps(breaks)), { numRuns: runs - fixed.length, seed });
  return [...fixed, ...drawn.sort((a, b) => lengthOf(a) - lengthOf(b))];
}

/** Returns a run for each kind of trouble alone. In a drawn run, one often hides another. */
function oneOfEach(breaks: Steps): Steps[] {
  const send: TransportStep = { type: 'send', from: 1, to: 2, bytes: 100 };
  const troubles: Steps = [
    { ...send, bytes: STEP_BYTES_MAX },
    { type: 'close', from: 1, to: 2 },
    ...breaks,
    { type: 'restart', server: 2 },
  ];
  return troubles.map((trouble) => [send, trouble, send]);
}

/**
 * Returns an arbitrary of steps. Half of the lists have no fault, because a fault excuses a
 * transport for closing a channel.
 */
function transportSteps(breaks: Steps): fc.Arbitrary<Steps> {
  const routes = SIDS.flatMap((from) => SIDS.filter((to) => to !== from).map((to) => ({ from, to })));
  // Most steps concern servers 1 and 2, so that they meet each other.
  const route = fc.oneof(weighted(3, fc.constantFrom({ from: 1, to: 2 }, { from: 2, to: 1 })), fc.constantFrom(...routes));
  const load = fc.oneof(
    weighted(3, fc.record({ bytes: fc.constantFrom(...SIZES) })),
    fc.record({ bytes: fc.constantFrom(0, 100), count: fc.constantFrom(2, 3, 5, 10, 20, 50, 250) }),
  );
  const send = fc.tuple(route, load).map(([ends, sizes]): Steps => [{ type: 'send', ...ends, ...sizes }]);
  const other = fc.tuple(fc.constantFrom('close', 'notify'), route).map(([type, ends]): Steps => [{ type, ...ends }]);
  const traffic = fc.oneof(weighted(5, send), weighted(2, other), fc.constant<Steps>([{ type: 'wait' }]));
  const restart = fc.constantFrom(...SIDS).map((server): Steps => [{ type: 'restart', server }]);
  const any = fc.oneof(weighted(5, traffic), restart);
  if (breaks.length === 0) return fc.oneof(listOf(traffic, 10), listOf(any, 10));
  const broken = fc.tuple(fc.constantFrom(...breaks), listOf(any, 2)).map(([step, meanwhile]) => [step, ...meanwhile]);
  const outage = fc.tuple(send, listOf(broken, 2)).map(([before, steps]): Steps => [...before, ...steps, { type: 'mend' }]);
  return fc.oneof(listOf(traffic, 10), listOf(fc.oneof(any, weighted(2, outage)), 3));
}

function weighted<T>(weight: number, arbitrary: fc.Arbitrary<T>): fc.WeightedArbitrary<T> {
  return { weight, arbitrary };
}

function listOf(part: fc.Arbitrary<Steps>, maxLength: number): fc.Arbitrary<Steps> {
  return fc.array(part, { minLength: 1, maxLength, size: 'max' }).map((parts) => parts.flat());
}
