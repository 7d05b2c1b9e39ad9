/**
 * The transitions of the model: which actions are enabled in a world, and their results.
 *
 * Each input of a server is one step, and a restart counts against no budget. A store flushes its
 * orders in order, any number at once. An application applies txns at once, and each proposed run
 * has one txn. A message on an old channel may arrive after a new one has opened.
 */
import type { Sid, TimerName } from '@quorate/zab';
import { Draft } from './draft.js';
import { elect } from './elect.js';
import type { Fingerprinter } from './fingerprinter.js';
import type { Scope } from './scope.js';
import type { ModelServer, Wire, World } from './world.js';

export type Action =
  /** The oldest item on a channel, its opening or a message, arrives at one end. */
  | { readonly type: 'receive'; readonly wire: number; readonly end: 'learner' | 'leader' }
  /** One end learns that the other has closed. Messages in flight to it are lost. */
  | { readonly type: 'close'; readonly wire: number; readonly end: 'learner' | 'leader' }
  | { readonly type: 'notify'; readonly from: Sid; readonly to: Sid }
  /** The oldest `count` orders are flushed and completed. */
  | { readonly type: 'complete'; readonly sid: Sid; readonly count: number }
  /** The server receives the oldest pending answer to an effect such as `readSnapshot`. */
  | { readonly type: 'answer'; readonly sid: Sid }
  | { readonly type: 'timer'; readonly sid: Sid; readonly name: TimerName; readonly spends: boolean }
  | { readonly type: 'propose'; readonly sid: Sid }
  /** A leader ticks right after hearing from all its learners. */
  | { readonly type: 'beat'; readonly sid: Sid }
  | { readonly type: 'handOver'; readonly sid: Sid }
  /** The server crashes, and only its oldest `flushed` pending orders reach the disk. */
  | { readonly type: 'crash'; readonly sid: Sid; readonly flushed: number }
  /** A server that is down loses its store. */
  | { readonly type: 'wipe'; readonly sid: Sid }
  | { readonly type: 'restart'; readonly sid: Sid }
  | { readonly type: 'cut'; readonly wire: number }
  /** Some servers elect a leader, or join an elected one, in a single step. */
  | { readonly type: 'elect'; readonly members: readonly Sid[] };

/** Returns all enabled actions, in a deterministic order. */
export function actionsOf(world: World, scope: Scope): Action[] {
  const actions: Action[] = [];
  world.wires.forEach((wire, index) => addWireActions(actions, { wire, index, canCut: world.used.cuts < scope.cuts }));
  for (const server of world.servers) addServerActions(actions, { server, world, scope });
  const { servers } = scope;
  world.mail.forEach((notification, at) => {
    if (notification !== undefined) actions.push({ type: 'notify', from: Math.floor(at / servers) + 1, to: (at % servers) + 1 });
  });
  if (scope.from !== 'start' && world.used.elections < scope.elections) addElections(actions, world, scope);
  return actions;
}

function addWireActions(actions: Action[], { wire, index, canCut }: { wire: Wire; index: number; canCut: boolean }): void {
  if (wire.leaderOpen && (!wire.opened || wire.toLeader.length > 0)) actions.push({ type: 'receive', wire: index, end: 'leader' });
  if (wire.learnerOpen && wire.toLearner.length > 0) actions.push({ type: 'receive', wire: index, end: 'learner' });
  if (wire.leaderOpen && (!wire.learnerOpen || wire.cut)) actions.push({ type: 'close', wire: index, end: 'leader' });
  if (wire.learnerOpen && (!wire.leaderOpen || wire.cut)) actions.push({ type: 'close', wire: index, end: 'learner' });
  if (canCut && wire.learnerOpen && wire.leaderOpen && !wire.cut) actions.push({ type: 'cut', wire: index });
}

function addServerActions(actions: Action[], { server, world, scope }: { server: ModelServer; world: World; scope: Scope }): void {
  const { sid, peer, lane, timers, answers } = server;
  const { used } = world;
  if (peer === undefined) {
    actions.push({ type: 'restart', sid });
    if (used.wipes < scope.wipes && server.store.marked) actions.push({ type: 'wipe', sid });
    return;
  }
  for (let count = 1; count <= lane.length; count++) actions.push({ type: 'complete', sid, count });
  if (answers.length > 0) actions.push({ type: 'answer', sid });
  if (timers.finalize && scope.from === 'start') actions.push({ type: 'timer', sid, name: 'finalize', spends: false });
  if (timers.election === 'paced' && scope.from === 'start') actions.push({ type: 'timer', sid, name: 'election', spends: false });
  if (used.timeouts < scope.timeouts) {
    if (timers.election === 'again' && scope.from === 'start') actions.push({ type: 'timer', sid, name: 'election', spends: true });
    // This timer ends the pause between two rounds of MEND, or the wait for an answer.
    if (timers.mend) actions.push({ type: 'timer', sid, name: 'mend', spends: true });
    if (timers.init) actions.push({ type: 'timer', sid, name: 'init', spends: true });
    if (timers.tick) actions.push({ type: 'timer', sid, name: 'tick', spends: true });
  }
  if (peer.status.state === 'LEADING' && peer.status.serving) {
    if (used.txns < scope.txns) actions.push({ type: 'propose', sid });
    if (used.beats < scope.beats && timers.tick) actions.push({ type: 'beat', sid });
    if (used.handOvers < scope.handOvers) actions.push({ type: 'handOver', sid });
  }
  if (used.crashes < scope.crashes) for (let flushed = 0; flushed <= lane.length; flushed++) actions.push({ type: 'crash', sid, flushed });
}

function addElections(actions: Action[], { servers }: World, { change }: Scope): void {
  for (let mask = 1; mask < 1 << servers.length; mask++) {
    const members = servers.filter(({ sid }) => (mask & (1 << (sid - 1))) !== 0);
    if (members.some(({ peer }) => peer === undefined) || (change === undefined && members.length * 2 <= servers.length)) continue;
    if (members.some(({ peer }) => peer?.status.state === 'LOOKING'))
      actions.push({ type: 'elect', members: members.map(({ sid }) => sid) });
  }
}

/**
 * Returns the world after an action, or undefined if the action has no effect.
 *
 * @throws PropertyViolation if a property does not hold.
 */
export function perform(
  world: World,
  action: Action,
  { scope, fingerprinter }: { readonly scope: Scope; readonly fingerprinter: Fingerprinter },
): World | undefined {
  const draft = new Draft(world, scope);
  switch (action.type) {
    case 'receive':
      draft.receive(action.wire, action.end);
      break;
    case 'close':
      draft.close(action.wire, action.end);
      break;
    case 'notify': {
      const notification = draft.takeMail(action.from, action.to);
      draft.input(action.to, { type: 'notification', from: action.from, notification });
      break;
    }
    case 'complete':
      draft.complete(action.sid, action.count);
      break;
    case 'answer':
      draft.answer(action.sid);
      break;
    case 'timer':
      if (action.spends) draft.spend('timeouts');
      draft.fire(action.sid, action.name);
      break;
    case 'propose':
      draft.propose(action.sid);
      break;
    case 'beat':
      draft.spend('beats');
      draft.beat(action.sid);
      break;
    case 'handOver':
      draft.spend('handOvers');
      draft.input(action.sid, { type: 'handOver', to: undefined });
      break;
    case 'wipe':
      draft.spend('wipes');
      draft.wipe(action.sid);
      break;
    case 'crash':
      draft.spend('crashes');
      draft.crash(action.sid, action.flushed);
      break;
    case 'restart':
      draft.start(action.sid);
      break;
    case 'cut':
      draft.spend('cuts');
      draft.wire(action.wire).cut = true;
      break;
    case 'elect':
      draft.spend('elections');
      if (!elect(draft, action.members)) return undefined;
      break;
  }
  return draft.finish(fingerprinter);
}
