/** How the thread obeys the service's orders to end, also those of `exit-listener.ts`. */
import { Client, type SessionIdentity } from '@quorate/client';
import type { HostCandidate } from '../host/host-candidate.js';
import { localConnector } from '../host/local-connector.js';
import { Stage, setStage } from './exit-stage.js';
import type { ThreadData, ToThread } from './messages.js';

/** Runs a candidate to its end, and keeps the stage up to date for an exit. */
export async function runUntilExit(
  candidate: HostCandidate,
  { directory, stage }: ThreadData,
  listen: (listener: (message: ToThread) => void) => void,
): Promise<void> {
  let hasEnded = false;
  const end = (): void => {
    hasEnded = true;
    setStage(stage, Stage.ABSENT);
  };
  listen((message) => {
    if (message.type === 'retire') void candidate.retire();
    if (message.type === 'close') candidate.close();
    if (message.type === 'exiting') void candidate.retire().then(() => hasEnded || setStage(stage, Stage.RETIRED));
    // The candidate goes on meanwhile, because it must take over if the host has exited too.
    if (message.type === 'exit') void closeSessions(directory, message).then(() => candidate.close());
  });
  // A blocked service would not hear that this thread has died.
  process.on('exit', end);
  setStage(stage, Stage.RUNNING);
  await candidate.run();
  end();
}

/** Takes the sessions over from the service's thread, and ends them. If that fails, they expire. */
async function closeSessions(directory: string, { sessions, withinMs }: Extract<ToThread, { type: 'exit' }>): Promise<void> {
  const signal = AbortSignal.timeout(withinMs);
  await Promise.allSettled(sessions.map((session) => closeSession(directory, session, signal)));
}

/** Repeats the close until the server denies the session, because a lost connection hides it. */
async function closeSession(directory: string, session: SessionIdentity, signal: AbortSignal): Promise<never> {
  for (;;) {
    const client = await Client.connect({ connector: localConnector(directory), session, signal });
    await client.close({ signal });
  }
}
