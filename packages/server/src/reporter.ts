/** Makes the reports of a server, which clients read from its virtual znodes. */
import type { Clock } from '@quorate/ports';
import { type EnsembleConfig, formatSessionId, Permission, parentOf, type Zxid } from '@quorate/protocol/internal';
import type { NodeHandle } from '@quorate/tree';
import type { DiskTrouble, Replica, Sid } from '@quorate/zab';
import { permits } from './access/acl.js';
import type { Member } from './member.js';
import type { AuthIds } from './messages/auth-ids.js';
import { Journal, type JournalEvent, type Observation, type Sample, txnsBetween } from './monitoring/journal.js';
import { type LatencyReading, quantileMs } from './monitoring/latency-counts.js';

/** The size of a file system and its free part, in bytes. */
export interface DiskSpace {
  readonly free: number;
  readonly total: number;
}

/** The state of an instance of a service, as another instance sees it. */
export interface Presence {
  /**
   * - `serving`, `waiting`: it runs, with a leader or without one.
   * - `stopping`: it has announced its end, and still replies.
   * - `left`: it has announced its end, and replies no more.
   * - `absent`: it does not reply, and has announced nothing.
   */
  readonly state: 'serving' | 'waiting' | 'stopping' | 'left' | 'absent';
  /** The name of its computer. */
  readonly host?: string | undefined;
  /** The reason why it is absent, or cannot vote. */
  readonly problem?: string | undefined;
}

/** The things that only the program around a server knows. */
export interface Surroundings {
  /** The file systems of the stores that are known here, by sid. */
  readonly disks?: Readonly<Record<Sid, DiskSpace | undefined>> | undefined;
  /** The addresses by which people know the members, by sid. */
  readonly addresses?: Readonly<Record<Sid, string | undefined>> | undefined;
  /** The name of the service whose instances are the members. */
  readonly service?: string | undefined;
  /** The instances of that service, by sid. */
  readonly instances?: Readonly<Record<Sid, Presence | undefined>> | undefined;
}

/** The bounds on the session timeouts that a server grants. */
export interface SessionTimeouts {
  readonly minMs: number;
  readonly maxMs: number;
  /** The least timeout with which a client outlasts the silent loss of a server. */
  readonly safeMs: number;
}

/** The JSON of `STATUS_PATH`. Other releases read it too, so fields may only be added. */
export interface ServerReport extends Observation, Surroundings {
  readonly sid: Sid;
  readonly lastZxid: Zxid;
  /** The weights of the voters in each group; absent if a majority is a quorum. */
  readonly groups?: readonly (readonly (readonly [sid: Sid, weight: number])[])[] | undefined;
  /** On the leader: each server that is connected, with the txns that it has not acknowledged. */
  readonly learners?: readonly { readonly sid: Sid; readonly isSynchronized: boolean; readonly behind: number }[] | undefined;
  /** The servers whose disks are slow; absent if none is known. */
  readonly slowDisks?: readonly Sid[] | undefined;
  /** The wait of this server for its own disk, if any. */
  readonly diskTrouble?: DiskTrouble | undefined;
  /** Absent if the dashboard has put the report together from what a session can see. */
  readonly sessionTimeouts?: SessionTimeouts | undefined;
  readonly startedMs: number;
  readonly znodes: number;
  readonly connections: number;
  readonly events: readonly JournalEvent[];
}

/** The JSON of `SESSIONS_PATH`. */
export interface SessionsReport {
  /** The number of all sessions. The list may be shorter. */
  readonly count: number;
  readonly sessions: readonly {
    readonly id: string;
    readonly timeoutMs: number;
    /** The address of the client, if it is connected to this server. */
    readonly address?: string | undefined;
    /** The first of its ephemerals, as far as the reader may list their parents. */
    readonly ephemerals: readonly string[];
    readonly ephemeralCount: number;
  }[];
}

const OBSERVE_EVERY_MS = 1_000;

/** The limits on the sessions of a report, on the ephemerals of each, and on all their paths. */
const SESSIONS_MAX = 1_000;
const EPHEMERALS_MAX = 20;
const PATHS_LENGTH_MAX = 200_000;

/** Returns the parts of a report that only a configuration has. */
export function reportOfConfig({ groups, addresses }: EnsembleConfig): Pick<ServerReport, 'groups' | 'addresses'> {
  return {
    groups: groups?.map(({ weights }) => [...weights]),
    addresses: Object.fromEntries([...(addresses ?? [])].map(([sid, { host }]) => [sid, host])),
  };
}

/** Returns the report for a client that is no administrator. Readers need a text as the id. */
export function withoutSessionIds(report: ServerReport): ServerReport {
  return { ...report, events: report.events.map((event) => (event.type === 'expired' ? { ...event, session: '0x…' } : event)) };
}

export class Reporter {
  readonly journal = new Journal();
  /** Returns what the reports add. The program around the server sets it. */
  surroundings: () => Surroundings = () => ({});
  readonly #sid: Sid;
  readonly #member: Member;
  readonly #replica: Replica;
  readonly #clock: Clock;
  readonly #sessionTimeouts: SessionTimeouts;
  readonly #startedMs: number;
  #tickedAtMs = -Infinity;
  #writes: LatencyReading | undefined;

  constructor(sid: Sid, member: Member, replica: Replica, clock: Clock, sessionTimeouts: SessionTimeouts) {
    this.#sid = sid;
    this.#member = member;
    this.#replica = replica;
    this.#clock = clock;
    this.#sessionTimeouts = sessionTimeouts;
    this.#startedMs = clock.wallNow();
  }

  tick(): void {
    if (this.#clock.now() - this.#tickedAtMs < OBSERVE_EVERY_MS) return;
    this.#tickedAtMs = this.#clock.now();
    this.observe();
    const wallMs = this.#clock.wallNow();
    if (this.#member.status.serving && this.journal.isSampleDue(wallMs)) this.#count(wallMs);
  }

  /** Records the changes of the ensemble, and returns its state. */
  observe(): Observation {
    const { leader, epoch, serving, votes } = this.#member.status;
    const { config, members } = this.#replica;
    const { voters, observers = [] } = config;
    // A follower's list may be from before it has joined.
    const hasJoined = (sid: Sid): boolean => sid === this.#sid && serving && votes;
    const synchronized = members.length === 0 ? [] : voters.filter((sid) => members.includes(sid) || hasJoined(sid));
    const observation = { leader: serving ? leader : undefined, epoch, voters, observers, synchronized };
    // A server that hands over serves nobody for a moment, but the ensemble has lost nothing.
    if (serving || leader === undefined) this.journal.observe(this.#clock.wallNow(), observation);
    return observation;
  }

  status(): ServerReport {
    const { database, front } = this.#member;
    const { lastZxid } = database;
    const { config, learners, slowDisks, diskTrouble } = this.#replica;
    return {
      sid: this.#sid,
      ...this.observe(),
      lastZxid,
      ...reportOfConfig(config),
      learners: learners?.map(({ sid, isSynchronized, lastZxid: has }) => ({ sid, isSynchronized, behind: txnsBetween(has, lastZxid) })),
      slowDisks: slowDisks.length > 0 ? slowDisks : undefined,
      diskTrouble,
      sessionTimeouts: this.#sessionTimeouts,
      startedMs: this.#startedMs,
      znodes: database.tree.nodeCount,
      connections: front.portCount,
      events: this.journal.events,
      ...this.surroundings(),
    };
  }

  history(): readonly Sample[] {
    return this.journal.samples;
  }

  sessions(reader: AuthIds): SessionsReport {
    const { sessions: all, tree } = this.#member.database;
    const sessions: SessionsReport['sessions'][number][] = [];
    let length = 0;
    const isShown = (path: string): boolean => {
      length += path.length;
      return length <= PATHS_LENGTH_MAX && permits(tree.acl(tree.find(parentOf(path)) as NodeHandle), Permission.READ, reader);
    };
    for (const [id, timeoutMs] of all.entries()) {
      if (sessions.length === SESSIONS_MAX) break;
      const { paths, count } = tree.firstEphemeralsOf(id, EPHEMERALS_MAX);
      const address = this.#member.front.addressOf(id);
      sessions.push({ id: formatSessionId(id), timeoutMs, address, ephemerals: paths.filter(isShown), ephemeralCount: count });
    }
    return { count: all.size, sessions };
  }

  #count(wallMs: number): void {
    const { counts, database, front } = this.#member;
    const until = counts.updates.read();
    const p99 = quantileMs(0.99, { until, since: this.#writes });
    this.#writes = until;
    const latencyMs = Number.isNaN(p99) ? null : p99;
    this.journal.count(wallMs, { requests: front.traffic.received, lastZxid: database.lastZxid, latencyMs });
  }
}
