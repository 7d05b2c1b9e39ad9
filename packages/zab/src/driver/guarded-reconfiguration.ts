/**
 * An application's part in changing the members, held to its duties
 * (docs/decisions/elections.md#reconfiguration).
 */
import { formatConfig, formatZxid, type Zxid } from '@quorate/protocol/internal';
import type { Reconfiguration } from '../application.js';
import type { Run } from '../log.js';
import { type Config, checkConfig, hasSameQuorums, type Sid } from '../membership/config.js';
import { afterAppend, type ConfigReader } from '../membership/config-history.js';
import type { Snapshot } from '../storage.js';
import type { ApplicationBytes } from './application-bytes.js';
import { checkMethods, checkSynchronous } from './arguments.js';

/** The knowledge of a serving leader when a change is proposed. */
export interface ChangeFacts {
  readonly current: Config;
  /** True if the history records a committed configuration. */
  readonly isRecorded: boolean;
  /** True if an earlier change is not committed. */
  readonly isPending: boolean;
  readonly readyServers: readonly Sid[];
  isQuorumReady(config: Config): boolean;
}

/** @throws RangeError if the change could split the ensemble, or stop it for ever. */
export function checkChange(next: Config, facts: ChangeFacts): void {
  checkConfig(next);
  const { current, isRecorded, isPending, readyServers } = facts;
  // Rule 35: with two pending changes, the first and the last quorums might not overlap.
  if (isPending) throw new RangeError('the last configuration is not committed yet: propose the next one when isChanging is false');
  if (hasSameQuorums(current, next)) return;
  if (!isRecorded)
    throw new RangeError(
      `the first configuration in the log must repeat the one in force: propose the voters ${current.voters.join(', ')} first`,
    );
  // Rule 39: a pending change would wait for ever for votes that nobody can grant.
  if (facts.isQuorumReady(next)) return;
  throw new RangeError(
    `the voters ${next.voters.join(', ')} could not elect a leader, because only ${readyServers.join(', ')} can vote now: ` +
      'start each new server first, and propose the change when isQuorumReady(config) is true',
  );
}

export class GuardedReconfiguration implements ConfigReader {
  readonly #given: Reconfiguration;
  readonly #bytes: ApplicationBytes;
  /** The last configuration that the application was given, which its snapshots must keep. */
  delivered: Config | undefined;

  /** @throws TypeError if a method is missing, or returns before its work is done. */
  constructor(given: Reconfiguration, bytes: ApplicationBytes) {
    checkMethods('reconfiguration', given, ['inTxn', 'inSnapshot', 'proposeNoOp']);
    checkSynchronous(given, ['inTxn', 'inSnapshot']);
    this.#given = given;
    this.#bytes = bytes;
  }

  get mayBeginWithChange(): boolean | undefined {
    return this.#given.mayBeginWithChange;
  }

  /** Takes null and false for undefined, like `inSnapshot`. */
  inTxn(payload: Uint8Array): Config | undefined {
    return this.#given.inTxn(this.#bytes.exact(payload)) || undefined;
  }

  inSnapshot({ zxid, pieces }: Snapshot): Config | undefined {
    return this.#given.inSnapshot({ zxid, pieces: this.#bytes.exactPieces(pieces) }) || undefined;
  }

  /** @param committed the newest committed configuration. Later runs need not be searched. */
  onDelivered(run: Run, committed: Config | undefined): void {
    if (committed === undefined || committed.version < run.zxid) return;
    this.delivered = afterAppend({ committed: this.delivered, pending: undefined }, this, run).pending ?? this.delivered;
  }

  onRestored(snapshot: Snapshot): void {
    this.delivered = this.inSnapshot(snapshot);
  }

  /** @throws TypeError unless the snapshot has the expected configuration. */
  checkSnapshot(snapshot: Snapshot, expected: Config): void {
    const found = this.inSnapshot(snapshot);
    if (textOf(found) === textOf(expected)) return;
    throw new TypeError(
      `a snapshot must keep the last configuration (${textOf(expected)}), but inSnapshot finds ${textOf(found)}. ` +
        `Let deliver store it with its zxid ${formatZxid(expected.version as Zxid)} as the version, snapshot write it, and restore ` +
        'read it back. The snapshot was not used: it would bring back old voters, who could elect a second leader',
    );
  }
}

function textOf(config: Config | undefined): string {
  if (config === undefined) return 'none';
  try {
    checkConfig(config);
    return formatConfig(config).replaceAll('\n', ' ');
  } catch (error) {
    return `a malformed one (${(error as Error).message})`;
  }
}
