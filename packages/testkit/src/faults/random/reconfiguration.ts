/**
 * An operator who changes the members. A change takes milliseconds, so random faults would rarely
 * hit one. Many changes therefore come with a fault that is aimed at them.
 *
 * Changes concern voters, observers, weights and groups, and may compete. A removed server returns,
 * is replaced or stays away. The operator calls `Server.reconfigure`: simulated clients send no
 * `reconfig`, and simulated servers have no addresses.
 */
import { ErrorCode, formatConfig, membersOf } from '@quorate/protocol/internal';
import type { Config, Sid } from '@quorate/zab';
import type { Condition } from '../../check/sometimes.js';
import { chance, millis, pick } from '../../world/random-streams.js';
import { drawConfig } from './draw-config.js';
import type { FaultContext } from './fault-context.js';

const REFUSALS: ReadonlyMap<number, Condition> = new Map([
  [ErrorCode.RECONFIG_IN_PROGRESS, 'change refused: another is in progress'],
  [ErrorCode.NEW_CONFIG_NO_QUORUM, 'change refused: no quorum of the new voters'],
]);

/** The limit on the operator's attempts to make a new server a voter. */
const TRIES_MAX = 60;

/** Asks for a change, and sometimes for a second one. `drawFault` adds an ordinary fault. */
export function reconfigure(context: FaultContext, drawFault: () => void): void {
  const { random, ensemble } = context;
  const { leader, config: before } = ensemble;
  if (chance(random, 400)) provision(context, pick(random, context.sids));
  // A deposed leader may accept a change too, which competes with that of its successor.
  for (const sid of context.sids) if (sid !== leader) ask(context, sid);
  if (leader === undefined) return;
  if (chance(random, 150)) return addNewServer(context, leader);
  if (chance(random, 80)) return demoteFounders(context, leader);
  const after = ask(context, leader);
  if (after === undefined) return;
  if (chance(random, 200)) soon(context, () => ask(context, ensemble.leader ?? leader));
  else if (chance(random, 100)) ensemble.onceConfigApplied(leader, () => context.isOver() || ask(context, leader));
  if (chance(random, 300)) dropRemoved(context, before);
  if (chance(random, 600)) return;
  const faults = [
    () => bounce(context, [leader]),
    () => bounce(context, [pick(random, after.voters)]),
    () => bounce(context, pick(random, [before.voters, after.voters, context.sids])),
    () => cutOff(context, [leader, ...pick(random, [before.voters, after.voters])]),
    () => cutOff(context, [leader, pick(random, context.sids)]),
    () => context.failpoints.arm(random, (sid) => bounce(context, [sid])),
    drawFault,
  ];
  soon(context, pick(random, faults));
}

/** Asks a server for a change, by default a random one. Returns the change if it is accepted. */
function ask(context: FaultContext, leader: Sid, wanted?: Config): Config | undefined {
  const { random, ensemble } = context;
  const server = ensemble.server(leader);
  if (server?.reconfigurer === undefined || server.status.state !== 'LEADING' || ensemble.isPaused(leader)) return undefined;
  const config = wanted ?? drawConfig(random, server.reconfigurer.config, { sids: ensemble.inService, leader });
  const code = server.reconfigurer.reconfigure(config);
  const refusal = REFUSALS.get(code);
  if (refusal !== undefined) context.seen(refusal);
  context.note(`S${leader} ${code === ErrorCode.OK ? 'accepts' : 'refuses'} the change to ${formatConfig(config).replaceAll('\n', ' ')}`);
  return code === ErrorCode.OK ? config : undefined;
}

/** Starts a new server, and repeatedly asks the leader for a change that needs its vote. */
function addNewServer(context: FaultContext, leader: Sid): void {
  const { random, ensemble } = context;
  const sid = pick(random, ensemble.inService);
  if (sid === leader || ensemble.required.some(({ voters }) => voters.includes(sid))) return;
  context.crash(sid);
  reinstall(context, sid);
  context.restart(sid);
  const wanted = { version: ensemble.config.version, voters: [leader, sid] };
  const insist = (triesLeft: number): void => {
    if (triesLeft === 0 || !ensemble.inService.includes(sid)) return;
    // Until the new server follows, the leader may still count on the old store of that sid.
    const follows = ensemble.server(sid)?.status.serving === true;
    if (!follows || ask(context, leader, wanted) === undefined) context.later(millis(random, 1, 5), () => insist(triesLeft - 1));
    else if (chance(random, 500)) soon(context, () => bounce(context, [sid]));
  };
  insist(TRIES_MAX);
}

/**
 * Makes server 1 and the last two servers the only voters, and then damages the log of server 1.
 * No other simulated store can lose track of its log's end.
 */
function demoteFounders(context: FaultContext, leader: Sid): void {
  const { inService, config } = context.ensemble;
  const voters = inService.filter((sid) => sid === 1 || inService.slice(-2).includes(sid));
  const observers = inService.filter((sid) => !voters.includes(sid));
  if (ask(context, leader, { version: config.version, voters, observers }) !== undefined)
    context.later(100, () => loseEndOfLog(context, 1));
}

/** Leaves a damaged voter among lagging non-voters, which must not vouch for its log's end. */
function loseEndOfLog(context: FaultContext, sid: Sid): void {
  const { random, ensemble } = context;
  const { voters } = ensemble.config;
  const others = context.othersThan(...voters);
  for (const other of others) context.crash(other);
  context.later(millis(random, 100, 400), () => {
    bounce(context, voters);
    const disk = ensemble.disk(sid);
    if (!ensemble.isUp(sid) && context.canLose(sid) && disk.entries > 0) {
      context.note(`the first and the last entry of S${sid} rot`);
      // A store loses track of its end only if it has other damage too.
      context.inject({ type: 'rotDisk', server: sid, part: 'entry', at: 0 });
      if (disk.entries > 0) context.inject({ type: 'rotDisk', server: sid, part: 'entry', at: disk.entries - 1 });
    }
    for (const each of [...others, sid]) context.restart(each);
  });
}

function reinstall(context: FaultContext, sid: Sid): void {
  context.seen('server replaced by a new one');
  context.note(`S${sid} gets an empty disk and the current configuration`);
  context.inject({ type: 'reinstall', server: sid });
}

/** Runs a task at some step of a change, from its proposal to the first txn of the next epoch. */
function soon(context: FaultContext, task: () => void): void {
  context.later(millis(context.random, 0, pick(context.random, [0, 3, 10, 30, 100])), task);
}

function bounce(context: FaultContext, sids: readonly Sid[]): void {
  for (const sid of sids) context.crash(sid, chance(context.random, 800) ? millis(context.random, 0, 400) : context.outageMs());
}

function cutOff(context: FaultContext, sids: readonly Sid[]): void {
  context.isolate(sids, `servers ${[...new Set(sids)]} are cut off`, millis(context.random, 50, 1500));
}

/** Retires the former members that are no longer needed. Sometimes the others restart then. */
function dropRemoved(context: FaultContext, before: Config): void {
  const { random, ensemble } = context;
  context.later(millis(random, 10, 300), () => {
    const needed = ensemble.required.flatMap(membersOf);
    const removed = membersOf(before).filter((sid) => !needed.includes(sid));
    if (removed.length === 0) return;
    context.seen('removed server retired');
    context.note(`servers ${removed} are retired`);
    for (const sid of removed) context.inject({ type: 'retire', server: sid });
    if (chance(random, 300)) bounce(context, ensemble.inService);
  });
}

/** Puts a retired server back into service, with its old disk or an empty one. */
function provision(context: FaultContext, sid: Sid): void {
  const { random, ensemble } = context;
  if (ensemble.inService.includes(sid)) return;
  if (chance(random, 500) && context.canLose(sid)) reinstall(context, sid);
  context.inject({ type: 'recall', server: sid });
  context.restart(sid);
}
