/** The leader's part in fencing tokens: it says which txns record their spans. */
import { OpCode, READ_ACL_UNSAFE, type Zxid } from '@quorate/protocol/internal';
import type { DataTree } from '@quorate/tree';
import type { TreeWrite } from '../messages/forwarded-request.js';
import { decodeSpans, type EpochStart, encodeSpans, NO_SPANS, offsetOf, TOKENS_PATH, type TokenSpans, withSpan } from './token-spans.js';

/** The rules for the tokens of a server whose clients are coordinators. */
export interface TokenPolicy {
  /** True if this server's next epoch must not begin behind the clock. */
  readonly beginsAtClock: boolean;
  /** Returns true if a process that takes zxids for tokens may use the ensemble. It is cheap. */
  hasPlainUsers(): boolean;
}

export class TokenKeeper {
  readonly #policy: TokenPolicy;
  readonly #minToken: number;
  /** The spans, while the tokens of this epoch lie below its zxids. */
  #shifted: TokenSpans | undefined;

  constructor(policy: TokenPolicy, minToken: number) {
    this.#policy = policy;
    this.#minToken = minToken;
  }

  /** Returns the first write of an epoch, if it needs one. The tree has all earlier txns. */
  beginEpoch(tree: DataTree, start: Omit<EpochStart, 'minToken'>): TreeWrite | undefined {
    const before = spansIn(tree);
    const offset = this.#policy.hasPlainUsers() ? 0 : offsetOf(before, { ...start, minToken: this.#minToken });
    this.#shifted = offset === 0 ? undefined : withSpan(before, [start.first, offset]);
    return this.#shifted && writeOf(this.#shifted, tree.find(TOKENS_PATH) !== undefined);
  }

  /** Returns the write that must come next, if tokens have to be zxids from now on. */
  review(next: Zxid): TreeWrite | undefined {
    if (this.#shifted === undefined || !this.#policy.hasPlainUsers()) return undefined;
    const spans = withSpan(this.#shifted, [next, 0]);
    this.#shifted = undefined;
    return writeOf(spans, true);
  }
}

export function spansIn(tree: DataTree): TokenSpans {
  const node = tree.find(TOKENS_PATH);
  return node === undefined ? NO_SPANS : decodeSpans(tree.data(node), tree.stat(node).mzxid);
}

function writeOf(spans: TokenSpans, exists: boolean): TreeWrite {
  const [path, data] = [TOKENS_PATH, encodeSpans(spans)];
  return exists ? { type: OpCode.setData, path, data, version: -1 } : { type: OpCode.create, path, data, acl: READ_ACL_UNSAFE, flags: 0 };
}
