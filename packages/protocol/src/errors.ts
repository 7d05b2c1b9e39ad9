const brand: unique symbol = Symbol.for('@quorate/protocol/ZooKeeperError') as never;

/** ZooKeeper's error codes (`KeeperException.Code`): our stable names and their wire numbers. */
export const ErrorCode = {
  OK: 0,
  SYSTEM_ERROR: -1,
  RUNTIME_INCONSISTENCY: -2,
  DATA_INCONSISTENCY: -3,
  CONNECTION_LOSS: -4,
  MARSHALLING_ERROR: -5,
  UNIMPLEMENTED: -6,
  OPERATION_TIMEOUT: -7,
  BAD_ARGUMENTS: -8,
  UNKNOWN_SESSION: -12,
  NEW_CONFIG_NO_QUORUM: -13,
  RECONFIG_IN_PROGRESS: -14,
  API_ERROR: -100,
  NO_NODE: -101,
  NO_AUTH: -102,
  /** The answer to an outdated version. Read the znode or the members again, and repeat. */
  BAD_VERSION: -103,
  NO_CHILDREN_FOR_EPHEMERALS: -108,
  NODE_EXISTS: -110,
  NOT_EMPTY: -111,
  SESSION_EXPIRED: -112,
  INVALID_CALLBACK: -113,
  INVALID_ACL: -114,
  /** The refusal of an identity. Go on with a new client that has other credentials. */
  AUTH_FAILED: -115,
  /** The answer on a connection that its client has left. It needs no action. */
  SESSION_MOVED: -118,
  NOT_READ_ONLY: -119,
  EPHEMERAL_ON_LOCAL_SESSION: -120,
  NO_WATCHER: -121,
  REQUEST_TIMEOUT: -122,
  RECONFIG_DISABLED: -123,
  /** The lack of a login. Use `sasl`, a certificate or `addAuth`, as the server requires. */
  SESSION_CLOSED_REQUIRE_SASL_AUTH: -124,
  QUOTA_EXCEEDED: -125,
  THROTTLED_OP: -127,
} as const;

/** The stable name of an error, for programs to compare. */
export type ErrorName = keyof typeof ErrorCode;

const namesByNumber: ReadonlyMap<number, ErrorName> = new Map(
  (Object.keys(ErrorCode) as ErrorName[]).map((name) => [ErrorCode[name], name] as const),
);

/** Returns the name of an error number, or undefined if ZooKeeper does not define it. */
export function errorName(number: number): ErrorName | undefined {
  return namesByNumber.get(number);
}

/** The context of a `ZooKeeperError`. */
export interface ZooKeeperErrorOptions {
  readonly path?: string | undefined;
  /** ZooKeeper's name for the operation: `create`, `setData` … */
  readonly operation?: string | undefined;
  readonly cause?: unknown;
}

/** An operation failed with a ZooKeeper error. `code` is stable, but the message may change. */
export class ZooKeeperError extends Error {
  override readonly name = 'ZooKeeperError';
  readonly code: ErrorName;
  /** ZooKeeper's number for `code`. */
  readonly number: number;
  readonly path: string | undefined;
  readonly operation: string | undefined;

  constructor(code: ErrorName, message: string, options: ZooKeeperErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = code;
    this.number = ErrorCode[code];
    this.path = options.path;
    this.operation = options.operation;
  }

  get [brand](): true {
    return true;
  }
}

/** Returns true for a `ZooKeeperError` from any copy of this package, with `code` if given. */
export function isZooKeeperError<C extends ErrorName>(error: unknown, code?: C): error is ZooKeeperError & { readonly code: C } {
  if (typeof error !== 'object' || error === null || (error as { [brand]?: unknown })[brand] !== true) return false;
  return code === undefined || (error as ZooKeeperError).code === code;
}
