import type { Blueprint } from '@quorate/client/internal';
import { realClock, realRandom } from '@quorate/ports';
import type { Reached } from './given-client.js';

/** Returns the servers and the rights for the sessions of a dashboard. */
export function blueprintOf({ connector, auth }: Reached): Blueprint {
  const credentials = auth === undefined ? [] : [{ scheme: 'digest', auth: Buffer.from(auth) }];
  return { connector, credentials, chroot: connector.chroot ?? '/', clock: realClock, random: realRandom };
}
