/** An ensemble, or another source of sessions, that the caller has started and will close. */
import { type Client, CONNECT_TIMEOUT_MS } from '@quorate/client/internal';
import type { Ensemble } from 'quorate';
import type { Place } from './place.js';
import type { SessionSource } from './where.js';

export function givenPlace(source: SessionSource): Place {
  return {
    connect: (options) =>
      isEnsemble(source) ? source.connect({ ...options, connectTimeoutMs: CONNECT_TIMEOUT_MS }) : connectPlainly(source, options.signal),
    close: async () => {},
  };
}

/** Recognises an ensemble by its shape, because it may come from another copy of the package. */
function isEnsemble(source: SessionSource): source is Ensemble {
  return 'connector' in source;
}

/** Calls `connect` without options. A client that comes after the abort is closed. */
function connectPlainly(source: SessionSource, signal: AbortSignal | undefined): Promise<Client> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const connecting = Promise.resolve(source.connect());
    const abort = (): void => reject(signal?.reason);
    signal?.addEventListener('abort', abort);
    connecting
      .finally(() => signal?.removeEventListener('abort', abort))
      .then((client) => {
        if (typeof client?.onState !== 'function') throw new TypeError('where.connect() must return a Client of Quorate');
        return signal?.aborted === true ? client.close() : resolve(client);
      })
      .catch(reject);
  });
}
