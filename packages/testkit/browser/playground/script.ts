/** Everything that a visitor has done. It determines the run, and is kept in the page's address. */

import type { ServerFault } from '../../src/faults/schedule.js';
import { checkSchedule } from '../../src/schedules/check-schedule.js';

export type Action = ServerFault | { readonly type: 'command'; readonly line: string };

export interface Script {
  readonly servers: number;
  /** The actions, oldest first. Without the commands, they are a `FaultSchedule`. */
  readonly actions: readonly (Action & { readonly atMs: number })[];
}

export const SERVER_COUNTS = [3, 4, 5, 6, 7];
/** The virtual time at which a run ends. It bounds the work that a link can ask for. */
export const RUN_MS_MAX = 3_600_000;

export function formatFragment({ servers, actions }: Script): string {
  return `#${new URLSearchParams({ servers: String(servers), schedule: JSON.stringify(actions) })}`;
}

/** Parses the fragment of an address. @throws TypeError or SyntaxError if it is invalid. */
export function parseFragment(fragment: string): Script {
  const parameters = new URLSearchParams(fragment.slice(1));
  const servers = Number(parameters.get('servers') ?? 3);
  if (!SERVER_COUNTS.includes(servers)) throw new TypeError(`servers must be 3 to 7, not ${parameters.get('servers')}`);
  const actions: unknown = JSON.parse(parameters.get('schedule') ?? '[]');
  if (!Array.isArray(actions)) throw new TypeError('the schedule must be an array');
  checkSchedule(
    actions.filter((action) => action?.type !== 'command'),
    servers,
  );
  let previousMs = 0;
  for (const { atMs, type, line, program } of actions) {
    if (!(typeof atMs === 'number' && atMs >= previousMs && atMs <= RUN_MS_MAX))
      throw new TypeError(`atMs must be ${previousMs} to ${RUN_MS_MAX}, not ${atMs}`);
    if (type === 'command' && typeof line !== 'string') throw new TypeError('the line of a command must be a string');
    if (program !== undefined) throw new TypeError(`the playground has only faults of servers, not ${type}`);
    previousMs = atMs;
  }
  return { servers, actions };
}
