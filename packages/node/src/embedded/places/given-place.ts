/** An ensemble, or another source of sessions, that the caller has started and will close. */
import { type Client, CONNECT_TIMEOUT_MS, clientUnlessAborted } from '@quorate/client/internal';
import type { Ensemble } from 'quorate';
import type { Place } from './place.js';
import type { SessionSource } from './where.js';

export function givenPlace(source: SessionSource): Place {
  const close = async (): Promise<void> => {};
  if (!isEnsemble(source)) return { connect: ({ signal }) => connectPlainly(source, signal), close };
  return {
    ensemble: source,
    // An ensemble no longer rests once it has given out a connector.
    get connector() {
      return source.connector();
    },
    connect: (options) => source.connect({ connectTimeoutMs: CONNECT_TIMEOUT_MS, ...options }),
    close,
  };
}

/** Recognises an ensemble by its shape, because it may come from another copy of the package. */
function isEnsemble(source: SessionSource): source is Ensemble {
  return 'connector' in source;
}

/** Calls `connect` without options. A client that comes after the abort is closed. */
async function connectPlainly(source: SessionSource, signal: AbortSignal | undefined): Promise<Client> {
  signal?.throwIfAborted();
  const client = await clientUnlessAborted(Promise.resolve(source.connect()), signal);
  if (typeof client?.onState !== 'function') throw new TypeError('where.connect() must return a Client of Quorate');
  return client;
}
