/** Opens the place that a `where` names. */

import { throwIfAborted } from '@quorate/client/internal';
import type { HistoryOptions } from '@quorate/server/internal';
import { checkedHistory } from '../directory/history-file.js';
import { givenPlace } from './given-place.js';
import type { Place, PlaceOptions } from './place.js';
import { isLocal, type ParsedWhere } from './where.js';

/** @throws TypeError if a setting is invalid; the reason of the signal. */
export async function openPlace(where: ParsedWhere, options: PlaceOptions): Promise<Place> {
  if (options.minFencingToken !== undefined && !isLocal(where))
    throw new TypeError(
      "minFencingToken is for file: and join: give it to Quorate's servers instead, as in quorate serve --min-fencing-token",
    );
  const history = checkedHistory(options);
  if (history !== undefined && !isLocal(where) && where.kind !== 'memory')
    throw new TypeError(
      'changeReaders and historyBytesMin are for memory, file: and join: give them to each server instead, as in its zoo.cfg',
    );
  throwIfAborted(options.signal);
  // Each place is loaded on demand, because loading is most of a start.
  switch (where.kind) {
    case 'memory':
      return (await import('./memory-place.js')).openMemory(where.address, {
        ...options,
        ensemble: including(history, options.ensemble, 'ensemble'),
      });
    case 'servers':
      return (await import('./connector-place.js')).openServers(where.servers, options);
    case 'medium':
      return (await import('./medium-place.js')).openMedium(where.servers, options);
    case 'source':
      return givenPlace(where.source);
    case 'file':
      return (await import('./local-place.js')).openFile(where.directory, options, history);
    case 'join':
      return (await import('./local-place.js')).openJoin(
        { ...where.options, server: including(history, where.options.server, 'join.server') },
        options,
      );
  }
}

/** Adds the options for readers of changes to those of a server, which is called `name`. */
function including(history: HistoryOptions | undefined, server: HistoryOptions | undefined, name: string): HistoryOptions | undefined {
  if (history === undefined) return server;
  const twice = Object.keys(history).find((option) => Reflect.get(server ?? {}, option) !== undefined);
  if (twice !== undefined) throw new TypeError(`${twice} is given twice: leave out ${name}.${twice}`);
  return { ...server, ...history };
}
