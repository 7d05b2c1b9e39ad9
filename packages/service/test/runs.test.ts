/** The parts that jobs and queues share: the rules for retries, and one attempt. */
import fc from 'fast-check';
import { SeededRandom, VirtualClock } from 'quorate';
import { expect, test, vi } from 'vitest';
import { Attempt, type AttemptResult } from '../src/coordinator/runs/attempt.js';
import { pauseAfter, retryRulesOf } from '../src/coordinator/runs/retries.js';
import { Tasks } from '../src/coordinator/tasks.js';
import { NonRetriableError, RetryAfterError, type RetryOptions } from '../src/index.js';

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

test('pauses double, are up to a quarter longer, and stay within maxMs', () => {
  fc.assert(
    fc.property(fc.nat(10_000), fc.nat(), fc.integer({ min: 1, max: 2_000 }), fc.nat(), (firstMs, roomMs, attempt, seed) => {
      const maxMs = firstMs + roomMs;
      const pauseMs = pauseAfter(rulesOf({ attempts: 2_001, backoff: { firstMs, maxMs } }), { attempt, err: 0 }, new SeededRandom(seed));
      const doubledMs = firstMs && firstMs * 2 ** (attempt - 1);
      expect(pauseMs).toBeGreaterThanOrEqual(Math.min(doubledMs, maxMs));
      expect(pauseMs).toBeLessThanOrEqual(Math.min(Math.ceil(1.25 * doubledMs), maxMs));
    }),
  );
});

test('tasks that fail together spread out', () => {
  const random = new SeededRandom(1);
  expect(new Set(Array.from({ length: 20 }, () => pauseAfter(rulesOf({}), { attempt: 1, err: 0 }, random))).size).toBeGreaterThan(10);
});

test('an error chooses the pause, within the attempts, whatever its class is called', () => {
  const pauseOf = (err: unknown, attempt = 1) => pauseAfter(rulesOf({ backoff: { maxMs: 10 } }), { attempt, err }, new SeededRandom(1));
  class Refused extends NonRetriableError {}
  const hostile = new Proxy({}, { get: () => expect.unreachable() });
  const later = new RetryAfterError('busy', 30_000, { cause: 429 });
  expect([pauseOf(new Refused('no')), pauseOf(later), pauseOf(later, 5), pauseOf(hostile)]).toEqual([undefined, 30_000, undefined, 10]);
  expect(later).toMatchObject({ name: 'RetryAfterError', delayMs: 30_000, cause: 429 });
  expect(() => new RetryAfterError('busy', Number.NaN)).toThrow(TypeError);
});

interface Scene {
  readonly attempt: Attempt;
  /** Ends the lease. */
  lose(): void;
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** Returns how an attempt with a time limit of a second ends, and when. */
async function endOf(work: (scene: Scene) => unknown): Promise<AttemptResult & { readonly atMs: number }> {
  const clock = new VirtualClock();
  const lease = new AbortController();
  const attempt = new Attempt({ clock, task: new Tasks().begin({ leaseSignal: lease.signal }), timeoutMs: 1_000 });
  const sleep: Scene['sleep'] = (ms, signal) =>
    new Promise((resolve) => {
      clock.setTimer(ms, resolve);
      signal?.addEventListener('abort', () => resolve());
    });
  const onEnd = vi.fn((ending: AttemptResult) => ({ ...ending, atMs: clock.now() }));
  const ended = attempt.perform((limited) => limited(() => work({ attempt, lose: () => lease.abort('lost'), sleep }))).then(onEnd);
  for (; onEnd.mock.calls.length === 0; clock.step()) await new Promise((resolve) => setImmediate(resolve));
  return ended;
}

const TIMEOUT = { outcome: 'failed', err: { code: 'TIMEOUT' } };

test.each<[string, (scene: Scene) => unknown, object]>([
  ['returns in time', ({ sleep }) => sleep(999), { outcome: 'succeeded' }],
  ['throws undefined', () => Promise.reject(undefined), { outcome: 'failed', err: undefined }],
  ['returns at its timeout', ({ attempt, sleep }) => sleep(9_000, attempt.signal), { ...TIMEOUT, atMs: 1_000 }],
  ['returns late', ({ sleep }) => sleep(2_000), { ...TIMEOUT, atMs: 2_000 }],
  ['never returns', () => new Promise(() => {}), { ...TIMEOUT, atMs: 6_000 }],
  ['throws an AbortError late', ({ sleep }) => sleep(2_000).then(() => Promise.reject(new DOMException('', 'AbortError'))), TIMEOUT],
  ['throws its own error late', ({ sleep }) => sleep(2_000).then(() => Promise.reject('mine')), { outcome: 'failed', err: 'mine' }],
  ['returns unaware of its lost lease', ({ lose }) => lose(), { outcome: 'succeeded' }],
  ['returns aware of it', ({ attempt, lose }) => [lose(), attempt.signal.aborted], { outcome: 'interrupted', reason: 'lost' }],
  ['throws after it', ({ lose }) => Promise.reject(lose()), { outcome: 'interrupted', repeatsReason: false }],
  ['hangs after it', ({ lose }) => new Promise(() => lose()), { outcome: 'interrupted', reason: 'lost', atMs: 6_000 }],
  ['returns when it is stopped', ({ attempt }) => [attempt.stop('bye'), attempt.stopping.aborted], { outcome: 'succeeded' }],
  [
    'throws when it is stopped',
    ({ attempt }) => [attempt.stop('bye'), attempt.stopping.throwIfAborted()],
    { outcome: 'interrupted', reason: 'bye', wasStopped: true },
  ],
])('a task that %s', async (_, work, expected) => {
  expect(await endOf(work)).toMatchObject(expected);
});
