/** Everything that the dashboard does with one client's rights. */
import { type Blueprint, type Client, unless, unlessAborted } from '@quorate/client/internal';
import type { Clock, Timer } from '@quorate/ports';
import { formatSessionId, isZooKeeperError } from '@quorate/protocol';
import { LEADER_PATH, SESSIONS_PATH, type SessionsReport, STATUS_PATH, sessionPassword } from '@quorate/server/internal';
import type { JobDetail } from './answers/coordination.js';
import type { Warning } from './answers/health.js';
import { ApiError } from './api-error.js';
import { readJobDetail } from './coordination/jobs.js';
import { Lists } from './coordination/lists.js';
import { coordinatorRoots, type Survey, survey } from './coordination/survey.js';
import { readWarnings } from './coordination/warnings.js';
import { IDLE_MS } from './health/health-monitor.js';
import { OwnSession, within } from './own-session.js';
import { Reader } from './reader.js';
import { type Costed, ThrottledCache } from './throttled-cache.js';
import { ChildLists } from './tree/children.js';
import { readVirtual } from './virtual-znodes.js';

/** The rates that the search of the tree, the list of sessions and the warnings may cause. */
const SURVEY_REQUESTS_PER_SECOND = 15;
const PLACES_REQUESTS_PER_SECOND = 35;
const WARNING_REQUESTS_PER_SECOND = 10;

const READ_MS_MAX = 10_000;

/** The time for which the health waits for the warnings. */
const WARNINGS_MS_MAX = 1_000;

/** The number of times that a session is taken over. Its client may take it back meanwhile. */
const END_ATTEMPTS_MAX = 5;

/** The number of searches for a task at a time. Each costs writes, and any visitor may ask. */
const SEARCHES_MAX = 8;

export class Inspector {
  readonly children = new ChildLists();
  readonly lists: Lists;
  readonly #blueprint: () => Blueprint;
  readonly #clock: Clock;
  readonly #session: OwnSession;
  /** A session without the chroot, for the virtual znodes. */
  readonly #outer: OwnSession;
  readonly #survey: ThrottledCache<Survey>;
  readonly #warnings: ThrottledCache<readonly Warning[]>;
  #lastWarnings: readonly Warning[] = [];
  #tasks = 0;
  #searches = 0;
  #idle: Timer | undefined;

  /** @param root the root of the host's coordinator, if it has one. */
  constructor(blueprint: () => Blueprint, root?: string) {
    const { clock, chroot } = blueprint();
    this.#blueprint = blueprint;
    this.#clock = clock;
    this.#session = new OwnSession(blueprint);
    this.#outer = chroot === '/' ? this.#session : new OwnSession(blueprint, { chroot: '/' });
    this.#survey = new ThrottledCache(clock, SURVEY_REQUESTS_PER_SECOND, () => this.#costed(survey));
    const places = new ThrottledCache(clock, PLACES_REQUESTS_PER_SECOND, async () => {
      const found = await this.#survey.get();
      return this.#costed(async (reader) => {
        const roots = new Set([root ?? [], await coordinatorRoots(reader, found)].flat());
        return { survey: found, roots: [...roots], listed: await this.#listSessions(reader), atMs: clock.wallNow() };
      });
    });
    this.lists = new Lists(clock, (work) => this.read(work), places);
    this.#warnings = new ThrottledCache(clock, WARNING_REQUESTS_PER_SECOND, async () => {
      const roots = root === undefined ? await this.#findRoots() : [root];
      const read = await this.#costed((reader) => readWarnings(reader, roots));
      this.#lastWarnings = read.value;
      return read;
    });
  }

  /** The ids of its own sessions. */
  get sessions(): string[] {
    return [this.#session.id ?? [], this.#outer.id ?? []].flat();
  }

  async job(path: string): Promise<JobDetail> {
    const found = await this.read((reader) => readJobDetail(reader, path));
    if (found === undefined) throw new ApiError('NOT_FOUND', `there is no job at ${path}, or an ACL hides it`);
    return found;
  }

  /** Runs work that asks an instance for tasks. */
  async search<T>(work: (client: Client) => Promise<T>): Promise<T> {
    if (this.#searches >= SEARCHES_MAX) throw new ApiError('UNAVAILABLE', `${SEARCHES_MAX} searches for tasks are under way: try again`);
    this.#searches++;
    return this.use(work).finally(() => this.#searches--);
  }

  /** Returns the warnings about coordinators; the last known ones if the servers are slow. */
  async warnings(): Promise<readonly Warning[]> {
    const read = (signal: AbortSignal) => unlessAborted(this.#warnings.get(), { signal });
    await within({ clock: this.#clock }, WARNINGS_MS_MAX, read).catch((error) => {
      if (ApiError.from(error) === undefined) throw error;
    });
    return this.#lastWarnings;
  }

  /** Runs reads, which must end within a few seconds. */
  read<T>(work: (reader: Reader) => Promise<T>): Promise<T> {
    return this.use((client) => within(client, READ_MS_MAX, (signal) => work(new Reader(client, signal, () => this.#hasPages(signal)))));
  }

  /** Runs work with a connected client. The sessions end a while after the last work. */
  async use<T>(work: (client: Client) => Promise<T>): Promise<T> {
    this.#tasks++;
    this.#idle?.cancel();
    try {
      return await work(await this.#session.connected());
    } finally {
      if (--this.#tasks === 0) this.#idle = this.#clock.setTimer(IDLE_MS, () => void this.close());
      this.#idle?.unref?.();
    }
  }

  /** Runs a change. The next answers show it. */
  change<T>(work: (client: Client) => Promise<T>): Promise<T> {
    return this.use(work).finally(() => this.#forget());
  }

  /**
   * Ends a session by resuming and closing it. No server has a request for this, but every server
   * derives a session's password from its id (docs/operating/security.md#threat-model).
   */
  endSession(id: bigint): Promise<void> {
    return this.change(async (own) => {
      for (let attempt = 1; attempt <= END_ATTEMPTS_MAX; attempt++) {
        const session = new OwnSession(this.#blueprint, { session: { id, password: sessionPassword(id) } });
        const client = session.open();
        await within(client, READ_MS_MAX, (signal) => unless('SESSION_EXPIRED', client.connected({ signal }))).catch(async (error) => {
          await session.close();
          throw error;
        });
        if (client.state === 'EXPIRED' && attempt === 1) throw new ApiError('NOT_FOUND', `there is no session ${formatSessionId(id)}`);
        if (client.state === 'EXPIRED') return unless('SESSION_EXPIRED', own.sync());
        await session.close();
      }
      throw new ApiError('CONFLICT', `the client of ${formatSessionId(id)} keeps taking its session back: try again, or stop the client`);
    });
  }

  handOver(): Promise<void> {
    return this.change(async () => {
      const client = await this.#outer.connected();
      const ask = async (signal: AbortSignal): Promise<void> => {
        if (await client.exists(LEADER_PATH, { signal }))
          throw new ApiError('CONFLICT', `a real znode ${LEADER_PATH} is in the way: delete it`);
        await client.delete(LEADER_PATH, { signal });
      };
      await within(client, READ_MS_MAX, ask).catch((error) => {
        if (isZooKeeperError(error, 'NO_NODE')) throw new ApiError('UNSUPPORTED', NO_HAND_OVER);
        if (isZooKeeperError(error, 'NO_AUTH')) throw new ApiError('FORBIDDEN', NO_ADMIN);
        throw isZooKeeperError(error, 'NEW_CONFIG_NO_QUORUM') ? new ApiError('CONFLICT', NO_SUCCESSOR) : error;
      });
    });
  }

  /** Ends the sessions. The next use opens others. */
  async close(): Promise<void> {
    this.#idle?.cancel();
    this.#forget();
    await Promise.all([this.#session.close(), this.#outer.close()]);
  }

  /** Returns a client without the chroot, for work within `use`. */
  outer(): Promise<Client> {
    return this.#outer.connected();
  }

  #forget(): void {
    for (const cache of [this.#survey, this.lists, this.#warnings, this.children]) cache.forget();
  }

  #costed<T>(work: (reader: Reader) => Promise<T>): Promise<Costed<T>> {
    return this.read((reader) => reader.costOf(work));
  }

  /** Apache ZooKeeper would answer a request for a page by closing the connection. */
  async #hasPages(signal: AbortSignal): Promise<boolean> {
    return (await readVirtual(await this.#outer.connected(), STATUS_PATH, { signal })) !== undefined;
  }

  /** Returns the server's list, with the paths as the client sees them. */
  async #listSessions(reader: Reader): Promise<SessionsReport | undefined> {
    const found = await readVirtual<SessionsReport>(await this.#outer.connected(), SESSIONS_PATH, reader.options);
    if (found === undefined) return undefined;
    const { count, sessions } = found;
    const prefix = reader.client.chroot.replace(/^\/$/, '');
    const inside = (path: string): string[] => (path.startsWith(`${prefix}/`) ? [path.slice(prefix.length)] : []);
    reader.requests += sessions.length / 10;
    return { count, sessions: sessions.map((session) => ({ ...session, ephemerals: session.ephemerals.flatMap(inside) })) };
  }

  async #findRoots(): Promise<string[]> {
    const found = await this.#survey.get();
    return this.read((reader) => coordinatorRoots(reader, found));
  }
}

const NO_HAND_OVER = 'this leader takes no request to hand over: it is Apache ZooKeeper or an earlier Quorate. Restart it instead';
const NO_ADMIN = 'a hand-over needs a client that is the superuser, or an owner of / at a server with admin.snapshot.enabled=true';
const NO_SUCCESSOR = 'no other server can take over now: a successor must vote and follow the leader';
