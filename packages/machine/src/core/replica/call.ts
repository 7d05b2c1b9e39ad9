import type { Backlog } from '@quorate/ports/internal';
import type { MachineError } from '../machine-error.js';
import { errorOf, type Outcome } from '../state/outcome.js';
import { assemble } from '../values/assembler.js';

/** A submit or a read that waits for the log. It is settled once. */
export interface PendingCall {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: MachineError) => void;
  /** The monotonic time after which the call fails. */
  readonly deadlineMs: number;
  isSettled: boolean;
  /** The backlog in which the call counts until it is settled, and its size there. */
  backlog?: Backlog;
  memoryBytes?: number;
}

/**
 * The heap of a call that waits, without its command.
 * packages/service/test/waiting-memory.test.ts measures it.
 */
export const CALL_BYTES = 1_400;

/** Counts a call in a backlog. One that a caller has handed over to its replica counts already. */
export function countCall(call: PendingCall, backlog: Backlog, commandBytes: number): void {
  if (call.isSettled || call.backlog !== undefined) return;
  call.backlog = backlog;
  call.memoryBytes = CALL_BYTES + commandBytes;
  backlog.add(call.memoryBytes);
}

export function resolveCall(call: PendingCall, value: unknown): void {
  if (markSettled(call)) call.resolve(value);
}

export function rejectCall(call: PendingCall, error: MachineError): void {
  if (markSettled(call)) call.reject(error);
}

/** Returns false if the call was settled before. */
function markSettled(call: PendingCall): boolean {
  if (call.isSettled) return false;
  call.isSettled = true;
  call.backlog?.add(-(call.memoryBytes ?? 0));
  return true;
}

export function settleCall(call: PendingCall, outcome: Outcome): void {
  if (Array.isArray(outcome)) resolveCall(call, assemble(outcome));
  else rejectCall(call, errorOf(outcome));
}

/** Returns a function that makes its error once. An error for each of many calls may not fit. */
export function sharedError(make: () => MachineError): () => MachineError {
  let error: MachineError | undefined;
  return () => (error ??= make());
}
