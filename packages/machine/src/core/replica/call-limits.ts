/** The refusals of a call that replicas and callers have in common. */
import { MachineError } from '../machine-error.js';
import type { Limits } from '../machine-options.js';

/** @throws MachineError BUSY */
export function checkCalls({ callsMax }: Limits, waiting: number): void {
  if (waiting >= callsMax) throw new MachineError('BUSY', `${callsMax} calls wait, which is callsMax: await some before the next`);
}

/** @throws MachineError BUSY */
export function checkCallBytes({ callBytesMax }: Limits, waitingBytes: number, record: Uint8Array): void {
  if (waitingBytes + record.length > callBytesMax)
    throw new MachineError('BUSY', `${waitingBytes} bytes of commands wait, and callBytesMax is ${callBytesMax}: await some first`);
}
