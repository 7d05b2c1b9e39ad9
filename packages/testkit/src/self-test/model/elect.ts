/**
 * Runs an election as a single step. The members exchange notifications in a fixed order until none
 * is left, and no other server receives any. If the scope starts from `discovered`, the step
 * includes discovery, up to the sending of the promises. The real core makes all decisions; only
 * the interleavings within the step are omitted.
 */
import type { Sid } from '@quorate/zab';
import type { Draft } from './draft.js';

const NOTIFICATIONS_MAX = 1_000;

/** Runs the election. Returns false if no LOOKING member reached a decision. */
export function elect(draft: Draft, members: readonly Sid[]): boolean {
  const looking = members.filter((sid) => isLooking(draft, sid));
  draft.notifications = [];
  for (const sid of looking) if (isLooking(draft, sid) && draft.server(sid).timers.election !== 'off') draft.fire(sid, 'election');
  for (let said = 0; ; said++) {
    if (said > NOTIFICATIONS_MAX) throw new Error(`an election did not end within ${NOTIFICATIONS_MAX} notifications`);
    const next = draft.notifications.shift();
    if (next !== undefined) {
      if (members.includes(next.to)) draft.input(next.to, { type: 'notification', from: next.from, notification: next.notification });
      continue;
    }
    const waiting = looking.find((sid) => draft.servers[sid - 1]?.timers.finalize === true);
    if (waiting === undefined) break;
    draft.fire(waiting, 'finalize');
  }
  draft.notifications = undefined;
  if (!looking.some((sid) => !isLooking(draft, sid))) return false;
  if (draft.scope.from === 'discovered') discover(draft, members);
  return true;
}

function discover(draft: Draft, members: readonly Sid[]): void {
  for (let found = true; found;) {
    found = false;
    for (const [index, { learner, leader, leaderOpen, learnerOpen, opened, toLeader, toLearner }] of draft.wires.entries()) {
      if (!members.includes(learner) || !members.includes(leader) || !leaderOpen || !learnerOpen) continue;
      const toDiscovery = !opened || toLeader[0]?.type === 'FOLLOWERINFO';
      if (!toDiscovery && toLearner[0]?.type !== 'LEADERINFO') continue;
      draft.receive(index, toDiscovery ? 'leader' : 'learner');
      found = true;
      // The channels may have changed.
      break;
    }
    for (const sid of members) {
      const promise = draft.servers[sid - 1]?.lane.findIndex(({ type }) => type === 'saveAcceptedEpoch') ?? -1;
      if (promise === -1) continue;
      draft.complete(sid, promise + 1);
      found = true;
    }
  }
}

function isLooking(draft: Draft, sid: Sid): boolean {
  return draft.servers[sid - 1]?.peer?.status.state === 'LOOKING';
}
