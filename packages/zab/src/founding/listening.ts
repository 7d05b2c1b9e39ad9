/**
 * An empty server that lists only itself may be a member that has lost its store. With
 * `listens`, it founds an ensemble only after no voter has called it for a while, or never.
 *
 * It writes nothing meanwhile. It joins only a leader: a voter that looks for one may belong to an
 * ensemble that is being deleted, so its calls just prolong the wait.
 */
import type { Sid } from '../membership/config.js';
import type { Notification } from '../messages.js';
import type { RoleHost } from '../role.js';
import { isCallFor } from './call.js';

/** The transport's longest pause between two dials, and a second for the dial itself. */
const REDIAL_MS = 3_000;

/**
 * Begins or prolongs the wait. A leader calls an absent member in every tick. The timer `mend` is
 * free, because this server asks nobody.
 */
export function listen(peer: RoleHost): void {
  peer.setTimer('mend', peer.timing.tickTimeMs + REDIAL_MS);
}

/** Handles a notification during the wait. Returns true if a leader's call has ended it. */
export function endsListening(peer: RoleHost, from: Sid, notification: Notification): boolean {
  if (!isCallFor(peer, from, notification)) return false;
  if (notification.state !== 'LEADING') {
    listen(peer);
    return false;
  }
  peer.state.postponedMark = undefined;
  peer.cancelTimer('mend');
  return true;
}

/** Founds the ensemble if this server still waits, because nobody has called. */
export function foundAfterListening(peer: RoleHost): void {
  const { state } = peer;
  const mark = state.postponedMark;
  if (mark === undefined || peer.founding?.listens === 'only') return;
  state.postponedMark = undefined;
  state.ensembleId = mark.ensembleId;
  state.failedTries = 0;
  peer.saveMark(mark);
}
