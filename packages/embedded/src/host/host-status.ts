/** Lets a command know what a server's own process knows, even while it takes no client. */
import { createInterface } from 'node:readline';
import type { Outlook } from '@quorate/server/internal';
import { connectLocal, FOREIGN_PIPE } from '@quorate/system/internal';
import { SocketDirectory } from '../directory/socket-directory.js';
import { isBoolean, isString, optional, parsed, recordOf } from '../join/core/shape.js';
import type { HostStatus } from './host-monitor.js';

/** The time between two questions. */
const ASK_EVERY_MS = 1_000;

/** The time after which a host counts as stopped. It reports to each new connection at once. */
const SILENT_MS = 2_000;

/** The fields of a host's report that make its status. */
const STATUS = { isServing: isBoolean, problem: optional(isString), report: optional(recordOf({})), readsNewNotes: optional(isBoolean) };

export interface FollowedOutlook extends Disposable {
  current(): Outlook;
}

/** Asks again and again until disposal. A question that fails becomes the problem. */
export function followOutlook(first: Outlook, ask: () => Promise<Outlook>): FollowedOutlook {
  let current = first;
  let isDisposed = false;
  const refresh = async (): Promise<void> => {
    current = await ask().catch(({ message }: Error) => ({
      service: first.service,
      isRunning: false,
      problem: message,
      report: undefined,
    }));
    if (!isDisposed) timer.refresh();
  };
  const timer = setTimeout(() => void refresh(), ASK_EVERY_MS).unref();
  return {
    current: () => current,
    [Symbol.dispose]() {
      isDisposed = true;
      clearTimeout(timer);
    },
  };
}

/** Asks the host of a directory, of any release. @throws any error of the file system. */
export async function hostOutlook(directory: string, service: string | undefined): Promise<Outlook> {
  const sockets = new SocketDirectory(directory, { isVisitor: true });
  try {
    // A command that is the host would take a connection to `reports` for the service's start.
    const heard = (await firstReport(sockets.guest)) ?? (await firstReport(sockets.reports));
    const { isServing, problem, report } = heard ?? {
      isServing: false,
      problem: `no process runs the server of ${directory}: start the service`,
    };
    return { service, isRunning: isServing || report !== undefined, problem, report };
  } finally {
    sockets.close();
  }
}

/** Returns undefined if nobody listens. */
function firstReport(path: string): Promise<HostStatus | undefined> {
  const socket = connectLocal(path);
  const problem = 'the process that runs the server does not answer: if it is stopped, continue it or end it';
  return new Promise<HostStatus | undefined>((resolve) => {
    socket.on(
      'error',
      ({ code, message }: NodeJS.ErrnoException) => code === FOREIGN_PIPE && resolve({ isServing: false, problem: message }),
    );
    socket.on('close', () => resolve(undefined));
    const timer = setTimeout(resolve, SILENT_MS, { isServing: false, problem });
    socket.on('close', () => clearTimeout(timer));
    const lines = createInterface({ input: socket }).on('error', () => {});
    lines.once('line', (line) => resolve(parsed<HostStatus>(line, STATUS)));
  }).finally(() => socket.destroy());
}
