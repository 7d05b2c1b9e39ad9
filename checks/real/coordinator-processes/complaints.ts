/** The verdict on the errors that instances have logged. */
import { SILENT_MS } from '../../../packages/embedded/src/host/host-monitor.ts';
import { REST_MS } from '../../../packages/server/src/ticker.ts';
import type { StallMeter } from '../../harness/stall-meter.ts';
import type { Entry } from './journal.ts';

/** The stall that can make a sound host late. It reports every `REST_MS`, or up to 100 ms later. */
const STALL_MS_MIN = SILENT_MS - REST_MS - 100;

const SILENT_HOST = /^(?:process (\d+)|the process) that runs the server does not answer/;

/**
 * Returns true if a guest says that its host does not answer, and the computer has stalled that
 * host at that time. A guest that has had no report yet names no pid. It has then waited for the
 * process that was about to host, or for its own connection.
 *
 * @param hosts the notes of the processes that have begun to host.
 */
export function isAboutStalledHost(
  { message, pid, atMs }: Entry<'complains'>,
  hosts: readonly Entry<'hosts'>[],
  meter: Pick<StallMeter, 'stalledMs'>,
): boolean {
  const match = SILENT_HOST.exec(message);
  if (match === null) return false;
  const around = [hosts.findLast((host) => host.atMs <= atMs), hosts.find((host) => host.atMs > atMs)].flatMap((host) => host?.pid ?? []);
  const suspects = match[1] === undefined ? [pid, ...around] : [Number(match[1])];
  // A busy guest notes its complaint late, so the span begins a report earlier.
  const span = { fromMs: atMs - SILENT_MS - REST_MS, toMs: atMs };
  return suspects.some((suspect) => meter.stalledMs(suspect, span) >= STALL_MS_MIN);
}
