/**
 * Faults of processes and their clocks.
 *
 * One or all servers crash, a process pauses, a clock drifts or jumps, or a leader hands over.
 */
import type { Sid } from '@quorate/zab';
import { between, chance, millis, pick, shuffled } from '../../world/random-streams.js';
import type { FaultContext } from './fault-context.js';

export function crashOne(context: FaultContext): void {
  const sid = context.victim();
  if (context.ensemble.isUp(sid)) context.crash(sid, context.outageMs());
}

/** Cuts the power of several or all servers at the same instant. */
export function losePower(context: FaultContext): void {
  const { random, sids } = context;
  const count = chance(random, 600) ? sids.length : between(random, 2, sids.length);
  if (count === sids.length) context.seen('power lost on all servers at once');
  const outageMs = context.outageMs();
  for (const sid of shuffled(random, sids).slice(0, count)) context.crash(sid, outageMs + millis(random, 0, 300));
}

/** Crashes a server repeatedly, sometimes in the middle of its recovery. */
export function crashLoop(context: FaultContext): void {
  const { random } = context;
  const sid = context.victim();
  let left = between(random, 2, 6);
  const round = (): void => {
    context.crash(sid);
    context.later(millis(random, 0, 200), () => {
      context.restart(sid);
      if (--left > 0) context.later(millis(random, 0, 400), round);
    });
  };
  round();
}

/** Crashes one or two servers at failpoints, and often the leader now, to cause an election. */
export function crashAtFailpoint(context: FaultContext): void {
  const { random, ensemble } = context;
  let again = chance(random, 500) ? 1 : 0;
  const onHit = (sid: Sid, between: 'effects' | 'turns'): void => {
    context.seen(between === 'effects' ? 'crash between two effects' : 'crash in ambush');
    context.crash(sid);
    if (again-- > 0) context.failpoints.arm(random, onHit);
    context.restartAfter(chance(random, 600) ? millis(random, 0, 100) : context.outageMs(), sid);
  };
  context.failpoints.arm(random, onHit);
  const { leader } = ensemble;
  if (leader !== undefined && !chance(random, 400)) context.crash(leader, millis(random, 1, 200));
}

export function pauseOne(context: FaultContext): void {
  const { ensemble, random } = context;
  const sid = context.victim();
  if (ensemble.process(sid) === undefined || ensemble.isPaused(sid)) return;
  context.seen('server paused');
  if (ensemble.leader === sid) context.seen('serving leader paused');
  context.note(`S${sid} stands still`);
  pauseFor(context, sid, millis(random, 20, 3000));
}

function pauseFor(context: FaultContext, sid: Sid, forMs: number): void {
  const process = context.ensemble.process(sid);
  if (process === undefined || process.isPaused) return;
  const resume = context.begin({ type: 'pause', server: sid });
  context.later(forMs, () => {
    if (process.hasEnded) return;
    context.note(`S${sid} goes on`);
    resume();
  });
}

/**
 * Pauses the leader for longer than many session timeouts. Sometimes pauses all servers, like
 * virtual machines on a suspended host.
 */
export function suspend(context: FaultContext): void {
  const { ensemble, random } = context;
  const { leader } = ensemble;
  const sids = leader === undefined || chance(random, 400) ? context.sids : [leader];
  context.seen(sids.length === 1 ? 'serving leader paused' : 'all servers paused at once');
  context.note(`servers ${sids} stand still`);
  const forMs = millis(random, 600, 4000);
  for (const sid of sids) pauseFor(context, sid, forMs);
}

/** Makes a clock run fast or slow. That may affect liveness, but never safety. */
export function drift(context: FaultContext): void {
  const sid = context.victim();
  const rate = pick(context.random, [0.5, 0.75, 1.25, 1.5, 2]);
  context.seen('clock drifts');
  context.note(`the clock of S${sid} runs ${rate} times as fast`);
  context.begin({ type: 'clockRate', server: sid, rate }, context.outageMs() * 2);
}

/** Moves a wall clock forward or back. The protocol must not depend on it. */
export function jumpWallClock(context: FaultContext): void {
  const sid = context.victim();
  const byMs = between(context.random, -86_400_000, 86_400_000);
  context.seen('wall clock jumps');
  context.note(`the wall clock of S${sid} jumps by ${byMs} ms`);
  context.inject({ type: 'jumpWallClock', server: sid, byMs });
}

/** Asks the leader to hand over, as an operator would. */
export function askToHandOver(context: FaultContext): void {
  const { ensemble, random } = context;
  const { leader } = ensemble;
  if (leader === undefined) return;
  // The leader must refuse a successor that has no vote.
  const blank = context.sids.find((sid) => ensemble.server(sid)?.status.votes === false);
  const to = chance(random, 500) ? pick(random, context.sids) : chance(random, 500) ? blank : undefined;
  context.note(`S${leader} is asked to hand over to ${to === undefined ? 'any server' : `S${to}`}`);
  context.inject({ type: 'handOver', server: leader, to });
}

/**
 * Restarts a server with another list of candidates. Servers then refuse each other's votes, as
 * they do while an operator replaces a voter in one file after another. The quorums stay the same.
 */
export function disputeCandidates(context: FaultContext): void {
  const { random } = context;
  const server = context.victim();
  const sids = context.othersThan(server).filter(() => chance(random, 500));
  context.note(`S${server} gets the neverLead [${sids}]`);
  context.begin({ type: 'neverLead', server, sids }, millis(random, 500, 8_000));
}
