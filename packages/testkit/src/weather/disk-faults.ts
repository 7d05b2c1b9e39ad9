/** Disk faults: disks fail, fill up, slow down and lose data. */

import type { Sid } from '@quorate/zab';
import type { Part } from '../world/disk-content.js';
import { between, chance, millis, pick, shuffled } from '../world/random-streams.js';
import type { Scene } from './scene.js';

/** Fails one flush. The server stops with an error, and its disk is left as after a crash. */
export function failFlush(scene: Scene): void {
  const sid = scene.victim();
  scene.note(`the next flush of S${sid} fails`);
  scene.ensemble.disk(sid).failOnce('EIO: i/o error, fsync');
  restartIfStopped(scene, sid, scene.outageMs());
}

/** Fills a disk for a while. The server stops at every write, including after a restart. */
export function fillUp(scene: Scene): void {
  const sid = scene.victim();
  const disk = scene.ensemble.disk(sid);
  const forMs = scene.outageMs();
  scene.seen('disk full');
  scene.note(`the disk of S${sid} is full`);
  disk.isFull = true;
  for (let at = 100; at < forMs; at += 400) scene.later(at, () => scene.restart(sid));
  scene.later(forMs, () => {
    scene.note(`the disk of S${sid} has room again`);
    disk.isFull = false;
    restartIfStopped(scene, sid, 0);
  });
}

function restartIfStopped(scene: Scene, sid: number, afterMs: number): void {
  // The server does not stop until its next flush, so allow some time for that.
  scene.later(afterMs + millis(scene.random, 50, 500), () => scene.restart(sid));
}

export function slowDisk(scene: Scene): void {
  const { random, ensemble } = scene;
  const all = chance(random, 200);
  const sids = all ? scene.sids : [scene.victim()];
  const factor = pick(random, [5, 20, 100]);
  scene.seen('slow disk');
  scene.note(`the disks of ${sids} are ${factor} times slower`);
  for (const sid of sids) ensemble.disk(sid).slowness = factor;
  scene.later(scene.outageMs(), () => {
    for (const sid of sids) ensemble.disk(sid).slowness = 1;
  });
}

/** Restarts a server with an empty disk. */
export function wipe(scene: Scene): void {
  const sid = scene.victim();
  if (!scene.canLose(sid)) return;
  scene.crash(sid);
  scene.later(scene.outageMs(), () => {
    if (scene.ensemble.isUp(sid) || !scene.canLose(sid)) return scene.restart(sid);
    scene.seen('disk wiped');
    scene.note(`the disk of S${sid} comes back empty`);
    scene.ensemble.disk(sid).wipe();
    scene.restart(sid);
  });
}

/** Wipes several disks at once. If that leaves no quorum, the ensemble must stay down. */
export function wipeMany(scene: Scene): void {
  const { random, ensemble, sids } = scene;
  const victims = shuffled(random, sids).slice(0, between(random, 2, sids.length));
  for (const sid of victims) scene.crash(sid);
  scene.later(scene.outageMs(), () => {
    scene.note(`the disks of S${victims} come back empty`);
    for (const sid of victims) {
      if (!ensemble.isUp(sid)) ensemble.disk(sid).wipe();
      scene.restart(sid);
    }
  });
}

/** Makes part of a disk unreadable. The server finds out when it restarts. */
export function rot(scene: Scene): void {
  const { random, ensemble } = scene;
  const sid = scene.victim();
  if (!scene.canLose(sid)) return;
  scene.crash(sid);
  scene.later(scene.outageMs(), () => {
    const disk = ensemble.disk(sid);
    const parts: Part[] = ['acceptedEpoch', 'currentEpoch', 'mark'];
    if (disk.entries > 0) parts.push('entry', 'entry', 'entry');
    if (disk.hasSnapshot) parts.push('snapshot', 'snapshot');
    if (ensemble.isUp(sid) || !scene.canLose(sid)) return scene.restart(sid);
    const part = pick(random, parts);
    scene.seen('disk rots');
    scene.note(`the disk of S${sid} rots: ${part}`);
    disk.rot(part, between(random, 0, Math.max(0, disk.entries - 1)));
    scene.restart(sid);
  });
}

/**
 * Makes log entries unreadable on several or all disks, often the last entry, and wipes a few
 * disks. The servers may be able to mend their logs from each other. They restart at different
 * times, so some have neither a peer nor a leader for a while. Some crash during the mending.
 */
export function rotMany(scene: Scene): void {
  const { random, sids } = scene;
  const victims = shuffled(random, sids).slice(0, between(random, 2, sids.length));
  for (const sid of victims) scene.crash(sid);
  scene.later(scene.outageMs(), () => {
    scene.note(`the disks of S${victims} rot`);
    for (const sid of victims) {
      if (!scene.ensemble.isUp(sid)) rotLog(scene, sid);
      scene.later(chance(random, 500) ? 0 : scene.outageMs(), () => {
        scene.restart(sid);
        if (chance(random, 700)) return;
        scene.later(millis(random, 0, 100), () => {
          scene.crash(sid);
          scene.later(millis(random, 0, 200), () => scene.restart(sid));
        });
      });
    }
  });
}

/** Damages one or two short ranges of a log, or occasionally wipes the disk. */
function rotLog({ random, ensemble }: Scene, sid: Sid): void {
  const disk = ensemble.disk(sid);
  if (chance(random, 100)) return disk.wipe();
  for (let times = between(random, 1, 2); times > 0 && disk.entries > 0; times--) {
    const last = chance(random, 400) ? disk.entries - 1 : between(random, 0, disk.entries - 1);
    const length = chance(random, 400) ? between(random, 2, 4) : 1;
    for (let at = last; at >= 0 && at > last - length; at--) disk.rot('entry', at);
  }
}

/**
 * Restarts a server with an earlier state of its disk, as if from a backup. That is undetectable,
 * so it happens only if a quorum of other servers has everything that is lost. The members must
 * not have changed either, or the server could revive an old configuration.
 */
export function goBack(scene: Scene): void {
  const { random, ensemble } = scene;
  const sid = scene.victim();
  const earlier = ensemble.disk(sid).remember();
  const version = scene.settledVersion(sid);
  if (earlier.isRotten || version === undefined) return;
  scene.later(version === 0 ? millis(random, 500, 8000) : millis(random, 50, 1000), () => {
    if (!scene.isReplaceable(sid) || !earlier.isMarked || scene.settledVersion(sid) !== version) return;
    scene.crash(sid);
    if (!scene.isReplaceable(sid)) return scene.restart(sid);
    scene.seen('disk of earlier days');
    scene.note(`the disk of S${sid} goes back to an earlier state`);
    earlier.restore();
    scene.restart(sid);
  });
}
