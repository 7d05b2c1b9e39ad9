/** Why an ensemble could not do what it was asked. The names are stable. */
export type EnsembleErrorCode =
  /** No server has that sid. */
  | 'UNKNOWN_SERVER'
  /** The server is already down, or the call needs it to be up. */
  | 'SERVER_DOWN'
  /** The server is up already. */
  | 'SERVER_UP'
  /** The ensemble uses a custom transport, so it cannot partition the network. */
  | 'OWN_TRANSPORT'
  /** The ensemble uses custom stores, so it cannot wipe them. */
  | 'OWN_STORAGE'
  /** The call needs a serving leader, and there is none. Wait for `ensemble.ready()`. */
  | 'NO_LEADER'
  /** No other server can lead at present. Wait for `ensemble.ready({ server })`. */
  | 'NO_SUCCESSOR'
  /** The requested members or weights break a rule that the message names. */
  | 'BAD_CONFIG'
  /** Too many voters of the requested configuration are down. Restart them first. */
  | 'NO_QUORUM'
  /**
   * Too few stores are formatted for a quorum. The others are new, or were lost. For a new
   * ensemble, mark the stores.
   */
  | 'NOT_FOUNDED'
  /** A server has failed permanently; `cause` says why. */
  | 'SERVER_FAILED'
  /** The ensemble was closed. */
  | 'CLOSED';

/** The error of a call on an ensemble. `code` is stable; the message may change. */
export class EnsembleError extends Error {
  override readonly name = 'EnsembleError';
  readonly code: EnsembleErrorCode;

  constructor(code: EnsembleErrorCode, message: string, options: { readonly cause?: unknown } = {}) {
    super(message, options);
    this.code = code;
  }
}

export function closedError(): EnsembleError {
  return new EnsembleError('CLOSED', 'the ensemble was closed');
}
