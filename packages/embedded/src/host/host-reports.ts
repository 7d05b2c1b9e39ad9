/** A guest's connection to the host. It ends however the host ends. */
import { onAbort } from '@quorate/client/internal';
import { connectLocal, FOREIGN_PIPE } from '@quorate/system/internal';
import type { HostMonitor, HostReport } from './host-monitor.js';

/** The limit on the length of a report. */
const LINE_LENGTH_MAX = 2 ** 24;

/**
 * Shows the host's reports to a monitor, until the connection ends or the signal aborts.
 *
 * @returns the last report; undefined if none has come.
 * @throws any error of `HostMonitor.receive`; TypeError if the host is another user's.
 */
export async function followHost(path: string, monitor: HostMonitor, signal: AbortSignal): Promise<HostReport | undefined> {
  if (signal.aborted) return undefined;
  const socket = connectLocal(path).setEncoding('utf8');
  const stopListening = onAbort(signal, () => socket.destroy());
  let last: HostReport | undefined;
  let rest = '';
  monitor.expect();
  try {
    await new Promise<void>((resolve, reject) => {
      socket.on('error', (error: NodeJS.ErrnoException) => error.code === FOREIGN_PIPE && reject(error));
      socket.on('close', () => resolve());
      socket.on('data', (text: string) => {
        const lines = (rest + text).split('\n');
        rest = rest.length > LINE_LENGTH_MAX ? '' : (lines.pop() as string);
        try {
          for (const line of lines) last = monitor.receive(line);
        } catch (error) {
          reject(error);
        }
      });
    });
    return last;
  } finally {
    stopListening();
    socket.destroy();
    if (last !== undefined) monitor.forget();
  }
}
