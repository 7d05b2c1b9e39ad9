/** The program of the server's thread. Nothing in it waits for the service's thread. */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import type { TlsIdentity } from '@quorate/connect';
import type { Logger } from '../../logging/logger.js';
import { LinkMemory } from '../../server/clients/link-memory.js';
import { diskThreads } from '../../store/disk-threads.js';
import { hostFile } from '../host/file-host.js';
import { HostCandidate, type HostCandidateOptions } from '../host/host-candidate.js';
import { FILE_PURPOSE } from '../host/host-monitor.js';
import { hostMember } from '../host/member-host.js';
import type { JoinOptions } from '../join/join-options.js';
import { runUntilExit } from './exit-orders.js';
import type { FromThread, PortableJoin, ThreadData, ThreadStatus, ToThread } from './messages.js';
import { threadLibraries } from './thread-libraries.js';

/** The limit on log lines that wait for a blocked service. Further lines are dropped. */
const UNREAD_LINES_MAX = 10_000;

/** The time between two reports of a member whose problem stays the same. */
const REPORT_POST_MS = 500;

/** The wait for the service's resolver after which its last answer is used. */
const RESOLVER_WAIT_MS = 200;

const port = parentPort as MessagePort;
const { directory, join, minFencingToken, memoryBytes, installedAt, isChildOfMain, unreadLines } = workerData as ThreadData;
const post = (message: FromThread): void => port.postMessage(message);
const listen = (listener: (message: ToThread) => void): void => void port.on('message', listener);

if (isChildOfMain) diskThreads.shareFiles();
const log = forwardingLogger();
const options = join && restored(join);
const libraries = threadLibraries(installedAt, (lender) =>
  port.postMessage({ type: 'borrow', port: lender } satisfies FromThread, [lender]),
);
// A deployment may remove the libraries before this process takes over. A start reports a failure.
if (options?.server?.metrics) libraries.exporter().catch(() => {});
if (options?.server?.webSocket) libraries.upgrade(new LinkMemory(0)).catch(() => {});
const candidate = new HostCandidate({
  directory,
  purpose: options === undefined ? FILE_PURPOSE : `the member of "${options.name}" at ${options.listen}`,
  log,
  start: (signal, follow) =>
    options === undefined
      ? hostFile(directory, log, signal, { minFencingToken, memoryBytes })
      : hostMember({ ...options, libraries, memoryBytes, log, signal, server: { minFencingToken, ...options.server } }, follow),
  onStatus: statusPoster(),
  onFailure: (error) => post({ type: 'failed', error, properties: { name: error.name, code: Reflect.get(error, 'code') } }),
});
void runUntilExit(candidate, workerData, listen).then(() => post({ type: 'closed' }));

/** Returns a function that posts a changed status. Reports alone are `REPORT_POST_MS` apart. */
function statusPoster(): HostCandidateOptions['onStatus'] {
  let last: ThreadStatus | undefined;
  let postedAtMs = 0;
  return ({ isServing, problem, report, rank, readsNewNotes }) => {
    const isSpare = rank !== undefined;
    const hasNewReport = report !== undefined && performance.now() - postedAtMs >= REPORT_POST_MS;
    if (isServing === last?.isServing && problem === last.problem && isSpare === last.isSpare && !hasNewReport) return;
    last = { isServing, problem, report, isSpare, readsNewNotes };
    postedAtMs = performance.now();
    post({ type: 'status', ...last });
  };
}

function forwardingLogger(): Logger {
  let dropped = 0;
  const forward = (level: keyof Logger) => (fields: object, message: string) => {
    if (Atomics.load(unreadLines, 0) >= UNREAD_LINES_MAX) return void dropped++;
    Atomics.add(unreadLines, 0, 1);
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

/** Gives the options stand-ins for the functions that have stayed in the service's thread. */
function restored({ options: given, hasResolver, renewable }: PortableJoin): JoinOptions {
  for (const [index, path] of renewable.entries()) {
    const tls = path.reduce<object>((object, key) => Reflect.get(object, key), given);
    let identity: TlsIdentity = { ...tls };
    Object.assign(tls, { current: () => identity });
    listen((message) => {
      if (message.type === 'renewed' && message.index === index) identity = message.identity;
    });
  }
  return hasResolver ? { ...given, resolve: remoteResolver() } : given;
}

function remoteResolver(): () => Promise<readonly string[]> {
  let last: readonly string[] | Error | undefined;
  let isAsking = false;
  const waiting = new Set<() => void>();
  const ask = (): void => {
    if (!isAsking) post({ type: 'resolve' });
    isAsking = true;
  };
  listen((message) => {
    if (message.type !== 'resolved') return;
    last = message.result;
    isAsking = false;
    for (const answer of waiting) answer();
  });
  // A process that stands by needs an answer too, because it may take over while it is blocked.
  ask();
  return () =>
    new Promise((resolve, reject) => {
      const answer = (): void => {
        waiting.delete(answer);
        clearTimeout(timer);
        if (last === undefined || last instanceof Error) reject(last ?? new Error('resolve has not answered yet'));
        else resolve(last);
      };
      const timer = setTimeout(answer, RESOLVER_WAIT_MS);
      waiting.add(answer);
      ask();
    });
}
