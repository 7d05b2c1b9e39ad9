const brand: unique symbol = Symbol.for('@quorate/protocol/ProtocolError') as never;

/** The reason why input could not be decoded. The names are stable. */
export type ProtocolErrorCode =
  /** The input ends inside a record, or is too short for the count that it declares. */
  | 'TRUNCATED'
  /** A length or a count is negative and not −1. */
  | 'NEGATIVE_LENGTH'
  /** A frame is longer than is allowed. */
  | 'FRAME_TOO_LONG'
  /** A string is not UTF-8. */
  | 'BAD_UTF8'
  /** Bytes follow a record that must be alone. */
  | 'TRAILING_BYTES'
  /** A request or txn is of a type that is not known. */
  | 'UNKNOWN_OPCODE'
  /** A zxid has an epoch above 2^21 − 1. */
  | 'EPOCH_TOO_LARGE'
  /** A field has a value that it cannot have. */
  | 'BAD_VALUE';

/** An error for malformed input. Decoders throw nothing else. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
  readonly code: ProtocolErrorCode;

  constructor(code: ProtocolErrorCode, message: string) {
    super(message);
    this.code = code;
  }

  get [brand](): true {
    return true;
  }
}

/** Returns true for a `ProtocolError` from any copy of this package, with `code` if given. */
export function isProtocolError(error: unknown, code?: ProtocolErrorCode): error is ProtocolError {
  if (typeof error !== 'object' || error === null || (error as { [brand]?: unknown })[brand] !== true) return false;
  return code === undefined || (error as ProtocolError).code === code;
}
