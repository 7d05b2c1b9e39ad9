/** An ensemble, or another source of sessions, that the caller has started and will close. */
import { clientUnlessAborted, connectTimeoutOf, throwIfAborted } from '@quorate/client/internal';
import type { Ensemble } from 'quorate';
import type { Place } from './place.js';
import type { SessionSource } from './where.js';

export function givenPlace(source: SessionSource): Place {
  const close = async (): Promise<void> => {};
  if (!isEnsemble(source)) return { connect: connectBy(source), close };
  return {
    ensemble: source,
    // An ensemble no longer rests once it has given out a connector.
    get connector() {
      return source.connector();
    },
    connect: (options) => source.connect({ connectTimeoutMs: connectTimeoutOf(source), ...options }),
    close,
  };
}

/** Recognises an ensemble by its shape, because it may come from another copy of the package. */
function isEnsemble(source: SessionSource): source is Ensemble {
  return 'connector' in source;
}

/** Passes on only the timeout. A client that comes after the abort is closed. */
function connectBy(source: SessionSource): Place['connect'] {
  let hasWarned = false;
  return async ({ sessionTimeoutMs, logger, signal }) => {
    throwIfAborted(signal);
    const connecting = sessionTimeoutMs === undefined ? source.connect() : source.connect({ sessionTimeoutMs });
    const client = await clientUnlessAborted(Promise.resolve(connecting), signal);
    if (typeof client?.onState !== 'function') throw new TypeError('where.connect() must return a Client of Quorate');
    if (sessionTimeoutMs !== undefined && ![client.requestedTimeoutMs, client.sessionTimeoutMs].includes(sessionTimeoutMs) && !hasWarned) {
      hasWarned = true;
      const step = 'let it pass its options on to the client';
      logger?.warn({}, `sessionTimeoutMs is ${sessionTimeoutMs}, but the session of connect() has ${client.sessionTimeoutMs}: ${step}`);
    }
    return client;
  };
}
