/** Election, discovery and epochs. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

const FOLLOWING = 'packages/zab/src/learner/following.ts';
const ESTABLISHMENT = 'packages/zab/src/leader/establishment.ts';
const LEADING = 'packages/zab/src/leader/leading.ts';
const LEARNERS = 'packages/zab/src/leader/learners.ts';
const CANDIDATES = 'packages/zab/src/election/candidates.ts';
const LOOKING = 'packages/zab/src/election/looking.ts';
const VOTE = 'packages/zab/src/election/vote.ts';
const PENALTIES = 'packages/zab/src/election/penalties.ts';
const LEADER_WATCH = 'packages/zab/src/learner/leader-watch.ts';
const PORT_EFFECTS = 'packages/zab/src/driver/port-effects.ts';

const NO_RECENCY_CHECK: Edit = {
  file: ESTABLISHMENT,
  find: "    learner.isAhead = state.stage !== 'BROADCAST' && moreRecent && learner.counts;\n",
  replace: '    void moreRecent;\n',
};

/** Disables the leader's way to bring back a voter that has promised a later epoch. */
const NEVER_GIVES_WAY: Edit = {
  file: ESTABLISHMENT,
  find: "return stage === 'INFORMED' && counts && acceptedEpoch > this.#term.state.epoch && !this.#isBystander(learner);",
  replace: "return stage === 'INFORMED' && counts && acceptedEpoch < 0;",
};

/** Makes the leader ignore the epochs that its learners have promised. */
const LOW_EPOCH: Edit = {
  file: ESTABLISHMENT,
  find: 'Math.max(peer.state.acceptedEpoch, peer.state.highestEpochSeen) + 1;',
  replace: 'peer.state.acceptedEpoch + 1;',
};

/** Makes a learner conceal that it has promised this epoch before, possibly to another leader. */
const PROMISES_AGAIN: Edit = {
  file: FOLLOWING,
  find: 'currentEpoch: current.isFirstPromise ? this.#peer.state.currentEpoch : -1,',
  replace: 'currentEpoch: this.#peer.state.currentEpoch,',
};

export const ELECTION_MUTANTS: readonly Mutant[] = [
  // Discovery and epochs
  {
    id: 'promise-undurable',
    title: 'ACKEPOCH before acceptedEpoch is on disk',
    origin: 'Zab 1.0, phase 1',
    rule: 6,
    edits: [
      { file: FOLLOWING, find: 'if (durable.acceptedEpoch < current.epoch) return;', replace: 'if (durable.acceptedEpoch < 0) return;' },
    ],
  },
  {
    id: 'ZK-1387',
    title: 'acceptedEpoch is kept in memory only',
    origin: 'ZOOKEEPER-1387, 1653, 4269',
    level: 'zab',
    edits: [
      {
        file: FOLLOWING,
        find: 'if (current.isFirstPromise && acceptedEpoch < current.epoch) this.#peer.saveAcceptedEpoch(current.epoch);',
        replace:
          'if (current.isFirstPromise && acceptedEpoch < current.epoch) this.#peer.state.acceptedEpoch = durable.acceptedEpoch = current.epoch;',
      },
    ],
  },
  {
    id: 'ZK-335',
    title: 'a leader picks too low an epoch, and a server follows it despite a later promise',
    origin: 'ZOOKEEPER-335, 1081, 1343',
    rule: 7,
    edits: [
      {
        file: FOLLOWING,
        find: 'participates ? state.acceptedEpoch : state.currentEpoch',
        replace: 'participates ? 0 : -1',
      },
      LOW_EPOCH,
    ],
  },
  {
    id: 'ZK-1282',
    title: 'a repeated promise counts again',
    origin: 'ZOOKEEPER-1282, 1343; ACKEPOCH to two leaders of one epoch',
    rule: 7,
    edits: [PROMISES_AGAIN],
  },
  {
    id: 'counts-all-promises',
    title: 'a leader picks too low an epoch, and counts a learner that says it has promised that epoch before',
    origin: 'ZOOKEEPER-1343',
    rule: 7,
    edits: [LOW_EPOCH, { file: ESTABLISHMENT, find: 'currentEpoch !== -1 && ', replace: '' }],
  },
  {
    id: 'invite-undurable',
    title: 'a leader proposes an epoch before its own acceptedEpoch is on disk',
    origin: 'Zab 1.0, phase 1',
    rule: 6,
    edits: [
      {
        file: ESTABLISHMENT,
        find: "state.stage === 'PROMISING' && peer.state.durable.acceptedEpoch === state.epoch",
        replace: "state.stage === 'PROMISING'",
      },
    ],
  },
  {
    id: 'own-epoch-plus-one',
    title: 'the new epoch exceeds only the leader’s own promise, and a repeated promise counts again',
    origin: 'Zab paper, step d.1',
    rule: 7,
    edits: [LOW_EPOCH, PROMISES_AGAIN],
  },
  {
    id: 'epoch-not-raised',
    title: 'the new epoch equals the highest known promise, and a repeated promise counts again',
    origin: 'ZOOKEEPER-1282: >= for >',
    rule: 7,
    edits: [
      {
        file: ESTABLISHMENT,
        find: 'Math.max(peer.state.acceptedEpoch, peer.state.highestEpochSeen) + 1;',
        replace: 'Math.max(peer.state.acceptedEpoch + 1, peer.state.highestEpochSeen);',
      },
      PROMISES_AGAIN,
    ],
  },
  {
    id: 'opened-counts',
    title: 'a learner counts for the new epoch before it has sent its acceptedEpoch, and a repeated promise counts again',
    origin: 'ZOOKEEPER-2959: who counts for an epoch',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 7: the new epoch is above every promise of the quorum' },
    edits: [
      PROMISES_AGAIN,
      {
        file: ESTABLISHMENT,
        find: "learners.quorumOf(({ stage }) => stage === 'INFORMED')) this.beginEpoch();",
        replace: 'learners.quorumOf(() => true)) this.beginEpoch();',
      },
      { file: LEARNERS, find: '      counts: false,\n', replace: '      counts: true,\n' },
      {
        file: LEADING,
        find: '    if (this.state.rests) this.#scheduleHalfTick();\n  }\n',
        replace: '    if (this.state.rests) this.#scheduleHalfTick();\n    this.#advance();\n  }\n',
      },
    ],
  },
  {
    id: 'no-promise-quorum',
    title: 'a leader synchronizes without a quorum of promises',
    origin: 'ZOOKEEPER-1191, 1192: waitForEpochAck',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 7: an ACKEPOCH with −1 does not count toward the quorum of promises' },
    edits: [{ file: ESTABLISHMENT, find: '    if (!learners.quorumOf(({ promised }) => promised)) return;\n', replace: '' }],
  },
  {
    id: 'ZK-1191',
    title: 'a leader does not step down for a learner whose history is ahead of its own',
    origin: 'ZOOKEEPER-1191, 1192',
    rule: 8,
    edits: [NO_RECENCY_CHECK],
  },
  {
    id: 'never-gives-way',
    title: 'a leader does not give way to a voter that has promised a later epoch',
    origin: 'docs/internals/zab.md: where we differ',
    rule: 23,
    edits: [NEVER_GIVES_WAY],
  },
  {
    id: 'ZK-2247',
    title: 'a server keeps running after its storage has failed',
    origin: 'ZOOKEEPER-2247, 4203',
    rule: 30,
    edits: [
      {
        file: PORT_EFFECTS,
        find: 'if (error === undefined) this.#turns.enqueueCompletion();\n    else this.#fail(error);',
        replace: 'void error;\n    this.#turns.enqueueCompletion();',
      },
    ],
  },
  // Election
  {
    id: 'vote-zxid-first',
    title: 'votes are ordered by zxid before epoch, and the leader does not check for newer histories',
    origin: 'class FastLeaderElection.totalOrderPredicate',
    rule: 1,
    edits: [
      {
        file: VOTE,
        find: 'return a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader;',
        replace: 'return a.zxid - b.zxid || a.peerEpoch - b.peerEpoch || a.leader - b.leader;',
      },
      NO_RECENCY_CHECK,
    ],
  },
  {
    id: 'vote-sid-first',
    title: 'votes are ordered by sid before history',
    origin: 'class FastLeaderElection.totalOrderPredicate',
    rule: 1,
    edits: [
      {
        file: VOTE,
        find: 'return a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader;',
        replace: 'return a.leader - b.leader || a.peerEpoch - b.peerEpoch || a.zxid - b.zxid;',
      },
    ],
  },
  {
    id: 'vote-sid-first-unguarded',
    title: 'votes are ordered by sid before history, and the leader does not check for newer histories',
    origin: 'class FastLeaderElection.totalOrderPredicate; ZOOKEEPER-1191',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 1: a vote is ordered by epoch before zxid before sid' },
    edits: [
      {
        file: VOTE,
        find: 'return a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader;',
        replace: 'return a.leader - b.leader || a.peerEpoch - b.peerEpoch || a.zxid - b.zxid;',
      },
      NO_RECENCY_CHECK,
    ],
  },
  {
    id: 'vote-accepted-epoch',
    title: 'a server votes with acceptedEpoch instead of currentEpoch',
    origin: 'ZOOKEEPER-2354, 2307: which epoch file',
    rule: 1,
    edits: [
      {
        file: CANDIDATES,
        find: 'zxid: state.log.lastZxid, peerEpoch: state.currentEpoch',
        replace: 'zxid: state.log.lastZxid, peerEpoch: state.acceptedEpoch',
      },
      NO_RECENCY_CHECK,
    ],
  },
  {
    id: 'elect-without-quorum',
    title: 'a server that has heard one vote decides',
    origin: 'class FastLeaderElection',
    level: 'zab',
    edits: [
      { file: LOOKING, find: '    if (!hasElectionQuorum(this.#peer, vote.leader, supporters)) return this.#unfinalize();\n', replace: '' },
    ],
  },
  {
    id: 'finalize-kept',
    title: 'a better vote during finalizeWait does not restart the wait',
    origin: 'class FastLeaderElection, finalizeWait',
    rule: 1,
    edits: [
      {
        file: LOOKING,
        find: 'this.#adopt(notification.vote);',
        replace: '{ this.state.vote = notification.vote; if (this.hasRound) this.#announce(); }',
      },
    ],
  },
  {
    id: 'round-kept',
    title: 'votes of an earlier round count in the next',
    origin: 'class FastLeaderElection: recvset not cleared',
    rule: 1,
    edits: [{ file: LOOKING, find: '    this.state.received.clear();\n', replace: '' }],
  },
  {
    id: 'quorum-gone',
    title: 'finalizeWait continues after the quorum is lost',
    origin: 'class FastLeaderElection; found in this code by the simulator',
    rule: 1,
    edits: [
      {
        file: LOOKING,
        find: 'if (!hasElectionQuorum(this.#peer, vote.leader, supporters)) return this.#unfinalize();',
        replace: 'if (!hasElectionQuorum(this.#peer, vote.leader, supporters)) return;',
      },
    ],
  },
  {
    id: 'decision-unheard',
    title: 'a server that has decided for another leader still counts towards the quorum',
    origin: 'found in this code by the simulator',
    rule: 1,
    edits: [
      {
        file: LOOKING,
        find: 'if (!this.#isLeaderConfirmed(notification) || ',
        replace: 'if (!this.#isLeaderConfirmed(notification)) return;\n    if (',
      },
    ],
  },
  {
    id: 'old-round-counts',
    title: 'a vote of an earlier round counts',
    origin: 'class FastLeaderElection',
    rule: 1,
    edits: [{ file: LOOKING, find: 'return this.sendVote(from);', replace: 'this.sendVote(from);' }],
  },
  {
    id: 'old-round-unanswered',
    title: 'a server of an earlier round is not told of the later one',
    origin: 'class FastLeaderElection',
    rule: 1,
    edits: [{ file: LOOKING, find: 'return this.sendVote(from);', replace: 'return;' }],
  },
  {
    id: 'checkLeader',
    title: 'a server follows a leader that does not itself claim to lead',
    origin: 'class FastLeaderElection.checkLeader',
    rule: 3,
    edits: [
      {
        file: LOOKING,
        find: "    if (leader !== sid && this.state.decided.get(leader)?.state !== 'LEADING') return false;\n",
        replace: '',
      },
    ],
  },
  {
    id: 'ZK-1419',
    title: 'a server joins a leader that only one other server reports',
    origin: 'ZOOKEEPER-1419, 975',
    rule: 3,
    edits: [
      {
        file: LOOKING,
        find: '    return hasElectionQuorum(this.#peer, leader, supporters);\n',
        replace: '    return supporters.size > 0;\n',
      },
    ],
  },
  {
    id: 'leader-unsupported',
    title: 'a server does not count itself for a leader of its round that it would vote for',
    origin: 'found in this code by the simulator',
    rule: 3,
    edits: [{ file: LOOKING, find: '(leader === own.leader || this.#isBetter(vote, own))', replace: 'leader === own.leader' }],
  },
  {
    id: 'told-that-it-leads',
    title: 'a server believes that it leads if others say so, even in another round',
    origin: 'class FastLeaderElection.checkLeader',
    rule: 3,
    edits: [{ file: LOOKING, find: '    if (leader === sid && !isInRound) return false;\n', replace: '' }],
  },
  {
    id: 'ZK-1732',
    title: 'a server that has decided reports its election vote instead of the leader’s epoch',
    origin: 'ZOOKEEPER-1732, 1818; found in this code by the simulator',
    rule: 4,
    edits: [
      {
        file: VOTE,
        find: 'return epoch === 0 ? elected : { ...elected, peerEpoch: epoch };',
        replace: 'return epoch < 0 ? { ...elected } : elected;',
      },
    ],
  },
  {
    id: 'ZK-1805',
    title: 'servers that have decided agree only if their votes also have the same zxid',
    origin: 'ZOOKEEPER-1732, 1805',
    rule: 4,
    edits: [
      {
        file: VOTE,
        find: 'return a.leader === b.leader && a.peerEpoch === b.peerEpoch;',
        replace: 'return a.leader === b.leader && a.peerEpoch === b.peerEpoch && a.zxid === b.zxid;',
      },
    ],
  },
  {
    id: 'round-not-joined',
    title: 'a server that joins an established leader keeps its own round',
    origin: 'ZOOKEEPER-1732',
    test: { file: 'packages/zab/test/rules.test.ts', name: 'Rule 3: a server that joins an established leader adopts its round' },
    edits: [
      {
        file: LOOKING,
        find: '    state.electionEpoch = notification.electionEpoch;\n    this.state.vote = notification.vote;\n',
        replace: '    this.state.vote = notification.vote;\n',
      },
    ],
  },
  {
    id: 'late-vote',
    title: 'a server keeps LOOKING although others already follow it',
    origin: 'found in this code by a busy machine',
    rule: 32,
    edits: [{ file: LOOKING, find: 'this.#early.areQuorum', replace: 'false' }],
  },
  {
    id: 'led-by-ours',
    title: 'Apache servers elect a Quorate server, which they cannot follow',
    origin: 'docs/decisions/servers.md#apache-peers',
    rule: 9,
    edits: [{ file: 'packages/zab/src/apache-policy.ts', find: 'apaches.size === 0 || ', replace: 'apaches.size >= 0 || ' }],
  },
  {
    id: 'decides-too-early',
    title: 'after a crash, a quorum decides without waiting for the other living voters',
    origin: 'docs/decisions/elections.md#timeouts',
    rule: 43,
    edits: [{ file: PENALTIES, find: 'sid === this.#state.lostLeader ||', replace: 'this.#state.lostLeader !== undefined ||' }],
  },
  {
    id: 'waits-for-the-dead',
    title: 'a quorum waits for the vote of the leader that has just crashed',
    origin: 'docs/decisions/elections.md#timeouts',
    rule: 43,
    edits: [{ file: PENALTIES, find: 'sid === this.#state.lostLeader || ', replace: '' }],
  },
  {
    id: 'depose-in-turn',
    title: 'two voters depose each other for ever, because the last leader is always passed over',
    origin: 'docs/decisions/elections.md#timeouts',
    rule: 5,
    edits: [{ file: PENALTIES, find: '(failures.get(leader) ?? 0) > 1', replace: '(failures.get(leader) ?? 0) < 0' }],
  },
  {
    id: 'suspects-while-leading',
    title: 'a server that leads in vain again and again never ends its suspicion of the better candidate',
    origin: 'docs/decisions/elections.md#timeouts',
    rule: 5,
    edits: [{ file: LEADING, find: 'ageSetbacks(this.#peer);', replace: 'void ageSetbacks;' }],
  },
  {
    id: 'outpaced-by-rounds',
    title: 'the only server that can lead stands back for ever, because new rounds keep restarting its timer',
    origin: 'docs/decisions/elections.md#timeouts',
    rule: 56,
    edits: [{ file: PENALTIES, find: '++this.#state.ticksSinceTimeout', replace: 'this.#state.ticksSinceTimeout' }],
  },
  {
    id: 'minority-deposes',
    title: 'two followers that miss the leader leave it, even if they are no quorum',
    origin: 'docs/decisions/elections.md#timeouts',
    rule: 44,
    edits: [{ file: LEADER_WATCH, find: 'hasQuorum(this.#peer.config, (sid) => doubters.has(sid))', replace: 'doubters.size > 1' }],
  },
  {
    id: 'doubt-outlives-heartbeat',
    title: 'a follower keeps doubting a leader that it hears again',
    origin: 'docs/decisions/elections.md#timeouts',
    rule: 44,
    edits: [{ file: LEADER_WATCH, find: '    this.#state.doubters = undefined;\n', replace: '' }],
  },
];
