/** Brings the ensemble of a service back after the loss of its majority. */

import { refuseUnknown } from '@quorate/protocol/internal';
import { ACCESS_NAMES, type InstanceAccess } from './join-options.js';
import { ask } from './operator-requests.js';

export interface RecoveredEnsemble {
  /** The address of the survivor whose history continues. */
  readonly address: string;
  /** The last txn of that history, such as `0x500000012`. */
  readonly lastZxid: string;
  /** The voters that were given up. Later writes, if there are any, were only there. */
  readonly lostVoters: readonly string[];
}

/**
 * Founds a new ensemble from the most complete history among the running instances. The other
 * survivors join it, and the abandoned voters stop serving as soon as they meet it. Of a damaged
 * store, only the readable part is compared.
 *
 * @throws TypeError if an option is invalid.
 * @throws Error if the ensemble still serves, no survivor has data, or an instance does not reply.
 *
 * @example
 * const { lastZxid, lostVoters } = await recoverEnsemble({ name: 'shop', address, secret });
 */
export async function recoverEnsemble(access: InstanceAccess): Promise<RecoveredEnsemble> {
  refuseUnknown('recoverEnsemble', access, ACCESS_NAMES);
  const asked: string[] = [];
  for (let address = access?.address; !asked.includes(address);) {
    asked.push(address);
    const [{ heir, redirect = address }] = await ask({ ...access, address }, 'recover');
    if (heir !== undefined) return heir;
    address = redirect;
  }
  throw new Error(`cannot recover: ${asked.join(', ')} do not agree on the most complete history. Try again`);
}
