/**
 * Turns zxids into fencing tokens that rise across the loss of a store
 * (docs/decisions/services.md#fencing-tokens).
 *
 * A new store knows nothing of earlier tokens but the time. So a token should never be ahead of the
 * clock, in microseconds. Zxids are, because each election adds 2^32. The first txn of an epoch
 * therefore records by how much its tokens lie below its zxids.
 *
 * Invariants: tokens ascend with zxids, and no token is greater than its zxid. So a process that
 * takes the zxid itself is ordered after all tokens before it.
 *
 * The znode `/zookeeper/fencing` keeps the offsets of 256 epochs. A coordinator watches it, so a
 * lock needs no further round trip.
 */
import { assert, decodeUtf8, encodeUtf8, epochOf, type Zxid } from '@quorate/protocol/internal';
import { clockToken, RESTORE_EPOCHS_MIN } from './first-epoch.js';

export const TOKENS_PATH = '/zookeeper/fencing';

const FORMAT = 1;

/** The number of spans that are kept. A request that has waited through more must enter again. */
export const SPANS_MAX = 256;

/** A bound on the volatile txns in a row, and so on the zxids that a power loss takes. */
export const VOLATILE_TXNS_MAX = 256;

/** The zxids from `from` until the next span or the end of their epoch, less `offset`. */
type Span = readonly [from: Zxid, offset: number];

export interface TokenSpans {
  /** The least zxid whose token is still known. */
  readonly since: Zxid;
  /** The spans in the order of their zxids. A zxid outside them is its own token. */
  readonly spans: readonly Span[];
}

export const NO_SPANS: TokenSpans = { since: 0 as Zxid, spans: [] };

/** Returns the token of a zxid that is not below `since`. */
export function tokenOf({ since, spans }: TokenSpans, zxid: Zxid): number {
  assert(zxid >= since, 'the span of a zxid is still known');
  const span = spans.findLast(([from]) => from <= zxid);
  return span !== undefined && epochOf(span[0]) === epochOf(zxid) ? zxid - span[1] : zxid;
}

/** The facts from which a leader chooses the first token of its epoch. */
export interface EpochStart {
  /** The last txn before the epoch. */
  readonly last: Zxid;
  readonly first: Zxid;
  readonly wallMs: number;
  readonly minToken: number;
}

/** Returns by how much the tokens of a new epoch lie below its zxids. */
export function offsetOf(before: TokenSpans, { last, first, wallMs, minToken }: EpochStart): number {
  // A power loss may have taken txns after the last one, whose tokens are in use.
  const next = tokenOf(before, last) + VOLATILE_TXNS_MAX;
  const isRestored = epochOf(first) - epochOf(last) >= RESTORE_EPOCHS_MIN;
  // The history that a restore has lost was ahead of the clock too, by an unknown amount.
  if (isRestored && next > clockToken(wallMs)) return 0;
  return Math.max(0, first - Math.max(next, clockToken(wallMs), minToken));
}

export function withSpan({ since, spans }: TokenSpans, span: Span): TokenSpans {
  const kept = [...spans, span].slice(-SPANS_MAX);
  return { since: spans.length < SPANS_MAX ? since : (kept[0] as Span)[0], spans: kept };
}

export function encodeSpans({ since, spans }: TokenSpans): Uint8Array {
  return encodeUtf8(JSON.stringify({ format: FORMAT, since, spans }));
}

/**
 * Reads the data of the znode at `TOKENS_PATH`, whose last change was `mzxid`. Anything else than a
 * leader writes counts as no spans, which can only raise tokens.
 */
export function decodeSpans(data: Uint8Array | null, mzxid: Zxid): TokenSpans {
  try {
    const { format, since, spans } = JSON.parse(decodeUtf8(data as Uint8Array));
    const isWithin = (value: number, max: number): boolean => Number.isSafeInteger(value) && value >= 0 && value <= max;
    const isSpan = ([from, offset]: Span): boolean => isWithin(from, mzxid) && isWithin(offset, from);
    return format === FORMAT && isWithin(since, mzxid) && spans.every(isSpan) ? { since, spans } : NO_SPANS;
  } catch {
    return NO_SPANS;
  }
}
