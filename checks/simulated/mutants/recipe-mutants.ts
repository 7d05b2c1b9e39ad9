/** Recipes. The level of each mutant names the scenario that runs it. */
import type { Mutant } from '../../harness/mutant.ts';

const ACK_QUEUE = 'packages/recipes/src/queues/ack-queue.ts';
const BALLOT = 'packages/recipes/src/decisions/ballot.ts';
const BARRIER = 'packages/recipes/src/barriers/barrier.ts';
const CELL = 'packages/recipes/src/values/cell.ts';
const DOUBLE_BARRIER = 'packages/recipes/src/barriers/double-barrier.ts';
const GROUP_VIEW = 'packages/recipes/src/groups/group-view.ts';
const HOLD = 'packages/recipes/src/locks/hold.ts';
const LATCH = 'packages/recipes/src/elections/leader-latch.ts';
const LEASE = 'packages/recipes/src/locks/lease.ts';
const LINE = 'packages/recipes/src/locks/line.ts';
const LOCK_ENTRIES = 'packages/recipes/src/formats/lock-entries.ts';
const MEMBERSHIP = 'packages/recipes/src/groups/membership.ts';
const MESSAGE_PRODUCER = 'examples/src/messaging/producer.ts';
const MULTI_LOCK = 'packages/recipes/src/locks/multi-lock.ts';
const PARTICIPATION = 'packages/recipes/src/groups/participation.ts';
const PARTITION_CLAIM = 'packages/recipes/src/groups/partition-claim.ts';
const PERSISTENT_NODE = 'packages/recipes/src/groups/persistent-node.ts';
const RECEIPT = 'packages/recipes/src/parts/receipt.ts';
const SEMAPHORE = 'packages/recipes/src/locks/semaphore.ts';
const SERVICE_VIEW = 'packages/recipes/src/groups/service-view.ts';
const TAKING = 'packages/recipes/src/queues/taking-queue.ts';
const TWO_PHASE = 'packages/recipes/src/decisions/two-phase-commit.ts';
const VOTING = 'packages/recipes/src/decisions/voting.ts';
const WAITERS = 'packages/recipes/src/locks/waiters.ts';

export const RECIPE_MUTANTS: readonly Mutant[] = [
  {
    id: 'lock-unlooked',
    title: 'a waiter takes the lock when its predecessor leaves, without checking for others',
    origin: 'ZooKeeper’s recipe for locks, step 5',
    level: 'recipe lock',
    edits: [
      {
        file: LINE,
        find: 'ahead = await waiters.lookAfter(other, place, options);',
        replace: 'ahead = { ...(await waiters.lookAfter(other, place, options)), members: [] };',
      },
    ],
  },
  {
    id: 'hold-for-ever',
    title: 'a hold counts as safe until it is released, even if the session is lost',
    origin: 'Curator without a ConnectionStateListener',
    level: 'recipe lock',
    edits: [
      {
        file: HOLD,
        find: 'deriveSignal(...safe)',
        replace: 'deriveSignal()',
      },
    ],
  },
  {
    id: 'create-unprotected',
    title: 'a create whose reply was lost is retried, and the first znode stays',
    origin: 'ZooKeeper’s recipes: recoverable errors and the GUID',
    level: 'recipe lock',
    edits: [
      {
        file: LINE,
        find: 'this.#client.create(path, data, { mode, protected: true, ...this.#options, ...options })',
        replace: 'persevere(this.#client, () => this.#client.create(path, data, { mode, ...this.#options, ...options }), options)',
      },
    ],
  },
  {
    id: 'release-once',
    title: 'a release is not retried after a connection loss',
    origin: 'this code',
    level: 'recipe lock',
    edits: [
      {
        file: WAITERS,
        find: 'deleteEphemeral(this.#client, place.path)',
        replace: 'this.#client.delete(place.path).catch(() => void deleteEphemeral)',
      },
    ],
  },
  {
    id: 'reader-by-a-reader',
    title: 'a reader checks only its immediate predecessor',
    origin: 'ZooKeeper’s recipe for shared locks',
    level: 'recipe read-write-lock',
    edits: [
      {
        file: LOCK_ENTRIES,
        find: 'before.findLast(',
        replace: 'before.slice(-1).findLast(',
      },
    ],
  },
  {
    id: 'one-permit-more',
    title: 'a semaphore gives one permit more than it has',
    origin: 'this code',
    level: 'recipe semaphore',
    edits: [{ file: SEMAPHORE, find: 'watching)) < this.permits;', replace: 'watching)) <= this.permits;' }],
  },
  {
    id: 'gate-kept',
    title: 'the holder of a permit keeps others from requesting one',
    origin: 'this code',
    level: 'recipe semaphore',
    edits: [{ file: SEMAPHORE, find: '      gate.release().catch(() => {});\n', replace: '      void gate;\n' }],
  },
  {
    id: 'lease-for-ever',
    title: 'an expired lease is released without notifying its holder',
    origin: 'this code',
    level: 'recipe lease',
    edits: [
      { file: LEASE, find: '[signal, timeOver.signal]', replace: '[]' },
      { file: LEASE, find: '#timeOver = timeOver;', replace: '#timeOver = { signal, abort: () => void inner.release().catch(() => {}) };' },
      { file: LEASE, find: '    this.release().catch(() => {});\n', replace: '' },
    ],
  },
  {
    id: 'some-of-all',
    title: 'a client that fails to get all locks keeps those that it got',
    origin: 'this code',
    level: 'recipe multi-lock',
    edits: [{ file: MULTI_LOCK, find: '      for (const hold of holds) hold.release().catch(() => {});\n', replace: '' }],
  },
  {
    id: 'latch-stays',
    title: 'a latch that is closed keeps its place',
    origin: 'this code',
    level: 'recipe leader-latch',
    edits: [
      {
        file: LATCH,
        find: 'await untilAborted(term.signal, signal);',
        replace: 'await untilAborted(term.signal, signal);\n      signal.throwIfAborted();',
      },
    ],
  },
  {
    id: 'kept-once',
    title: 'a deleted znode is not created again',
    origin: 'this code',
    level: 'recipe persistent-node',
    edits: [
      {
        file: PERSISTENT_NODE,
        find: '        await this.#untilLost(client, { signal });\n        this.#setOwner(undefined);',
        replace: '        await this.#untilLost(client, { signal });\n        await new Promise(() => {});',
      },
    ],
  },
  {
    id: 'left-by-a-quick-end',
    title: 'a znode stays if its PersistentNode is closed while the create is in flight',
    origin: 'CURATOR-297',
    level: 'recipe persistent-node',
    edits: [
      {
        file: PERSISTENT_NODE,
        find: '      this.#setOwner(undefined);\n      if (signal.aborted) await',
        replace:
          '      const owner = this.#owner;\n      this.#setOwner(undefined);\n      if (signal.aborted && owner !== undefined) await',
      },
    ],
  },
  {
    id: 'votes-overwritten',
    title: 'votes are written without a version check',
    origin: 'lost updates',
    level: 'recipe voting',
    edits: [
      {
        file: BALLOT,
        find: 'data: JSON.stringify(tally), version };',
        replace: 'data: JSON.stringify(tally), version: version * 0 - 1 };',
      },
    ],
  },
  {
    id: 'half-is-enough',
    title: 'half of the voters decide',
    origin: 'this code',
    level: 'recipe voting',
    edits: [{ file: VOTING, find: 'if (count * 2 > voters) return', replace: 'if (count * 2 >= voters) return' }],
  },
  {
    id: 'voted-after-all',
    title: 'a vote is accepted after the decision',
    origin: 'this code',
    level: 'recipe voting',
    edits: [
      {
        file: BALLOT,
        find: 'if (decision !== undefined) throw new RecipeError',
        replace: 'if (decision !== undefined && voter === undefined) throw new RecipeError',
      },
    ],
  },
  {
    id: 'commit-by-most',
    title: 'a transaction commits before the last participant has voted',
    origin: 'this code',
    level: 'recipe two-phase-commit',
    edits: [{ file: TWO_PHASE, find: 'return votes.length === participants ?', replace: 'return votes.length >= participants - 1 ?' }],
  },
  {
    id: 'each-for-itself',
    title: 'a participant that times out aborts without recording the decision',
    origin: 'presumed abort without a record',
    level: 'recipe two-phase-commit',
    edits: [
      {
        file: BALLOT,
        find: '      await this.#decideNow({ signal });\n',
        replace:
          "      if (closeAfterMs !== undefined) return { voters: [], votes: [], decision: { choice: 'ABORT', atDeadline: true } };\n      await this.#decideNow({ signal });\n",
      },
    ],
  },
  {
    id: 'commit-repeated',
    title: 'a txn is retried after a connection loss, without checking whether it was applied',
    origin: 'lost answers',
    level: 'recipe counter',
    edits: [
      {
        file: RECEIPT,
        find: 'return version === once;',
        replace: 'return false;',
      },
    ],
  },
  {
    id: 'receipt-once',
    title: 'a txn is not retried after a connection loss',
    origin: 'lost answers',
    level: 'recipe queue',
    edits: [
      {
        file: RECEIPT,
        find: 'return version === once;',
        replace: 'return true;',
      },
    ],
  },
  {
    id: 'taken-unremoved',
    title: 'every client that has read an item gets it',
    origin: 'this code',
    level: 'recipe queue',
    edits: [
      {
        file: TAKING,
        find: "if (isMultiError(error) && error.code === 'NO_NODE') return false;",
        replace: "if (isMultiError(error) && error.code === 'NO_NODE') return true;",
      },
    ],
  },
  {
    id: 'claim-for-ever',
    title: 'a claim outlives its consumer',
    origin: 'ephemerals left out',
    level: 'recipe ack-queue',
    edits: [
      {
        file: ACK_QUEUE,
        find: "{ op: 'create', path: claim, mode: CreateMode.EPHEMERAL, ...this.#options }",
        replace: "{ op: 'create', path: claim, mode: CreateMode.PERSISTENT, ...this.#options }",
      },
    ],
  },
  {
    id: 'version-unminded',
    title: 'an update is written without a version check',
    origin: 'lost updates',
    level: 'recipe counter',
    edits: [
      {
        file: CELL,
        find: "{ op: 'setData', path: this.path, data, version: version | 0 }",
        replace: "{ op: 'setData', path: this.path, data }",
      },
    ],
  },
  {
    id: 'barrier-unsynced',
    title: 'a client checks a barrier without a sync',
    origin: 'this code',
    level: 'recipe barrier',
    edits: [{ file: BARRIER, find: '      await catchUp(this.#client, this.path, bounds);\n', replace: '' }],
  },
  {
    id: 'barrier-there',
    title: 'a barrier holds nobody back',
    origin: 'this code',
    level: 'recipe barrier',
    edits: [{ file: BARRIER, find: '      await untilGone(this.#client, this.path, bounds);\n', replace: '' }],
  },
  {
    id: 'withdrawn-anyway',
    title: 'a member that times out withdraws, although its round has been opened',
    origin: 'ZooKeeper’s recipe for double barriers',
    level: 'recipe double-barrier',
    edits: [
      {
        file: DOUBLE_BARRIER,
        find: 'if (round !== undefined && this.#belongsTo(round, place)) return round;\n      const refusal',
        replace: 'void round;\n      const refusal',
      },
    ],
  },
  {
    id: 'keeper-first',
    title: 'the keeper of a round does not wait for the others',
    origin: 'this code',
    level: 'recipe double-barrier',
    edits: [
      {
        file: DOUBLE_BARRIER,
        find: '      if (last === undefined) break;',
        replace: '      if (last === undefined || round.version > 0) break;',
      },
    ],
  },
  {
    id: 'keeper-dead',
    title: 'nobody ends a round whose keeper has died',
    origin: 'this code',
    level: 'recipe double-barrier',
    edits: [{ file: DOUBLE_BARRIER, find: 'return void (await this.#removeReady(round, []));', replace: 'return;' }],
  },
  {
    id: 'member-for-ever',
    title: 'a member outlives its session',
    origin: 'ephemerals left out',
    level: 'recipe group',
    edits: [{ file: MEMBERSHIP, find: 'mode: CreateMode.EPHEMERAL,', replace: 'mode: CreateMode.PERSISTENT,' }],
  },
  {
    id: 'left-unseen',
    title: 'a view keeps members that have left',
    origin: 'this code',
    level: 'recipe group',
    edits: [{ file: GROUP_VIEW, find: 'znodes.delete(name);', replace: '' }],
  },
  {
    id: 'missed-unread',
    title: 'a view does not reload after it has missed events',
    origin: 'this code',
    level: 'recipe group',
    edits: [{ file: GROUP_VIEW, find: 'if (path === this.path) this.#allDirty = true;', replace: 'if (path === this.path) return;' }],
  },
  {
    id: 'dirty-once',
    title: 'a view misses a change that arrives while it is reading',
    origin: 'this code',
    level: 'recipe group',
    edits: [
      {
        file: GROUP_VIEW,
        find: 'while (this.#allDirty || this.#dirty.size > 0) {',
        replace: 'if (this.#allDirty || this.#dirty.size > 0) {',
      },
      {
        file: GROUP_VIEW,
        find: 'this.#updateMembers([...new Set(',
        replace: 'this.#dirty.clear();\n      this.#updateMembers([...new Set(',
      },
    ],
  },
  {
    id: 'flag-cleared-late',
    title: 'a view starts no read for an event that comes a promise turn after its last read',
    origin: 'an earlier version of this code',
    level: 'recipe group',
    edits: [
      {
        file: GROUP_VIEW,
        find: '    this.#isReading = false;\n',
        replace: '    await Promise.resolve();\n    this.#isReading = false;\n',
      },
    ],
  },
  {
    id: 'instances-kept',
    title: 'a view of a service keeps instances that have gone',
    origin: 'this code',
    level: 'recipe discovery',
    edits: [
      {
        file: SERVICE_VIEW,
        find: 'for (const [index, id] of ids.entries()) this.#entries.set(id, entries[index]);',
        replace: 'for (const entry of entries) if (entry !== undefined) this.#entries.set(entry.id, entry);',
      },
    ],
  },
  {
    id: 'update-unseen',
    title: 'a view ignores updates to an instance',
    origin: 'this code',
    level: 'recipe discovery',
    edits: [
      { file: SERVICE_VIEW, find: 'if (known?.changed === changed) return known;', replace: 'if (known?.joined === joined) return known;' },
    ],
  },
  {
    id: 'share-unlocked',
    title: 'a member works on a partition without locking it',
    origin: 'shares that differ while members come and go',
    level: 'recipe partitioner',
    edits: [
      {
        file: PARTITION_CLAIM,
        find: 'new Lock(client, list.pathOf(this.partition),',
        replace: 'new Lock(client, `${list.pathOf(this.partition)} ${client.sessionId}`,',
      },
    ],
  },
  {
    id: 'claim-unended',
    title: 'a member keeps a partition that has been reassigned',
    origin: 'this code',
    level: 'recipe partitioner',
    edits: [
      {
        file: PARTICIPATION,
        find: 'if (!share.has(claim.partition)) yield',
        replace: 'if (this.#stop.signal.aborted) yield',
      },
    ],
  },
  {
    id: 'work-unawaited',
    title: 'a partition is handed over while its work goes on',
    origin: 'this code',
    level: 'recipe partitioner',
    edits: [
      {
        file: PARTITION_CLAIM,
        find: '      await work(owned);\n',
        replace: '      void Promise.resolve(work(owned)).catch(() => {});\n',
      },
    ],
  },
  {
    id: 'lists-ignored',
    title: 'a partition is given to a member that does not know it',
    origin: 'a deployment that adds partitions',
    level: 'recipe partitioner-lists',
    edits: [
      {
        file: 'packages/recipes/src/groups/partition-shares.ts',
        find: 'list === undefined ? known : new Set(list)',
        replace: 'known',
      },
    ],
  },
  {
    id: 'partition-by-id',
    title: 'messages of a key go to several partitions',
    origin: 'this code',
    level: 'recipe messaging',
    edits: [{ file: MESSAGE_PRODUCER, find: 'hashText(message.key)', replace: 'hashText(message.id)' }],
  },
];
