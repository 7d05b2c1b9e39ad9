/** The places at which the lists look for things. */
import type { SessionsReport } from '@quorate/server/internal';
import type { Gap } from '../answers/coordination.js';
import { BRANCHES_MAX, type Survey, VISITS_MAX } from './survey.js';

export interface Places {
  readonly atMs: number;
  readonly survey: Survey;
  /** The roots of the coordinators. */
  readonly roots: readonly string[];
  /** The server's list of sessions; undefined if it gives none. */
  readonly listed: SessionsReport | undefined;
}

/** Returns the gaps that concern all lists. */
export function commonGaps({ survey }: Places, wasRefused: boolean): Gap[] {
  const gaps: Gap[] = [];
  const covered = `${VISITS_MAX} znodes near its root, and ${BRANCHES_MAX} in a directory`;
  if (!survey.isComplete) gaps.push({ text: `The tree is large. The search for recipes covers ${covered}.` });
  if (survey.wasRefused || wasRefused) gaps.push({ text: 'ACLs hide some znodes from this client.' });
  return gaps;
}

export function sessionGaps({ listed }: Places): Gap[] {
  const topic = 'sessions';
  if (listed === undefined)
    return [{ topic, text: 'The server does not list its sessions to this client. Only the owners of znodes are shown.' }];
  const { count, sessions } = listed;
  return count > sessions.length ? [{ topic, text: `The server has listed ${sessions.length} of ${count} sessions.` }] : [];
}
