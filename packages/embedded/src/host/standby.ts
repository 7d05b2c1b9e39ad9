/**
 * A guest of `file:` that has no thread. It follows the host from the service's thread, and only
 * says when a thread is needed. It never touches the lock, because the service may block it.
 *
 * The guests start their threads in groups, half a second apart. A host that closes tells the first
 * guest in advance. A guest loads the thread's code soon after its start, because a deployment may
 * later remove that file. A thread that does not get the lock ends.
 */

import { forwardAbort, pause } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import { ignoreInGit } from '@quorate/system/internal';
import { SocketDirectory } from '../directory/socket-directory.js';
import { FILE_PURPOSE, HostMonitor, type HostMonitorOptions, STARTING } from './host-monitor.js';
import { followHost } from './host-reports.js';

/** The time in which a thread takes the lock, even on a busy computer. */
const HEAD_START_MS = 500;

/** The time between two looks for the next host. */
const LOOK_MS = 50;

/**
 * Returns how long a guest leaves the take-over to those before it. Threads that start together
 * slow each other down, but any guest may be blocked or dead. So each wave is twice the last.
 */
export function takeoverDelayMs(rank: number): number {
  return Math.ceil(Math.log2(rank + 1)) * HEAD_START_MS;
}

/** Resolves when this process must start its thread, or the signal aborts. Never rejects. */
export async function standBy(
  directory: string,
  { onStatus, onSilence }: Pick<HostMonitorOptions, 'onStatus' | 'onSilence'>,
  signal: AbortSignal,
): Promise<void> {
  const over = new AbortController();
  const monitor = new HostMonitor({
    purpose: FILE_PURPOSE,
    clock: realClock,
    onSilence,
    onStatus(status) {
      if (status.rank === undefined && !monitor.isSilent) over.abort();
      else onStatus(status);
    },
  });
  const stopListening = forwardAbort(over, signal);
  try {
    let untilMs = 0;
    while (!over.signal.aborted) {
      const sockets = new SocketDirectory(directory);
      if (untilMs === 0) ignoreInGit(directory);
      const last = await followHost(sockets.reports, monitor, over.signal).finally(() => sockets.close());
      if (over.signal.aborted) return;
      if (last !== undefined) {
        untilMs = realClock.now() + takeoverDelayMs(last.rank ?? 0);
        onStatus({ isServing: false, problem: STARTING });
      }
      if (!(realClock.now() < untilMs)) return;
      await pause(realClock, LOOK_MS, over);
    }
  } catch {
    // Unless this is the abort, the thread meets the same error, and reports it.
  } finally {
    stopListening();
    monitor.forget();
  }
}
