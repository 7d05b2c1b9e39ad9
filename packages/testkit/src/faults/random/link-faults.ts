/**
 * Network faults between servers.
 *
 * Partitions are full, partial or one-way. Links flap, become slow, narrow or distant, or drop
 * large messages or new connections. Connections are reset or left half-open.
 */
import type { Sid } from '@quorate/zab';
import type { LinkDefect } from '../../world/link.js';
import { between, chance, millis, pick, shuffled } from '../../world/random-streams.js';
import { bothWays, oneWay } from '../../world/sim-network.js';
import type { FaultContext } from './fault-context.js';

export function partition(context: FaultContext): void {
  const { random, ensemble, sids } = context;
  const order = shuffled(random, sids);
  const alone = order.slice(0, between(random, 1, Math.floor(order.length / 2)));
  const { leader } = ensemble;
  // A leader in the minority is the most demanding case.
  if (leader !== undefined && chance(random, 500) && !alone.includes(leader)) alone[0] = leader;
  if (leader !== undefined && alone.includes(leader)) context.seen('partition with the leader in the minority');
  context.seen('partition');
  context.isolate(alone, `servers ${alone} are cut off`);
  // One side may notice the partition at once while the other side does not.
  if (chance(random, 400)) context.later(millis(random, 0, 30), () => resetBetween(context, context.othersThan(...alone), alone));
}

function resetBetween(context: FaultContext, some: readonly Sid[], others: readonly Sid[]): void {
  context.inject({ type: 'resetLinks', routes: oneWay(some, others) });
}

/**
 * Cuts off the leader, possibly with a minority, and slows its clock. The majority notices at once
 * and elects a new leader while the old one still believes that it leads.
 */
export function depose(context: FaultContext): void {
  const { random, ensemble } = context;
  const { leader } = ensemble;
  if (leader === undefined) return;
  const others = shuffled(random, context.othersThan(leader));
  const withLeader = others.slice(0, chance(random, 500) ? Math.floor((others.length - 1) / 2) : 0);
  const rest = others.slice(withLeader.length);
  const forMs = context.outageMs() + 500;
  context.seen('leader cut off with a slow clock');
  context.begin({ type: 'clockRate', server: leader, rate: 0.5 }, forMs);
  context.cut(
    bothWays([leader, ...withLeader], rest),
    `S${leader}, which leads, is cut off with ${withLeader.length} others, and its clock is slow`,
    forMs,
  );
  resetBetween(context, rest, [leader, ...withLeader]);
}

/**
 * Cuts off a follower, which notices at once and is back before its clients leave. If the other
 * servers keep few txns, it catches up from a snapshot.
 */
export function leaveBehind(context: FaultContext): void {
  const sid = follower(context);
  const forMs = millis(context.random, 100, 800);
  if (sid === undefined) return;
  context.seen('follower left behind for a moment');
  context.isolate([sid], `S${sid} is left behind`, forMs);
  resetBetween(context, [sid], context.othersThan(sid));
}

/**
 * Cuts off a follower, which keeps its client connections, and crashes the leader just before the
 * follower returns. Anything that only the leader knew about moved sessions is lost.
 */
export function cutOffUntilLeaderCrashes(context: FaultContext): void {
  const { random, ensemble } = context;
  const sid = follower(context);
  const forMs = millis(random, 150, 900);
  if (sid !== undefined) {
    context.seen('follower back when the leader is gone');
    context.isolate([sid], `S${sid} is cut off until the leader is gone`, forMs);
    resetBetween(context, [sid], context.othersThan(sid));
  }
  context.later(Math.max(0, forMs - millis(random, 0, 100)), () => {
    const { leader } = ensemble;
    if (leader !== undefined) context.crash(leader, context.outageMs() + 300);
  });
}

/** Picks a server other than the leader. Returns undefined if the leader is the only server. */
function follower({ random, ensemble, sids }: FaultContext): Sid | undefined {
  return pick(
    random,
    sids.filter((sid) => sid !== ensemble.leader),
  );
}

/** Cuts a server's links in one direction: it can send but not receive, or the reverse. */
export function cutOneWay(context: FaultContext): void {
  const { random } = context;
  const sid = context.victim();
  const others = context.othersThan(sid);
  const some = chance(random, 500) ? others : shuffled(random, others).slice(0, 1);
  context.seen('one-way cut');
  if (chance(random, 500)) context.cut(oneWay([sid], some), `nothing of S${sid} reaches ${some}`);
  else context.cut(oneWay(some, [sid]), `nothing of ${some} reaches S${sid}`);
}

/** Cuts the link between two servers. All other servers still reach both. */
export function cutBetweenTwo(context: FaultContext): void {
  const [a, b] = shuffled(context.random, context.sids) as [Sid, Sid?];
  const forMs = context.outageMs();
  if (b !== undefined) context.cut(bothWays([a], [b]), `S${a} and S${b} do not reach each other`, forMs);
}

/** Splits the ensemble into two halves, except for one server that reaches both. */
export function leaveBridge(context: FaultContext): void {
  const [bridge, ...others] = shuffled(context.random, context.sids) as [Sid, ...Sid[]];
  const half = others.slice(0, Math.floor(others.length / 2));
  const rest = others.slice(half.length);
  context.seen('partial partition with a bridge');
  context.cut(bothWays(half, rest), `${half} and ${rest} reach each other by way of S${bridge} only`);
}

/** Cuts links one by one in a random order, and restores them in a different order. */
export function swizzle(context: FaultContext): void {
  const { random, sids } = context;
  const all = oneWay(sids, sids).filter(({ from, to }) => from !== to);
  const stopped = shuffled(random, all).slice(0, between(random, 2, all.length));
  context.seen('links stop and come back one by one');
  context.note(`${stopped.length} links stop one by one`);
  const mends: (() => void)[] = [];
  let at = 0;
  for (const route of stopped) {
    at += millis(random, 0, 60);
    context.later(at, () => void mends.push(context.begin({ type: 'cutLinks', routes: [route], resets: true })));
  }
  let back = at + context.outageMs() / 2;
  for (let i = 0; i < stopped.length; i++) {
    back += millis(random, 0, 60);
    context.later(back, () => mends.splice(between(random, 0, mends.length - 1), 1)[0]?.());
  }
}

export function slowDown(context: FaultContext): void {
  const sid = context.victim();
  const factor = pick(context.random, [5, 20, 60]);
  context.seen('slow links');
  context.note(`the links of S${sid} are ${factor} times slower`);
  context.begin({ type: 'slowLinks', routes: bothWays([sid], context.othersThan(sid)), factor }, context.outageMs());
}

/** Makes some links of a server narrow or distant, or lets them drop large messages or dials. */
export function impairLinks(context: FaultContext): void {
  const { random } = context;
  const sid = context.victim();
  const others = shuffled(random, context.othersThan(sid));
  const some = chance(random, 600) ? others : others.slice(0, 1);
  const [words, defect] = pick<readonly [string, LinkDefect]>(random, [
    ['are narrow', { bytesPerMs: between(random, 1, 8) }],
    ['are distant', { delayMs: between(random, 10, 150) }],
    ['drop large messages', { messageBytesMax: between(random, 60, 200) }],
    ['drop new connections', { dropsDials: true }],
  ]);
  context.seen('impaired links');
  context.note(`the links between S${sid} and ${some} ${words}`);
  context.begin({ type: 'impairLinks', routes: bothWays([sid], some), defect }, 2 * context.outageMs());
}

/** Breaks the votes or the channels of a server in one direction, as a firewall's rule does. */
export function blockPort(context: FaultContext): void {
  const { random } = context;
  const sid = context.victim();
  const others = shuffled(random, context.othersThan(sid));
  const some = chance(random, 600) ? others : others.slice(0, 1);
  const [from, to] = chance(random, 500) ? [[sid], some] : [some, [sid]];
  block(context, { from, to }, millis(random, 500, 8_000));
}

/** Breaks the votes or the channels of many links at once, each in its own way. */
export function blockManyPorts(context: FaultContext): void {
  const { random, sids } = context;
  const permille = between(random, 300, 900);
  const forMs = millis(random, 2_000, 8_000);
  for (const from of sids)
    for (const to of context.othersThan(from)) if (chance(random, permille)) block(context, { from: [from], to: [to] }, forMs);
}

function block(context: FaultContext, { from, to }: Record<'from' | 'to', readonly Sid[]>, forMs: number): void {
  const [words, defect] = pick<readonly [string, LinkDefect]>(context.random, [
    ['refuse channels', { refusesDials: true }],
    ['hold up channels', { blocksStreams: true }],
    ['lose votes', { dropsDatagrams: true }],
    ['refuse channels and lose votes', { refusesDials: true, dropsDatagrams: true }],
  ]);
  context.note(`the links from ${from} to ${to} ${words}`);
  context.begin({ type: 'impairLinks', routes: oneWay(from, to), defect }, forMs);
  if (chance(context.random, 700)) resetBetween(context, from, to);
}

export function resetChannels(context: FaultContext): void {
  const sid = context.victim();
  const others = context.othersThan(sid).filter(() => chance(context.random, 600));
  if (oneWay([sid], others).some((route) => context.network.hasStream(route))) context.seen('channels reset');
  resetBetween(context, [sid], others);
  context.note(`S${sid} resets its channels to ${others.join(',') || 'no server'}`);
}
