/** The signals that recipes give to the application. */
import { checkedController, forwardAbort } from '@quorate/client/internal';
import { bindContext } from '@quorate/ports/internal';

export interface DerivedSignal extends AbortController {
  /** Makes the signal independent of its sources. */
  unfollow(): void;
}

/**
 * Returns a signal that aborts with the first of its sources. Reading it reads them, so it is as
 * true to the clock as they are. Its listeners run in the context of this call.
 */
export function deriveSignal(...sources: readonly AbortSignal[]): DerivedSignal {
  let followed = sources;
  const controller = checkedController(() => {
    const source = followed.find(({ aborted }) => aborted);
    if (source !== undefined) abort(source.reason);
  });
  const abort = bindContext((reason?: unknown) => controller.abort(reason));
  const ignoreSources = forwardAbort({ abort }, ...sources);
  const unfollow = (): void => {
    followed = [];
    ignoreSources();
  };
  return { signal: controller.signal, abort, unfollow };
}
