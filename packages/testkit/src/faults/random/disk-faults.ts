/**
 * Disk faults: disks fail, fill up, slow down and lose data.
 *
 * A disk may also be corrupted, wiped or rolled back. If no quorum has the data then, the servers
 * must stay down.
 */

import type { Sid } from '@quorate/zab';
import type { Part } from '../../world/disk-content.js';
import { between, chance, millis, pick, shuffled } from '../../world/random-streams.js';
import { DISK_OPERATIONS, describeStall, HANGS } from '../../world/stall.js';
import type { FaultContext } from './fault-context.js';

/** Fails one flush. The server stops with an error, and its disk is left as after a crash. */
export function failFlush(context: FaultContext): void {
  const sid = context.victim();
  context.note(`the next flush of S${sid} fails`);
  context.inject({ type: 'failFlush', server: sid });
  restartIfStopped(context, sid, context.outageMs());
}

/** Fills a disk for a while. The server stops at every write, including after a restart. */
export function fillUp(context: FaultContext): void {
  const sid = context.victim();
  const forMs = context.outageMs();
  context.seen('disk full');
  context.note(`the disk of S${sid} is full`);
  const makeRoom = context.begin({ type: 'fullDisk', server: sid });
  for (let at = 100; at < forMs; at += 400) context.restartAfter(at, sid);
  context.later(forMs, () => {
    context.note(`the disk of S${sid} has room again`);
    makeRoom();
    restartIfStopped(context, sid, 0);
  });
}

function restartIfStopped(context: FaultContext, sid: number, afterMs: number): void {
  // The server does not stop until its next flush, so allow some time for that.
  context.restartAfter(afterMs + millis(context.random, 50, 500), sid);
}

export function slowDisk(context: FaultContext): void {
  const { random } = context;
  if (chance(random, 500)) return stallDisk(context);
  const sids = chance(random, 200) ? context.sids : [context.victim()];
  const factor = pick(random, [5, 20, 100]);
  context.seen('slow disk');
  context.note(`the disks of ${sids} are ${factor} times slower`);
  const ends = sids.map((server) => context.begin({ type: 'slowDisk', server, factor }));
  context.later(context.outageMs(), () => {
    for (const end of ends) end();
  });
}

/** Makes one kind of operation of one disk hang or crawl for a while. */
function stallDisk(context: FaultContext): void {
  const { random } = context;
  const server = context.victim();
  const operation = pick(random, ['flush', 'flush', ...DISK_OPERATIONS] as const);
  const delayMs = pick(random, [100, 1_000, HANGS, HANGS]);
  context.seen('stalled disk');
  context.note(describeStall(server, operation, delayMs));
  context.begin({ type: 'stallDisk', server, operation, delayMs }, millis(random, 500, 8_000));
}

/** Makes the flushes of a server hang. Meanwhile others may return empty, so that it is needed. */
export function hangFlushes(context: FaultContext): void {
  const { random, ensemble } = context;
  const server = pick(random, context.sids);
  const forMs = millis(random, 500, 8_000);
  context.note(describeStall(server, 'flush', HANGS));
  context.begin({ type: 'stallDisk', server, operation: 'flush', delayMs: HANGS }, forMs);
  for (const other of context.othersThan(server, ensemble.leader ?? server))
    if (chance(random, 500)) context.later(millis(random, 0, forMs), () => wipe(context, other));
}

/** Restarts a server with an empty disk. */
export function wipe(context: FaultContext, sid = context.victim()): void {
  if (!context.canLose(sid)) return;
  context.crash(sid);
  context.later(context.outageMs(), () => {
    if (context.ensemble.isUp(sid) || !context.canLose(sid)) return context.restart(sid);
    context.seen('disk wiped');
    context.note(`the disk of S${sid} comes back empty`);
    context.inject({ type: 'wipeDisk', server: sid });
    context.restart(sid);
  });
}

/** Wipes several disks at once. If that leaves no quorum, the ensemble must stay down. */
export function wipeMany(context: FaultContext): void {
  const victims = crashSeveral(context);
  context.later(context.outageMs(), () => {
    context.note(`the disks of S${victims} come back empty`);
    for (const sid of victims) {
      if (!context.ensemble.isUp(sid)) context.inject({ type: 'wipeDisk', server: sid });
      context.restart(sid);
    }
  });
}

function crashSeveral(context: FaultContext): readonly Sid[] {
  const { random, sids } = context;
  const victims = shuffled(random, sids).slice(0, between(random, 2, sids.length));
  for (const sid of victims) context.crash(sid);
  return victims;
}

/** Makes part of a disk unreadable. The server finds out when it restarts. */
export function rot(context: FaultContext): void {
  const { random, ensemble } = context;
  const sid = context.victim();
  if (!context.canLose(sid)) return;
  context.crash(sid);
  context.later(context.outageMs(), () => {
    const disk = ensemble.disk(sid);
    const parts: Part[] = ['acceptedEpoch', 'currentEpoch', 'mark'];
    if (disk.entries > 0) parts.push('entry', 'entry', 'entry');
    if (disk.hasSnapshot) parts.push('snapshot', 'snapshot');
    if (ensemble.isUp(sid) || !context.canLose(sid)) return context.restart(sid);
    const part = pick(random, parts);
    context.seen('disk rots');
    context.note(`the disk of S${sid} rots: ${part}`);
    context.inject({ type: 'rotDisk', server: sid, part, at: between(random, 0, Math.max(0, disk.entries - 1)) });
    context.restart(sid);
  });
}

/**
 * Makes log entries unreadable on several or all disks, often the last entry, and wipes a few
 * disks. The servers may be able to mend their logs from each other. They restart at different
 * times, so some have neither a peer nor a leader for a while. Some crash during the mending.
 */
export function rotMany(context: FaultContext): void {
  const { random } = context;
  const victims = crashSeveral(context);
  context.later(context.outageMs(), () => {
    context.note(`the disks of S${victims} rot`);
    for (const sid of victims) {
      if (!context.ensemble.isUp(sid)) rotLog(context, sid);
      context.later(chance(random, 500) ? 0 : context.outageMs(), () => {
        context.restart(sid);
        if (!chance(random, 700)) context.later(millis(random, 0, 100), () => context.crash(sid, millis(random, 0, 200)));
      });
    }
  });
}

/** Damages one or two short ranges of a log, or occasionally wipes the disk. */
function rotLog(context: FaultContext, server: Sid): void {
  const { random } = context;
  const disk = context.ensemble.disk(server);
  if (chance(random, 100)) return context.inject({ type: 'wipeDisk', server });
  for (let times = between(random, 1, 2); times > 0 && disk.entries > 0; times--) {
    const last = chance(random, 400) ? disk.entries - 1 : between(random, 0, disk.entries - 1);
    const length = chance(random, 400) ? between(random, 2, 4) : 1;
    for (let at = last; at >= 0 && at > last - length; at--) context.inject({ type: 'rotDisk', server, part: 'entry', at });
  }
}

/**
 * Restarts a server with an earlier state of its disk, as if from a backup. That is undetectable,
 * so it happens only if a quorum of other servers has everything that is lost. The members must
 * not have changed either, or the server could revive an old configuration.
 */
export function rollBackDisk(context: FaultContext): void {
  const { random, ensemble, policy } = context;
  const sid = context.victim();
  const earlier = ensemble.disk(sid).remember();
  const version = policy.settledVersion?.(sid);
  if (earlier.isRotten || version === undefined) return;
  context.later(version === 0 ? millis(random, 500, 8000) : millis(random, 50, 1000), () => {
    if (!policy.isReplaceable(sid) || !earlier.isMarked || policy.settledVersion?.(sid) !== version) return;
    context.crash(sid);
    if (!policy.isReplaceable(sid)) return context.restart(sid);
    context.seen('disk of earlier days');
    context.note(`the disk of S${sid} goes back to an earlier state`);
    context.inject({ type: 'restoreDisk', backup: earlier });
    context.restart(sid);
  });
}
