import { OpCode } from '@quorate/protocol';
import { Call } from '../calls/call.js';

/**
 * The sync that renews a lease. The leader takes part in its answer. `Lease` handles the answer.
 */
export class LeaseCall extends Call {
  constructor() {
    super({ type: OpCode.sync, path: '/' });
  }

  override onReply(): void {}

  override onFailure(): void {}
}
