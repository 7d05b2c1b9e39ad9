/** A reader of external bytes, with its corpus. */
export type FuzzTarget = Target & Reader;

/** The code under test. Every error that it throws must satisfy `typed`. */
export type Reader = (Reads | Prepares) & {
  /** Returns true for the error with which this reader rejects input. Default: `ProtocolError`. */
  readonly typed?: (error: unknown) => boolean;
};

interface Reads {
  readonly read: (bytes: Uint8Array) => unknown;
}

interface Prepares {
  /** Does the setup, and returns the function whose allocations are measured. */
  readonly prepare: (bytes: Uint8Array) => () => unknown;
}

interface Target {
  readonly name: string;
  /** Valid inputs to mutate. */
  readonly corpus: readonly Uint8Array[];
  /** Repairs the checksums of every second input in place, so that it reaches the deeper code. */
  readonly seal?: (bytes: Uint8Array) => void;
  /** The bytes that the reader may allocate beyond twice its input. Default: 64 KiB. */
  readonly spareBytes?: number;
  /** The target's weight when the inputs are divided. Slow targets get less. Default: 1. */
  readonly share?: number;
}

/** A reader, with large valid inputs made of the smallest possible elements. */
export type Growth = Reader & {
  readonly name: string;
  /** Returns a valid input of about this size. */
  readonly input: (bytes: number) => Uint8Array;
  /** The bytes that the reader may allocate per input byte, beyond 64 KiB. Default: 2. */
  readonly bytesPerByte?: number;
};
