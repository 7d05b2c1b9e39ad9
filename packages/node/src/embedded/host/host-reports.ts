/** A guest's connection to the host. It ends however the host ends. */
import { connect } from 'node:net';
import type { HostView, Report } from './host-monitor.js';

/** The limit on the length of a report. */
const LINE_LENGTH_MAX = 2 ** 24;

/**
 * Shows the host's reports to a view, until the connection ends or the signal aborts.
 *
 * @returns the last report; undefined if none has come.
 * @throws any error of `HostView.hear`.
 */
export async function followHost(path: string, view: HostView, signal: AbortSignal): Promise<Report | undefined> {
  if (signal.aborted) return undefined;
  const socket = connect({ path }).setEncoding('utf8');
  const leave = (): void => void socket.destroy();
  let last: Report | undefined;
  let rest = '';
  signal.addEventListener('abort', leave);
  view.expect();
  try {
    await new Promise<void>((resolve, reject) => {
      socket.on('error', () => {}).on('close', () => resolve());
      socket.on('data', (text: string) => {
        const lines = (rest + text).split('\n');
        rest = rest.length > LINE_LENGTH_MAX ? '' : (lines.pop() as string);
        try {
          for (const line of lines) last = view.hear(line);
        } catch (error) {
          reject(error);
        }
      });
    });
    return last;
  } finally {
    signal.removeEventListener('abort', leave);
    leave();
    if (last !== undefined) view.forget();
  }
}
