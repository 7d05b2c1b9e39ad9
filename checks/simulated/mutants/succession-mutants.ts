/**
 * Lost stores, epochs without elections, hand-over, bulk transfer and frames. ZooKeeper
 * lacks these or does them differently.
 */
import type { Mutant } from '../../harness/mutant.ts';

const CONFIG = 'packages/zab/src/membership/config.ts';
const ESTABLISHMENT = 'packages/zab/src/leader/establishment.ts';
const FOLLOWING = 'packages/zab/src/learner/following.ts';
const HISTORY_SENDER = 'packages/zab/src/leader/history-sender.ts';
const LEADING = 'packages/zab/src/leader/leading.ts';
const LEARNERS = 'packages/zab/src/leader/learners.ts';
const LOOKING = 'packages/zab/src/election/looking.ts';
const PEER = 'packages/zab/src/peer.ts';
const PEER_STATE = 'packages/zab/src/peer-state.ts';
const SUCCESSION = 'packages/zab/src/leader/succession.ts';
const SYNC_PLAN = 'packages/zab/src/leader/sync-plan.ts';
const TIMING = 'packages/zab/src/timing.ts';
const PENALTIES = 'packages/zab/src/election/penalties.ts';
const EARLY_LEARNERS = 'packages/zab/src/election/early-learners.ts';
const LOOKING_ROLE = 'packages/zab/src/election/looking-role.ts';
const LEADER_WATCH = 'packages/zab/src/learner/leader-watch.ts';
const HISTORY = 'packages/zab/src/history.ts';
const MARK = 'packages/zab/src/mark.ts';

export const SUCCESSION_MUTANTS: readonly Mutant[] = [
  // Voters and candidates
  {
    id: 'ZK-2959',
    title: 'observers count towards the leader’s quorums',
    origin: 'ZOOKEEPER-2959',
    rule: 9,
    edits: [
      { file: ESTABLISHMENT, find: 'learner.counts = !learner.observes;', replace: 'learner.counts = true;' },
      {
        file: LEARNERS,
        find: 'hasQuorum(config, (sid) => counted.has(sid))',
        replace: 'counted.size * 2 > config.voters.length || hasQuorum(config, (sid) => counted.has(sid))',
      },
    ],
  },
  {
    id: 'ZK-764',
    title: 'an observer votes for itself, and is elected',
    origin: 'ZOOKEEPER-764',
    rule: 9,
    edits: [
      { file: CONFIG, find: '!config.voters.includes(sid) || config.neverLead', replace: 'config.neverLead' },
      { file: PEER, find: ' && this.shouldParticipate(this.sid);', replace: ';' },
      { file: PEER, find: ' && this.membership.isVoter(this.sid);', replace: ';' },
      { file: PEER_STATE, find: 'marked: mark === image.mark && grantsVote(mark),', replace: 'marked: true,' },
    ],
  },
  {
    id: 'zero-weight',
    title: 'a voter with weight 0 is elected',
    origin: 'class QuorumHierarchical',
    rule: 9,
    edits: [
      {
        file: CONFIG,
        find: 'return config.groups === undefined || config.groups.some(({ weights }) => (weights.get(sid) ?? 0) > 0);',
        replace: 'return true;',
      },
    ],
  },
  {
    id: 'no-suspects',
    title: 'a leader that was elected and stayed silent is elected again',
    origin: 'docs/decisions/elections.md#timeouts',
    rule: 5,
    edits: [{ file: PENALTIES, find: 'of [...suspects.keys(), sid])', replace: 'of [])' }],
  },
  {
    id: 'mute-leader',
    title: 'a leader that has fallen silent is elected again',
    origin: 'found in this code by the simulator',
    rule: 5,
    edits: [
      {
        file: LEADER_WATCH,
        find: 'this.#silentTicksMax * 2) return this.#leaveSilentLeader();',
        replace: 'this.#silentTicksMax * 2) return this.#peer.becomeLooking();',
      },
    ],
  },
  {
    id: 'suspects-for-ever',
    title: 'a leader that was elected and stayed silent is excluded for ever',
    origin: 'this code',
    rule: 5,
    edits: [
      {
        file: PENALTIES,
        find: '    if (left > 1) suspects.set(sid, left - 1);\n    else suspects.delete(sid);\n',
        replace: '      void sid, left;\n',
      },
    ],
  },
  {
    id: 'failed-leader-stands',
    title: 'a leader that no quorum has joined stands again at once',
    origin: 'this code',
    rule: 56,
    edits: [{ file: LEADING, find: 'if (!this.state.established) standBack', replace: 'if (this.state.epoch < 0) standBack' }],
  },
  {
    id: 'unaware-leader-stands',
    title: 'a server stands again although a voter has followed it in vain',
    origin: 'this code',
    rule: 56,
    edits: [{ file: EARLY_LEARNERS, find: "?.info?.type === 'FOLLOWERINFO';", replace: "?.info?.type === 'OBSERVERINFO';" }],
  },
  {
    id: 'minority-stands',
    title: 'a candidate that hears only a minority keeps its votes',
    origin: 'this code',
    rule: 56,
    edits: [{ file: PENALTIES, find: 'heard.size > 0', replace: 'heard.size < 0' }],
  },
  {
    id: 'stands-back-for-ever',
    title: 'the only server with the newest history never stands again',
    origin: 'this code',
    rule: 56,
    edits: [{ file: PENALTIES, find: 'setbacks.standsBackFor--', replace: 'setbacks.standsBackFor++' }],
  },
  {
    id: 'stands-back-for-anybody',
    title: 'a server that stands back votes for an older history',
    origin: 'this code',
    rule: 56,
    edits: [{ file: PENALTIES, find: 'hasOlderHistory(vote, ownVote(this.#peer))', replace: 'hasOlderHistory(vote, vote)' }],
  },
  {
    id: 'absent-candidate',
    title: 'a voter follows a candidate whose own vote has not arrived',
    origin: 'this code',
    rule: 1,
    edits: [{ file: PENALTIES, find: 'supporters.has(candidate)', replace: 'supporters.size > 0' }],
  },
  {
    id: 'voters-stay-away',
    title: 'a voter does not follow its candidate unless it hears the other voters',
    origin: 'this code',
    rule: 3,
    edits: [{ file: LOOKING, find: 'leader === this.state.vote.leader) return true;', replace: 'leader === 0) return true;' }],
  },
  {
    id: 'rejoins-suspect',
    title: 'a server returns at once to a leader that it has followed in vain',
    origin: 'this code',
    rule: 5,
    edits: [{ file: PENALTIES, find: 'state.setbacks.failures.has(leader)', replace: 'state.setbacks.failures.has(0)' }],
  },
  {
    id: 'shuns-sound-leader',
    title: 'a follower whose port was blocked stays away from a leader that has a quorum',
    origin: 'this code',
    rule: 5,
    edits: [{ file: PENALTIES, find: '!hasAwaitedHistory &&', replace: 'false &&' }],
  },
  {
    id: 'trusts-suspect',
    title: 'a follower that waits for a suspect misses the election after its death',
    origin: 'this code',
    rule: 5,
    edits: [{ file: LEADER_WATCH, find: 'isFailedSuspect(this.#peer, this.#leader)', replace: 'false' }],
  },
  {
    id: 'leaver-stands',
    title: 'a leader that has handed over wins the next election, and stops',
    origin: 'this code',
    rule: 56,
    edits: [{ file: 'packages/zab/src/leader/succession.ts', find: '    standBackBriefly(peer);\n', replace: '' }],
  },
  {
    id: 'leaver-waits-long',
    title: 'a leader that has handed over stands back as long as a faulty one',
    origin: 'this code',
    rule: 56,
    edits: [
      {
        file: PENALTIES,
        find: '{ state }: RoleHost): void {\n  state.setbacks.standsBackFor = ',
        replace: '{ state, timing }: RoleHost): void {\n  state.setbacks.standsBackFor = timing.syncLimit + ',
      },
    ],
  },
  {
    id: 'counts-on-absent',
    title: "a server outvotes Apache's for ever, because a silent voter might be Quorate's",
    origin: 'this code',
    rule: 9,
    edits: [{ file: 'packages/zab/src/apache-policy.ts', find: ' && !absent.has(voter)', replace: '' }],
  },
  {
    id: 'no-time-to-dial',
    title: 'a leader with a short tick gives up before distant followers connect',
    origin: 'this code',
    rule: 22,
    edits: [{ file: TIMING, find: 'DIAL_MS_MAX = 2_000', replace: 'DIAL_MS_MAX = 0' }],
  },
  {
    id: 'long-hand-over',
    title: 'the servers wait syncLimit for a successor that they cannot reach',
    origin: 'this code',
    rule: 22,
    edits: [{ file: TIMING, find: 'failedTries === 0 ? dialTicksMax', replace: 'failedTries === 0 ? syncLimit' }],
  },
  // Lost stores
  {
    id: 'blank-votes',
    title: 'a voter that has lost its store votes with an empty history',
    origin: 'disk-loss rejoin with zxid 0; ZOOKEEPER-3781',
    rule: 25,
    edits: [
      {
        file: PEER,
        find: 'return (durable.marked || founding?.greatest !== undefined) && !damaged && this.shouldParticipate(this.sid);',
        replace: 'return this.shouldParticipate(this.sid);',
      },
    ],
  },
  {
    id: 'blank-counts',
    title: 'the promise of a voter that has lost its store counts',
    origin: 'docs/decisions/histories.md#lost-stores',
    rule: 25,
    edits: [{ file: ESTABLISHMENT, find: 'learner.counts = !learner.observes;', replace: 'learner.counts = this.#term.isVoter(learner);' }],
  },
  {
    id: 'vote-back-at-once',
    title: 'a voter that has lost its store regains its vote without waiting for a new epoch',
    origin: 'ZooKeeper’s `initialize`; docs/decisions/histories.md#lost-stores',
    rule: 25,
    edits: [
      {
        file: FOLLOWING,
        find: 'if (this.state.serving || apache.marksAtOnce(this.#peer, this.state)) this.#mark();',
        replace: 'this.#mark();',
      },
    ],
  },
  {
    id: 'vote-never-back',
    title: 'the leader starts no new epoch for a voter that has lost its store',
    origin: 'docs/decisions/histories.md#lost-stores',
    rule: 25,
    edits: [
      {
        file: SUCCESSION,
        find: ' || (learner.serves && learner.observes && this.#term.peer.shouldParticipate(learner.sid)),',
        replace: ',',
      },
    ],
  },
  {
    id: 'acks-unmarked',
    title: 'a voter that has lost its store acknowledges proposals before its mark is on its disk',
    origin: 'docs/decisions/histories.md#lost-stores',
    rule: 25,
    edits: [{ file: FOLLOWING, find: '    if (!this.#peer.participates) return;\n    if (lastZxid', replace: '    if (lastZxid' }],
  },
  {
    id: 'vote-unnoticed',
    title: 'a server that regains its vote while LOOKING does not restart its election',
    origin: 'found in this code by the simulator',
    rule: 25,
    edits: [
      { file: LOOKING_ROLE, find: '    if (this.#peer.votes !== this.#peer.status.votes) this.#peer.becomeLooking();\n', replace: '' },
    ],
  },
  {
    id: 'ZK-2325',
    title: 'a damaged store is treated as intact',
    origin: 'ZOOKEEPER-2325, 3644, 3056',
    rule: 25,
    edits: [{ file: PEER_STATE, find: 'const damaged = image.damage !== undefined;', replace: 'const damaged = image.damage === "";' }],
  },
  {
    id: 'repaired-with-mark',
    title: 'a damaged store keeps its mark while it is repaired',
    origin: 'found in this code by the simulator; docs/decisions/histories.md#lost-stores',
    rule: 26,
    edits: [
      { file: FOLLOWING, find: '    if (state.damaged && state.durable.marked) this.#peer.saveMark(undefined);\n', replace: '' },
      {
        file: HISTORY,
        find: "    assert(!this.#state.damaged || !this.#state.durable.marked, 'a damaged store loses its mark before it is repaired');\n",
        replace: '',
      },
      { file: FOLLOWING, find: 'if (damaged && durable.marked) return;', replace: 'if (damaged && acceptedEpoch < 0) return;' },
    ],
  },
  {
    id: 'unmark-undurable',
    title: 'a damaged store is repaired before the removal of its mark is durable',
    origin: 'docs/decisions/histories.md#lost-stores',
    rule: 26,
    edits: [
      {
        file: HISTORY,
        find: "    assert(!this.#state.damaged || !this.#state.durable.marked, 'a damaged store loses its mark before it is repaired');\n",
        replace: '',
      },
      { file: FOLLOWING, find: 'if (damaged && durable.marked) return;', replace: 'if (damaged && acceptedEpoch < 0) return;' },
    ],
  },
  {
    id: 'recency-until-promised',
    title: 'a leader stops checking for newer histories once a quorum has promised, before that quorum is synchronized',
    origin: 'ZOOKEEPER-1191: waitForEpochAck; docs/decisions/histories.md#lost-stores',
    rule: 8,
    edits: [{ file: ESTABLISHMENT, find: "state.stage !== 'BROADCAST' && moreRecent", replace: "state.stage === 'EPOCH' && moreRecent" }],
  },
  // Epochs without elections, and hand-over
  {
    id: 'ahead-waits-for-ever',
    title: 'the leader starts no new epoch for a voter that has promised a later one',
    origin: 'docs/internals/zab.md: where we differ',
    rule: 23,
    edits: [{ file: SUCCESSION, find: 'this.#establishment.mustWait(learner) || (learner.serves', replace: '(learner.serves' }],
  },
  {
    id: 'renewed-uncommitted',
    title: 'a new epoch starts before all txns of the previous one are committed',
    origin: 'docs/decisions/elections.md#new-epochs',
    rule: 24,
    edits: [
      {
        file: SUCCESSION,
        find: "if (state.stage !== 'DRAINING' || peer.state.lastCommitted !== peer.state.log.lastZxid) return;",
        replace: "if (state.stage !== 'DRAINING') return;",
      },
      { file: SUCCESSION, find: 'if (peer.state.lastDelivered !== peer.state.log.lastZxid) return;', replace: '' },
    ],
  },
  {
    id: 'renewed-unpaused',
    title: 'the next epoch does not wait for what the application has proposed meanwhile',
    origin: 'docs/decisions/elections.md#new-epochs',
    rule: 24,
    edits: [
      {
        file: SUCCESSION,
        find: "    peer.setStatus({ state: 'LEADING', leader: peer.sid, epoch: state.epoch, serving: false });\n",
        replace:
          "    peer.setStatus({ state: 'LEADING', leader: peer.sid, epoch: state.epoch, serving: false });\n    state.stage = 'DRAINING';\n    this.drain();\n",
      },
    ],
  },
  {
    id: 'renewed-promises-kept',
    title: 'a promise of the last epoch counts for the next',
    origin: 'docs/decisions/elections.md#new-epochs',
    level: 'zab',
    edits: [{ file: SUCCESSION, find: '    learner.promised = false;\n', replace: '' }],
  },
  {
    id: 'sync-during-renewal',
    title: 'a learner answers a sync while the history of the next epoch is on its way to it',
    origin: 'docs/decisions/elections.md#new-epochs',
    rule: 21,
    edits: [
      {
        file: FOLLOWING,
        find: "zxid: this.state.stage === 'BROADCAST' ? this.#peer.state.lastCommitted : undefined });",
        replace: 'zxid: this.#peer.state.lastCommitted });',
      },
    ],
  },
  {
    id: 'handover-early',
    title: 'a leader hands over to a learner that has not acknowledged everything',
    origin: 'docs/decisions/elections.md#hand-over',
    rule: 27,
    edits: [{ file: SUCCESSION, find: 'if (learner.acked < peer.state.log.lastZxid) continue;', replace: '' }],
  },
  {
    id: 'handover-to-blank',
    title: 'a leader hands over to a learner that has no vote',
    origin: 'docs/decisions/elections.md#hand-over',
    rule: 27,
    edits: [{ file: SUCCESSION, find: 'return serves && counts && ', replace: 'void counts;\n    return serves && ' }],
  },
  // Bulk
  {
    id: 'bulk-at-once',
    title: 'a learner is sent a whole log at once',
    origin: 'rule 28 of zab.md',
    rule: 28,
    edits: [
      { file: HISTORY_SENDER, find: 'const PIECE_BYTES_MAX = 64 * 1024;', replace: 'const PIECE_BYTES_MAX = Number.MAX_SAFE_INTEGER;' },
    ],
  },
  {
    id: 'room-not-asked',
    title: 'only the first piece of a snapshot or log is sent',
    origin: 'rule 28 of zab.md',
    rule: 28,
    edits: [
      {
        file: HISTORY_SENDER,
        find: "    this.#peer.effects.push({ type: 'awaitRoom', channel: learner.channel });\n",
        replace: '    void learner;\n',
      },
    ],
  },
  {
    id: 'diff-below-memory',
    title: 'a learner that is behind the in-memory log gets a DIFF from the base of that log',
    origin: 'ZOOKEEPER-2418, 4925',
    rule: 16,
    edits: [
      { file: SYNC_PLAN, find: "{ mode: 'LOG', from: isAhead ? last : learnerLastZxid }", replace: "{ mode: 'DIFF', from: log.base }" },
      { file: HISTORY_SENDER, find: 'return sent === lastZxid ?', replace: 'return sent >= lastZxid ?' },
    ],
  },
  {
    id: 'piece-lost',
    title: 'a learner accepts a snapshot whose last piece is missing',
    origin: 'ZOOKEEPER-2872',
    rule: 15,
    edits: [
      {
        file: FOLLOWING,
        find: ' || !hasSyncPlan || replacement?.complete === false)',
        replace: ' || !hasSyncPlan)',
      },
      {
        file: HISTORY_SENDER,
        find: "    if (last) {\n      learner.stage = 'LOG';",
        replace: "    if (learner.hasSyncPlan) {\n      learner.stage = 'LOG';",
      },
      { file: FOLLOWING, find: 'if (!hasSyncPlan || replacement?.complete === false)', replace: 'if (!hasSyncPlan)' },
    ],
  },
  {
    id: 'other-ensemble',
    title: 'a server follows a leader of another ensemble',
    origin: 'docs/decisions/histories.md#lost-stores',
    rule: 29,
    edits: [
      {
        file: 'packages/zab/src/founding/ensemble-id.ts',
        find: "return a !== '' && b !== '' && a !== b;",
        replace: "return a === '' && b === a && a !== b;",
      },
    ],
  },
  // Founding
  {
    id: 'founding-renamed',
    title: 'every leader of a store without txns chooses another founding id',
    origin: 'this code',
    level: 'zab founding',
    edits: [{ file: MARK, find: 'isFounded(stored) ? stored :', replace: 'isFounded(stored) && false ? stored :' }],
  },
];
