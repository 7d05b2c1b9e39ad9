/** Finds the configurations in a server's txns and snapshots, for Zab. */
import { decodeTxn, isReconfigTxn } from '@quorate/protocol/internal';
import type { ConfigReader } from '@quorate/zab';
import { readPayload } from '../messages/payload.js';
import { configOfTxn, Database } from './database.js';

/**
 * Returns the reader of a server's history.
 *
 * @param readsApacheSnapshots true if `/zookeeper/config` in an Apache snapshot counts. It may be
 * outdated if reconfiguration is switched off.
 */
export function configReader(readsApacheSnapshots: boolean): ConfigReader {
  return {
    inTxn: (payload) => (isReconfigTxn(payload) ? readPayload(payload, (bytes) => configOfTxn(decodeTxn(bytes).txn)) : undefined),
    inSnapshot: (snapshot) => Database.configOf(snapshot, readsApacheSnapshots),
    mayBeginWithChange: true,
  };
}
