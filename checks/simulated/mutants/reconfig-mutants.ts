/** Changing the members (docs/decisions/elections.md#reconfiguration). */
import type { Mutant } from '../../harness/mutant.ts';

const BROADCAST = 'packages/zab/src/leader/broadcast.ts';
const ESTABLISHMENT = 'packages/zab/src/leader/establishment.ts';
const HISTORY = 'packages/zab/src/membership/config-history.ts';
const LEADING = 'packages/zab/src/leader/leading.ts';
const LEARNERS = 'packages/zab/src/leader/learners.ts';
const MENDING = 'packages/zab/src/mending/mending.ts';
const PEER = 'packages/zab/src/peer.ts';
const REPLICA = 'packages/zab/src/driver/replica.ts';
const SUCCESSION = 'packages/zab/src/leader/succession.ts';

export const RECONFIG_MUTANTS: readonly Mutant[] = [
  {
    id: 'reconfig-old-quorum',
    title: 'a change commits with a quorum of the old voters only',
    origin: 'docs/decisions/elections.md#reconfiguration',
    level: 'zab reconfig',
    rule: 34,
    edits: [{ file: LEARNERS, find: 'Math.min(reached, this.#reachedIn(history.pending, own, valueOf))', replace: 'reached' }],
  },
  {
    id: 'reconfig-new-quorum',
    title: 'a change commits with a quorum of the new voters only',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 34,
    edits: [
      {
        file: LEARNERS,
        find: 'Math.min(reached, this.#reachedIn(history.pending, own, valueOf))',
        replace: 'this.#reachedIn(history.pending, own, valueOf)',
      },
    ],
  },
  {
    id: 'reconfig-removed-counts',
    title: 'the ACKs of removed servers still count',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 34,
    edits: [
      {
        file: LEARNERS,
        find: 'const reached = this.#reachedIn(committed, own, valueOf);',
        replace: 'const reached = Math.max(...[committed, this.#membership.initial].map((one) => this.#reachedIn(one, own, valueOf)));',
      },
    ],
  },
  {
    id: 'reconfig-joiner-counts',
    title: 'the ACKs of joining servers count before the change',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 34,
    edits: [
      {
        file: LEARNERS,
        find: 'this.#reachedIn(committed, own, valueOf);',
        replace: 'this.#reachedIn({ version: 0, voters: [...new Set([...committed.voters, ...this.ready])] }, own, valueOf);',
      },
    ],
  },
  {
    id: 'reconfig-concurrent',
    title: 'a leader proposes a change while another is pending',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 35,
    edits: [
      { file: BROADCAST, find: 'assert(membership.committed === committed,', replace: 'assert(committed !== undefined,' },
      {
        file: REPLICA,
        find: 'get isChanging(): boolean {',
        replace: 'get isChanging(): boolean {\nif (this.#peer?.membership.isDynamic) return false;',
      },
    ],
  },
  {
    id: 'reconfig-forgotten',
    title: 'a new leader establishes its epoch without the voters of a pending change',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 36,
    edits: [{ file: LEARNERS, find: 'this.#membership.quorums.every(', replace: 'this.#membership.quorums.slice(0, 1).every(' }],
  },
  {
    id: 'reconfig-assumed',
    title: 'a new leader takes a pending change for committed',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 36,
    edits: [{ file: LEARNERS, find: 'this.#membership.quorums.every(', replace: 'this.#membership.quorums.slice(-1).every(' }],
  },
  {
    id: 'reconfig-not-undone',
    title: 'a truncated change stays pending',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 36,
    edits: [{ file: HISTORY, find: 'pending.version > zxid ?', replace: 'pending.version < 0 ?' }],
  },
  {
    id: 'reconfig-proven-early',
    title: 'any later txn in the log counts as proof of a change',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 37,
    edits: [{ file: HISTORY, find: 'epochOf(zxid) > epochOf(', replace: 'epochOf(zxid) >= epochOf(' }],
  },
  {
    id: 'reconfig-same-epoch',
    title: 'a change does not end the epoch, so no log proves it',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 37,
    edits: [{ file: BROADCAST, find: 'state.reconfigured ||= !hasSameQuorums(', replace: 'void hasSameQuorums(' }],
  },
  {
    id: 'reconfig-not-in-snapshot',
    title: 'a snapshot loses its configuration',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 37,
    edits: [{ file: HISTORY, find: 'snapshot && reader?.inSnapshot(snapshot)', replace: 'undefined' }],
  },
  {
    id: 'reconfig-leader-stays',
    title: 'a removed leader keeps proposing',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 38,
    edits: [
      { file: SUCCESSION, find: ' || !peer.membership.mayLead(peer.sid))', replace: ')' },
      { file: SUCCESSION, find: ') state.handOver ??= { to: undefined };', replace: ') void 0;' },
    ],
  },
  {
    id: 'reconfig-unmarked',
    title: 'a joining server counts as ready before its mark is durable',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 39,
    edits: [{ file: LEARNERS, find: ' && learner.marked', replace: '' }],
  },
  {
    id: 'reconfig-removed-disturbs',
    title: 'a removed server deposes a leader that is not established yet',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 40,
    edits: [{ file: ESTABLISHMENT, find: 'learner.counts && !this.#term.isVoter(learner)', replace: 'false' }],
  },
  {
    id: 'reconfig-unheard',
    title: 'a server ignores the configurations in notifications',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 41,
    edits: [{ file: PEER, find: 'this.membership.hear(from, configs)', replace: 'false' }],
  },
  {
    id: 'reconfig-uncalled',
    title: 'a leader does not notify absent members',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 41,
    edits: [{ file: LEADING, find: '    this.#callAbsentMembers();\n', replace: '' }],
  },
  {
    id: 'reconfig-foreign',
    title: 'a server takes its configuration from another ensemble',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 41,
    edits: [{ file: PEER, find: 'if (isForeign(this.state.ensembleId, configs.ensembleId)) return;', replace: '' }],
  },
  {
    id: 'reconfig-founder-is-deaf',
    guardsWrites: true,
    title: 'a wiped member founds an ensemble although a member without a leader calls it',
    origin: 'this code',
    test: { file: 'packages/zab/test/listening.test.ts', name: 'a member without a leader prolongs the wait' },
    edits: [{ file: 'packages/zab/src/founding/listening.ts', find: '    listen(peer);\n', replace: '' }],
  },
  {
    id: 'split-asked-once',
    guardsWrites: true,
    title: 'a static leader asks its absent voters only at the start of its epoch',
    origin: 'this code',
    test: { file: 'packages/zab/test/split-signs.test.ts', name: 'a static leader learns that a voter has left' },
    edits: [
      {
        file: 'packages/zab/src/driver/absent-voters.ts',
        find: 'return this.#askAfter(PAUSE_TICKS, peer, peer.config.voters);',
        replace: 'return this.#askAfter(PAUSE_TICKS, peer, []);',
      },
    ],
  },
  {
    id: 'reconfig-half-of-survivors',
    guardsWrites: true,
    title: 'each of two survivors of an abandon starts alone',
    origin: 'this code',
    test: { file: 'packages/system/test/survivors.test.ts', name: 'a survivor starts without a majority' },
    edits: [{ file: 'packages/system/src/server/store/lone-founder.ts', find: '* 2 > survivors', replace: '* 2 >= survivors' }],
  },
  {
    id: 'reconfig-founder-votes',
    title: 'a wiped member that founds an ensemble alone votes in its former one with the new mark',
    origin: 'this code',
    rule: 59,
    edits: [{ file: PEER, find: '!isOnlyVoter(this) && ', replace: '' }],
  },
  {
    id: 'reconfig-mended-by-old',
    title: 'the old voters vouch for the lost end of a log',
    origin: 'docs/decisions/elections.md#reconfiguration',
    rule: 42,
    edits: [{ file: MENDING, find: 'pending ?? committed ?? membership.initial', replace: 'membership.initial' }],
  },
];
