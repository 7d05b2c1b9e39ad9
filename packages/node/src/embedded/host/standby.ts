/**
 * A guest of `file:` that has no thread. It follows the host from the service's thread, and only
 * says when a thread is needed. It never touches the lock, because the service may block it.
 */

import { realClock } from '@quorate/ports';
import { ignoreInGit } from '../../store/git-ignore.js';
import { SocketDirectory } from '../directory/socket-directory.js';
import { FILE_PURPOSE, HostView, type HostViewOptions, STARTING } from './host-monitor.js';
import { followHost } from './host-reports.js';

/** The time in which a thread takes the lock, even on a busy machine. */
const HEAD_START_MS = 500;

/** The time between two looks for the next host. */
const LOOK_MS = 50;

/**
 * Returns how long a guest leaves the take-over to those before it. Threads that start together
 * slow each other down, but any guest may be blocked or dead. So each wave is twice the last.
 */
export function patienceMs(rank: number): number {
  return Math.ceil(Math.log2(rank + 1)) * HEAD_START_MS;
}

/** Resolves when this process must start its thread, or the signal aborts. Never rejects. */
export async function lookOut(
  directory: string,
  { onStatus, onSilence }: Pick<HostViewOptions, 'onStatus' | 'onSilence'>,
  signal: AbortSignal,
): Promise<void> {
  const over = new AbortController();
  const end = (): void => over.abort();
  const view = new HostView({
    purpose: FILE_PURPOSE,
    clock: realClock,
    onSilence,
    onStatus(status) {
      if (status.rank === undefined && !view.isSilent) end();
      else onStatus(status);
    },
  });
  signal.addEventListener('abort', end);
  try {
    let untilMs = 0;
    while (!over.signal.aborted) {
      const sockets = new SocketDirectory(directory);
      if (untilMs === 0) ignoreInGit(directory);
      const last = await followHost(sockets.reports, view, over.signal).finally(() => sockets.close());
      if (over.signal.aborted) return;
      if (last !== undefined) {
        untilMs = realClock.now() + patienceMs(last.rank ?? 0);
        onStatus({ isServing: false, problem: STARTING });
      }
      if (!(realClock.now() < untilMs)) return;
      await new Promise<void>((resolve) => realClock.setTimer(LOOK_MS, resolve));
    }
  } catch {
    // The thread meets the same error, and reports it.
  } finally {
    signal.removeEventListener('abort', end);
    view.forget();
  }
}
