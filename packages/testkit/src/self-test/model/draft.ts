/**
 * A world during one step. The draft copies the parts that the step changes, feeds inputs to the
 * real `Peer`, performs its effects and checks the properties.
 */

import { InvariantError } from '@quorate/protocol';
import {
  type ChannelId,
  DEFAULT_LIMITS,
  type Effect,
  type Input,
  type Message,
  type Notification,
  Peer,
  type Sid,
  type TimerName,
} from '@quorate/zab/internal';
import type { DiskOrder } from '../../world/disk-content.js';
import { configReader, initialConfig, snapshotBytes } from './change.js';
import type { Fingerprinter } from './fingerprinter.js';
import {
  checkDelivery,
  checkEstablished,
  checkFlushed,
  checkProposal,
  checkRestore,
  checkSentToLeader,
  checkSentToLearner,
  checkServes,
  type Ghosts,
} from './properties.js';
import type { Scope, Used } from './scope.js';
import { EMPTY_STORE, entriesOf, flushed, imageOf, lastZxidOfEntries, type ModelTxn } from './store.js';
import { fail } from './violation.js';
import { fingerprintOfServer, fingerprintOfWire, type ModelServer, NO_TIMERS, type Wire, type World } from './world.js';

/** Timing with limits of zero. One tick exceeds them, so it stands for silence of any length. */
const TIMING = { tickTimeMs: 2, initLimit: 0, syncLimit: 0 };

/** The state of a channel that its learner has just opened. */
const NEW_WIRE: Omit<Wire, 'learner' | 'leader' | 'near' | 'far' | 'leaderOpen'> = {
  toLeader: [],
  toLearner: [],
  opened: false,
  learnerOpen: true,
  cut: false,
  invited: 0,
  historyEnd: lastZxidOfEntries([]),
  newLeaderReceived: false,
  newLeaderAcked: false,
  fingerprint: { low: 0, high: 0 },
};

export class Draft implements Ghosts {
  readonly scope: Scope;
  readonly servers: ModelServer[];
  readonly #copied = new Set<ModelServer | Wire>();
  wires: Wire[];
  #mail: readonly (Notification | undefined)[];
  committed: readonly ModelTxn[];
  established: World['established'];
  proposed: readonly ModelTxn[];
  used: Used;
  /** The notifications in flight during a single-step election. Undefined in other steps. */
  notifications: { readonly from: Sid; readonly to: Sid; readonly notification: Notification }[] | undefined;

  constructor(world: World, scope: Scope) {
    this.scope = scope;
    this.servers = world.servers.slice();
    this.wires = world.wires.slice();
    this.#mail = world.mail;
    this.committed = world.committed;
    this.established = world.established;
    this.proposed = world.proposed;
    this.used = world.used;
  }

  finish(fingerprinter: Fingerprinter): World {
    // Any time may pass between two steps. Counts of the quota would only multiply the states.
    for (const one of this.#copied) if ('sid' in one) one.peer?.state.quota.clear();
    for (const one of this.#copied)
      one.fingerprint = 'sid' in one ? fingerprintOfServer(fingerprinter, one) : fingerprintOfWire(fingerprinter, one);
    const { servers, wires, committed, established, proposed, used } = this;
    return { servers, wires, mail: this.#mail, committed, established, proposed, used };
  }

  spend(what: keyof Used): void {
    this.used = { ...this.used, [what]: this.used[what] + 1 };
  }

  /** Returns the copy of a server that this step may change. */
  server(sid: Sid): ModelServer {
    const server = this.servers[sid - 1] as ModelServer;
    if (this.#copied.has(server)) return server;
    const copy = { ...server, peer: server.peer?.clone() };
    this.#copied.add(copy);
    this.servers[sid - 1] = copy;
    return copy;
  }

  wire(index: number): Wire {
    const wire = this.wires[index] as Wire;
    if (this.#copied.has(wire)) return wire;
    const copy = { ...wire };
    this.#copied.add(copy);
    this.wires[index] = copy;
    return copy;
  }

  takeMail(from: Sid, to: Sid): Notification {
    const at = (from - 1) * this.scope.servers + to - 1;
    const notification = this.#mail[at] as Notification;
    this.#mail = this.#mail.with(at, undefined);
    return notification;
  }

  // Server actions

  start(sid: Sid): void {
    const server = this.server(sid);
    try {
      const config = initialConfig(this.scope);
      const limits = { ...DEFAULT_LIMITS, ...(this.scope.epochTxnsMax !== undefined && { epochTxnsMax: this.scope.epochTxnsMax }) };
      server.peer = Peer.recover({
        sid,
        config,
        configReader: configReader(this.scope),
        timing: TIMING,
        limits,
        image: imageOf(server.store),
      });
    } catch (error) {
      if (error instanceof RangeError) fail('StartsUnaided', `server ${sid} does not start: ${error.message}`);
      throw error;
    }
    server.applied = server.store.covered;
    this.input(sid, { type: 'start' });
  }

  /** Crashes a server. Only its first `flushedOrders` pending orders reach the disk. */
  crash(sid: Sid, flushedOrders: number): void {
    for (let i = 0; i < flushedOrders; i++) this.#flush(sid);
    const server = this.server(sid);
    Object.assign(server, { peer: undefined, lane: [], timers: NO_TIMERS, answers: [], applied: server.store.covered });
    for (let index = this.wires.length - 1; index >= 0; index--) {
      const { learner, leader } = this.wires[index] as Wire;
      if (learner === sid) this.#closeEnd(index, 'learner');
      else if (leader === sid) this.#closeEnd(index, 'leader');
    }
    const { servers } = this.scope;
    this.#mail = this.#mail.map((one, at) => (at % servers === sid - 1 ? undefined : one));
  }

  /** Erases the store of a server that is down. */
  wipe(sid: Sid): void {
    const server = this.server(sid);
    server.lost = [...server.lost, server.store];
    server.store = { ...EMPTY_STORE, marked: false };
    server.applied = 0;
  }

  /** Flushes a server's oldest orders and reports their completion to it. */
  complete(sid: Sid, count: number): void {
    for (let i = 0; i < count; i++) this.#flush(sid);
    this.input(sid, { type: 'completed', count });
  }

  #flush(sid: Sid): void {
    const server = this.server(sid);
    const before = server.store;
    server.store = flushed(before, server.lane[0] as DiskOrder, this.committed);
    server.lane = server.lane.slice(1);
    checkFlushed(this, server, before);
  }

  /** Fires a leader's tick without timing out any learner. */
  beat(sid: Sid): void {
    const { learners } = leaderState(this.server(sid));
    for (const learner of learners.values()) learner.silentHalfTicks = -1;
    this.fire(sid, 'tick');
  }

  fire(sid: Sid, name: TimerName): void {
    const server = this.server(sid);
    server.timers = { ...server.timers, [name]: name === 'election' ? 'off' : false };
    this.input(sid, { type: 'timer', name });
  }

  propose(sid: Sid): void {
    const server = this.server(sid);
    const ordered = server.lane.length;
    this.spend('txns');
    this.input(sid, { type: 'propose', payloads: [Uint8Array.of(this.proposed.length)] });
    const order = server.lane[ordered];
    if (order?.type === 'append') for (const entry of entriesOf([order.run])) checkProposal(this, server, entry);
  }

  answer(sid: Sid): void {
    const server = this.server(sid);
    const answer = server.answers[0] as Input;
    server.answers = server.answers.slice(1);
    this.input(sid, answer);
  }

  input(sid: Sid, input: Input): void {
    const server = this.server(sid);
    const peer = server.peer as Peer;
    try {
      peer.step(input);
      const effects = peer.effects.splice(0);
      const announces = effects.some((effect) => effect.type === 'notify' && effect.notification.state === 'LOOKING');
      for (const effect of effects) this.#perform(server, effect, announces);
      peer.invariants();
    } catch (error) {
      if (error instanceof InvariantError) fail('Invariant', `server ${sid}: ${error.message}`);
      throw error;
    }
  }

  /** Delivers the oldest item on a channel, its opening or a message, to one end. */
  receive(index: number, end: 'learner' | 'leader'): void {
    const wire = this.wire(index);
    const { learner, leader, near, far } = wire;
    if (end === 'learner') {
      const [message, ...rest] = wire.toLearner;
      wire.toLearner = rest;
      if (message !== undefined) noteReceived(wire, message);
      if (message !== undefined) this.input(learner, { type: 'leaderMessage', channel: near, message });
    } else if (!wire.opened) {
      wire.opened = true;
      this.input(leader, { type: 'learnerOpened', from: learner, channel: far });
    } else {
      const [message, ...rest] = wire.toLeader;
      wire.toLeader = rest;
      if (message !== undefined) this.input(leader, { type: 'learnerMessage', channel: far, message });
    }
  }

  /** Tells one end that the other has closed or was never reached. */
  close(index: number, end: 'learner' | 'leader'): void {
    const { learner, leader, near, far, opened } = this.wire(index);
    this.#closeEnd(index, end);
    if (end === 'learner') this.input(learner, { type: 'leaderClosed', channel: near });
    else if (opened) this.input(leader, { type: 'learnerClosed', channel: far });
  }

  #perform(server: ModelServer, effect: Effect, announces: boolean): void {
    const { sid } = server;
    switch (effect.type) {
      case 'notify':
        return this.#notify(sid, effect.to, effect.notification);
      case 'openToLeader':
        return this.#open(sid, effect.to, effect.channel);
      case 'sendToLeader':
        return this.#sendToLeader(server, effect.channel, effect.message);
      case 'closeToLeader':
        return this.#closeMatching((wire) => wire.learner === sid && wire.near === effect.channel && wire.learnerOpen, 'learner');
      case 'sendToLearner':
        return this.#sendToLearner(server, effect.channel, effect.message);
      case 'closeToLearner':
        return this.#closeMatching((wire) => wire.leader === sid && wire.far === effect.channel && wire.leaderOpen, 'leader');
      case 'append':
      case 'truncate':
      case 'saveAcceptedEpoch':
      case 'saveCurrentEpoch':
      case 'installSnapshot':
      case 'mend':
      case 'saveMark':
        server.lane = [...server.lane, effect];
        return;
      case 'setTimer':
        if (effect.name === 'election') server.timers = { ...server.timers, election: announces ? 'again' : 'paced' };
        else if (effect.name in NO_TIMERS) server.timers = { ...server.timers, [effect.name]: true };
        return;
      case 'cancelTimer':
        server.timers = { ...server.timers, [effect.name]: effect.name === 'election' ? 'off' : false };
        return;
      case 'deliver':
        return checkDelivery(this, server, effect.run);
      case 'restore':
        return checkRestore(this, server, effect.snapshot);
      case 'status':
        if (!effect.status.serving && pauses(server)) server.answers = [...server.answers, { type: 'paused' }];
        if (!effect.status.serving) return;
        if (effect.status.state === 'LEADING') checkEstablished(this, server, effect.status.epoch);
        else checkServes(this, server, effect.status.epoch);
        return;
      case 'readSnapshot': {
        // The snapshot is taken now, in one piece. Other inputs may reach the core before it does.
        const zxid = lastZxidOfEntries(this.committed.slice(0, server.applied));
        const bytes = snapshotBytes(this.scope, this.committed.slice(0, server.applied));
        server.answers = [...server.answers, { type: 'snapshotRead', channel: effect.channel, zxid, bytes, last: true }];
        return;
      }
      case 'awaitRoom':
        server.answers = [...server.answers, { type: 'room', channel: effect.channel }];
        return;
      case 'readLog':
        // The model never compacts a log, so the whole log is always in memory.
        fail('Invariant', `server ${sid} reads its log above ${effect.after}`);
        return;
      case 'heartbeat':
        server.answers = [...server.answers, { type: 'heartbeat', round: effect.round, payload: new Uint8Array(0) }];
        return;
      case 'setConfigs':
      case 'request':
      case 'revalidate':
      case 'heartbeatReceived':
      case 'synced':
        return;
    }
  }

  // Channels

  #notify(from: Sid, to: Sid, notification: Notification): void {
    if (this.scope.from !== 'start') this.notifications?.push({ from, to, notification });
    else if (this.servers[to - 1]?.peer !== undefined) this.#mail = this.#mail.with((from - 1) * this.scope.servers + to - 1, notification);
  }

  #open(learner: Sid, leader: Sid, near: ChannelId): void {
    // The number is only a name, so reuse the smallest one that is free between the two servers.
    let far = learner;
    while (this.wires.some((wire) => wire.leader === leader && wire.far === far)) far += 100;
    const wire: Wire = { ...NEW_WIRE, learner, leader, near, far, leaderOpen: this.servers[leader - 1]?.peer !== undefined };
    this.#copied.add(wire);
    const key = (one: Wire): number => one.learner * 10_000_000 + one.leader * 100_000 + one.far;
    this.wires.push(wire);
    this.wires.sort((a, b) => key(a) - key(b));
  }

  #sendToLeader(server: ModelServer, channel: ChannelId, message: Message): void {
    const index = this.wires.findIndex((wire) => wire.learner === server.sid && wire.near === channel && wire.learnerOpen);
    if (index === -1) return;
    const wire = this.wire(index);
    checkSentToLeader(server, wire, message);
    if (message.type === 'ACKEPOCH') wire.historyEnd = message.lastZxid;
    if (message.type === 'ACK') wire.newLeaderAcked = true;
    if (wire.leaderOpen && !wire.cut) wire.toLeader = [...wire.toLeader, message];
  }

  #sendToLearner(server: ModelServer, channel: ChannelId, message: Message): void {
    const index = this.wires.findIndex((wire) => wire.leader === server.sid && wire.far === channel && wire.leaderOpen);
    if (index === -1) return;
    const wire = this.wire(index);
    // Heartbeats are not in the model.
    if (message.type === 'PING') return;
    checkSentToLearner(this, server, { wire, message });
    if (wire.learnerOpen && !wire.cut) wire.toLearner = [...wire.toLearner, message];
  }

  #closeMatching(isMeant: (wire: Wire) => boolean, end: 'learner' | 'leader'): void {
    const index = this.wires.findIndex(isMeant);
    if (index !== -1) this.#closeEnd(index, end);
  }

  /** Closes one end of a channel and drops the messages in flight to it. */
  #closeEnd(index: number, end: 'learner' | 'leader'): void {
    const wire = this.wire(index);
    if (end === 'learner') {
      wire.learnerOpen = false;
      wire.toLearner = [];
    } else {
      wire.leaderOpen = false;
      wire.toLeader = [];
    }
    if (wire.learnerOpen || wire.leaderOpen) return;
    this.#copied.delete(wire);
    this.wires = this.wires.toSpliced(index, 1);
  }
}

/** Records what the learner has received on a channel, for the properties. */
function noteReceived(wire: Wire, message: Message): void {
  if (message.type === 'LEADERINFO') Object.assign(wire, { invited: message.epoch, newLeaderReceived: false, newLeaderAcked: false });
  else if (message.type === 'NEWLEADER') wire.newLeaderReceived = true;
  else if (!wire.newLeaderReceived) wire.historyEnd = historyEndAfter(wire, message);
}

/** The fields of a leader's state that the model needs. */
interface LeaderState {
  readonly pausing: boolean;
  readonly learners: ReadonlyMap<ChannelId, { silentHalfTicks: number }>;
}

function leaderState({ peer }: ModelServer): LeaderState {
  return (peer as Peer).role.state as LeaderState;
}

/** Returns true if the leader is telling its application to stop proposing. */
function pauses(server: ModelServer): boolean {
  const { state, serving } = (server.peer as Peer).status;
  return state === 'LEADING' && !serving && leaderState(server).pausing;
}

function historyEndAfter(wire: Wire, message: Message): Wire['historyEnd'] {
  if (message.type === 'TRUNC' || message.type === 'SNAP') return message.zxid;
  if (message.type === 'PROPOSAL') return lastZxidOfEntries(entriesOf([message.run]));
  return wire.historyEnd;
}
