/** The log, its durability, synchronization, broadcast and delivery. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

const FOLLOWING = 'packages/zab/src/learner/following.ts';
const BROADCAST = 'packages/zab/src/leader/broadcast.ts';
const ESTABLISHMENT = 'packages/zab/src/leader/establishment.ts';
const HISTORY_SENDER = 'packages/zab/src/leader/history-sender.ts';
const LEADING = 'packages/zab/src/leader/leading.ts';
const CANDIDATES = 'packages/zab/src/election/candidates.ts';
const PEER = 'packages/zab/src/peer.ts';
const PEER_STATE = 'packages/zab/src/peer-state.ts';
const READ_BARRIER = 'packages/zab/src/leader/read-barrier.ts';
const REPLICA = 'packages/zab/src/driver/replica.ts';
const SYNC_PLAN = 'packages/zab/src/leader/sync-plan.ts';
const CONFIG = 'packages/zab/src/membership/config.ts';
const LEADER_WATCH = 'packages/zab/src/learner/leader-watch.ts';
const HISTORY = 'packages/zab/src/history.ts';

/**
 * Removes the learner's check for a hole. With the check, several mistakes of a leader only cause
 * another synchronization.
 */
const NO_CONTINUITY_CHECK: Edit = {
  file: FOLLOWING,
  find: '!log.continues(run.zxid)) return this.#reject(`PROPOSAL',
  replace: 'run.zxid < 0) return this.#reject(`PROPOSAL',
};

/** Removes the leader's check that no follower has a newer history. */
const NO_RECENCY_CHECK: Edit = {
  file: ESTABLISHMENT,
  find: "    learner.isAhead = state.stage !== 'BROADCAST' && moreRecent && learner.counts;\n",
  replace: '    void moreRecent;\n',
};

export const LOG_MUTANTS: readonly Mutant[] = [
  // The learner's order: history, currentEpoch, ACK(NEWLEADER)
  {
    id: 'ZK-4646',
    title: 'ACK(NEWLEADER) before the history and currentEpoch are on disk',
    origin: 'ZOOKEEPER-4646; a bad fix (PR-1848) has it too',
    level: 'zab',
    rule: 10,
    edits: [{ file: FOLLOWING, find: 'if (this.#peer.state.durable.currentEpoch !== this.state.epoch) return;', replace: '' }],
  },
  {
    id: 'ZK-4643',
    title: 'currentEpoch is saved before the history that belongs to it',
    origin: 'ZOOKEEPER-4643, 4785',
    level: 'zab',
    rule: 10,
    edits: [
      {
        file: FOLLOWING,
        find: '    this.state.hasSyncPlan = true;\n',
        replace: '    this.state.hasSyncPlan = true;\n    this.#peer.saveCurrentEpoch(this.state.epoch);\n',
      },
    ],
  },
  {
    id: 'ZK-3911',
    title: 'txns received before NEWLEADER stay in memory until UPTODATE',
    origin: 'ZOOKEEPER-3911',
    rule: 10,
    edits: [
      {
        file: FOLLOWING,
        find: '  readonly state: FollowingState;\n',
        replace: '  readonly state: FollowingState;\n  readonly #deferred: Run[] = [];\n',
      },
      {
        file: FOLLOWING,
        find: '    if (replacement === undefined) this.#peer.append(run);\n',
        replace: `    if (replacement === undefined && this.state.stage !== 'BROADCAST') {
      log.append(run);
      this.#deferred.push(run);
    } else if (replacement === undefined) this.#peer.append(run);\n`,
      },
      {
        file: FOLLOWING,
        find: "    this.state.stage = 'BROADCAST';\n",
        replace: `    this.state.stage = 'BROADCAST';
    for (const run of this.#deferred) {
      const { lane, disk } = this.#peer.state;
      lane.push({ type: 'append', lastZxid: (run.zxid + run.payloads.length - 1) as Zxid, check: disk.checks });
      this.#peer.effects.push({ type: 'append', run });
    }\n`,
      },
    ],
  },
  {
    id: 'ZK-4685',
    title: 'a proposal is acknowledged before NEWLEADER',
    origin: 'ZOOKEEPER-4685',
    rule: 11,
    edits: [{ file: FOLLOWING, find: "      case 'HISTORY':\n", replace: "      case 'HISTORY':\n        this.#acknowledge();\n" }],
  },
  {
    id: 'ZK-4394',
    title: 'a COMMIT between NEWLEADER and UPTODATE is dropped',
    origin: 'ZOOKEEPER-4394',
    rule: 13,
    edits: [
      {
        file: FOLLOWING,
        find: '    this.#peer.commit(zxid);\n',
        replace: "    if (this.state.stage === 'SYNCHRONIZATION' || this.state.stage === 'BROADCAST') this.#peer.commit(zxid);\n",
      },
    ],
  },
  {
    id: 'ZK-3023',
    title: 'a follower serves at UPTODATE before it has delivered what is committed',
    origin: 'ZOOKEEPER-3023; a bad fix (PR-1993) has it too',
    rule: 13,
    edits: [
      {
        file: FOLLOWING,
        find: '    this.#deliver();\n    this.#reportServing();\n',
        replace: '    this.#reportServing();\n',
      },
    ],
  },
  {
    id: 'ack-before-flush',
    title: 'a proposal is acknowledged as soon as it is in the log in memory',
    origin: 'ZOOKEEPER-4646, 3911',
    rule: 18,
    edits: [
      {
        file: FOLLOWING,
        find: 'const { lastZxid } = this.#peer.state.durable;',
        replace: 'const { lastZxid } = this.#peer.state.log;',
      },
    ],
  },
  {
    id: 'uptodate-early',
    title: 'the leader sends UPTODATE together with NEWLEADER, and the learner takes it',
    origin: 'ZOOKEEPER-3023',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 10: currentEpoch waits for the durable history' },
    edits: [
      {
        file: HISTORY_SENDER,
        find: "    learner.stage = 'SYNCHRONIZING';\n",
        replace:
          "    learner.stage = 'SYNCHRONIZING';\n    if (this.#term.state.stage === 'BROADCAST') this.#term.send(learner, { type: 'UPTODATE' });\n",
      },
      { file: FOLLOWING, find: "if (this.state.stage !== 'ACKED') return this.#rejectOutOfOrder('UPTODATE');", replace: '' },
    ],
  },
  // Changes of role, and crashes
  {
    id: 'ZK-2845',
    title: 'a server votes and synchronizes with its last delivered zxid instead of its last logged zxid',
    origin: 'ZOOKEEPER-2845',
    rule: 2,
    edits: [
      { file: CANDIDATES, find: 'zxid: state.log.lastZxid, peerEpoch', replace: 'zxid: state.lastDelivered, peerEpoch' },
      { file: FOLLOWING, find: ': state.log.lastZxid;', replace: ': state.lastDelivered;' },
    ],
  },
  {
    id: 'ZK-2845-vote',
    title: 'a server votes with its last delivered zxid, and the leader does not check for newer histories',
    origin: 'ZOOKEEPER-2845, 1191',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 1: with equal epochs the later zxid wins' },
    edits: [
      { file: CANDIDATES, find: 'zxid: state.log.lastZxid, peerEpoch', replace: 'zxid: state.lastDelivered, peerEpoch' },
      NO_RECENCY_CHECK,
    ],
  },
  {
    id: 'ZK-4712',
    title: 'a change of role forgets the storage operations in flight',
    origin: 'ZOOKEEPER-4712, 4541',
    rule: 12,
    edits: [{ file: PEER, find: '    this.#role?.leave();\n', replace: '    this.#role?.leave();\n    this.state.lane.length = 0;\n' }],
  },
  {
    id: 'ZK-4712-ack',
    title: 'a new history counts as durable while truncations and appends of an earlier term are in flight',
    origin: 'ZOOKEEPER-4712',
    rule: 10,
    edits: [
      {
        file: FOLLOWING,
        find: 'if (this.state.pendingHistoryWrites > 0) return;',
        replace: 'this.#peer.state.durable.lastZxid = this.#peer.state.log.lastZxid;',
      },
    ],
  },
  {
    id: 'ZK-1319',
    title: 'after a restart all of the log counts as committed',
    origin: 'ZOOKEEPER-1319, 1367',
    rule: 2,
    edits: [{ file: PEER_STATE, find: '    lastCommitted: base,\n', replace: '    lastCommitted: log.lastZxid,\n' }],
  },
  {
    id: 'ZK-596',
    title: 'a restart does not read the newest part of the log',
    origin: 'ZOOKEEPER-596, 508',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 15: an interrupted snapshot transfer leaves the history unchanged' },
    edits: [{ file: PEER_STATE, find: 'of image.runs) {', replace: 'of image.runs.slice(0, Math.max(1, image.runs.length - 1))) {' }],
  },
  // Snapshots
  {
    id: 'ZK-3642',
    title: 'the leader’s snapshot is given to the application before it is on disk',
    origin: 'ZOOKEEPER-3642',
    rule: 15,
    edits: [
      {
        file: FOLLOWING,
        find: '      this.#peer.replaceHistory({ zxid, pieces }, log.runs(log.base, log.lastZxid));\n',
        replace:
          "      this.#peer.effects.push({ type: 'restore', snapshot: { zxid, pieces } });\n      this.#peer.replaceHistory({ zxid, pieces }, log.runs(log.base, log.lastZxid));\n",
      },
    ],
  },
  {
    id: 'snap-in-two-orders',
    title: 'a snapshot and the txns after it are stored separately, so a crash in between loses txns',
    origin: 'found in this code by the simulator',
    rule: 15,
    edits: [
      {
        file: FOLLOWING,
        find: 'this.#peer.replaceHistory({ zxid, pieces }, log.runs(log.base, log.lastZxid));',
        replace:
          'this.#peer.replaceHistory({ zxid, pieces }, []);\n      for (const run of log.runs(log.base, log.lastZxid)) this.#peer.append(run);',
      },
    ],
  },
  {
    id: 'restore-not-noted',
    title: 'after the leader’s snapshot a server resumes delivery at its old position',
    origin: 'ZOOKEEPER-1319: lastProcessed after a snapshot',
    test: {
      file: 'packages/zab/test/rules.test.ts',
      name: 'Rule 16: a learner that is ahead gets TRUNC if the leader has txns of its epoch',
    },
    edits: [{ file: HISTORY, find: '    this.#state.lastDelivered = snapshot.zxid;\n', replace: '' }],
  },
  {
    id: 'late-snapshot-dropped',
    title: 'a snapshot that is on disk after its server has left the leader does not reach the application',
    origin: 'ZOOKEEPER-4712: what completes late belongs to nobody',
    rule: 15,
    edits: [
      {
        file: HISTORY,
        find: '          this.#restore(order.snapshot);\n',
        replace: "          if (this.#peer.role.name === 'FOLLOWING') this.#restore(order.snapshot);\n",
      },
    ],
  },
  {
    id: 'ZK-1549',
    title: 'a snapshot carries the last logged zxid instead of the last applied zxid',
    origin: 'ZOOKEEPER-1549, 2872',
    test: { file: 'packages/zab/test/replica.test.ts', name: 'a restart from a local snapshot applies every txn exactly once' },
    edits: [
      {
        file: REPLICA,
        find: 'applied: () => this.#applied,',
        replace: 'applied: () => (this.#peer as Peer).state.log.lastZxid,',
      },
    ],
  },
  {
    id: 'snap-zxid',
    title: 'the snapshot for a learner carries the last logged zxid',
    origin: 'ZOOKEEPER-1549',
    level: 'zab',
    edits: [
      {
        file: REPLICA,
        find: 'new SnapshotReader(this.#applied,',
        replace: 'new SnapshotReader((this.#peer as Peer).state.log.lastZxid,',
      },
    ],
  },
  // The synchronization plan
  {
    id: 'trunc-across-epochs',
    title: 'a learner that is ahead is truncated to the leader’s last zxid, even across epochs',
    origin: 'class LearnerHandler; ZOOKEEPER-1154, 1156',
    rule: 16,
    edits: [
      {
        file: SYNC_PLAN,
        find: "  return { mode: 'SNAP' };",
        replace: "  return { mode: 'TRUNC', from: log.lastZxid };",
      },
    ],
  },
  {
    id: 'ZK-1154',
    title: 'TRUNC goes down to the base of the leader’s log',
    origin: 'ZOOKEEPER-1154, 1156',
    rule: 16,
    edits: [{ file: SYNC_PLAN, find: "return { mode: 'TRUNC', from: last };", replace: "return { mode: 'TRUNC', from: log.base };" }],
  },
  {
    id: 'trunc-one-low',
    title: 'TRUNC cuts one txn too many, and the history is sent from above it',
    origin: 'ZOOKEEPER-1489',
    rule: 16,
    edits: [
      {
        file: HISTORY_SENDER,
        find: "{ type: 'TRUNC', zxid: sent };",
        replace: "{ type: 'TRUNC', zxid: (sent - 1) as Zxid };",
      },
    ],
  },
  {
    id: 'diff-instead-of-trunc',
    title: 'a learner that is ahead within an epoch gets DIFF, and keeps what the leader does not have',
    origin: 'class LearnerHandler',
    rule: 16,
    edits: [{ file: HISTORY_SENDER, find: "sent === lastZxid ? { type: 'DIFF' }", replace: "sent <= lastZxid ? { type: 'DIFF' }" }],
  },
  {
    id: 'ZK-3701',
    title: 'a learner ignores TRUNC',
    origin: 'ZOOKEEPER-3701',
    level: 'zab',
    edits: [{ file: FOLLOWING, find: '      this.#peer.truncate(message.zxid);\n', replace: '' }],
  },
  {
    id: 'ZK-2846',
    title: 'a learner truncates its log in memory but not on disk',
    origin: 'ZOOKEEPER-2846, 1489',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 16: TRUNC also truncates the storage' },
    edits: [
      {
        file: HISTORY,
        find: "    this.#order({ type: 'truncate', lastZxid: zxid, check: this.#check }, { type: 'truncate', zxid });\n",
        replace: '',
      },
    ],
  },
  {
    id: 'ZK-4925',
    title: 'synchronization leaves out the uncommitted proposals',
    origin: 'ZOOKEEPER-4925; outstanding proposals not forwarded',
    rule: 14,
    edits: [
      {
        file: HISTORY_SENDER,
        find: 'const toCommitted = learner.observes && this.#term.state.established;',
        replace: 'const toCommitted = this.#term.state.established;',
      },
    ],
  },
  {
    id: 'ZK-4925-hole',
    title: 'synchronization leaves out the uncommitted proposals, and learners accept the hole',
    origin: 'ZOOKEEPER-4925; enforceContinuousProposal of 3.9.5 removed',
    rule: 17,
    edits: [
      {
        file: HISTORY_SENDER,
        find: 'const toCommitted = learner.observes && this.#term.state.established;',
        replace: 'const toCommitted = this.#term.state.established;',
      },
      NO_CONTINUITY_CHECK,
    ],
  },
  {
    id: 'diff-skips-epoch',
    title: 'DIFF leaves out the txns of all but the last epoch',
    origin: 'ZOOKEEPER-2418',
    level: 'zab',
    edits: [
      {
        file: HISTORY_SENDER,
        find: 'for (const run of log.runs(learner.sent, next)) this.#term.send',
        replace: 'for (const run of log.runs(learner.sent, next).slice(-1)) this.#term.send',
      },
    ],
  },
  // Broadcast
  {
    id: 'commit-own-unflushed',
    title: 'the leader counts its own proposals before they are on its disk',
    origin: 'this code; Zab paper 5',
    rule: 18,
    edits: [
      {
        file: BROADCAST,
        find: 'reachedByQuorum(peer.state.durable.lastZxid,',
        replace: 'reachedByQuorum(peer.state.log.lastZxid,',
      },
    ],
  },
  {
    id: 'commit-by-one',
    title: 'one acknowledgement commits',
    origin: 'quorum arithmetic',
    rule: 18,
    edits: [
      {
        file: CONFIG,
        find: 'if (value > best && isReached(config, values, value)) best = value;',
        replace: 'if (value > best) best = value;',
      },
    ],
  },
  {
    id: 'commit-one-short',
    title: 'the leader commits with one acknowledgement too few',
    origin: 'quorum arithmetic',
    level: 'zab',
    rule: 18,
    edits: [{ file: CONFIG, find: 'return isMajority(count, values.length);', replace: 'return isMajority(count + 1, values.length);' }],
  },
  {
    id: 'quorum-half',
    title: 'half of the voters, rounded down, are a quorum',
    origin: 'this code',
    rule: 18,
    edits: [{ file: CONFIG, find: 'return part * 2 > whole;', replace: 'return part >= Math.floor(whole / 2);' }],
  },
  {
    id: 'ZK-4882',
    title: 'a committed txn is delivered before it is on the local disk',
    origin: 'ZOOKEEPER-4882: applied <= durable',
    level: 'zab',
    rule: 19,
    edits: [
      {
        file: HISTORY,
        find: 'const through = state.lastCommitted < state.durable.lastZxid ? state.lastCommitted : state.durable.lastZxid;',
        replace: 'const through = state.lastCommitted;',
      },
    ],
  },
  {
    id: 'deliver-proposed',
    title: 'a durable txn is delivered before it is committed',
    origin: 'this code',
    rule: 19,
    edits: [
      {
        file: HISTORY,
        find: 'const through = state.lastCommitted < state.durable.lastZxid ? state.lastCommitted : state.durable.lastZxid;',
        replace: 'const through = state.durable.lastZxid;',
      },
    ],
  },
  {
    id: 'counter-zero',
    title: 'the ACK of NEWLEADER is treated as the ACK of a txn',
    origin: 'newEpochZxid treated like a normal zxid',
    rule: 18,
    edits: [
      {
        file: BROADCAST,
        find: 'if (reached > peer.state.lastCommitted && counterOf(reached) !== 0)',
        replace: 'if (reached > peer.state.lastCommitted)',
      },
    ],
  },
  {
    id: 'counter-goes-on',
    title: 'a new epoch does not reset the counter',
    origin: 'ZOOKEEPER-1277',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 23: a leader begins a new epoch when it reaches epochTxnsMax' },
    edits: [{ file: BROADCAST, find: ': makeZxid(epoch, 1);', replace: ': makeZxid(epoch, counterOf(last) + 1);' }],
  },
  {
    id: 'next-zxid-committed',
    title: 'the leader numbers its proposals from the last committed one',
    origin: 'ZOOKEEPER-2845: the same zxids used again',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 18: a learner acknowledges only the txns that it has flushed' },
    edits: [
      {
        file: BROADCAST,
        find: 'const last = this.#term.peer.state.log.lastZxid;\n    const { epoch }',
        replace: 'const last = this.#term.peer.state.lastCommitted;\n    const { epoch }',
      },
    ],
  },
  {
    id: 'ZK-1277',
    title: 'the counter rolls over into the epoch',
    origin: 'ZOOKEEPER-1277',
    level: 'zab',
    rule: 23,
    edits: [
      {
        file: LEADING,
        find: '    if (this.#broadcast.txns >= this.#peer.limits.epochTxnsMax) this.#succession.pause();\n',
        replace: '',
      },
    ],
  },
  {
    id: 'establish-early',
    title: 'a leader serves once NEWLEADER is sent to a quorum',
    origin: 'Zab 1.0, phase 2',
    rule: 20,
    edits: [
      {
        file: ESTABLISHMENT,
        find: '|| !learners.quorumOf(isSynchronized)) return;',
        replace: "|| !learners.quorumOf(({ stage }) => stage === 'SYNCHRONIZING' || stage === 'SYNCHRONIZED')) return;",
      },
      {
        file: ESTABLISHMENT,
        find: '(learner) => isSynchronized(learner) && apache.canServeAsLearner(peer, learner.sid)',
        replace: "({ stage, sid }) => (stage === 'SYNCHRONIZING' || stage === 'SYNCHRONIZED') && apache.canServeAsLearner(peer, sid)",
      },
    ],
  },
  {
    id: 'establish-undurable',
    title: 'a leader counts itself before its currentEpoch is on its disk',
    origin: 'Zab 1.0, phase 2',
    rule: 10,
    edits: [{ file: ESTABLISHMENT, find: 'if (peer.state.durable.currentEpoch !== state.epoch || ', replace: 'if (' }],
  },
  {
    id: 'initial-history-uncommitted',
    title: 'a leader begins to serve without having delivered its initial history',
    origin: 'Zab paper: primary integrity',
    rule: 20,
    edits: [{ file: LEADING, find: '    this.#broadcast.commit(state.log.lastZxid);\n', replace: '' }],
  },
  // Reads
  {
    id: 'ZK-1675',
    title: 'a leader answers a sync without confirming its quorum',
    origin: 'ZOOKEEPER-1675',
    level: 'zab',
    rule: 21,
    edits: [{ file: READ_BARRIER, find: ' && sync.round <= confirmed;', replace: ' && confirmed <= this.#state.round;' }],
  },
  {
    id: 'sync-old-round',
    title: 'a sync is confirmed by a round of heartbeats that started before the sync arrived',
    origin: 'etcd’s ReadIndex',
    rule: 21,
    edits: [{ file: READ_BARRIER, find: 'round: this.#state.round + 1 };', replace: 'round: this.#state.round };' }],
  },
  {
    id: 'sync-half',
    title: 'a round of heartbeats counts as answered once one learner has answered it',
    origin: 'this code',
    rule: 21,
    edits: [
      {
        file: READ_BARRIER,
        find: 'return this.#learners.reachedByQuorum(this.#state.round, ({ serves, round }) => (serves ? round : Number.NEGATIVE_INFINITY));',
        replace: `let confirmed = -1;
    for (const { serves, round } of this.#learners.all) if (serves && round > confirmed) confirmed = round;
    return confirmed;`,
      },
    ],
  },
  {
    id: 'sync-undelivered',
    title: 'a learner answers a sync before it has delivered the txns committed before the sync',
    origin: 'ZOOKEEPER-1675',
    rule: 21,
    edits: [
      {
        file: FOLLOWING,
        find: "zxid: this.state.stage === 'BROADCAST' ? this.#peer.state.lastCommitted : undefined });",
        replace: 'zxid: 0 as Zxid });',
      },
    ],
  },
  // Holding and losing a quorum
  {
    id: 'no-step-down',
    title: 'a leader without a quorum keeps leading',
    origin: 'ZOOKEEPER-2247',
    rule: 22,
    edits: [
      {
        file: LEADING,
        find: 'if (!this.#term.learners.quorumOf(isCounted)) return this.#giveUp();',
        replace: 'void isCounted;',
      },
    ],
  },
  {
    id: 'silent-learners',
    title: 'a leader never drops a silent learner',
    origin: 'syncLimit',
    rule: 22,
    edits: [{ file: LEADING, find: 'if (learner.silentHalfTicks > limit * 2) this.#term.dismiss(learner);', replace: 'void limit;' }],
  },
  {
    id: 'silent-leader',
    title: 'a follower never leaves a silent leader',
    origin: 'syncLimit',
    rule: 22,
    edits: [{ file: LEADER_WATCH, find: 'if (silence > this.#silentTicksMax * 2) return this.#leaveSilentLeader();', replace: '' }],
  },
  {
    id: 'init-limit',
    title: 'a leader and its learners ignore initLimit, and wait for each other for ever',
    origin: 'initLimit',
    rule: 22,
    edits: [
      {
        file: LEADING,
        find: "    if (name === 'init') this.#onDeadline();\n    else if",
        replace: '    if',
      },
      { file: FOLLOWING, find: "    if (name === 'init') this.#watch.onNoAnswer();\n    else if", replace: '    if' },
    ],
  },
  {
    id: 'joining-silent',
    title: 'a leader that does not serve yet waits for a silent learner as long as for a snapshot',
    origin: 'found in this code by the simulator',
    rule: 22,
    edits: [
      {
        file: LEADING,
        find: '!learner.serves && (learner.restores || !apache.canServeAsLearner(this.#peer, learner.sid))',
        replace: '!learner.serves',
      },
    ],
  },
  {
    id: 'restoring-silent',
    title: 'a leader drops a learner that is silent because it is restoring a snapshot',
    origin: 'initLimit',
    rule: 22,
    edits: [
      {
        file: LEADING,
        find: '(learner.restores || !apache.canServeAsLearner(this.#peer, learner.sid))',
        replace: '!apache.canServeAsLearner(this.#peer, learner.sid)',
      },
    ],
  },
  {
    id: 'progress-unseen',
    title: 'a leader that needs a follower for its quorum gives up after initLimit, though the history is on its way',
    origin: 'initLimit',
    rule: 33,
    edits: [{ file: LEADING, find: '    if (!isSynchronized(learner)) this.#noteProgress();\n', replace: '' }],
  },
  {
    id: 'long-message-silent',
    title: 'a learner leaves its leader in the middle of a long message',
    origin: 'this code',
    rule: 33,
    edits: [{ file: FOLLOWING, find: '&& !this.state.serving) this.#watch.noteHeard()', replace: '&& false) this.#watch.noteHeard()' }],
  },
  {
    id: 'late-heartbeat-awaited',
    title: 'a learner is silent while heartbeats wait behind its history',
    origin: 'this code',
    rule: 33,
    edits: [{ file: LEADER_WATCH, find: '    this.#answerLateHeartbeat();\n', replace: '' }],
  },
  {
    id: 'drain-cut-off',
    title: 'a leader gives up its hand-over although the backlog gets shorter',
    origin: 'this code',
    rule: 33,
    edits: [{ file: 'packages/zab/src/leader/leading.ts', find: 'this.#peer.state.lastCommitted > lastCommitted', replace: 'false' }],
  },
  {
    id: 'joining-unasked',
    title: 'a learner gets no heartbeats during synchronization, and is presumed dead',
    origin: 'initLimit',
    rule: 33,
    edits: [
      {
        file: READ_BARRIER,
        find: 'learner.serves || isJoining(learner) || isForwarded(learner)',
        replace: 'learner.serves || isForwarded(learner)',
      },
    ],
  },
  {
    id: 'newleader-twice',
    title: 'a second NEWLEADER makes a learner repeat the end of synchronization',
    origin: 'ZOOKEEPER-4685',
    rule: 11,
    edits: [
      {
        file: FOLLOWING,
        find: "if (stage !== 'SYNCHRONIZATION' || !hasSyncPlan",
        replace: "if ((stage !== 'SYNCHRONIZATION' && stage !== 'BROADCAST') || !hasSyncPlan",
      },
    ],
  },
  {
    id: 'observer-between',
    title: 'an observer rejects committed txns while it saves its currentEpoch',
    origin: 'ZOOKEEPER-4394',
    rule: 14,
    edits: [{ file: FOLLOWING, find: "stage === 'HISTORY' || stage === 'EPOCH' || ", replace: '' }],
  },
  {
    id: 'history-to-delivered',
    title: 'the COMMIT after a history names the last delivered zxid instead of the last committed zxid',
    origin: 'issues of the protocol’s specification (3); ZOOKEEPER-3023',
    rule: 14,
    edits: [
      {
        file: HISTORY_SENDER,
        find: "{ type: 'COMMIT', zxid: this.#peer.state.lastCommitted }",
        replace: "{ type: 'COMMIT', zxid: this.#peer.state.lastDelivered }",
      },
    ],
  },
  {
    id: 'own-snapshot-ahead',
    title: 'a snapshot taken between two runs of one delivery has the zxid of the last',
    origin: 'ZOOKEEPER-3127',
    test: { file: 'packages/zab/test/replica.test.ts', name: 'a restart from a local snapshot applies every txn exactly once' },
    edits: [
      {
        file: REPLICA,
        find: 'applied: () => this.#applied,',
        replace: 'applied: () => (this.#peer as Peer).state.lastDelivered,',
      },
    ],
  },
  {
    id: 'truncation-unflushed',
    title: 'a truncation completes before it is on the disk',
    origin: 'ZOOKEEPER-3701, 2846',
    test: { file: 'packages/log/test/truncation.test.ts', name: 'is on the disk when it completes' },
    edits: [
      {
        file: 'packages/log/src/log-storage.ts',
        find: 'this.#order({ run: undefined, steps: () => this.#truncate(zxid), done });',
        replace: 'this.#order({ run: undefined, steps: () => this.#truncate(zxid), done: () => {} });\n    this.#tasks.later(done);',
      },
    ],
  },
  {
    id: 'negative-answer-stored',
    guardsWrites: true,
    title: "a write counts as stored although a user's disk has answered it with a negative number",
    origin: 'this code',
    test: { file: 'packages/log/test/own-disk.test.ts', name: 'breaks the contract at the first start' },
    edits: [{ file: 'packages/log/src/steps.ts', find: '(answer) => answer === undefined || answer === null', replace: '() => true' }],
  },
];
