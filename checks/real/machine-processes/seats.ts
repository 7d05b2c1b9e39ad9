/**
 * The guide's box office under `kill -9`. The buyers know it only by HTTP and by its mails. They
 * share the wall clock with it, so they can tell whether a hold has ended early.
 */
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { until } from '../../harness/until.ts';
import { BoxOffice, SIDS } from './box-office.ts';
import type { Setting } from './branches.ts';

const BUYERS = 3;
/** The buyers who let their holds expire. */
const DAWDLERS = 3;
const HOLD_MS = 400;
const POLL_MS = 80;
/** The time by which a hold may be late. It includes an election or a restart on a busy machine. */
const LATE_MS_MAX = 20_000;
/** The precision of `now`, which counts whole milliseconds. */
const ROUNDING_MS = 1;

export async function sellSeats(
  setting: Setting,
  { rounds, isShort }: { readonly rounds: number; readonly isShort: boolean },
): Promise<string> {
  await using office = await BoxOffice.build(setting);
  for (const sid of SIDS) office.start(sid);
  const audience = new Audience(office);
  // Each process is killed in turn, so the leader and the sender of the mails are among them.
  const victims = [...(isShort ? [[3]] : SIDS.map((sid) => [sid])), SIDS];
  for (let round = 0; round < rounds; round++)
    for (const sids of victims) {
      await audience.progress(SIDS);
      // A mail that is sent, but not yet confirmed, must be repeated.
      await office.nextMail();
      await Promise.all(sids.map((sid) => office.kill(sid)));
      if (sids !== SIDS) await audience.progress(SIDS.filter((sid) => !sids.includes(sid)));
      // In every other round, the others must also take over the mails.
      if (sids !== SIDS && round % 2 === 1) await audience.awaitMails();
      for (const sid of sids) office.start(sid);
    }
  await audience.progress(SIDS);
  return `${rounds * victims.length} times kill -9: ${await audience.audit()}`;
}

class Audience {
  readonly #office: BoxOffice;
  readonly #loops: Promise<unknown>;
  readonly #sold: string[] = [];
  /** The processes that have answered since `progress` was called. */
  readonly #answered = new Set<number>();
  #seats = 0;
  #requests = 0;
  #expired = 0;
  #latestMs = 0;
  #isStopped = false;
  #error: unknown;

  constructor(office: BoxOffice) {
    this.#office = office;
    const loop = async (_: unknown, at: number): Promise<void> => {
      while (!this.#isStopped) await (at < BUYERS ? this.#buy(`S${++this.#seats}`) : this.#dawdle(`S${++this.#seats}`, at));
    };
    this.#loops = Promise.all(Array.from({ length: BUYERS + DAWDLERS }, loop)).catch((error) => {
      this.#error = error;
    });
  }

  /** Waits until these processes have answered, a seat was sold, and a hold has expired. */
  async progress(sids: readonly number[]): Promise<void> {
    const [sold, expired] = [this.#sold.length, this.#expired];
    this.#answered.clear();
    await until(`processes ${sids} sell and release seats`, () => {
      assert.ifError(this.#error);
      return this.#sold.length > sold + BUYERS && this.#expired > expired && sids.every((sid) => this.#answered.has(sid));
    });
  }

  /** Waits until every sale so far has a mail. */
  async awaitMails(): Promise<void> {
    const sold = [...this.#sold];
    await until('every sale has a mail', () => {
      const mailed = this.#idsBySeat();
      return sold.every((seat) => mailed.has(seat));
    });
  }

  /** Stops the buyers, checks the seats and the mails, and returns a summary. */
  async audit(): Promise<string> {
    this.#isStopped = true;
    await this.#loops;
    assert.ifError(this.#error);
    await this.awaitMails();
    const mailed = this.#idsBySeat();
    assert.deepEqual(new Set(mailed.keys()), new Set(this.#sold), 'a mail has gone out without a sale');
    for (const [seat, ids] of mailed) assert.equal(new Set(ids).size, 1, `the mails for seat ${seat} have the ids ${ids}`);
    assert.equal(new Set([...mailed.values()].flat()).size, mailed.size, 'the mails of two sales have the same id');
    // A timer that a sale has not cancelled would have fired before that of this hold.
    await this.#dawdle('last', 0);
    const statuses = async (lane: number): Promise<void> => {
      for (const seat of this.#sold.filter((_, at) => at % BUYERS === lane))
        assert.equal((await this.#ask(`/${seat}`)).text, 'sold', `seat ${seat} was sold, and is no longer`);
    };
    await Promise.all(Array.from({ length: BUYERS }, (_, lane) => statuses(lane)));
    return (
      `${this.#expired} holds have expired, none early and the latest by ${this.#latestMs} ms; ` +
      `${mailed.size} sales have their mails, of which ${this.#office.mails.length - mailed.size} were repeated with the same id`
    );
  }

  async #buy(seat: string): Promise<void> {
    const { earliestMs } = await this.#hold(seat, HOLD_MS);
    const { text } = await this.#ask(`/${seat}/buy/ann`, `buy-${seat}`);
    if (text === 'sold') this.#sold.push(seat);
    else {
      assert.equal(text, `command buy threw: ann does not hold ${seat}`);
      assert(Date.now() >= earliestMs, `the hold of seat ${seat} has ended before its sale, and early`);
    }
    await pause(POLL_MS);
  }

  /** Holds a seat, and watches it until it is free. The times differ, to spread the timers. */
  async #dawdle(seat: string, at: number): Promise<void> {
    const { earliestMs, latestMs } = await this.#hold(seat, HOLD_MS + 50 * at);
    for (; ; await pause(POLL_MS)) {
      const { text, askedMs } = await this.#ask(`/${seat}`);
      if (text === 'free') break;
      assert.equal(text, 'held');
      this.#latestMs = Math.max(this.#latestMs, askedMs - latestMs);
      assert(askedMs - latestMs < LATE_MS_MAX, `the hold of seat ${seat} has outlived its time by ${askedMs - latestMs} ms`);
    }
    assert(Date.now() >= earliestMs, `the hold of seat ${seat} has ended ${earliestMs - Date.now()} ms early`);
    this.#expired++;
  }

  /** Returns the times between which the hold is due. */
  async #hold(seat: string, forMs: number): Promise<{ readonly earliestMs: number; readonly latestMs: number }> {
    const beganMs = Date.now();
    assert.equal((await this.#ask(`/${seat}/hold/ann/${forMs / 1_000}`, `hold-${seat}`)).text, 'held');
    return { earliestMs: beganMs + forMs - ROUNDING_MS, latestMs: Date.now() + forMs };
  }

  /** Asks the processes in turn, until one answers. */
  async #ask(path: string, key?: string): Promise<{ readonly text: string; readonly askedMs: number }> {
    for (; ; await pause(POLL_MS)) {
      const sid = SIDS[this.#requests++ % SIDS.length] as number;
      const askedMs = Date.now();
      const text = await this.#office.ask(sid, path, key);
      if (text === undefined) continue;
      this.#answered.add(sid);
      return { text, askedMs };
    }
  }

  #idsBySeat(): Map<string, string[]> {
    const ids = new Map<string, string[]>();
    for (const mail of this.#office.mails) {
      const [, id = '', seat = ''] = /^(\S+) ann, seat (\w+) is yours$/.exec(mail) ?? assert.fail(`a mail reads: ${mail}`);
      ids.set(seat, [...(ids.get(seat) ?? []), id]);
    }
    return ids;
  }
}
