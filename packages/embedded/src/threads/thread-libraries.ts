/**
 * The libraries of a server in a worker thread, whose program has no copies of them, because
 * `npm update` and `npm audit` would not reach those.
 */
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { ownLibraries, type ServerLibraries } from '@quorate/system/internal';
import { borrowLibraries } from './lent-libraries.js';

/**
 * Prefers the installed packages, because they work while the program's thread is blocked.
 *
 * @param installedAt `librariesPath()` of the program's thread.
 * @param askToLend makes the program's thread call `lendLibraries`. It is called at most once.
 */
export function threadLibraries(installedAt: string | undefined, askToLend: (port: MessagePort) => void): ServerLibraries {
  let borrowed: ServerLibraries | undefined;
  const load = async <T>(from: (libraries: ServerLibraries) => Promise<T>): Promise<T> => {
    try {
      if (installedAt !== undefined) return await from(ownLibraries);
    } catch {
      // Only the program's thread has Yarn's Plug'n'Play loader. Any other error recurs there.
    }
    if (borrowed === undefined) {
      const { port1, port2 } = new MessageChannel();
      askToLend(port2);
      borrowed = borrowLibraries(port1);
    }
    return from(borrowed);
  };
  let exporter: ReturnType<ServerLibraries['exporter']> | undefined;
  return {
    exporter: () => (exporter ??= load((libraries) => libraries.exporter())),
    upgrade: (memory) => load((libraries) => libraries.upgrade(memory)),
  };
}
