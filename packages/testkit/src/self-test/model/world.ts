/**
 * A world is one state of the model: servers, channels, stores, and the ghost variables of the
 * properties.
 *
 * Worlds are immutable and share structure; a step copies only the servers and channels that it
 * changes. Equivalent worlds have equal fingerprints. Timer lengths are left out, because any timer
 * may fire at any time. A learner's channel numbers are left out, because a closed channel delivers
 * nothing.
 */

import type { Zxid } from '@quorate/protocol';
import type { ChannelId, Input, Message, Notification, Peer, Sid, TimerName } from '@quorate/zab';
import type { DiskOrder } from '../../world/disk-content.js';
import type { Fingerprint, Fingerprinter } from './fingerprinter.js';
import type { Used } from './scope.js';
import type { ModelStore, ModelTxn } from './store.js';

export interface ModelServer {
  readonly sid: Sid;
  /** The core, or undefined while the server is down. */
  peer: Peer | undefined;
  store: ModelStore;
  /** The pending storage orders. */
  lane: readonly DiskOrder[];
  timers: Timers;
  /** The driver's answers that the core has not received yet. */
  answers: readonly Input[];
  /** The number of committed txns that the application has applied. */
  applied: number;
  /** The stores that this server has lost. Its earlier acknowledgements still count. */
  lost: readonly ModelStore[];
  /** The highest epoch for which it sent an ACKEPOCH that counts. Kept across restarts. */
  promised: number;
  fingerprint: Fingerprint;
}

/**
 * The timers that are set. `paced` is the back-off after a failed attempt: the server does not
 * announce its vote until that timer fires.
 */
export type Timers = Readonly<
  Record<Exclude<TimerName, 'acks' | 'disk' | 'election' | 'quota'>, boolean> & { election: 'off' | 'paced' | 'again' }
>;

export const NO_TIMERS: Timers = { election: 'off', finalize: false, init: false, mend: false, tick: false };

/** A learner channel. After one end closes, the other may still get a prefix of what was sent. */
export interface Wire {
  readonly learner: Sid;
  readonly leader: Sid;
  readonly near: ChannelId;
  readonly far: ChannelId;
  toLeader: readonly Message[];
  toLearner: readonly Message[];
  /** True once the leader has received the opening. */
  opened: boolean;
  learnerOpen: boolean;
  leaderOpen: boolean;
  cut: boolean;
  // The learner's view of the synchronization, for the properties.
  /** The epoch of LEADERINFO. */
  invited: number;
  /** The end of the history received so far. Final after NEWLEADER. */
  historyEnd: Zxid;
  newLeaderReceived: boolean;
  newLeaderAcked: boolean;
  fingerprint: Fingerprint;
}

export interface Establishment {
  readonly epoch: number;
  readonly leader: Sid;
  /** The leader's history at that moment. */
  readonly initial: readonly ModelTxn[];
}

export interface World {
  /** The servers, indexed by sid − 1. */
  readonly servers: readonly ModelServer[];
  /** The channels, sorted by learner, leader and the leader's channel number. */
  readonly wires: readonly Wire[];
  /** The latest notification from one server to another, at (from − 1) × servers + to − 1. */
  readonly mail: readonly (Notification | undefined)[];
  /** All delivered txns, in the order of their first delivery. */
  readonly committed: readonly ModelTxn[];
  readonly established: readonly Establishment[];
  /** All proposed txns, indexed by content. */
  readonly proposed: readonly ModelTxn[];
  readonly used: Used;
}

export function fingerprintOfServer(fingerprinter: Fingerprinter, server: ModelServer): Fingerprint {
  const { store, lane, timers, answers, applied, promised, lost, peer } = server;
  if (peer === undefined) return fingerprinter.fingerprint(store, promised, lost);
  const { role, state, status } = peer;
  // Timers may fire at any time, so counters that only set their lengths are irrelevant. A learner
  // listens to only one channel, so its number is irrelevant too. A mending server asks its peers
  // in rotation and alternates between two kinds of rounds, so its counter is periodic. The
  // model never checks a disk, so the state of those checks has no effect.
  const { mending } = state;
  const turn = 2 * Math.max(1, peer.config.voters.length - 1);
  const canonicalMending = mending && { ...mending, asked: mending.asked % turn, channel: mending.channel === undefined ? undefined : 0 };
  // Of the setbacks, only these parts decide anything but the length of a wait.
  const { failures, lastFailed, standsBackFor } = state.setbacks;
  const setbacks = { failed: new Set(failures.keys()), lastFailed, standsBackFor };
  const canonicalState = { ...state, disk: 0, channelsOpened: 0, failedTries: state.failedTries > 0, mending: canonicalMending, setbacks };
  const canonicalRole = { ...role.state, channel: 0, resends: 0, announced: false };
  return fingerprinter.fingerprint(store, promised, lost, lane, timers, answers, applied, status, role.name, canonicalState, canonicalRole);
}

export function fingerprintOfWire(fingerprinter: Fingerprinter, wire: Wire): Fingerprint {
  return fingerprinter.fingerprint({ ...wire, near: 0, fingerprint: 0 });
}

export function fingerprintOfWorld(fingerprinter: Fingerprinter, world: World): Fingerprint {
  const { servers, wires, mail, committed, used, established } = world;
  const parts: number[] = [];
  for (const { fingerprint } of servers) parts.push(fingerprint.low, fingerprint.high);
  for (const { fingerprint } of wires) parts.push(fingerprint.low, fingerprint.high);
  return fingerprinter.fingerprint(parts, mail, committed, used, established);
}
