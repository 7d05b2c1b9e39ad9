/** Why a call on a replica failed, or why the replica stopped. The names are stable. */
export type MachineErrorCode =
  /** The command threw. `cause` is a copy of its error. */
  | 'COMMAND_FAILED'
  /** The machine has no command of this name, or an option is invalid. It is a `TypeError`. */
  | 'BAD_CALL'
  /**
   * An argument, a result or the state cannot be copied or stored. The message has the path. Use
   * plain data, or a codec.
   */
  | 'BAD_VALUE'
  /** The command exceeds `commandBytesMax`. Split it, or raise that limit. */
  | 'COMMAND_TOO_LARGE'
  /**
   * The state exceeds `stateBytesMax`, or the memory of the process. Remove data, or raise the
   * limit or the memory.
   */
  | 'STATE_TOO_LARGE'
  /** The waiting calls exceed `callsMax` or `callBytesMax`. */
  | 'BUSY'
  /** The result for this id is forgotten. The command was not applied again. Look at the state. */
  | 'ID_EXPIRED'
  /** A command of another name was applied with this id. Use another id. */
  | 'ID_REUSED'
  /** The command belongs to a version that has not begun, because some replicas lack it. */
  | 'VERSION_PENDING'
  /** The call's signal was aborted. `cause` is its reason. */
  | 'ABORTED'
  /** The call has waited for `timeoutMs`. The message says for what. */
  | 'TIMEOUT'
  /** The replica was away for so long that the log no longer knows its commands. */
  | 'OUTCOME_LOST'
  /** The replica was closed. */
  | 'CLOSED'
  /** The replica has stopped: its results or its state differ from those of the others. */
  | 'DIVERGED'
  /** The replica has stopped: its definition lacks the version that the log needs. */
  | 'WRONG_VERSION'
  /**
   * The replica has stopped: the log belongs to another machine, or to none. Use another directory
   * or path.
   */
  | 'WRONG_MACHINE'
  /** The replica has stopped: its store, its codec or its migration failed. See `cause`. */
  | 'FAILED';

/** `instanceof` fails between two copies of a package, and a registered symbol does not. */
const BRAND = Symbol.for('quorate.MachineError');

interface MachineErrorOptions {
  readonly mayHaveBeenApplied?: boolean;
  readonly cause?: unknown;
}

/** The error of a replica. `code` is stable; the message may change. */
export class MachineError extends Error {
  override readonly name = 'MachineError';
  readonly code: MachineErrorCode;
  /**
   * False if this call has changed nothing and never will. If it is true, repeat the call only with
   * the same `id`.
   */
  readonly mayHaveBeenApplied: boolean;

  constructor(code: MachineErrorCode, message: string, options: MachineErrorOptions = {}) {
    super(message, options);
    this.code = code;
    this.mayHaveBeenApplied = options.mayHaveBeenApplied ?? false;
    Object.defineProperty(this, BRAND, { value: true });
  }
}

/** Returns the error for a wrong argument: a `TypeError` that also counts as a `MachineError`. */
export function badCall(message: string): MachineError {
  const error = Object.assign(new TypeError(message), { code: 'BAD_CALL', mayHaveBeenApplied: false });
  return Object.defineProperty(error, BRAND, { value: true }) as MachineError;
}

export function abortError(reason: unknown): MachineError {
  return new MachineError('ABORTED', `the call was aborted: ${messageOf(reason)}`, { cause: reason });
}

/** The index signature keeps it narrower than `MachineError`, even if `Code` may be any code. */
type Coded<Code> = { readonly code: Code; readonly [brand: symbol]: unknown };

/** Returns true for a `MachineError`. */
export function isMachineError(error: unknown): error is MachineError;
/** Returns true for a `MachineError` with this code. One with another code keeps its type. */
export function isMachineError<Code extends MachineErrorCode>(error: unknown, code?: Code): error is MachineError & Coded<Code>;
export function isMachineError(error: unknown, code?: MachineErrorCode): boolean {
  return typeof error === 'object' && error !== null && BRAND in error && (code === undefined || Reflect.get(error, 'code') === code);
}

/** Returns the same error for a command that is already on its way to the log. */
export function inDoubt({ code, message, cause }: MachineError): MachineError {
  const options = { mayHaveBeenApplied: true, ...(cause !== undefined && { cause }) };
  return new MachineError(code, `${message}. The command may have been applied: repeat it only with the same id`, options);
}

/** Returns the message of anything that was thrown. */
export function messageOf(thrown: unknown): string {
  try {
    const { message } = Object(thrown) as { readonly message?: unknown };
    return typeof message === 'string' ? message : String(thrown);
  } catch {
    return 'a value without a description';
  }
}
