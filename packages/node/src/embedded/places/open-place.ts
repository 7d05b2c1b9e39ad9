/** Turns the `where` of a coordinator into a place. */
import type { ClientLogger } from '@quorate/client';
import type { ExitOptions } from '../threads/exit-listener.js';
import { givenPlace } from './given-place.js';
import type { Place } from './place.js';
import { parseWhere, type Where } from './where.js';

export type { Where };

export interface PlaceOptions {
  readonly logger?: ClientLogger | undefined;
  /** A signal that ends the opening. It has no effect afterwards. */
  readonly signal?: AbortSignal | undefined;
  /** Closes the user of the place. It is called first if SIGTERM or SIGINT closes the place. */
  readonly closeUser?: (() => Promise<void>) | undefined;
  /** The way in which a place with a thread ends if the process exits. By default, it just dies. */
  readonly exit?: ExitOptions | undefined;
  readonly minFencingToken?: number | undefined;
}

/** @throws TypeError if `where` is invalid; the reason of the signal. */
export async function openPlace(where: Where, options: PlaceOptions): Promise<Place> {
  const parsed = parseWhere(where);
  if (options.minFencingToken !== undefined && parsed.kind !== 'file' && parsed.kind !== 'join')
    throw new TypeError(
      "minFencingToken is for file: and join: give it to Quorate's servers instead, as in quorate serve --min-fencing-token",
    );
  options.signal?.throwIfAborted();
  // Each place is loaded on demand, because loading is most of a start.
  switch (parsed.kind) {
    case 'memory':
      return (await import('./memory-place.js')).openMemory(parsed.address, options.signal);
    case 'servers':
      return new (await import('./servers-place.js')).ServersPlace(parsed.servers);
    case 'source':
      return givenPlace(parsed.source);
    case 'file':
      return (await import('./local-place.js')).openFile(parsed.directory, options);
    case 'join':
      return (await import('./local-place.js')).openJoin(parsed.options, options);
  }
}
