import type { MachineError } from '../machine-error.js';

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
