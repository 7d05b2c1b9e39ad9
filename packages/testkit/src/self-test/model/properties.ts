/**
 * The properties that the model checks. Each is checked at the step that could break it, using only
 * storage orders and effects. `committed` is the global log: all delivered txns in the order of
 * their first delivery. A store contains only flushed data.
 *
 * Besides those that the functions name, a txn is never delivered if a later leader has started
 * without it (InitialHistoryIntegrity), and an epoch has no holes (LocalPrimaryOrder). Only an
 * epoch's leader proposes, and uses each zxid once (PrimaryIntegrity). Epochs never descend
 * (PersistMonotonicity). The core accepts its store (StartsUnaided), and none of its assertions
 * fails (Invariant).
 */
import { counterOf, epochOf, type Zxid } from '@quorate/protocol';
import type { Config, Message, Run, Sid, Snapshot } from '@quorate/zab';
import { describeQuorum } from '../../check/describe-quorum.js';
import { configAfter } from './change.js';
import type { Scope } from './scope.js';
import {
  beginsWith,
  containsZxid,
  coveredBy,
  entriesOf,
  flushed,
  lastZxidOfEntries,
  type ModelStore,
  type ModelTxn,
  sameEntry,
} from './store.js';
import { fail } from './violation.js';
import type { Establishment, ModelServer, Wire } from './world.js';

/** The servers, and the ghost variables that exist only for checking the properties. */
export interface Ghosts {
  readonly scope: Scope;
  readonly servers: readonly ModelServer[];
  committed: readonly ModelTxn[];
  established: readonly Establishment[];
  proposed: readonly ModelTxn[];
}

/** Returns a server's store as it will be once all pending orders are flushed. */
function ordered(ghosts: Ghosts, server: ModelServer): ModelStore {
  return server.lane.reduce((store, order) => flushed(store, order, ghosts.committed), server.store);
}

/**
 * Describes the shortfall if `holds` is not true of a quorum of stores; otherwise returns
 * undefined. A lost store counts too: its server had acknowledged, and has since lost its vote.
 */
function quorumShortfall(ghosts: Ghosts, config: Config, holds: (store: ModelStore) => boolean): string | undefined {
  const voters = ghosts.servers.filter(({ sid }) => config.voters.includes(sid));
  const counted = voters.filter(({ store, lost }) => (store.marked && store.behind.length === 0 && holds(store)) || lost.some(holds));
  if (counted.length * 2 > voters.length) return undefined;
  return describeQuorum(
    config,
    counted.map(({ sid }) => sid),
  );
}

/**
 * Checks each txn that a server delivers.
 *
 * - Agreement, Total order: it is, or becomes, the next entry of the global log.
 * - Integrity: it was proposed.
 * - QuorumDurability: at its first delivery, a quorum has flushed it and all earlier txns.
 * - AppliedDurable: the delivering server has flushed them too.
 */
export function checkDelivery(ghosts: Ghosts, server: ModelServer, run: Run): void {
  for (const entry of entriesOf([run])) {
    const next = ghosts.committed[server.applied];
    if (next === undefined) checkCommit(ghosts, entry);
    else if (!sameEntry(next, entry))
      fail(
        'Agreement',
        `server ${server.sid} applied transaction ${nameZxid(entry.zxid)}, but other servers applied ${nameZxid(next.zxid)} at that position`,
      );
    server.applied++;
    if (!beginsWith(server.store.entries, ghosts.committed.slice(0, server.applied)))
      fail('AppliedDurable', `server ${server.sid} applied transaction ${nameZxid(entry.zxid)} before it was on its own disk`, 19);
  }
}

function checkCommit(ghosts: Ghosts, entry: ModelTxn): void {
  const { zxid, content } = entry;
  const last = lastZxidOfEntries(ghosts.committed);
  if (ghosts.proposed[content]?.zxid !== zxid)
    fail('Integrity', `transaction ${nameZxid(zxid)} was committed with content that no leader proposed`);
  if (zxid <= last) fail('GlobalPrimaryOrder', `transaction ${nameZxid(zxid)} was committed out of order, after ${nameZxid(last)}`);
  if (counterOf(zxid) !== (epochOf(zxid) === epochOf(last) ? counterOf(last) + 1 : 1))
    fail('LocalPrimaryOrder', `transaction ${nameZxid(zxid)} was committed right after ${nameZxid(last)}, which leaves a gap`, 17);
  for (const { epoch, leader, initial } of ghosts.established) {
    if (epochOf(zxid) < epoch && !initial.some((one) => sameEntry(one, entry)))
      fail(
        'InitialHistoryIntegrity',
        `transaction ${nameZxid(zxid)} was committed, but a later leader (server ${leader}, epoch ${epoch}) started without it`,
      );
  }
  // A change of the configuration needs a quorum of the voters before it and of those after it.
  const before = configAfter(ghosts.scope, ghosts.committed);
  ghosts.committed = [...ghosts.committed, entry];
  const holds = ({ entries }: ModelStore): boolean => beginsWith(entries, ghosts.committed);
  const holders = quorumShortfall(ghosts, before, holds) ?? quorumShortfall(ghosts, configAfter(ghosts.scope, ghosts.committed), holds);
  if (holders !== undefined)
    fail(
      'QuorumDurability',
      `transaction ${nameZxid(zxid)} was committed too early, so a crash could lose it: it was on disk at ${holders}`,
      18,
    );
}

/** Checks that a restored snapshot holds a committed state and is durable on this server. */
export function checkRestore(ghosts: Ghosts, server: ModelServer, snapshot: Snapshot): void {
  const applied = coveredBy(snapshot);
  if (snapshot.zxid !== lastZxidOfEntries(ghosts.committed.slice(0, applied)))
    fail(
      'CommitConsistency',
      `server ${server.sid} restored a snapshot whose content does not match its last transaction, ${nameZxid(snapshot.zxid)}`,
    );
  if (server.store.covered < applied) fail('AppliedDurable', `server ${server.sid} restored a snapshot before it was on its own disk`, 15);
  server.applied = applied;
}

/**
 * Checks a store after each flush.
 *
 * - CommittedLogDurability: the store lost no committed txn. Together with QuorumDurability, this
 *   keeps every committed txn on a quorum at all times.
 * - HistoryConsistency: two stores that share a zxid share everything before it.
 */
export function checkFlushed(ghosts: Ghosts, server: ModelServer, before: ModelStore): void {
  const { store } = server;
  const held = ghosts.committed.findIndex(
    (entry, index) => before.entries[index] === undefined || !sameEntry(before.entries[index], entry),
  );
  if (!beginsWith(store.entries, held === -1 ? ghosts.committed : ghosts.committed.slice(0, held)))
    fail(
      'CommittedLogDurability',
      `server ${server.sid} removed a committed transaction from its disk`,
      store.snapshot === before.snapshot ? 16 : 15,
    );
  for (const other of ghosts.servers) checkConsistent(server.sid, store.entries, other.sid, other.store.entries);
}

function checkConsistent(sid: Sid, a: readonly ModelTxn[], other: Sid, b: readonly ModelTxn[]): void {
  const shared = a.findLastIndex(({ zxid }) => b.some((entry) => entry.zxid === zxid));
  if (shared === -1) return;
  const common = a.slice(0, shared + 1);
  const at = b.findIndex(({ zxid }) => zxid === a[shared]?.zxid);
  if (at !== shared || !beginsWith(b, common))
    fail(
      'HistoryConsistency',
      `servers ${sid} and ${other} both have transaction ${nameZxid(a[shared]?.zxid as Zxid)}, but their logs differ before it`,
    );
}

/**
 * Checks a leader that begins to serve.
 *
 * - PrimaryUniqueness: its epoch has had no other leader.
 * - LeaderCompleteness: its history has all committed txns of earlier epochs.
 * - QuorumSynchronization: a quorum has flushed that history, and this epoch or a later one.
 */
export function checkEstablished(ghosts: Ghosts, server: ModelServer, epoch: number): void {
  const other = ghosts.established.find((one) => one.epoch === epoch);
  if (other !== undefined)
    fail('PrimaryUniqueness', `epoch ${epoch} got a leader twice: first server ${other.leader}, then server ${server.sid}`, 7);
  const initial = ordered(ghosts, server).entries;
  const earlier = ghosts.committed.filter(({ zxid }) => epochOf(zxid) < epoch);
  if (!beginsWith(initial, earlier))
    fail('LeaderCompleteness', `server ${server.sid} became the leader of epoch ${epoch} although it lacks a committed transaction`, 8);
  const shortfallAfter = (history: readonly ModelTxn[]): string | undefined =>
    quorumShortfall(
      ghosts,
      configAfter(ghosts.scope, history),
      ({ currentEpoch, entries }) => currentEpoch >= epoch && beginsWith(entries, initial),
    );
  // A change that is still pending needs a quorum of the old voters too.
  const holders = shortfallAfter(initial) ?? shortfallAfter(earlier);
  if (holders !== undefined)
    fail(
      'QuorumSynchronization',
      `server ${server.sid} began to serve as the leader of epoch ${epoch} when its log and epoch were on disk at ${holders}`,
      20,
    );
  ghosts.established = [...ghosts.established, { epoch, leader: server.sid, initial }];
}

/** Checks that a follower applies its leader's initial history before serving (ZOOKEEPER-3023). */
export function checkServes(ghosts: Ghosts, server: ModelServer, epoch: number): void {
  const leader = ghosts.established.find((one) => one.epoch === epoch);
  if (leader === undefined)
    fail('ServesInitialHistory', `server ${server.sid} began to serve in epoch ${epoch}, which has no established leader`);
  if (server.applied < leader.initial.length)
    fail(
      'ServesInitialHistory',
      `server ${server.sid} began to serve in epoch ${epoch} with only ${server.applied} of its leader's ${leader.initial.length} transactions applied`,
      13,
    );
}

/** Checks and records a proposal. */
export function checkProposal(ghosts: Ghosts, server: ModelServer, entry: ModelTxn): void {
  const { zxid } = entry;
  if (ghosts.established.find(({ epoch }) => epoch === epochOf(zxid))?.leader !== server.sid)
    fail(
      'PrimaryIntegrity',
      `server ${server.sid} proposed transaction ${nameZxid(zxid)} although it is not the established leader of that epoch`,
      20,
    );
  if (ghosts.proposed.some((one) => one.zxid === zxid))
    fail('PrimaryIntegrity', `two transactions were proposed with the number ${nameZxid(zxid)}`);
  ghosts.proposed = [...ghosts.proposed, entry];
}

/**
 * Checks a learner's message to its leader.
 *
 * - AckHonesty, PromiseHonesty: the learner acknowledges and promises only what it has flushed, and
 *   promises no epoch twice.
 * - AckOrder: it acknowledges NEWLEADER once, and before any proposal.
 * - HistoryConsistency: at that point it has the leader's history, followed only by txns of the new
 *   epoch.
 */
export function checkSentToLeader(server: ModelServer, wire: Wire, message: Message): void {
  const { store, sid } = server;
  if (message.type === 'ACKEPOCH') {
    if (store.marked ? store.acceptedEpoch !== wire.invited : store.acceptedEpoch < wire.invited)
      fail('PromiseHonesty', `server ${sid} promised to follow the leader of epoch ${wire.invited} before saving that promise`, 6);
    if (message.currentEpoch === -1 || !store.marked) return;
    if (wire.invited <= server.promised)
      fail('PromiseHonesty', `server ${sid} gave a promise for epoch ${wire.invited} after one for epoch ${server.promised}`, 7);
    server.promised = wire.invited;
  } else if (message.type === 'ACK' && counterOf(message.zxid) === 0) {
    const epoch = epochOf(message.zxid);
    if (!wire.newLeaderReceived || wire.newLeaderAcked || epoch !== wire.invited)
      fail('AckOrder', `server ${sid} confirmed the new leader of epoch ${epoch} without being asked to`);
    if (store.currentEpoch !== epoch || !containsZxid(store.entries, wire.historyEnd))
      fail('AckHonesty', `server ${sid} confirmed the new leader before that leader's log and epoch were on its disk`, 10);
    const other = store.entries.find(({ zxid }) => zxid > wire.historyEnd && epochOf(zxid) !== epoch);
    if (other !== undefined)
      fail(
        'HistoryConsistency',
        `server ${sid} confirmed the new leader but kept transaction ${nameZxid(other.zxid)}, which that leader does not have`,
        16,
      );
  } else if (message.type === 'ACK') {
    if (!wire.newLeaderAcked)
      fail('AckOrder', `server ${sid} acknowledged transaction ${nameZxid(message.zxid)} before it confirmed the new leader`, 11);
    if (!containsZxid(store.entries, message.zxid))
      fail('AckHonesty', `server ${sid} acknowledged transaction ${nameZxid(message.zxid)} before it was on its disk`, 18);
  }
}

/**
 * Checks a leader's message to a learner.
 *
 * - PromiseHonesty: the leader has flushed its own promise before it announces an epoch.
 * - HistoryConsistency: it sends DIFF only if it has the learner's last txn.
 */
export function checkSentToLearner(
  ghosts: Ghosts,
  server: ModelServer,
  { wire, message }: { readonly wire: Wire; readonly message: Message },
): void {
  const { sid, store } = server;
  if (message.type === 'LEADERINFO' && store.acceptedEpoch !== message.epoch)
    fail('PromiseHonesty', `leader ${sid} announced epoch ${message.epoch} before saving it`, 6);
  if (message.type === 'DIFF' && !containsZxid(ordered(ghosts, server).entries, wire.historyEnd))
    fail(
      'HistoryConsistency',
      `leader ${sid} told server ${wire.learner} to keep its log (DIFF), but does not have that log's transaction ${nameZxid(wire.historyEnd)}`,
      16,
    );
}

/** Formats a zxid as "epoch.counter". */
export function nameZxid(zxid: Zxid): string {
  return `${epochOf(zxid)}.${counterOf(zxid)}`;
}
