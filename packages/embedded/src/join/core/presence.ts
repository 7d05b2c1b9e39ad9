/** Tells people what has become of each member. It affects no decision. */
import type { Presence } from '@quorate/server/internal';
import type { Directory } from './directory.js';
import { absenceOf, SICK_DISK } from './explanations.js';
import type { Settled } from './greeting.js';

/**
 * Returns the state of another instance.
 *
 * @param settled the leader's verdict, which also covers instances that this one has never met.
 */
export function presenceOf(id: string, directory: Directory, settled: Settled | undefined): Presence {
  const greeting = directory.greetingOf(id);
  const { host, server, hasSickDisk } = greeting?.process ?? {};
  const isStaying = settled?.staying.includes(id) === true;
  const isLeaving = greeting === undefined ? settled?.leaving.includes(id) === true : greeting.phase !== 'RUNNING';
  if (!directory.isPresent(id)) {
    if (isLeaving) return { state: 'left', host };
    return greeting === undefined && isStaying ? { state: 'serving' } : { state: 'absent', host, problem: absenceOf(id, directory) };
  }
  if (isLeaving) return { state: 'stopping', host };
  const serves = greeting === undefined ? isStaying : server?.epoch !== undefined;
  const state = serves ? 'serving' : 'waiting';
  if (hasSickDisk === true) return { state, host, problem: SICK_DISK };
  return { state, host, problem: server?.votes === false ? NO_VOTE : undefined };
}

const NO_VOTE = 'its store is new, lost or damaged, or is still being read';
