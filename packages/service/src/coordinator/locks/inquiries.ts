/** Finds out why the wait for a lock takes longer than its `timeoutMs`. */
import type { Holder, Inquiry } from '@quorate/recipes/internal';
import type { Sessions } from '../sessions.js';
import { type ObservedEntry, readHolders } from './query.js';

/** Returns a function that makes the inquiry for a lock below a parent znode. */
export function lockInquiries(sessions: Sessions, parent: string): (name: string) => Inquiry {
  /** The unanswered questions by the name of the lock. Requests for one lock share them. */
  const reads = new Map<string, Promise<ObservedEntry[]>>();
  return (name) => {
    let holders: Holder[] | undefined;
    return {
      ask() {
        if (!sessions.isConnected) return;
        const reading = reads.get(name) ?? readHolders(sessions.client, parent, name).finally(() => reads.delete(name));
        reads.set(name, reading);
        reading.then((entries) => (holders = entries.map(holderOf))).catch(() => {});
      },
      findings() {
        const { isConnected, client, problem: why = 'the ensemble has not answered' } = sessions;
        if (!isConnected) return { reason: 'NO_CONNECTION', why, cause: client.disconnectReason };
        return holders === undefined ? { reason: 'NO_ANSWER', why } : { holders };
      },
    };
  };
}

function holderOf({ info, path, stat }: ObservedEntry): Holder {
  return { path, data: `pid ${info.pid} on ${info.host}`, session: info.clientId, joinedAtMs: stat.ctime };
}
