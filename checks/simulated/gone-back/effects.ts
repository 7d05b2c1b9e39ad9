/**
 * The rule of a store that goes back: no call resolves without its effect.
 *
 * A call that began before the store went back may have lost its effect with it. So a call is
 * *sure* if it has resolved, and the store has not gone back since it began.
 */
import { isMachineError } from '@quorate/machine';
import { randomBelow } from '@quorate/ports';
import { isZooKeeperError } from '@quorate/protocol';
import { isRecipeError } from '@quorate/recipes';
import type { Actor, Program, Stage } from '@quorate/testkit';

export const WORKERS = ['a', 'b', 'c'];

/** The number of rounds that a program makes after the last fault. */
const LAST_ROUNDS = 2;

/** The longest pause between two rounds, in milliseconds. */
const PAUSE_MS_MAX = 400;

/** The time in which a view must show the store after the last write, in milliseconds. */
const SETTLE_MS_MAX = 10_000;

interface Call {
  readonly token: string;
  readonly beganAtMs: number;
  hasResolved: boolean;
}

/** Calls of one kind, each of which is known by a token. */
export class Calls {
  readonly #stage: Stage;
  readonly #calls: Call[] = [];

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** Makes a call. Its token is a new one if none is given. */
  async make(call: (token: string) => Promise<unknown>, token = `t${this.#calls.length}`): Promise<void> {
    const record: Call = { token, beganAtMs: this.#stage.now(), hasResolved: false };
    this.#calls.push(record);
    await call(token);
    record.hasResolved = true;
  }

  get all(): string[] {
    return this.#calls.map(({ token }) => token);
  }

  get sure(): string[] {
    return this.#calls.filter((call) => call.hasResolved && isSure(this.#stage, call.beganAtMs)).map(({ token }) => token);
  }

  /** Fails the run unless the stored tokens have that of each sure call, and none twice. */
  judge(stored: readonly string[]): void {
    const missing = this.sure.filter((token) => !stored.includes(token));
    if (missing.length > 0) this.#stage.fail('Effect', `the calls ${missing} have resolved, and the store has only ${stored}`);
    if (new Set(stored).size < stored.length) this.#stage.fail('Once', `the store has ${stored}`);
  }
}

export function isSure({ wentBackAtMs = -1 }: Stage, beganAtMs: number): boolean {
  return beganAtMs > wentBackAtMs;
}

/** Makes a call, and fails the run if it is sure and `hasEffect` does not find its effect. */
export async function confirm<T>(
  stage: Stage,
  what: string,
  call: () => Promise<T>,
  hasEffect: (result: T) => Promise<boolean>,
): Promise<void> {
  const beganAtMs = stage.now();
  const isFound = await hasEffect(await call());
  if (!isFound && isSure(stage, beganAtMs)) stage.fail('Effect', `${what} has resolved without its effect`);
}

/** Repeats a round until the faults have ended, and a few times more. A round may be rejected. */
export async function repeat(actor: Actor, round: () => Promise<unknown>): Promise<void> {
  for (let left = LAST_ROUNDS; left > 0; left -= actor.finishSignal.aborted ? 1 : 0) {
    await round().catch((error) => {
      if (!isRejection(error)) throw error;
    });
    await actor.pause(randomBelow(actor.random, PAUSE_MS_MAX));
  }
}

/** Returns true if an error says that the outcome of a call is unknown, or that it gave up. */
export function isRejection(error: unknown): boolean {
  if (isMachineError(error)) return ['FAILED', 'TIMEOUT', 'OUTCOME_LOST'].includes(error.code);
  return isRecipeError(error, 'LOST') || isRecipeError(error, 'TIMEOUT') || isZooKeeperError(error, 'CONNECTION_LOSS');
}

/** Fails the run unless a view comes to show what a read of the store returns. */
export async function expectView(stage: Stage, actor: Actor, view: () => unknown, read: () => Promise<unknown>): Promise<void> {
  for (const endMs = stage.now() + SETTLE_MS_MAX; ; await actor.pause(100)) {
    // The view is taken first, because a read may refresh it.
    const [shown, stored] = [view(), await read()].map((value) => JSON.stringify(value));
    if (shown === stored) return;
    if (stage.now() > endMs) return stage.fail('View', `${actor.id} sees ${shown}, and the store has ${stored}`);
  }
}

/** Runs a program as each worker, and then the judge. */
export async function workThenJudge(stage: Stage, worker: Program, judge?: Program): Promise<void> {
  const newcomer = stage.spawn('newcomer', (actor) => comeAfterEachLoss(stage, actor), { unharmed: true });
  await Promise.all([newcomer, ...WORKERS.map((name) => stage.spawn(name, worker))]);
  if (judge !== undefined) await stage.spawn('judge', judge, { unharmed: true });
}

/**
 * Opens a session after most of the times that the store goes back. Servers refuse the old clients
 * until their zxid is as high as before, so without such a txn few sessions would survive.
 */
async function comeAfterEachLoss(stage: Stage, { connect, finishSignal, pause }: Actor): Promise<void> {
  for (let seenMs: number | undefined; !finishSignal.aborted; await pause(100, finishSignal)) {
    if (stage.wentBackAtMs === seenMs) continue;
    seenMs = stage.wentBackAtMs as number;
    if (seenMs % 5 !== 0) await (await connect()).close();
  }
}
