/** The common part of the programs of threads. Nothing in them waits for the service's thread. */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import type { Logger } from '@quorate/system/internal';
import { diskThreads } from '@quorate/system/internal';
import { HostCandidate, type HostCandidateOptions } from '../host/host-candidate.js';
import { runUntilExit } from './exit-orders.js';
import type { FromThread, ThreadData, ThreadStatus, ToThread } from './messages.js';

/** The limit on log lines that wait for a blocked service. Further lines are dropped. */
const UNREAD_LINES_MAX = 10_000;

/** The time between two reports of a member whose problem stays the same. */
const REPORT_POST_MS = 500;

const port = parentPort as MessagePort;
export const data = workerData as ThreadData;
export const post = (message: FromThread, ...ports: MessagePort[]): void => port.postMessage(message, ports);
export const listen = (listener: (message: ToThread) => void): void => void port.on('message', listener);
export const log = forwardingLogger();

/** Runs a server whenever this process is the host, until the service closes it. */
export function runCandidate({ purpose, start }: Pick<HostCandidateOptions, 'purpose' | 'start'>): void {
  if (data.isChildOfMain) diskThreads.shareFiles();
  const candidate = new HostCandidate({
    directory: data.directory,
    purpose,
    log,
    start,
    onStatus: statusPoster(),
    onFailure: (error) => post({ type: 'failed', error, properties: { name: error.name, code: Reflect.get(error, 'code') } }),
  });
  void runUntilExit(candidate, data, listen).then(() => post({ type: 'closed' }));
}

/** Returns a function that posts a changed status. Reports alone are `REPORT_POST_MS` apart. */
function statusPoster(): HostCandidateOptions['onStatus'] {
  let last: ThreadStatus | undefined;
  let postedAtMs = 0;
  return ({ isServing, problem, report, rank }) => {
    const isSpare = rank !== undefined;
    const hasNewReport = report !== undefined && performance.now() - postedAtMs >= REPORT_POST_MS;
    if (isServing === last?.isServing && problem === last.problem && isSpare === last.isSpare && !hasNewReport) return;
    last = { isServing, problem, report, isSpare };
    postedAtMs = performance.now();
    post({ type: 'status', ...last });
  };
}

function forwardingLogger(): Logger {
  let dropped = 0;
  const forward = (level: keyof Logger) => (fields: object, message: string) => {
    if (Atomics.load(data.unreadLines, 0) >= UNREAD_LINES_MAX) return void dropped++;
    Atomics.add(data.unreadLines, 0, 1);
    const line = { type: 'log', level, message } as const;
    try {
      post({ ...line, fields: dropped === 0 ? fields : { ...fields, droppedLines: dropped } });
    } catch {
      // A field cannot be cloned.
      post({ ...line, fields: {} });
    }
    dropped = 0;
  };
  return { info: forward('info'), warn: forward('warn'), error: forward('error') };
}
