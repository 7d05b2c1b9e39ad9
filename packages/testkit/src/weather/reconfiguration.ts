/**
 * An operator who changes the members. A change takes milliseconds, so random faults would rarely
 * hit one. Many changes therefore come with a fault that is aimed at them.
 */
import { ErrorCode, formatConfig, membersOf } from '@quorate/protocol/internal';
import type { Config, Sid } from '@quorate/zab';
import type { Condition } from '../simulation/sometimes.js';
import { chance, millis, pick } from '../world/random-streams.js';
import type { Ambush } from './ambush.js';
import { drawConfig } from './draw-config.js';
import { bothWays, type Scene } from './scene.js';

const REFUSALS: ReadonlyMap<number, Condition> = new Map([
  [ErrorCode.RECONFIG_IN_PROGRESS, 'change refused: another is in progress'],
  [ErrorCode.NEW_CONFIG_NO_QUORUM, 'change refused: no quorum of the new voters'],
]);

/** The limit on the operator's attempts to make a new server a voter. */
const TRIES_MAX = 60;

/** Asks for a change, and sometimes for a second one. `strike` injects an ordinary fault. */
export function reconfigure(scene: Scene, ambush: Ambush, strike: () => void): void {
  const { random, ensemble } = scene;
  const { leader, config: before } = ensemble;
  if (chance(random, 400)) provision(scene, pick(random, scene.sids));
  // A deposed leader may accept a change too, which competes with that of its successor.
  for (const sid of scene.sids) if (sid !== leader) ask(scene, sid);
  if (leader === undefined) return;
  if (chance(random, 150)) return addNewServer(scene, leader);
  if (chance(random, 80)) return demoteFounders(scene, leader);
  const after = ask(scene, leader);
  if (after === undefined) return;
  if (chance(random, 200)) soon(scene, () => ask(scene, ensemble.leader ?? leader));
  else if (chance(random, 100)) ensemble.onceConfigApplied(leader, () => scene.isOver || ask(scene, leader));
  if (chance(random, 300)) dropRemoved(scene, before);
  if (chance(random, 600)) return;
  const misfortunes = [
    () => bounce(scene, [leader]),
    () => bounce(scene, [pick(random, after.voters)]),
    () => bounce(scene, pick(random, [before.voters, after.voters, scene.sids])),
    () => cutOff(scene, [leader, ...pick(random, [before.voters, after.voters])]),
    () => cutOff(scene, [leader, pick(random, scene.sids)]),
    () => ambush.lay(random, (sid) => bounce(scene, [sid])),
    strike,
  ];
  soon(scene, pick(random, misfortunes));
}

/** Asks a server for a change, by default a random one. Returns the change if it is accepted. */
function ask(scene: Scene, leader: Sid, wanted?: Config): Config | undefined {
  const { random, ensemble } = scene;
  const machine = ensemble.machine(leader);
  if (machine?.reconfigurer === undefined || machine.status.state !== 'LEADING' || ensemble.isPaused(leader)) return undefined;
  const config = wanted ?? drawConfig(random, machine.reconfigurer.config, { sids: ensemble.inService, leader });
  const code = machine.reconfigurer.reconfigure(config);
  const refusal = REFUSALS.get(code);
  if (refusal !== undefined) scene.seen(refusal);
  scene.note(`S${leader} ${code === ErrorCode.OK ? 'accepts' : 'refuses'} the change to ${formatConfig(config).replaceAll('\n', ' ')}`);
  return code === ErrorCode.OK ? config : undefined;
}

/** Starts a new server, and repeatedly asks the leader for a change that needs its vote. */
function addNewServer(scene: Scene, leader: Sid): void {
  const { random, ensemble } = scene;
  const sid = pick(random, ensemble.inService);
  if (sid === leader || ensemble.required.some(({ voters }) => voters.includes(sid))) return;
  scene.crash(sid);
  reinstall(scene, sid);
  scene.restart(sid);
  const wanted = { version: ensemble.config.version, voters: [leader, sid] };
  const insist = (triesLeft: number): void => {
    if (triesLeft === 0 || !ensemble.inService.includes(sid)) return;
    // Until the new server follows, the leader may still count on the old store of that sid.
    const follows = ensemble.machine(sid)?.status.serving === true;
    if (!follows || ask(scene, leader, wanted) === undefined) scene.later(millis(random, 1, 5), () => insist(triesLeft - 1));
    else if (chance(random, 500)) soon(scene, () => bounce(scene, [sid]));
  };
  insist(TRIES_MAX);
}

/**
 * Makes server 1 and the last two servers the only voters, and then damages the log of server 1.
 * No other simulated store can lose track of its log's end.
 */
function demoteFounders(scene: Scene, leader: Sid): void {
  const { inService, config } = scene.ensemble;
  const voters = inService.filter((sid) => sid === 1 || inService.slice(-2).includes(sid));
  const observers = inService.filter((sid) => !voters.includes(sid));
  if (ask(scene, leader, { version: config.version, voters, observers }) !== undefined) scene.later(100, () => loseEndOfLog(scene, 1));
}

/** Leaves a damaged voter among lagging non-voters, which must not vouch for its log's end. */
function loseEndOfLog(scene: Scene, sid: Sid): void {
  const { random, ensemble } = scene;
  const { voters } = ensemble.config;
  const others = scene.sids.filter((other) => !voters.includes(other));
  for (const other of others) scene.crash(other);
  scene.later(millis(random, 100, 400), () => {
    bounce(scene, voters);
    const disk = ensemble.disk(sid);
    if (!ensemble.isUp(sid) && scene.canLose(sid) && disk.entries > 0) {
      scene.note(`the first and the last entry of S${sid} rot`);
      // A store loses track of its end only if it has other damage too.
      disk.rot('entry', 0);
      if (disk.entries > 0) disk.rot('entry', disk.entries - 1);
    }
    for (const each of [...others, sid]) scene.restart(each);
  });
}

function reinstall(scene: Scene, sid: Sid): void {
  scene.seen('server replaced by a new one');
  scene.note(`S${sid} gets an empty disk and the current configuration`);
  scene.ensemble.reinstall(sid);
}

/** Runs a task at some step of a change, from its proposal to the first txn of the next epoch. */
function soon(scene: Scene, task: () => void): void {
  scene.later(millis(scene.random, 0, pick(scene.random, [0, 3, 10, 30, 100])), task);
}

function bounce(scene: Scene, sids: readonly Sid[]): void {
  for (const sid of sids) {
    scene.crash(sid);
    scene.later(chance(scene.random, 800) ? millis(scene.random, 0, 400) : scene.outageMs(), () => scene.restart(sid));
  }
}

function cutOff(scene: Scene, sids: readonly Sid[]): void {
  const rest = scene.sids.filter((sid) => !sids.includes(sid));
  scene.cut(bothWays(sids, rest), `servers ${[...new Set(sids)]} are cut off`, millis(scene.random, 50, 1500));
}

/** Retires the former members that are no longer needed. Sometimes the others restart then. */
function dropRemoved(scene: Scene, before: Config): void {
  const { random, ensemble } = scene;
  scene.later(millis(random, 10, 300), () => {
    const needed = ensemble.required.flatMap(membersOf);
    const removed = membersOf(before).filter((sid) => !needed.includes(sid));
    if (removed.length === 0) return;
    scene.seen('removed server retired');
    scene.note(`servers ${removed} are retired`);
    for (const sid of removed) ensemble.retire(sid);
    if (chance(random, 300)) bounce(scene, ensemble.inService);
  });
}

/** Puts a retired server back into service, with its old disk or an empty one. */
function provision(scene: Scene, sid: Sid): void {
  const { random, ensemble } = scene;
  if (ensemble.inService.includes(sid)) return;
  if (chance(random, 500) && scene.canLose(sid)) reinstall(scene, sid);
  ensemble.recall(sid);
  scene.restart(sid);
}
