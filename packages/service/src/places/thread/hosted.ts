/** The two things that a process can host: a single server, or a member of an ensemble. */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Acceptor, type JoinOptions, joinEnsemble, type Logger, startServer } from '@quorate/node';

export interface Hosted extends Acceptor {
  /** The reason why a readiness probe must fail; else undefined. */
  readonly problem: string | undefined;
  /** Resolves when it has stopped, with the error if it has failed. */
  readonly ended: Promise<Error | undefined>;
  retire(): Promise<void>;
  close(): Promise<void>;
}

/** Sessions expire at a tick, so a short one frees the locks of a dead process on time. */
const TICK_TIME_MS = 50;
const SESSION_TIMEOUT_MAX_MS = 3_600_000;

/** @throws TypeError if the directory is a member's, whose history a write would fork. */
export async function hostServer(directory: string, log: Logger, signal: AbortSignal): Promise<Hosted> {
  if (existsSync(join(directory, 'instance.json')))
    throw new TypeError(`${directory} belongs to a member of an ensemble: open it with { join }, or choose another directory for file:`);
  const dataDir = join(directory, 'store');
  // The data is as private as the socket, even in a directory that other users can enter.
  mkdirSync(dataDir, { recursive: true, mode: 0o700 });
  const server = await startServer({
    dataDir,
    autocreate: true,
    client: false,
    tickTimeMs: TICK_TIME_MS,
    maxSessionTimeoutMs: SESSION_TIMEOUT_MAX_MS,
    // This thread has nothing else to do, whereas the service may keep the thread pool busy.
    blockingFlush: true,
    log,
  });
  try {
    await server.ready({ signal });
  } catch (error) {
    await server.close();
    throw error;
  }
  return { problem: undefined, ended: server.ended, accept: (link) => server.accept(link), async retire() {}, close: () => server.close() };
}

export async function hostMember(options: JoinOptions, log: Logger, signal: AbortSignal): Promise<Hosted> {
  const { client, member } = await joinEnsemble({ ...options, log, signal, handleSigterm: false });
  void client.close().catch(() => {});
  return {
    get problem() {
      return member.isReady ? undefined : `the member at ${options.listen} is not ready: it has no leader, or is joining or stopping`;
    },
    ended: member.ended,
    accept(link) {
      if (member.server !== undefined) return member.server.accept(link);
      queueMicrotask(() => link.close());
      return { receive() {}, heard() {}, closed() {} };
    },
    retire: () => member.retire(),
    close: () => member.close(),
  };
}
