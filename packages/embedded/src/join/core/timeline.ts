/**
 * Detects that two instances of one ensemble have different histories
 * (docs/decisions/histories.md#forks).
 *
 * Zab cannot, because it trusts its stores. If a quorum starts from copies of older stores, it
 * elects a leader of its own and continues from the past. Such a fork leaves a trace: a new epoch
 * begins with every committed txn, so no txn is ever committed between its base and its start.
 */
import { epochOf, formatZxid, type Zxid } from '@quorate/protocol';

/** The start of an epoch in which a leader has served. */
export interface Term {
  readonly epoch: number;
  /** The last txn before the epoch. */
  readonly base: number;
  readonly wallMs: number;
  /** A random number that tells apart two leaders of one epoch. */
  readonly nonce: number;
  /** True if the leader's process had served before. The first leader among copies never has. */
  readonly isWarm: boolean;
}

/** Facts about one history. Terms may be missing, but none is wrong. */
export interface Timeline {
  /** In the order of their epochs. */
  readonly terms: readonly Term[];
  /** A committed txn of the last term or an earlier one; 0 if none is known. */
  readonly committed: number;
}

export const TERMS_MAX = 32;

/** The place at which two histories part. */
export interface Fork {
  /** The timeline that began an epoch without the other's txns, or began the same epoch later. */
  readonly outdated: 'own' | 'other';
  /** The first term that only the outdated timeline has. */
  readonly term: Term;
}

/** Returns the earliest fork that two timelines prove. Both sides reach the same verdict. */
export function forkOf(own: Timeline, other: Timeline): Fork | undefined {
  const [ours, theirs] = [firstOutdatedTerm(own, other), firstOutdatedTerm(other, own)];
  if (ours !== undefined && (theirs === undefined || (ours.base - theirs.base || compareStarts(ours, theirs)) < 0)) {
    const copied = coldRivalOf(ours, other);
    return copied === undefined ? { outdated: 'own', term: ours } : { outdated: 'other', term: copied };
  }
  if (theirs === undefined) return undefined;
  const copied = coldRivalOf(theirs, own);
  return copied === undefined ? { outdated: 'other', term: theirs } : { outdated: 'own', term: copied };
}

/**
 * Returns the first term of the other branch, if that is the copy although it has more txns. A
 * snapshot may hold proposals that the original has dropped, and that the copy then commits.
 */
function coldRivalOf(term: Term, { terms }: Timeline): Term | undefined {
  const rival = terms.find(({ epoch }) => epoch > epochOf(term.base as Zxid));
  return term.isWarm && rival?.isWarm === false ? rival : undefined;
}

function firstOutdatedTerm({ terms }: Timeline, other: Timeline): Term | undefined {
  const committed = commitsOf(other);
  return terms.find((term) => {
    const rival = other.terms.find(({ epoch }) => epoch === term.epoch);
    if (rival?.base === term.base) return compareStarts(term, rival) < 0;
    return committed.some((zxid) => zxid > term.base && epochOf(zxid as Zxid) < term.epoch);
  });
}

/** Orders terms with one base. The result is negative if `a` began later, and so gives way. */
function compareStarts(a: Term, b: Term): number {
  return b.wallMs - a.wallMs || b.nonce - a.nonce;
}

/** Returns true if `other` provably has every commit of `own`. */
export function continues(other: Timeline, own: Timeline): boolean {
  const commit = Math.max(...commitsOf(own));
  const epoch = epochOf(commit as Zxid);
  const [ours, theirs] = [own, other].map(({ terms }) => terms.find((term) => term.epoch === epoch));
  if (ours === undefined || ours.nonce !== theirs?.nonce) return false;
  return commitsOf(other).some((zxid) => zxid >= commit && epochOf(zxid as Zxid) === epoch);
}

function commitsOf({ terms, committed }: Timeline): number[] {
  return [...terms.map(({ base }) => base), committed];
}

/** Returns the epoch of the last term, or 0. */
export function lastEpochOf(terms: readonly Term[] = []): number {
  return terms.at(-1)?.epoch ?? 0;
}

/** Adds terms of the same history. Returns `terms` itself if nothing changes. */
export function withTerms(terms: readonly Term[], more: readonly Term[]): readonly Term[] {
  const added = more.filter((term) => !terms.some(({ epoch }) => epoch === term.epoch));
  const all = [...terms, ...added].sort((a, b) => a.epoch - b.epoch).slice(-TERMS_MAX);
  return all.some((term) => added.includes(term)) ? all : terms;
}

export function describeFork({ epoch, base }: Term, address: string): string {
  return `it began epoch ${epoch} from an old or copied store, at txn ${formatZxid(base as Zxid)}, and ${address} has another history`;
}
