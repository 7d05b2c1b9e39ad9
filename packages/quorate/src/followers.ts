/**
 * Waits for followers. A leader serves before they do, so a test that acted at that moment would
 * meet an ensemble that is half started.
 *
 * The call that waits has already succeeded, and a follower may never come. So each wait is short,
 * and never fails: a signal or `close` only ends it.
 */
import { type Clock, platformWarning, realClock, type Timer } from '@quorate/ports/internal';
import type { Sid } from '@quorate/server';
import { INIT_LIMIT, TICK_TIME_MS } from './ensemble-options.js';
import { infoOf, type Place, roleOf } from './place.js';
import type { ServerGroup } from './server-group.js';

/** The longest wait for servers that the caller has not named, in ticks. */
const TICKS_MAX = 10;

/** The rate at which a wait is checked. No event says that the leader relies on a voter. */
const CHECKS_PER_TICK = 2;

/** A caller's clock stands still if so many looks in a row, in real time, find it unchanged. */
const STILL_LOOKS = 5;
const LOOK_MS = 50;

export class Followers {
  /** The groups of the partition that is in force. */
  partition: readonly (readonly Sid[])[] | undefined;
  readonly #group: ServerGroup;
  readonly #tickTimeMs: number;
  readonly #repeats = new Set<Timer>();

  constructor(group: ServerGroup) {
    this.#group = group;
    this.#tickTimeMs = group.options.tickTimeMs ?? TICK_TIME_MS;
  }

  /** Waits for all servers but those that are `absent`. */
  async all(signal: AbortSignal | undefined, absent: readonly Place[] = []): Promise<void> {
    const awaited = this.#group.places.filter((place) => !absent.includes(place));
    await this.#until(awaited, TICKS_MAX, signal);
  }

  /** Makes a change, and then waits for the servers that it has added or interrupted. */
  async after<T>(change: Promise<T>, options: { readonly signal?: AbortSignal | undefined }): Promise<T> {
    const absent = this.#group.places.filter(({ status }) => !status.serving);
    const result = await change;
    await this.all(options.signal, absent);
    return result;
  }

  /** Waits for a server that serves, but maybe without its vote or under a deposed leader. */
  async one(place: Place, signal: AbortSignal | undefined): Promise<void> {
    const lackedVote = this.#lacksVote(place);
    const isLate = await this.#until([place], this.#group.options.initLimit ?? INIT_LIMIT, signal);
    if (lackedVote && place.status.votes) this.#repeatVote(place);
    if (isLate && this.#lacksVote(place))
      platformWarning(
        `Quorate: server ${place.sid} has no vote yet, so another fault may stop the ensemble for good. ` +
          'It needs half a tick, and a sound quorum of the others. In virtual time, pass ready() to settle()',
      );
  }

  stop(): void {
    for (const timer of this.#repeats) timer.cancel();
  }

  /** Returns true if the time has run out. */
  async #until(places: readonly Place[], ticks: number, signal: AbortSignal | undefined): Promise<boolean> {
    const group = this.#group;
    const isOver = (): boolean => !places.some((place) => this.#isAwaited(place));
    if (isOver()) return false;
    let checksLeft = ticks * CHECKS_PER_TICK;
    const checks = every(group.clock, this.#tickTimeMs / CHECKS_PER_TICK, () => {
      checksLeft--;
      group.notifyWatchers();
    });
    const looks = onStandstill(group.clock, () => {
      checksLeft = 0;
      group.notifyWatchers();
    });
    await group.until(() => checksLeft <= 0 || isOver(), signal).catch(() => {});
    checks.cancel();
    looks?.cancel();
    return checksLeft <= 0;
  }

  /** Returns true if a server is not ready, although the test has not kept it from that. */
  #isAwaited(place: Place): boolean {
    const { sid, server, flushMs, status } = place;
    const { leader, config } = this.#group;
    if (server === undefined || flushMs === Infinity || roleOf(sid, config) === 'none') return false;
    if (leader === undefined) return true;
    if (this.partition?.some((side) => side.includes(sid) && side.includes(leader.sid)) === false) return false;
    if (!status.serving || status.epoch !== leader.status.epoch || this.#lacksVote(place)) return true;
    // After a stall, the leader takes a moment to rely on a voter again.
    return flushMs === 0 && config.voters.includes(sid) && leader.server?.members.includes(sid) === false;
  }

  #lacksVote({ sid, status }: Place): boolean {
    return !status.votes && this.#group.config.voters.includes(sid);
  }

  /**
   * Reports a regained vote to loops over `changes` that begin within half a tick. A program may
   * wait for the vote by such a loop after `ready`, and would otherwise wait for ever. A loop that
   * follows a new fault waits for something else.
   */
  #repeatVote(place: Place): void {
    const group = this.#group;
    const push = group.changes.toLaterLoops();
    const situation = (): string => JSON.stringify([this.partition, place.status, group.places.map(({ flushMs }) => flushMs)]);
    const before = situation();
    const timer = group.serverClock.setTimer(this.#tickTimeMs / 2, () => {
      this.#repeats.delete(timer);
      if (situation() === before) push(infoOf(place, group.config));
    });
    this.#repeats.add(timer);
  }
}

/** Calls `task` once the caller has ceased to move a clock of its own. */
function onStandstill(clock: Clock, task: () => void): Timer | undefined {
  if (clock === realClock) return undefined;
  let [lastMs, looks] = [clock.now(), 0];
  return every(realClock, LOOK_MS, () => {
    looks = clock.now() === lastMs ? looks + 1 : 0;
    lastMs = clock.now();
    if (looks === STILL_LOOKS) task();
  });
}

function every(clock: Clock, ms: number, task: () => void): Timer {
  const repeat = (): void => {
    timer = clock.setTimer(ms, repeat);
    task();
  };
  let timer = clock.setTimer(ms, repeat);
  return { cancel: () => timer.cancel() };
}
