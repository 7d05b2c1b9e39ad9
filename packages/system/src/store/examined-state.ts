import type { Zxid } from '@quorate/protocol';

export interface ExaminedState {
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  /** The zxid of the snapshot that is used; undefined if there is none. */
  readonly snapshotZxid: Zxid | undefined;
  readonly lastZxid: Zxid;
  /**
   * The ensemble's id. Undefined for Apache's format, and for a store without a mark, whose server
   * cannot vote.
   */
  readonly ensembleId: string | undefined;
  /** The servers that vote in its ensemble; undefined if the store does not know them. */
  readonly voters: readonly number[] | undefined;
  /** The text of the recorded configuration; absent if the members come from a file. */
  readonly config?: string;
  /** The text of a later configuration, if the store has no proof that it is committed. */
  readonly pendingConfig?: string;
  readonly znodes: number;
  readonly sessions: number;
  /** The digest of the tree, as ZooKeeper prints it. */
  readonly digest: string;
}

/** The part of a state that depends on what the store is for. */
export type ExaminedContents = Omit<ExaminedState, 'acceptedEpoch' | 'currentEpoch' | 'snapshotZxid' | 'ensembleId'>;
