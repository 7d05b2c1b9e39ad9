/**
 * The global record that every server is checked against: all txns that were ever proposed, and the
 * committed log. A txn joins the committed log when the first server delivers it.
 *
 * Every entry points to its predecessor in the proposer's history. So a history is one pointer,
 * equal pointers mean equal histories, and a prefix test is a short walk. Unlike a comparison of
 * hashes, this is exact.
 */
import { counterOf, epochOf, formatZxid, hasSameItems, membersOf, type Zxid } from '@quorate/protocol/internal';
import { type Config, hasQuorum, type ServerState, type Sid } from '@quorate/zab';
import type { Verdict } from './verdict.js';

/** A proposed txn, linked to the history before it. */
export interface ProposedTxn {
  readonly zxid: Zxid;
  readonly payload: Uint8Array;
  readonly prev: ProposedTxn | undefined;
  /** The number of entries before this one. */
  readonly depth: number;
  readonly proposer: Sid;
  /** The time of the proposal, on the proposer's clock. */
  readonly proposedAtMs: number;
  /** The index in the committed log, or −1 until a server delivers the txn. */
  committedIndex: number;
  /** The epoch in which the first server delivered the txn. */
  committedIn?: number;
  /** The last change of the configuration in the history that ends here. */
  change?: Change | undefined;
}

type Proposal = Pick<ProposedTxn, 'proposer' | 'zxid' | 'payload'> & { readonly prev: ProposedTxn; readonly nowMs: number };

/** A proposed configuration. */
export interface Change {
  readonly entry: ProposedTxn;
  readonly config: Config;
  /** The configuration that it replaces. */
  readonly before: Config;
  /** True once a leader has committed it, even if no server has delivered it yet. */
  isDecided: boolean;
}

/** The facts that the checkers need about an ensemble whose members can change. */
export interface Reconfigurable {
  /** All servers, including those that are not members at first. */
  readonly sids: readonly Sid[];
  /** Returns the configuration that a txn sets, if any. */
  readonly configIn: (payload: Uint8Array) => Config | undefined;
}

/** An epoch whose leader has begun to serve. */
export interface Establishment {
  readonly epoch: number;
  readonly leader: Sid;
  /** The leader's history at that moment (I_e of the paper). */
  readonly initial: ProposedTxn;
  /**
   * The time at which this leader first served after its election, on its own clock. That may have
   * been in an earlier epoch.
   */
  readonly termAtMs: number;
}

/** The state of one server, as derived from its inputs, its effects and its disk. */
export class ServerView {
  readonly sid: Sid;
  /** The end of the history that the server has passed to its storage. */
  ordered: ProposedTxn;
  /** The end of the history that is on its disk. */
  flushed: ProposedTxn;
  /** The ends of the flushed histories that the server lost to disk faults. */
  readonly lost: ProposedTxn[] = [];
  /** The end of the flushed history before it was damaged. Set only while the damage lasts. */
  beforeDamage: ProposedTxn | undefined;
  /** True if the store on disk is marked and undamaged, which a server needs to vote. */
  marked: boolean;
  /** True if the server has a vote without a mark, because all founders have agreed. */
  founds = false;
  /** The leaders that may believe that the store is marked, even if it has since been lost. */
  readonly markedFor = new Set<Sid>();
  /** The configurations that the server reported last, which `ConfigChecker` verifies. */
  configs: readonly Config[];
  /** The last txn that was delivered to the application. */
  delivered: ProposedTxn;
  flushedAcceptedEpoch = 0;
  flushedCurrentEpoch = 0;
  serving = false;
  /** True if the server leads and has served. It may be pausing between two epochs. */
  leads = false;
  state: ServerState = 'LOOKING';
  /** The number of times that the server has entered LOOKING. */
  timesLooked = 0;
  /** The peer of each channel that the server has opened or accepted since it last started. */
  readonly leaders = new Map<number, Sid>();
  readonly learners = new Map<number, Sid>();
  /** The channels to learners that have since lost their store. Nothing sent on them arrives. */
  readonly dead = new Set<number>();

  constructor(sid: Sid, root: ProposedTxn, config: Config) {
    this.sid = sid;
    this.marked = config.voters.includes(sid);
    this.configs = [config];
    this.ordered = root;
    this.flushed = root;
    this.delivered = root;
  }

  /** The configuration under which the server holds its elections. */
  get config(): Config {
    return this.configs[0] as Config;
  }

  /**
   * Returns true if the entry is on this server's disk, or was on a disk that it has lost. A commit
   * that counts a lost disk is safe, because the server has lost its vote too.
   */
  hasStored(entry: ProposedTxn): boolean {
    return holds(this.flushed, entry) || this.lost.some((tip) => holds(tip, entry));
  }
}

export class ReferenceHistory {
  /** The initial configuration. */
  readonly config: Config;
  readonly #verdict: Verdict;
  readonly root: ProposedTxn = {
    zxid: 0 as Zxid,
    payload: new Uint8Array(0),
    prev: undefined,
    depth: 0,
    proposer: 0,
    proposedAtMs: 0,
    committedIndex: 0,
  };
  /** The committed log. Index 0 is the root, which stands for the empty history. */
  readonly committed: ProposedTxn[] = [this.root];
  readonly established = new Map<number, Establishment>();
  readonly servers = new Map<Sid, ServerView>();
  newestEpoch = 0;
  /** All proposed changes, in the order of their proposals. */
  readonly changes: Change[] = [];
  /** The newest decided change. */
  decided: Change | undefined;
  readonly #configIn: Reconfigurable['configIn'] | undefined;
  /** All proposed entries, indexed by epoch and then by counter − 1. */
  readonly #proposed: ProposedTxn[][] = [];

  constructor(config: Config, verdict: Verdict, reconfigurable?: Reconfigurable) {
    this.config = config;
    this.#verdict = verdict;
    this.#configIn = reconfigurable?.configIn;
    for (const sid of reconfigurable?.sids ?? membersOf(config)) this.servers.set(sid, new ServerView(sid, this.root, config));
  }

  /** Reports a violation. `rule` is the number of the broken rule in docs/internals/zab.md. */
  fail(property: string, message: string, rule?: number): void {
    this.#verdict.fail(property, message, rule);
  }

  server(sid: Sid): ServerView {
    return this.servers.get(sid) as ServerView;
  }

  /** Returns true if the server knows itself as a voter, and its disk entitles it to vote. */
  votes(sid: Sid): boolean {
    const { marked, founds, configs } = this.server(sid);
    return (marked || founds) && configs.some(({ voters }) => voters.includes(sid));
  }

  /** Returns true if the server's promises are binding: it votes, or may be made a voter. */
  participates(sid: Sid): boolean {
    const { marked, founds, config } = this.server(sid);
    return (marked || founds) && (config.version > 0 || this.votes(sid));
  }

  /** Returns the entry that was proposed with this zxid, or the root for 0. */
  find(zxid: Zxid): ProposedTxn | undefined {
    return zxid === 0 ? this.root : this.#proposed[epochOf(zxid)]?.[counterOf(zxid) - 1];
  }

  propose({ proposer, zxid, payload, prev, nowMs }: Proposal): ProposedTxn {
    const depth = prev.depth + 1;
    const entry: ProposedTxn = { zxid, payload, prev, depth, proposer, proposedAtMs: nowMs, committedIndex: -1, change: prev.change };
    const config = this.#configIn?.(payload);
    if (config !== undefined) {
      entry.change = { entry, config: { ...config, version: zxid }, before: prev.change?.config ?? this.config, isDecided: false };
      this.changes.push(entry.change);
    }
    const entries = this.#proposed[epochOf(zxid)] ?? [];
    this.#proposed[epochOf(zxid)] = entries;
    entries[counterOf(zxid) - 1] = entry;
    return entry;
  }

  commit(entry: ProposedTxn): void {
    entry.committedIndex = this.committed.length;
    this.committed.push(entry);
  }
}

/** Returns true if the history that ends with `tip` contains `entry`. */
export function holds(tip: ProposedTxn, entry: ProposedTxn): boolean {
  let at: ProposedTxn | undefined = tip;
  while (at !== undefined && at.depth > entry.depth) at = at.prev;
  return at === entry;
}

/** Returns the last entry of a history that is not above `zxid`. */
export function cutAt(tip: ProposedTxn, zxid: Zxid): ProposedTxn {
  let at = tip;
  while (at.zxid > zxid && at.prev !== undefined) at = at.prev;
  return at;
}

/** Returns the last entry of a history that was committed, in `epochMax` at the latest. */
export function lastCommittedOf(tip: ProposedTxn, epochMax = Number.POSITIVE_INFINITY): ProposedTxn {
  let at = tip;
  while ((at.committedIndex < 0 || (at.committedIn ?? 0) > epochMax) && at.prev !== undefined) at = at.prev;
  return at;
}

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  // Most payloads travel by reference.
  return a === b || hasSameItems(a, b);
}

/**
 * Returns true if a quorum of other servers has all of this server's txns and promises. The server
 * can then lose its data without harm, even if the loss goes unnoticed.
 */
export function isReplaceable({ servers, committed }: ReferenceHistory, config: Config, sid: Sid): boolean {
  const { flushed, flushedAcceptedEpoch } = servers.get(sid) as ServerView;
  const newest = committed[committed.length - 1] as ProposedTxn;
  return hasQuorum(config, (other) => {
    const view = servers.get(other) as ServerView;
    if (other === sid || !view.marked || view.flushedCurrentEpoch < flushedAcceptedEpoch) return false;
    return holds(view.flushed, flushed) && holds(view.flushed, newest);
  });
}

/** Names a txn in the message of a violation. */
export function nameTxn(zxid: Zxid): string {
  return `transaction ${formatZxid(zxid)}`;
}
