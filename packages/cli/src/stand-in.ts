/** Runs the server of `file:` for a command if no other process does. */

import { pause } from '@quorate/client/internal';
import { type CommandHost, directoryPlace, hasHost, hostForCommand } from '@quorate/embedded/internal';
import { realClock } from '@quorate/ports';
import { asOwnerOf } from './as-owner.js';
import type { Io } from './io.js';

/**
 * The time for which a command takes the place of a host that ends, such as another command. Later
 * it does not, because an operator who stops the service expects the directory to be free.
 */
const TAKE_OVER_MS = 10_000;
const LOOK_EVERY_MS = 100;

/**
 * Hosts until disposal, or until the service starts.
 *
 * A service that starts takes the server over at once, unless the command is suspended by Ctrl-Z.
 *
 * @throws the error of the server's start.
 */
export async function standIn(directory: string, io: Io): Promise<AsyncDisposable> {
  const disposed = new AbortController();
  let guest = await hostIfFree(directory, io);
  const takeOver = async (): Promise<Error | undefined> => {
    for (let ms = 0; guest === undefined && ms < TAKE_OVER_MS; ms += LOOK_EVERY_MS) {
      await pause(realClock, LOOK_EVERY_MS, { signal: disposed.signal }).catch(() => {});
      if (disposed.signal.aborted) return undefined;
      guest = await hostIfFree(directory, io);
    }
    if (disposed.signal.aborted) guest?.stop();
    return guest?.ended;
  };
  const report = (error: Error | undefined): void => {
    if (error !== undefined) io.stderr.write(`the server of ${directory} has failed: ${error.message}\n`);
  };
  const ended = takeOver().then(report, report);
  return {
    [Symbol.asyncDispose]() {
      disposed.abort();
      guest?.stop();
      return ended;
    },
  };
}

async function hostIfFree(directory: string, io: Io): Promise<CommandHost | undefined> {
  if ((await hasHost(directory)) || (await directoryPlace(directory)).kind !== 'file') return undefined;
  const owner = asOwnerOf(directory);
  const leave = (): void => owner[Symbol.dispose]();
  let guest: CommandHost | undefined;
  try {
    guest = await hostForCommand(directory, io.stop);
    return guest && { ...guest, ended: guest.ended.finally(leave) };
  } finally {
    if (guest === undefined) leave();
  }
}
