/** The refusals of a call that replicas and callers have in common. */
import { type Backlog, FULL_BACKLOG } from '@quorate/ports/internal';
import { MachineError } from '../machine-error.js';
import type { Limits } from '../machine-options.js';

/** @throws MachineError BUSY */
export function checkCalls({ callsMax }: Limits, waiting: number, backlog: Backlog): void {
  if (waiting >= callsMax) throw new MachineError('BUSY', `${callsMax} calls wait, which is callsMax: await some before the next`);
  // The owner of a machine without a limit keeps one of its own.
  if (callsMax !== Infinity && backlog.isFull()) throw backlog.refusal(new MachineError('BUSY', FULL_BACKLOG));
}

/** @throws MachineError BUSY */
export function checkCallBytes({ callBytesMax }: Limits, waitingBytes: number, record: Uint8Array): void {
  if (waitingBytes + record.length > callBytesMax)
    throw new MachineError('BUSY', `${waitingBytes} bytes of commands wait, and callBytesMax is ${callBytesMax}: await some first`);
}
