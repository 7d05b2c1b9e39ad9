/**
 * The part of `quorate doctor` that asks running servers, as the dashboard does.
 *
 * The report has each server's state, and the dashboard's warnings. For an instance without a
 * quorum, it lists the missing voters. A server that is `looking` while the others serve is
 * starting, or cut off from them. To tell it from one that is down, the doctor needs the word
 * `srvr`.
 */
import type { Health } from '@quorate/dashboard/internal';
import { blueprintOf, closeSession, openSession, type Reached } from './given-client.js';
import type { Io } from './io.js';

/** The time that the servers get to answer. */
const ANSWER_MS_MAX = 3_000;

interface Answer {
  readonly health: Health;
  /** The reason or a step, in case that the servers do not serve. */
  readonly advice: string;
}

/** Asks the servers, and then disposes of the way to them. */
export async function askServers(way: Reached, io: Io): Promise<Answer> {
  await using reached = way;
  const { openDashboard } = await import('./dashboard-parts.js');
  // A page asks again and again, so its first answer does not wait for a slow server.
  await openSession(reached, io, { connectTimeoutMs: ANSWER_MS_MAX }).then(closeSession, () => {});
  const host = openDashboard({ blueprint: () => blueprintOf(reached) }, {});
  const health = await host.monitor.health().finally(() => host.close());
  const problem = reached.connector.outlook?.().problem;
  return { health, advice: problem === undefined ? (reached.advice ?? 'The log of the service may say more.') : `The reason: ${problem}` };
}

/** A fault of running servers, with the advice for it. */
export interface Ailment {
  readonly verdict: 'NOT_SERVING' | 'SLOW_DISK';
  readonly advice: string;
}

export function ailmentOf({ health: { mayFail, servers }, advice }: Answer): Ailment | undefined {
  if (mayFail === null) return { verdict: 'NOT_SERVING', advice };
  const slow = servers.filter(({ slowDisk }) => slowDisk !== undefined);
  if (slow.length === 0) return undefined;
  return { verdict: 'SLOW_DISK', advice: slow.map(({ sid, slowDisk }) => `Check the volume of server ${sid}: ${slowDisk}.`).join('\n') };
}

/** Returns the servers, and then each warning with its advice. */
export function healthLines({ servers, warnings, mayFail }: Health): string[] {
  return [
    ...servers.map(
      ({ sid, address, votes, state }) =>
        `  ${`server ${sid}`.padEnd(10)} ${[state, votes ? 'voter' : 'observer', ...(address === undefined ? [] : [address])].join(', ')}`,
    ),
    ...(mayFail === null ? [] : [`  may fail   ${mayFail}`]),
    ...warnings.map(({ text, advice }) => `  warning    ${text} ${advice}`),
  ];
}
