/** The parts that jobs and queues share: the rules for retries, and one attempt. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { RecipeError, SeededRandom, VirtualClock, ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { Attempt, type AttemptResult } from '../src/coordinator/runs/attempt.js';
import { ENDS, type StopCause } from '../src/coordinator/runs/ends.js';
import { pauseAfter, retryRulesOf } from '../src/coordinator/runs/retries.js';
import { Tasks } from '../src/coordinator/tasks.js';
import { NonRetriableError, PostponeError, RetryAfterError, type RetryOptions } from '../src/index.js';

const rulesOf = (options: RetryOptions) => retryRulesOf(options, { attempts: 5 });

test.each<[RetryOptions['backoff'], number, number]>([
  [undefined, 1_000, 3_600_000],
  [{ maxMs: 10 }, 10, 10],
  [{ firstMs: 7_200_000 }, 7_200_000, 7_200_000],
  [{ firstMs: 0 }, 0, 3_600_000],
])('the backoff %j goes from %i to %i ms', (backoff, firstMs, maxMs) => {
  expect(rulesOf({ backoff })).toEqual({ attempts: 5, firstMs, maxMs, timeoutMs: undefined });
});

test.each<[unknown, RegExp]>([
  [{ attempts: 1.5 }, /^attempts/],
  [{ attempts: Infinity }, /^attempts/],
  [{ timeoutMs: 0 }, /^timeoutMs/],
  [{ timeoutMs: 2 ** 31 }, /^timeoutMs/],
  [{ backoff: null }, /options of backoff/],
  [{ backoff: { delay: 1 } }, /^delay is not an option/],
  [{ backoff: { firstMs: -1 } }, /^backoff.firstMs/],
  [{ backoff: { maxMs: Number.NaN } }, /^backoff.maxMs/],
  [{ backoff: { firstMs: 2, maxMs: 1 } }, /at least backoff.firstMs/],
])('%j is refused', (options, message) => {
  expect(() => rulesOf(options as RetryOptions)).toThrow(message);
});

test('pauses double up to maxMs, and are up to a quarter longer', async () => {
  await fc.assert(
    fc.property(fc.nat(10_000), fc.nat(), fc.integer({ min: 1, max: 2_000 }), fc.nat(), (firstMs, roomMs, attempt, seed) => {
      const maxMs = firstMs + roomMs;
      const pauseMs = pauseAfter(rulesOf({ attempts: 2_001, backoff: { firstMs, maxMs } }), { attempt, err: 0 }, new SeededRandom(seed));
      const doubledMs = firstMs && firstMs * 2 ** (attempt - 1);
      expect(pauseMs).toBeGreaterThanOrEqual(Math.min(doubledMs, maxMs));
      expect(pauseMs).toBeLessThanOrEqual(Math.ceil(1.25 * Math.min(doubledMs, maxMs)));
    }),
  );
});

test.each([{}, { firstMs: 500, maxMs: 500 }])('tasks that fail together spread out, with %j', (backoff) => {
  const random = new SeededRandom(1);
  expect(new Set(Array.from({ length: 20 }, () => pauseAfter(rulesOf({ backoff }), { attempt: 1, err: 0 }, random))).size).toBeGreaterThan(
    10,
  );
});

test('an error chooses the pause, within the attempts, whatever its class is called', () => {
  const pauseOf = (err: unknown, attempt = 1) => pauseAfter(rulesOf({ backoff: { maxMs: 0 } }), { attempt, err }, new SeededRandom(1));
  class Refused extends NonRetriableError {}
  const hostile = new Proxy({}, { get: () => expect.unreachable() });
  const later = new RetryAfterError('busy', 30_000, { cause: 429 });
  expect([pauseOf(new Refused('no')), pauseOf(later), pauseOf(later, 5), pauseOf(hostile)]).toEqual([undefined, 30_000, undefined, 0]);
  expect([0, 30_000].map((delayMs) => pauseOf(new PostponeError('busy', delayMs), 5))).toEqual([100, 30_000]);
  expect(later).toMatchObject({ name: 'RetryAfterError', delayMs: 30_000, cause: 429 });
  expect(() => new RetryAfterError('busy', Number.NaN)).toThrow(TypeError);
});

interface Scene {
  readonly attempt: Attempt;
  /** Ends the lease. */
  lose(reason?: unknown): void;
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** Returns how an attempt with a time limit of a second ends, and when. */
async function endOf(work: (scene: Scene) => unknown): Promise<AttemptResult & { readonly atMs: number }> {
  const clock = new VirtualClock();
  const lease = new AbortController();
  const attempt = new Attempt({
    clock,
    task: new Tasks().begin({ leaseSignal: lease.signal }),
    timeoutMs: 1_000,
  });
  const sleep: Scene['sleep'] = (ms, signal) =>
    new Promise((resolve) => {
      clock.setTimer(ms, resolve);
      signal?.addEventListener('abort', () => resolve());
    });
  const onEnd = vi.fn((ending: AttemptResult) => ({ ...ending, atMs: clock.now() }));
  const ended = attempt
    .perform((limited) => limited(() => work({ attempt, lose: (reason = 'lost') => lease.abort(reason), sleep })))
    .then(onEnd);
  for (; onEnd.mock.calls.length === 0; clock.step()) await new Promise((resolve) => setImmediate(resolve));
  return ended;
}

const TIMEOUT = { end: 'timed out', thrown: { err: { code: 'TIMEOUT' } } };
const BYE = new RecipeError('DISPOSED', 'bye');
const stopsAndThrows =
  (cause: StopCause, error: unknown) =>
  ({ attempt }: Scene) => {
    attempt.stop(BYE, cause);
    throw error;
  };

test.each<[string, (scene: Scene) => unknown, object]>([
  ['returns in time', ({ sleep }) => sleep(999), { end: 'succeeded' }],
  ['throws undefined', () => Promise.reject(undefined), { end: 'failed', thrown: { err: undefined } }],
  ['returns at its timeout', ({ attempt, sleep }) => sleep(9_000, attempt.signal), { ...TIMEOUT, atMs: 1_000 }],
  ['returns late', ({ sleep }) => sleep(2_000), { ...TIMEOUT, atMs: 2_000 }],
  ['never returns', () => new Promise(() => {}), { ...TIMEOUT, atMs: 6_000 }],
  ['throws an AbortError late', ({ sleep }) => sleep(2_000).then(() => Promise.reject(new DOMException('', 'AbortError'))), TIMEOUT],
  [
    'throws its own error late',
    ({ sleep }) => sleep(2_000).then(() => Promise.reject('mine')),
    { cost: 'attempt', thrown: { err: 'mine' } },
  ],
  ['postpones itself', () => Promise.reject(new PostponeError('busy', 1)), { end: 'postponed' }],
  ['postpones itself late', ({ sleep }) => sleep(2_000).then(() => Promise.reject(new PostponeError('busy', 1))), TIMEOUT],
  ['returns unaware of its lost lease', ({ lose }) => lose(), { end: 'succeeded' }],
  ['returns aware of it', ({ attempt, lose }) => [lose(), attempt.signal.aborted], { end: 'died', reason: 'lost' }],
  ['throws after it', ({ lose }) => Promise.reject(lose()), { end: 'died', repeatsReason: false }],
  ['hangs after it', ({ lose }) => new Promise(() => lose()), { end: 'died', reason: 'lost', atMs: 6_000 }],
  ['throws in an outage', ({ lose }) => Promise.reject(lose(new ZooKeeperError('CONNECTION_LOSS', ''))), { end: 'cut off' }],
  ['hangs after it is cancelled', ({ attempt }) => new Promise(() => attempt.abort(BYE)), { end: 'stopped', atMs: 5_000 }],
  ['returns when it is stopped', ({ attempt }) => [attempt.stop(BYE, 'shutdown'), attempt.stopping.aborted], { end: 'shut down' }],
  ['returns when it has stopped its worker', ({ attempt }) => [attempt.stop(BYE, 'ownStop'), attempt.stopping.aborted], { end: 'stopped' }],
  ['throws the reason of a shutdown', stopsAndThrows('shutdown', BYE), { end: 'shut down', reason: BYE, repeatsReason: true }],
  ['throws anything in a shutdown', stopsAndThrows('shutdown', 'canceled'), { end: 'shut down', repeatsReason: false }],
  ['gives up in a shutdown', stopsAndThrows('shutdown', new NonRetriableError('no')), { end: 'failed' }],
  ['gives up because of one', stopsAndThrows('shutdown', new NonRetriableError('no', { cause: BYE })), { end: 'shut down' }],
  ['stops its worker, and throws that reason', stopsAndThrows('ownStop', BYE), { end: 'stopped' }],
  ['stops its worker, and fails', stopsAndThrows('ownStop', 'mine'), { end: 'failed' }],
  ['closes its coordinator, and does not finish', stopsAndThrows('ownClose', BYE), { end: 'crashed' }],
])('a task that %s', async (_, work, expected) => {
  expect(await endOf(work)).toMatchObject(expected);
});

test('the manual has the table of ends', () => {
  const page = readFileSync(new URL('../../../docs/service/queues.md', import.meta.url), 'utf8');
  const rows = [...page.matchAll(/^\| \*\*([a-z ]+)\*\* \|.*\| (?:an? )?(\w+) \|$/gm)].map(([, end, cost]) => [end, cost]);
  expect(rows).toEqual(ENDS.map(({ end, cost }) => [end, cost]));
});
