/**
 * Asks the servers while somebody looks, and remembers what they have said.
 *
 * With Apache's servers, plots and events begin with the first request, and the latency is that of
 * the dashboard's own `sync`. The admin port shows only the disk of its own server.
 */
import { endsWithin, pause } from '@quorate/client/internal';
import type { Clock, Timer } from '@quorate/ports';
import { Journal, SAMPLE_MS, type ServerReport } from '@quorate/server/internal';
import type { Health, History } from '../answers/health.js';
import { assess, bestReport } from './assess.js';
import type { Probes, Reading } from './probe.js';

/** The time for which callers share one round of questions. */
const FRESH_MS = 200;

/** The time that a round waits for slow servers, and that the first waits for connections. */
const ROUND_MS_MAX = 200;
const FIRST_ROUND_MS_MAX = 1_000;

/**
 * An instance of a service probes the others when it is asked. So if the last round is older than
 * the first of these times, a round asks again after the second.
 */
const STALE_MS = 2_000;
const GREETING_MS = 100;

/** The time without a caller after which the sessions are closed. */
export const IDLE_MS = 30_000;

export class HealthMonitor {
  readonly #probes: Probes;
  readonly #clock: Clock;
  /** The events of servers that keep none themselves. */
  readonly #journal = new Journal();
  #round: { readonly atMs: number; readonly health: Promise<Health> } | undefined;
  #lastKnown: Health | undefined;
  #report: ServerReport | undefined;
  /** True if a server keeps no history. The monitor then keeps asking without a caller. */
  #isRecording = false;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(probes: Probes, clock: Clock) {
    this.#probes = probes;
    this.#clock = clock;
  }

  get sessions(): readonly string[] {
    return this.#probes.sessions;
  }

  /** Never rejects. */
  health(): Promise<Health> {
    const nowMs = this.#clock.now();
    if (this.#round === undefined || nowMs - this.#round.atMs >= FRESH_MS)
      this.#round = { atMs: nowMs, health: this.#ask(nowMs - (this.#round?.atMs ?? -Infinity)) };
    return this.#round.health;
  }

  async history(): Promise<History> {
    await this.health();
    const servers = new Map<number, History['servers'][number]>();
    for (const probe of this.#probes.all()) {
      const { sid } = probe.reading;
      const history = sid === undefined || servers.has(sid) ? undefined : await probe.history();
      if (sid !== undefined && history !== undefined) servers.set(sid, { sid, ...history });
    }
    return { servers: [...servers.values()].sort((a, b) => a.sid - b.sid) };
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#closeProbes();
  }

  /** @param ageMs the age of the last round. */
  async #ask(ageMs: number): Promise<Health> {
    const isFirst = ageMs === Infinity;
    await this.#refresh(isFirst ? FIRST_ROUND_MS_MAX : ROUND_MS_MAX);
    // The first answers have named the other members.
    if (isFirst && this.#readings.some(({ state, problem }) => state === 'unreachable' && !problem))
      await this.#refresh(FIRST_ROUND_MS_MAX);
    if (ageMs > STALE_MS && this.#readings.some(({ state, report }) => state === 'serving' && report?.service !== undefined)) {
      await pause(this.#clock, GREETING_MS);
      await this.#refresh(ROUND_MS_MAX);
    }
    const readings = this.#readings;
    const atMs = this.#clock.wallNow();
    const verdict = assess(readings, this.#report);
    this.#report = bestReport(readings) ?? this.#report;
    if (readings.some(({ report }) => report)) this.#isRecording = readings.some(({ isForeign }) => isForeign);
    this.#record(atMs, verdict);
    this.#setTimer();
    const [oldest] = readings
      .flatMap(({ report, isForeign }) => (report && !isForeign ? [report] : []))
      .sort((a, b) => a.startedMs - b.startedMs);
    const events = oldest?.events ?? (this.#isRecording ? this.#journal.events : (this.#lastKnown?.events ?? []));
    const health = { atMs, ...verdict, events };
    if (health.mayFail === null) return { ...health, lastKnown: this.#lastKnown };
    this.#lastKnown = health;
    return health;
  }

  async #refresh(waitMs: number): Promise<void> {
    if (!this.#isClosed) await endsWithin(this.#clock, waitMs, Promise.all(this.#probes.all().map((probe) => probe.refresh())));
  }

  get #readings(): Reading[] {
    return this.#probes.all().map(({ reading }) => reading);
  }

  #record(atMs: number, { leader, mayFail, servers }: Pick<Health, 'leader' | 'mayFail' | 'servers'>): void {
    if (this.#report === undefined || (leader === null && mayFail !== null)) return;
    const synchronized = servers.filter(({ state }) => state === 'leading' || state === 'following').map(({ sid }) => sid);
    this.#journal.observe(atMs, { ...this.#report, leader: leader ?? undefined, synchronized });
  }

  #setTimer(): void {
    this.#timer?.cancel();
    if (this.#isClosed) return;
    if (this.#isRecording) this.#timer = this.#clock.setTimer(SAMPLE_MS / 2, () => void this.health());
    else this.#timer = this.#clock.setTimer(IDLE_MS, () => void this.#closeProbes());
    this.#timer.unref?.();
  }

  #closeProbes(): Promise<void> {
    this.#timer?.cancel();
    this.#round = undefined;
    return this.#probes.close();
  }
}
