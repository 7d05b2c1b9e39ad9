/** The memory that a disk thread shares with its caller, and the messages that it sends. */
import type { CallError, CallName, Sample } from './file-call.js';

export interface SharedMemory {
  readonly cells: Int32Array;
  /** The `PackedCall`, as JSON. */
  readonly text: Uint8Array;
  /** The bytes that the call reads or writes. */
  readonly data: Uint8Array;
}

/** A `FileCall` with only the length of its bytes. JSON has null in the place of undefined. */
export type PackedCall = readonly [
  name: CallName,
  args: readonly unknown[],
  length: number | null,
  samples: readonly Sample[] | null,
  flushes: boolean,
];

/** The indexes of the shared numbers. */
export const Cell = { STATE: 0, TEXT_BYTES: 1 } as const;

/** The caller sets IN_CALL. The thread sets FREE before it replies. */
export const State = { FREE: 0, IN_CALL: 1 } as const;

export interface Reply {
  readonly error?: CallError;
  readonly result?: unknown;
}

/** A number is the result of a call. It is much cheaper to send than an object. */
export type Message = 'ready' | 'idle' | number | Reply;
