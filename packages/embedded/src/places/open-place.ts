/** Opens the place that a `where` names. */

import { throwIfAborted } from '@quorate/client/internal';
import { givenPlace } from './given-place.js';
import type { Place, PlaceOptions } from './place.js';
import { isLocal, type ParsedWhere } from './where.js';

/** @throws TypeError if a setting is invalid; the reason of the signal. */
export async function openPlace(where: ParsedWhere, options: PlaceOptions): Promise<Place> {
  if (options.minFencingToken !== undefined && !isLocal(where))
    throw new TypeError(
      "minFencingToken is for file: and join: give it to Quorate's servers instead, as in quorate serve --min-fencing-token",
    );
  throwIfAborted(options.signal);
  // Each place is loaded on demand, because loading is most of a start.
  switch (where.kind) {
    case 'memory':
      return (await import('./memory-place.js')).openMemory(where.address, options);
    case 'servers':
      return (await import('./connector-place.js')).openServers(where.servers, options);
    case 'medium':
      return (await import('./medium-place.js')).openMedium(where.servers, options);
    case 'source':
      return givenPlace(where.source);
    case 'file':
      return (await import('./local-place.js')).openFile(where.directory, options);
    case 'join':
      return (await import('./local-place.js')).openJoin(where.options, options);
  }
}
