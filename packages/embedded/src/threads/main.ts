/** The program of the thread that runs a member of `join`. */
import type { TlsIdentity } from '@quorate/connect';
import { LinkMemory } from '@quorate/system/internal';
import { hostMember } from '../host/member-host.js';
import type { JoinOptions } from '../join/join-options.js';
import type { PortableJoin } from './messages.js';
import { data, listen, log, post, runCandidate } from './run-thread.js';
import { threadLibraries } from './thread-libraries.js';

/** The wait for the service's resolver after which its last answer is used. */
const RESOLVER_WAIT_MS = 200;

const { minFencingToken, memoryBytes } = data;
const options = restored(data.join as PortableJoin);
const libraries = threadLibraries(data.installedAt, (lender) => post({ type: 'borrow', port: lender }, lender));
// A deployment may remove the libraries before this process takes over. A start reports a failure.
if (options.server?.metrics) libraries.exporter().catch(() => {});
if (options.server?.webSocket) libraries.upgrade(new LinkMemory(0)).catch(() => {});
runCandidate({
  purpose: `the member of "${options.name}" at ${options.listen}`,
  start: (signal, follow) =>
    hostMember({ ...options, libraries, memoryBytes, logger: log, signal, server: { minFencingToken, ...options.server } }, follow),
});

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
