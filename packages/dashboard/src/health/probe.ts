/** The port through which the monitor learns about one server. */
import type { Outlook, Sample, Server, ServerReport } from '@quorate/server/internal';
import type { History } from '../answers/health.js';

/** The things that are known of a server at present. */
export interface Reading {
  /** Undefined until the server has said it, or the configuration has. */
  readonly sid: number | undefined;
  /** Without a sid: the members that are missing at as many addresses, of which this is one. */
  readonly candidates?: readonly number[] | undefined;
  readonly address?: string | undefined;
  /** True if the address comes from the configuration, and not from the connect string. */
  readonly isLearned?: boolean | undefined;
  /**
   * - `serving`: it has answered, and has a leader.
   * - `looking`: it runs, but has no leader.
   * - `silent`: it has stopped answering, although its connection had not ended.
   * - `unreachable`: it cannot be connected.
   */
  readonly state: 'serving' | 'looking' | 'silent' | 'unreachable';
  readonly problem?: string | undefined;
  readonly syncMs?: number | undefined;
  /** Apache ZooKeeper leaves `synchronized` empty, and knows a `leader` only if it leads. */
  readonly report?: ServerReport | undefined;
  /** True if the report is put together from ZooKeeper's `srvr`. */
  readonly isForeign?: boolean | undefined;
  /** True if the server belongs to the process that serves the page. */
  readonly isLocal?: boolean | undefined;
  /** The knowledge of that process, if the server is that of `file:` or of a service. */
  readonly outlook?: Outlook | undefined;
}

export interface Probe {
  readonly reading: Reading;
  /** Asks the server, unless a question is still open. Never rejects. */
  refresh(): Promise<void>;
  history(): Promise<Omit<History['servers'][number], 'sid'> | undefined>;
}

export interface Probes {
  /** Returns the probes for the servers that are known now. */
  all(): readonly Probe[];
  /** The ids of the sessions that they use. */
  readonly sessions: readonly string[];
  /** Ends those sessions. The probes can be used again. */
  close(): Promise<void>;
}

/**
 * Returns the probe of a server in this process. It needs no session, and so no quorum.
 *
 * @param isPublic true to leave out hosts, addresses and the ids of sessions.
 */
export function localProbes({ sid, reporter }: Pick<Server, 'sid' | 'reporter'>, isPublic: boolean): Probes {
  const probe: Probe = {
    get reading(): Reading {
      const whole = reporter.status();
      const report = isPublic ? publicPartOf(whole) : whole;
      return { sid, state: report.leader === undefined ? 'looking' : 'serving', report, isLocal: true };
    },
    async refresh() {},
    history: async () => ownHistory(reporter.history()),
  };
  return { all: () => [probe], sessions: [], async close() {} };
}

function publicPartOf(report: ServerReport): ServerReport {
  const states = Object.entries(report.instances ?? {}).map(([sid, presence]) => [sid, presence && { state: presence.state }]);
  return {
    ...report,
    addresses: {},
    instances: Object.fromEntries(states),
    events: report.events.filter(({ type }) => type !== 'expired'),
  };
}

/** Completes the reading of a session by what the process knows of its own server. */
export function withOutlook(seen: Reading, outlook: Outlook): Reading {
  const { report, problem, isRunning } = outlook;
  const known = { ...seen, sid: report?.sid ?? seen.sid, isLocal: true, outlook };
  if (!isRunning) return { ...known, report: undefined, state: 'unreachable', problem };
  // The sessions of an instance with a sick disk are at another server.
  if (seen.state === 'serving' && (seen.report?.sid ?? known.sid) === known.sid) return known;
  // A server whose `sync` has no answer has lost its quorum, although it does not know that yet.
  const state = report?.leader !== undefined && seen.state !== 'silent' ? 'serving' : 'looking';
  return { ...known, report, state, problem: undefined };
}

export function ownHistory(samples: readonly Sample[]): Omit<History['servers'][number], 'sid'> {
  return { latency: 'p99 of writes', samples };
}
