const brand: unique symbol = Symbol.for('@quorate/recipes/RecipeError') as never;

/** The reason why a recipe failed, besides ZooKeeper's own error codes. The names are stable. */
export type RecipeErrorCode =
  /** `timeoutMs` has passed, and `reason` says why. The caller holds nothing. */
  | 'TIMEOUT'
  /** Somebody else deleted the znode that this client was holding or waiting with. */
  | 'LOST'
  /** The abort reason after the owner has released the hold. */
  | 'RELEASED'
  /** The recipe was closed, or it was never started. */
  | 'DISPOSED'
  /** The call contradicts what was done before: by another client, or by this one. */
  | 'CONFLICT'
  /** The queue has as many items as it may have, or calls fill the memory. Nothing was done. */
  | 'FULL'
  /**
   * The result would leave the range of exact numbers, or the numbers of a line are used up.
   * Nothing was done.
   */
  | 'OUT_OF_RANGE'
  /** The configuration has no such version, or does not keep it any more. */
  | 'NOT_KEPT'
  /** The service has no instance. */
  | 'NO_INSTANCE'
  /** The znode's data are not in the recipe's format, or the schema rejects them. */
  | 'INVALID_DATA';

/**
 * The reason why a wait has timed out. The names are stable. The client asks the servers for it in
 * the last 500 ms of the wait, or in the second half of a shorter wait.
 */
export type TimeoutReason =
  /** Other clients hold the lock, the permits or the leadership. `holders` names them. */
  | 'HELD'
  /** The ensemble answers, but what the caller waits for has not happened. */
  | 'WAITING'
  /** No server that takes writes is connected. `cause` says why. */
  | 'NO_CONNECTION'
  /** A server is connected, but the ensemble has not answered shortly before the deadline. */
  | 'NO_ANSWER';

/** A client that holds a lock, a permit or a leadership. */
export interface Holder {
  /** The znode that stands for the hold. */
  readonly path: string;
  /** The option `data` of its lock, or the `id` of a candidate, as text. */
  readonly data: string;
  /** The id of its session, in hexadecimal digits as servers and logs show it. */
  readonly session: string;
  /** The time at which it joined the line, in milliseconds since 1970 by the ensemble's clock. */
  readonly joinedAtMs: number;
}

/** An error of a recipe. Its `code` is stable; its message may change. */
export class RecipeError extends Error {
  override readonly name = 'RecipeError';
  readonly code: RecipeErrorCode;
  /** The reason of a TIMEOUT that has ended a wait. */
  declare readonly reason?: TimeoutReason;
  /** The first holders, at most ten, if `reason` is HELD. */
  declare readonly holders?: readonly Holder[];

  constructor(
    code: RecipeErrorCode,
    message: string,
    options: { readonly cause?: unknown } & Pick<RecipeError, 'reason' | 'holders'> = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = code;
    if (options.reason !== undefined) this.reason = options.reason;
    if (options.holders !== undefined) this.holders = options.holders;
  }

  get [brand](): true {
    return true;
  }
}

/**
 * Returns true for a `RecipeError`, even if it comes from another copy of this package. If `code`
 * is given, returns true only for an error with that code.
 */
export function isRecipeError<C extends RecipeErrorCode>(error: unknown, code?: C): error is RecipeError & { readonly code: C } {
  if (typeof error !== 'object' || error === null || (error as { [brand]?: unknown })[brand] !== true) return false;
  return code === undefined || (error as RecipeError).code === code;
}
