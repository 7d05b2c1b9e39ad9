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
export const Cell = { STATE: 0, TEXT_BYTES: 1, RESULT: 2 } as const;

/**
 * - FREE: there is no call. The reply to the last one is a message.
 * - ANSWERED: there is no call. The last one has succeeded, with RESULT.
 * - AWAITED: there is a call, and the caller blocks.
 * - LEFT: there is a call, and the caller expects a message.
 *
 * Both threads leave AWAITED by an atomic exchange, so each call has exactly one reply.
 */
export const State = { FREE: 0, ANSWERED: 1, AWAITED: 2, LEFT: 3 } as const;

/** The RESULT that stands for undefined. */
export const NO_RESULT = -1;

export interface Reply {
  readonly error?: CallError;
  readonly result?: unknown;
}

/** A number is a RESULT. It is much cheaper to send than an object. */
export type Message = 'ready' | 'idle' | number | Reply;
