/** The interface of either side in the comparison of changes. */

/** A writer at one server, and a consumer at another. */
export interface Feed {
  /** Writes one value of `DATA_BYTES`. */
  write(): Promise<unknown>;
  /** Remembers the present place in the history. */
  mark(): Promise<void>;
  /** Calls `onChanges` with their number, from the mark on. Resolves once it has returned true. */
  follow(onChanges: (count: number) => boolean): Promise<void>;
  close(): Promise<void>;
}

export interface FeedPorts {
  readonly writer: number;
  readonly consumer: number;
}
