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
}

export function resolveCall(call: PendingCall, value: unknown): void {
  if (call.isSettled) return;
  call.isSettled = true;
  call.resolve(value);
}

export function rejectCall(call: PendingCall, error: MachineError): void {
  if (call.isSettled) return;
  call.isSettled = true;
  call.reject(error);
}

export function settleCall(call: PendingCall, outcome: Outcome): void {
  if (Array.isArray(outcome)) resolveCall(call, assemble(outcome));
  else rejectCall(call, errorOf(outcome));
}
