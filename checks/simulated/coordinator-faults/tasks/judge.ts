/** The promises of a queue and a limiter, judged by what the tasks and the callers have seen. */
import type { Limit } from '@quorate/service';
import type { Book, Grant, Hold, Run, Task, Trouble } from './book.ts';

/** The time of a machine is in whole milliseconds. */
const ROUNDING_MS = 1;

/** The time in which an instance learns of a change if nothing goes wrong, in units. */
const NEWS = 4;

/** @param failed the tasks that are kept as failed in the end: their times by their numbers. */
export function judge(book: Book, failed: ReadonlyMap<number, number>): void {
  const runs = book.runs.filter(isProtected);
  for (const task of book.tasks) {
    judgeFate(book, task, failed.get(task.serial));
    judgeId(book, task);
    judgeTimes(book, task);
    if (task.mayBeRevived === undefined) judgeAttempts(book, task);
  }
  for (const line of groups(runs, ({ task }) => task.key ?? task.serial)) judgeLine(book, line);
  if (new Set(book.runs.map(({ fencingToken }) => fencingToken)).size < book.runs.length)
    book.fail('FencingOrder', 'two runs have the same token');
  judgeLimit(book, 'Queue', runs, book.rules.queueLimit);
  for (const grants of groups(book.grants.filter(isProtected), ({ key }) => key)) {
    judgeLimit(book, 'Limiter', grants, book.rules.limiterLimit);
    for (const [earlier, later] of pairs(grants))
      if (hasOvertaken(book, earlier, later)) book.fail('LimiterOrder', `${tell(earlier)}, ahead of its turn: ${tell(later)}`);
  }
}

function judgeFate(book: Book, task: Task, failedAtMs: number | undefined): void {
  const { serial, nature, runs, added, mayBeDropped } = task;
  const hasFailed = failedAtMs !== undefined;
  const hasReturned = runs.some(({ end }) => end?.outcome === 'returned');
  if (added?.isNew === true && !hasReturned && !hasFailed && !mayBeDropped) book.fail('NoLoss', `task ${serial} is gone, and is not done`);
  const failures = runs.filter(({ end }) => end?.outcome === 'failed').length;
  const hasReason = nature === 'kills' || nature === 'blocks' || failures >= (nature === 'hopeless' ? 1 : book.rules.attempts);
  if (hasFailed && !hasReason && isCalm(book, task.called.ms, failedAtMs, 'accident'))
    book.fail('Blameless', `task ${serial} is kept as failed after ${failures} failures of its own`);
}

function judgeId(book: Book, { serial, original, added, runs }: Task): void {
  if (added?.isNew === false && (original === undefined || runs.length > 0))
    book.fail('Ids', `the add of task ${serial} has said that its id was known`);
  if (added?.isNew === true && original !== undefined && added.ms < original.called.ms + book.rules.idLifetimeMs)
    book.fail('Ids', `task ${serial} was added with the id of task ${original.serial}`);
}

function judgeTimes(book: Book, { called, delayMs, cancelled, runs }: Task): void {
  const pause = book.pauses.findLast(({ from }) => from.order < called.order);
  for (const run of runs) {
    if (run.from.ms < called.ms + delayMs - slackMs(book)) book.fail('NotEarly', `${tell(run)}, and was due at ${called.ms + delayMs}`);
    if (pause !== undefined && run.from.order < (pause.until?.order ?? Infinity)) book.fail('Paused', `${tell(run)} during a pause`);
    if (cancelled === undefined) continue;
    const isLate = isNews(book, cancelled.ms, run.until.ms) && isCalm(book, called.ms, run.until.ms);
    if (isLate || cancelled.ms < called.ms + delayMs - slackMs(book))
      book.fail('Cancelled', `${tell(run)}, after its cancel at ${cancelled.ms}`);
  }
}

function judgeAttempts(book: Book, { nature, called, runs }: Task): void {
  const { attempts, backoffMs, retryAfterMs } = book.rules;
  const isPoison = nature === 'kills' || nature === 'blocks';
  let failures = 0;
  for (const [at, run] of runs.entries()) {
    const last = runs[at - 1]?.end;
    if (last?.outcome === 'failed') failures++;
    // An accident may use an attempt, and any death may lose the report of a failure.
    const most = !isPoison && isCalm(book, called.ms, run.from.ms, 'accident') ? Math.min(attempts, failures + 1) : attempts;
    const isExact = isCalm(book, called.ms, run.from.ms);
    if (run.attempt > most || (isExact && (run.attempt <= failures || (nature === 'hopeless' && failures > 0))))
      book.fail('Attempts', `${tell(run)} as attempt ${run.attempt}, after ${failures} failures`);
    if (!isExact || last === undefined) continue;
    if (last.outcome === 'returned') book.fail('Once', `${tell(run)}, although it was done and nothing has gone wrong`);
    const pauseMs = nature === 'later' ? retryAfterMs : backoffMs * 2 ** (failures - 1);
    if (last.outcome === 'failed' && run.from.ms < last.ms + pauseMs - slackMs(book))
      book.fail('Backoff', `${tell(run)}, less than ${pauseMs} ms after its failure at ${last.ms}`);
  }
}

/** Judges the runs of one key, or of one task without a key. */
function judgeLine(book: Book, runs: readonly Run[]): void {
  for (const [earlier, later] of pairs(runs)) {
    if (overlaps(earlier, later)) book.fail('Exclusion', `${tell(later)} while ${tell(earlier)}`);
    if (later.fencingToken <= earlier.fencingToken) book.fail('FencingOrder', `${tell(later)} with a lower token than ${tell(earlier)}`);
    if (isAhead(later.task, earlier.task)) book.fail('KeyOrder', `${tell(later)} after ${tell(earlier)}`);
  }
}

/** Returns true if a task has surely joined its line before another, and has never left it. */
function isAhead({ added, called, host, delayMs, wasRejected, mayBeRevived }: Task, other: Task): boolean {
  if (added === undefined || delayMs > 0 || wasRejected || mayBeRevived) return false;
  return (host === other.host ? called : added).order < other.called.order;
}

function hasOvertaken(book: Book, earlier: Grant, later: Grant): boolean {
  if (later.host === earlier.host) return later.asked.order < earlier.asked.order;
  const isClear = isNews(book, later.asked.ms, earlier.asked.ms) && isNews(book, earlier.from.ms, later.from.ms);
  return isClear && isCalm(book, later.asked.ms, later.from.ms);
}

function judgeLimit(book: Book, kind: string, holds: readonly Hold[], { atOnce = Infinity, rate }: Limit = {}): void {
  for (const [at, hold] of holds.entries()) {
    const others = holds.slice(0, at).filter((earlier) => overlaps(earlier, hold));
    if (others.length >= atOnce) book.fail(`${kind}AtOnce`, `${tell(hold)} while ${others.map(tell).join('; ')}`);
    const first = rate && holds[at - rate.count];
    if (first !== undefined && rate !== undefined && hold.from.ms - first.from.ms < rate.perMs - slackMs(book))
      book.fail(`${kind}Rate`, `${rate.count + 1} have started from ${first.from.ms} to ${hold.from.ms}, within ${rate.perMs} ms`);
  }
}

function slackMs({ clockSpreadMs }: Book): number {
  return ROUNDING_MS + clockSpreadMs;
}

function isProtected({ host, from }: Hold): boolean {
  return from.ms < (host.evictedAtMs ?? Infinity);
}

function overlaps(earlier: Hold, later: Hold): boolean {
  return later.from.order < earlier.until.order && later.from.ms < (earlier.host.evictedAtMs ?? Infinity);
}

/** Returns true if what has happened at one time is known everywhere at another. */
function isNews({ rules }: Book, fromMs: number, toMs: number): boolean {
  return toMs > fromMs + NEWS * rules.unitMs;
}

function isCalm({ troubles }: Book, fromMs: number, toMs: number, cause?: Trouble['cause']): boolean {
  return !troubles.some((trouble) => trouble.cause === (cause ?? trouble.cause) && trouble.fromMs <= toMs && trouble.toMs >= fromMs);
}

function groups<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[][] {
  return [...new Set(items.map(keyOf))].map((key) => items.filter((item) => keyOf(item) === key));
}

function* pairs<Item>(items: readonly Item[]): Generator<[earlier: Item, later: Item]> {
  for (const [at, later] of items.entries()) for (const earlier of items.slice(0, at)) yield [earlier, later];
}

function tell(hold: Hold | Run): string {
  return `${hold.host.name} ${'task' in hold ? `ran task ${hold.task.serial}` : 'had a permit'} from ${hold.from.ms} to ${hold.until.ms}`;
}
