/** The promises of a queue and a limiter, judged by what the tasks and the callers have seen. */
import { type Book, type Grant, type Hold, isPoison, type Run, type Task, type Trouble } from './book.ts';

/** The time of a machine is in whole milliseconds. */
const ROUNDING_MS = 1;

/** The time in which an instance learns of a change if nothing goes wrong, in units. */
const NEWS = 4;

const DEATHS_MAX = 4;

/** @param failed the tasks that are kept as failed in the end: their times by their numbers. */
export function judge(book: Book, failed: ReadonlyMap<number, number>): void {
  const runs = book.runs.filter(isProtected);
  for (const task of book.tasks) {
    judgeFate(book, task, failed.get(task.serial));
    judgeDeaths(book, task);
    judgeId(book, task);
    judgeTimes(book, task);
    if (task.mayBeRevived === undefined) judgeAttempts(book, task);
  }
  for (const line of groups(runs, ({ task }) => task.key ?? task.serial)) judgeLine(book, line);
  for (const page of groups(runs, ({ task }) => task.page ?? task.added?.id ?? task.serial)) judgeNamesakes(book, page);
  if (new Set(book.runs.map(({ fencingToken }) => fencingToken)).size < book.runs.length)
    book.fail('FencingOrder', 'two runs have the same token');
  judgeLimit(book, 'Queue', runs);
  const allGrants = book.grants.filter(isProtected);
  judgeLimit(
    book,
    'Total',
    allGrants.flatMap((grant) => (grant.total ? { ...grant, limit: grant.total } : [])),
  );
  for (const grants of groups(allGrants, ({ key }) => key)) {
    judgeLimit(book, 'Limiter', grants);
    for (const [earlier, later] of pairs(grants))
      if (hasOvertaken(book, earlier, later)) book.fail('LimiterOrder', `${tell(earlier)}, ahead of its turn: ${tell(later)}`);
  }
}

function judgeFate(book: Book, task: Task, keptAtMs: number | undefined): void {
  const { serial, nature, runs, added, page, notifiedAtMs } = task;
  const hasReturned = runs.some(({ end }) => end?.outcome === 'returned');
  const mayBeReplaced = page !== undefined && book.tasks.some((other) => other !== task && other.page === page && !isEarlier(other, task));
  if (added?.isNew === true && !hasReturned && keptAtMs === undefined && !task.mayBeDropped && !mayBeReplaced)
    book.fail('NoLoss', `task ${serial} is gone, and is not done`);
  const failedAtMs = keptAtMs ?? notifiedAtMs;
  if (failedAtMs === undefined) return;
  if (notifiedAtMs === undefined) book.fail('Notified', `task ${serial} has failed, and no onFailed has finished`);
  const failures = runs.filter(({ end }) => end?.outcome === 'failed').length;
  const hasReason = isPoison(nature) || failures >= (nature === 'hopeless' ? 1 : book.rules.attempts);
  if (!hasReason && isCalm(book, task.called.ms, failedAtMs, 'accident'))
    book.fail('Blameless', `task ${serial} has failed after ${failures} failures of its own`);
}

/** A deployment is no death, and a reboot is one. A task that kills is not tried without end. */
function judgeDeaths(book: Book, { serial, called, deaths, kills, mayBeRevived }: Task): void {
  if (kills > DEATHS_MAX && !mayBeRevived) book.fail('Poison', `task ${serial} has killed ${kills} instances`);
  for (const { count, ms } of deaths) {
    const causes = troublesIn(book, called.ms, ms).filter(({ cause }) => cause !== 'harmless');
    if (count > causes.length && causes.every(({ toMs }) => toMs < Infinity))
      book.fail('Deaths', `at ${ms}, task ${serial} has ${count} deaths from ${causes.length} causes`);
  }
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
  let failures = 0;
  for (const [at, run] of runs.entries()) {
    const last = runs[at - 1]?.end;
    if (last?.outcome === 'failed') failures++;
    // An accident may use an attempt, and any death may lose the report of a failure.
    const most = !isPoison(nature) && isCalm(book, called.ms, run.from.ms, 'accident') ? Math.min(attempts, failures + 1) : attempts;
    const isExact = isCalm(book, called.ms, run.from.ms);
    if (run.attempt > most || (isExact && (run.attempt <= failures || (nature === 'hopeless' && failures > 0))))
      book.fail('Attempts', `${tell(run)} as attempt ${run.attempt}, after ${failures} failures`);
    if (!isExact || last === undefined) continue;
    if (last.outcome === 'returned') book.fail('Once', `${tell(run)}, although it was done and nothing has gone wrong`);
    const pauseMs = nature === 'later' || last.outcome === 'postponed' ? retryAfterMs : backoffMs * 2 ** (failures - 1);
    if (last.outcome !== 'interrupted' && run.from.ms < last.ms + pauseMs - slackMs(book))
      book.fail('Backoff', `${tell(run)}, less than ${pauseMs} ms after its error at ${last.ms}`);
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

/** Judges the runs of tasks that have had one id, after `replace` or `cancel`. */
function judgeNamesakes(book: Book, runs: readonly Run[]): void {
  for (const [earlier, later] of pairs(runs))
    if (overlaps(earlier, later) || isEarlier(later.task, earlier.task))
      book.fail('Namesakes', `${tell(later)}, and with the same id ${tell(earlier)}`);
}

/** Returns true if a task has surely joined its line before another, and has never left it. */
function isAhead(task: Task, other: Task): boolean {
  if (task.delayMs > 0 || task.wasRejected || task.mayBeRevived) return false;
  // A task may take over the place of the one that it replaces.
  return other.page === undefined && isEarlier(task, other);
}

/** Returns true if a task has surely been added before another. */
function isEarlier({ added, called, host }: Task, other: Task): boolean {
  return added !== undefined && (host === other.host ? called : added).order < other.called.order;
}

function hasOvertaken(book: Book, earlier: Grant, later: Grant): boolean {
  if (later.host === earlier.host) return later.asked.order < earlier.asked.order;
  const isClear = isNews(book, later.asked.ms, earlier.asked.ms) && isNews(book, earlier.from.ms, later.from.ms);
  return isClear && isCalm(book, later.asked.ms, later.from.ms);
}

/** Holds may start in another order than they were granted. So their highest limit counts. */
function judgeLimit(book: Book, kind: string, holds: readonly Hold[]): void {
  const { perMs } = book.rules;
  for (const [at, hold] of holds.entries()) {
    const earlier = holds.slice(0, at);
    const together = [...earlier.filter((other) => overlaps(other, hold)), hold];
    if (together.every(({ limit }) => together.length > (limit?.atOnce ?? Infinity)))
      book.fail(`${kind}AtOnce`, together.map(tell).join('; '));
    const recent = [...earlier, hold].filter(
      ({ from, limit }) => limit?.rate?.perMs === perMs && hold.from.ms - from.ms < perMs - slackMs(book),
    );
    if (recent.length > 0 && recent.every(({ limit }) => recent.length > (limit?.rate?.count ?? Infinity)))
      book.fail(`${kind}Rate`, `within ${perMs} ms, ${recent.map(tell).join('; ')}`);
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

function isCalm(book: Book, fromMs: number, toMs: number, cause?: Trouble['cause']): boolean {
  return !troublesIn(book, fromMs, toMs).some((trouble) => trouble.cause === (cause ?? trouble.cause));
}

function troublesIn({ troubles }: Book, fromMs: number, toMs: number): Trouble[] {
  return troubles.filter((trouble) => trouble.fromMs <= toMs && trouble.toMs >= fromMs);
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
