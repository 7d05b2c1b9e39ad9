/** Work that removes what a caller no longer needs, such as its place in a line. */

import { type Client, waitFor } from '@quorate/client/internal';
import { logTo } from '@quorate/ports/internal';

/** The longest time that a finished caller waits for its clean-up, in milliseconds. */
const CLEAN_UP_MS_MAX = 1_000;

/**
 * Waits for a clean-up while a server is connected, and for a second at most. After that the
 * clean-up goes on in the background. So an outage does not withhold the result of finished work.
 *
 * @throws the error of the clean-up, if it fails in time.
 */
export function briefly(client: Client, cleanUp: Promise<void>): Promise<void> {
  return waitFor(undefined, (resolve, reject) => {
    const goOn = (): void => {
      inBackground(client, cleanUp);
      resolve();
    };
    const timer = client.clock.setTimer(CLEAN_UP_MS_MAX, goOn);
    const ignoreStates = client.onState(goOn);
    cleanUp.then(resolve, reject);
    if (client.state !== 'CONNECTED') goOn();
    return () => {
      timer.cancel();
      ignoreStates();
    };
  });
}

/** Waits as `briefly` does, and never rejects. A failure goes to the client's logger. */
export function quietly(client: Client, cleanUp: Promise<void>): Promise<void> {
  return briefly(client, cleanUp).catch((error) => report(client, error));
}

/** Lets a clean-up run without waiting for it. A failure goes to the client's logger. */
export function inBackground(client: Client, cleanUp: Promise<void>): void {
  cleanUp.catch((error) => report(client, error));
}

function report({ logger }: Client, err: unknown): void {
  logTo(logger, 'error', { err }, 'a recipe could not remove its znode, which stays until the session ends');
}
