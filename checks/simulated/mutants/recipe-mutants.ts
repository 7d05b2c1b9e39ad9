/** Section H: recipes. The level of each mutant names the scenario that runs it. */
import type { Mutant } from '../../harness/mutant.ts';

const ACK_QUEUE = 'packages/recipes/src/queues/ack-queue.ts';
const BACKLOG = 'packages/recipes/src/queues/backlog.ts';
const BALLOT = 'packages/recipes/src/decisions/ballot.ts';
const BARRIER = 'packages/recipes/src/barriers/barrier.ts';
const CELL = 'packages/recipes/src/values/cell.ts';
const CONFIG = 'packages/recipes/src/values/versioned-config.ts';
const DELAY_QUEUE = 'packages/recipes/src/queues/delay-queue.ts';
const DELIVERY = 'packages/recipes/src/queues/delivery.ts';
const DOUBLE_BARRIER = 'packages/recipes/src/barriers/double-barrier.ts';
const GROUP_VIEW = 'packages/recipes/src/groups/group-view.ts';
const HOLD = 'packages/recipes/src/locks/hold.ts';
const LATCH = 'packages/recipes/src/elections/leader-latch.ts';
const LEASE = 'packages/recipes/src/locks/lease.ts';
const LINE = 'packages/recipes/src/locks/line.ts';
const LINE_LOCK = 'packages/recipes/src/locks/line-lock.ts';
const LOCK_ENTRIES = 'packages/recipes/src/formats/lock-entries.ts';
const MEMBERSHIP = 'packages/recipes/src/groups/membership.ts';
const MESSAGE_DISCARDING = 'examples/src/messaging/discarding.ts';
const MESSAGE_NOTES = 'examples/src/messaging/notes.ts';
const MESSAGE_PRODUCER = 'examples/src/messaging/producer.ts';
const MESSAGE_PROGRESS = 'examples/src/messaging/progress.ts';
const MESSAGE_TOPICS = 'examples/src/messaging/topics.ts';
const MESSAGE_WORKER = 'examples/src/messaging/partition-worker.ts';
const MULTI_LOCK = 'packages/recipes/src/locks/multi-lock.ts';
const PARTITIONER = 'packages/recipes/src/groups/partitioner.ts';
const PERSISTENT_NODE = 'packages/recipes/src/groups/persistent-node.ts';
const PRIORITY = 'packages/recipes/src/queues/priority-queue.ts';
const RECEIPT = 'packages/recipes/src/parts/receipt.ts';
const SEMAPHORE = 'packages/recipes/src/locks/semaphore.ts';
const SERVICE_VIEW = 'packages/recipes/src/groups/service-view.ts';
const TAKING = 'packages/recipes/src/queues/taking-queue.ts';
const TWO_PHASE = 'packages/recipes/src/decisions/two-phase-commit.ts';
const VOTING = 'packages/recipes/src/decisions/voting.ts';
const ZNODES = 'packages/recipes/src/parts/znodes.ts';

export const RECIPE_MUTANTS: readonly Mutant[] = [
  {
    id: 'lock-unlooked',
    title: 'a waiter takes the lock when its predecessor leaves, without checking for others',
    origin: 'ZooKeeper’s recipe for locks, step 5',
    level: 'recipe lock',
    edits: [
      {
        file: LINE,
        find: '      await untilGone(this.#client, joinPath(this.directory, other.name), options);\n',
        replace: '      await untilGone(this.#client, joinPath(this.directory, other.name), options);\n      return;\n',
      },
    ],
    expects: 'Exclusion',
  },
  {
    id: 'lock-unsafe',
    title: 'a lock is granted after the lease has expired',
    origin: 'this code',
    level: 'recipe lock',
    edits: [
      { file: LINE_LOCK, find: '        await untilLeaseIsGood(this.client, bounds);\n', replace: '        void untilLeaseIsGood;\n' },
    ],
    test: { file: 'packages/recipes/test/lock.test.ts', name: 'is not given while the lease is over' },
    survives: 'rare: the process must pause between the request and the reply that grants the lock',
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
    expects: 'Exclusion',
  },
  {
    id: 'create-unprotected',
    title: 'a create whose reply was lost is retried, and the first znode stays',
    origin: 'ZooKeeper’s recipes: recoverable errors and the GUID',
    level: 'recipe lock',
    edits: [
      {
        file: LINE,
        find: 'this.#client.create(path, data, { mode, protected: true, ...this.#options, ...options });',
        replace: 'persevere(this.#client, () => this.#client.create(path, data, { mode, ...this.#options, ...options }), options);',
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
        file: HOLD,
        find: 'giveUp: () => deleteEphemeral(client, path)',
        replace: 'giveUp: () => client.delete(path).catch(() => void deleteEphemeral)',
      },
    ],
  },
  {
    id: 'place-kept',
    title: 'a waiter that gives up keeps its place in line',
    origin: 'this code',
    level: 'recipe lock',
    edits: [{ file: LINE, find: '      inBackground(this.#client, this.leave(place));\n', replace: '' }],
  },
  {
    id: 'release-another',
    title: 'a release removes the first znode in line instead of its own',
    origin: 'this code',
    level: 'recipe lock',
    edits: [
      {
        file: ZNODES,
        find: 'return deleteIfExists(client, path).catch(',
        replace: `const directory = path.slice(0, path.lastIndexOf('/'));
  return childrenOf(client, directory)
    .then(({ names }) => [...names].sort((a, b) => Number(a.slice(-10)) - Number(b.slice(-10)))[0])
    .then((first) => deleteIfExists(client, first === undefined ? path : [directory, first].join('/')))
    .catch(`,
      },
    ],
  },
  {
    id: 'tried-anyway',
    title: 'trying a lock succeeds while another client holds it',
    origin: 'this code',
    level: 'recipe lock',
    edits: [{ file: LINE_LOCK, find: 'return isFree && !this', replace: 'return (isFree || place !== undefined) && !this' }],
    expects: 'Exclusion',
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
    expects: 'Exclusion',
  },
  {
    id: 'writer-among-readers',
    title: 'a writer does not wait for readers',
    origin: 'ZooKeeper’s recipe for shared locks',
    level: 'recipe read-write-lock',
    edits: [
      {
        file: LOCK_ENTRIES,
        find: "mode === 'exclusive' || other.mode === 'exclusive'",
        replace: "other.mode === 'exclusive' && mode !== undefined",
      },
    ],
    expects: 'Exclusion',
  },
  {
    id: 'one-permit-more',
    title: 'a semaphore gives one permit more than it has',
    origin: 'this code',
    level: 'recipe semaphore',
    edits: [{ file: SEMAPHORE, find: 'watching)).length < this.permits;', replace: 'watching)).length <= this.permits;' }],
    expects: 'Limit',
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
    expects: 'Exclusion',
  },
  {
    id: 'some-of-all',
    title: 'a client that fails to get all locks keeps those that it got',
    origin: 'this code',
    level: 'recipe multi-lock',
    edits: [{ file: MULTI_LOCK, find: '      for (const hold of holds) hold.release().catch(() => {});\n', replace: '' }],
  },
  {
    id: 'locks-as-named',
    title: 'several locks are taken in the order in which they are named',
    origin: 'deadlock',
    level: 'recipe multi-lock',
    edits: [{ file: MULTI_LOCK, find: '.sort((a, b) => (a.path < b.path ? -1 : 1))', replace: '' }],
    expects: 'Progress',
  },
  {
    id: 'second-leads',
    title: 'the second candidate in line also leads',
    origin: 'this code',
    level: 'recipe leader-latch',
    edits: [{ file: LOCK_ENTRIES, find: 'before.findLast(', replace: 'before.slice(0, -1).findLast(' }],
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
    expects: 'NothingLeft',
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
    expects: 'VotesCount',
  },
  {
    id: 'half-is-enough',
    title: 'half of the voters decide',
    origin: 'this code',
    level: 'recipe voting',
    edits: [{ file: VOTING, find: 'if (count * 2 > voters) return', replace: 'if (count * 2 >= voters) return' }],
    expects: 'Majority',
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
    expects: 'Unanimity',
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
    expects: 'AllOrNothing',
  },
  {
    id: 'commit-repeated',
    title: 'a txn is retried after a connection loss, without checking whether it was applied',
    origin: 'lost answers',
    level: 'recipe counter',
    edits: [
      {
        file: RECEIPT,
        find: 'return version === before + 1;',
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
        find: 'return version === before + 1;',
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
        find: "if (error instanceof MultiError && error.code === 'NO_NODE') return false;",
        replace: "if (error instanceof MultiError && error.code === 'NO_NODE') return true;",
      },
    ],
    expects: 'OneTaker',
  },
  {
    id: 'last-first',
    title: 'a queue gives the last item first',
    origin: 'this code',
    level: 'recipe queue',
    edits: [
      {
        file: BACKLOG,
        find: 'items: items.sort((a, b) => a.rank - b.rank || compareSequence(a.number, b.number))',
        replace: 'items: items.sort((a, b) => compareSequence(b.number, a.number))',
      },
    ],
    expects: 'Order',
  },
  {
    id: 'early',
    title: 'an item of a delay queue is ready at once',
    origin: 'this code',
    level: 'recipe queue',
    edits: [
      {
        file: DELAY_QUEUE,
        find: 'Math.max(0, rank - client.clock.wallNow())',
        replace: 'Math.max(0, rank * 0 - client.clock.wallNow() * 0)',
      },
    ],
    test: {
      file: 'packages/recipes/test/queues.test.ts',
      name: 'a delay queue keeps an item until its time has come, and then wakes the client that waits for it',
    },
    survives: 'the scenario does not look at the clock',
  },
  {
    id: 'priority-upside-down',
    title: 'a priority queue gives the greatest number first',
    origin: 'this code',
    level: 'recipe queue',
    edits: [
      {
        file: PRIORITY,
        find: 'await this.backlog.put(data, priority, { signal });',
        replace: 'await this.backlog.put(data, PRIORITY_MAX - priority, { signal });',
      },
    ],
    test: {
      file: 'packages/recipes/test/queues.test.ts',
      name: 'a priority queue gives the lowest priority number first, and equal ones in their order',
    },
    survives: 'the scenario checks no order between several takers',
  },
  {
    id: 'taker-stays',
    title: 'a client that has taken an item keeps its place in line',
    origin: 'this code',
    level: 'recipe queue',
    edits: [{ file: BACKLOG, find: '      inBackground(this.#client, this.#line.leave(place));\n', replace: '      void this.#line;\n' }],
    test: {
      file: 'packages/recipes/test/queues.test.ts',
      name: 'gives an item to the client that has waited longest, and wakes no other',
    },
    survives: 'the others proceed once a session ends, and the last client takes the remaining items without queueing',
  },
  {
    id: 'claim-kept',
    title: 'a released item stays claimed',
    origin: 'this code',
    level: 'recipe ack-queue',
    edits: [{ file: DELIVERY, find: 'await this.#deleteClaim([]);', replace: '' }],
    test: {
      file: 'packages/recipes/test/queues.test.ts',
      name: 'delivers an item again if it was released or its consumer is gone, and counts the deliveries',
    },
    survives: 'the session of the consumer ends eventually, which removes the claim',
  },
  {
    id: 'claimless',
    title: 'a delivery claims nothing',
    origin: 'this code',
    level: 'recipe ack-queue',
    edits: [{ file: ACK_QUEUE, find: 'commit([claim, { op: ', replace: 'commit([{ op: ' }],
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
    id: 'ack-by-half',
    title: 'an acknowledgement removes the claim, and not the item',
    origin: 'this code',
    level: 'recipe ack-queue',
    edits: [{ file: DELIVERY, find: "{ op: 'delete', path: this.id }, ...operations", replace: '...operations' }],
  },
  {
    id: 'version-unminded',
    title: 'an update is written without a version check',
    origin: 'lost updates',
    level: 'recipe counter',
    edits: [{ file: CELL, find: "{ op: 'setData', path: this.path, data, version }", replace: "{ op: 'setData', path: this.path, data }" }],
    expects: 'NoLostUpdate',
  },
  {
    id: 'read-unsynced',
    title: 'a value is read without a sync',
    origin: 'this code',
    level: 'recipe counter',
    edits: [
      {
        file: CELL,
        find: '    await catchUp(this.#client, this.path, options);\n    return this.#readFromServer(options);',
        replace: '    return this.#readFromServer(options);',
      },
    ],
    test: {
      file: 'packages/recipes/test/values.test.ts',
      name: 'is read and followed with everything that was written before the call, also at a server that lags',
    },
    survives: 'the scenario reads the counter only at the end, with a new client',
  },
  {
    id: 'history-whole',
    title: 'old versions of a configuration stay',
    origin: 'this code',
    level: 'recipe config',
    edits: [{ file: CONFIG, find: 'kept <= version - this.#versionsKept', replace: 'kept < version - this.#versionsKept' }],
    expects: 'History',
  },
  {
    id: 'any-version',
    title: 'publishing succeeds although a newer version than the expected one exists',
    origin: 'this code',
    level: 'recipe config',
    edits: [
      {
        file: CONFIG,
        find: 'isNext = after === undefined || after === version;',
        replace: 'isNext = after === undefined || version >= after;',
      },
    ],
    expects: 'NoLostUpdate',
  },
  {
    id: 'follow-unsynced',
    title: 'following a value starts without a sync',
    origin: 'this code',
    level: 'recipe config',
    edits: [{ file: CELL, find: '    await catchUp(this.#client, this.path, bounds);\n', replace: '' }],
    test: {
      file: 'packages/recipes/test/values.test.ts',
      name: 'is read and followed with everything that was written before the call, also at a server that lags',
    },
    survives: 'rare: a client that has seen more elsewhere must start to follow at a server that lags',
  },
  {
    id: 'barrier-unsynced',
    title: 'a client checks a barrier without a sync',
    origin: 'this code',
    level: 'recipe barrier',
    edits: [{ file: BARRIER, find: '      await catchUp(this.#client, this.path, bounds);\n', replace: '' }],
    expects: 'HeldBack',
  },
  {
    id: 'barrier-there',
    title: 'a barrier holds nobody back',
    origin: 'this code',
    level: 'recipe barrier',
    edits: [{ file: BARRIER, find: '      await untilGone(this.#client, this.path, bounds);\n', replace: '' }],
    expects: 'HeldBack',
  },
  {
    id: 'members-unchecked',
    title: 'a round is opened with members that may have gone',
    origin: 'ZooKeeper’s recipe for double barriers',
    level: 'recipe double-barrier',
    edits: [
      { file: DOUBLE_BARRIER, find: "      ...paths.map((path) => ({ op: 'check', path }) as const),\n", replace: '' },
      { file: DOUBLE_BARRIER, find: '    const paths = members.map(({ name }) => joinPath(this.path, name));\n', replace: '' },
    ],
    test: {
      file: 'packages/recipes/test/groups.test.ts',
      name: 'is entered by nobody if a member leaves in the moment in which it is opened',
    },
    survives: 'rare: a member must leave between the listing and the txn that follows it',
  },
  {
    id: 'last-one-alone',
    title: 'only the last member can open a round',
    origin: 'this code',
    level: 'recipe double-barrier',
    edits: [
      { file: DOUBLE_BARRIER, find: 'for (let opens = false; ; opens = true) {', replace: 'for (const opens = false; ; ) {' },
      {
        file: DOUBLE_BARRIER,
        find: '      opens ||= stat.pzxid === place.czxid;\n      if (!opens) return',
        replace: '      if (!opens && stat.pzxid !== place.czxid) return',
      },
    ],
    test: {
      file: 'packages/recipes/test/groups.test.ts',
      name: 'is opened by another member after a while if the last one does not',
    },
    survives: 'rare: a member must leave just as the last one arrives',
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
    expects: 'AllOrNone',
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
    expects: 'LeaveTogether',
  },
  {
    id: 'keeper-dead',
    title: 'nobody ends a round whose keeper has died',
    origin: 'this code',
    level: 'recipe double-barrier',
    edits: [{ file: DOUBLE_BARRIER, find: 'return void (await this.#removeReady(round, []));', replace: 'return;' }],
    expects: 'NothingLeft',
  },
  {
    id: 'member-for-ever',
    title: 'a member outlives its session',
    origin: 'ephemerals left out',
    level: 'recipe group',
    edits: [{ file: MEMBERSHIP, find: 'mode: CreateMode.EPHEMERAL,', replace: 'mode: CreateMode.PERSISTENT,' }],
  },
  {
    id: 'join-unprotected',
    title: 'a join whose reply is lost does not look for its znode',
    origin: 'recoverable errors',
    level: 'recipe group',
    edits: [
      { file: MEMBERSHIP, find: 'protected: true, ...this.#options, signal };', replace: 'protected: false, ...this.#options, signal };' },
    ],
  },
  {
    id: 'left-unseen',
    title: 'a view keeps members that have left',
    origin: 'this code',
    level: 'recipe group',
    edits: [
      { file: GROUP_VIEW, find: 'if (member === undefined) this.#znodes.delete(name);', replace: 'if (member === undefined) continue;' },
    ],
    expects: 'Convergence',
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
        find: '      this.#updateMembers();\n    }',
        replace: '      this.#dirty.clear();\n      this.#updateMembers();\n    }',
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
    expects: 'Convergence',
  },
  {
    id: 'instances-kept',
    title: 'a view of a service keeps instances that have gone',
    origin: 'this code',
    level: 'recipe discovery',
    edits: [
      {
        file: SERVICE_VIEW,
        find: 'this.#entries = new Map(entries.flatMap((entry) => (entry === undefined ? [] : [[entry.id, entry]])));',
        replace: 'for (const entry of entries) if (entry !== undefined) this.#entries.set(entry.id, entry);',
      },
    ],
    expects: 'Gone',
  },
  {
    id: 'update-unseen',
    title: 'a view ignores updates to an instance',
    origin: 'this code',
    level: 'recipe discovery',
    edits: [
      { file: SERVICE_VIEW, find: 'if (known?.changed === changed) return known;', replace: 'if (known?.joined === joined) return known;' },
    ],
    expects: 'Fresh',
  },
  {
    id: 'calls-uncounted',
    title: 'calls under way are not counted',
    origin: 'this code',
    level: 'recipe discovery',
    edits: [{ file: SERVICE_VIEW, find: '      entry.underWay++;\n', replace: '      entry.underWay = 0;\n' }],
    expects: 'Spread',
  },
  {
    id: 'share-unlocked',
    title: 'a member works on a partition without locking it',
    origin: 'shares that differ while members come and go',
    level: 'recipe partitioner',
    edits: [
      {
        file: PARTITIONER,
        find: '() => lock.acquire({ signal })',
        replace: '() => this.#membership.join(`${this.#options.id} ${partition}${lock.path.slice(0, 0)}`)',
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
        file: PARTITIONER,
        find: 'if (!mine.has(partition)) claim.abort(',
        replace: 'if (!mine.has(partition) && stop.signal.aborted) claim.abort(',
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
        file: PARTITIONER,
        find: '      await this.#options.work(owned);\n',
        replace: '      void Promise.resolve(this.#options.work(owned)).catch(() => {});\n',
      },
    ],
    expects: 'HandOver',
  },
  {
    id: 'partition-by-id',
    title: 'messages of a key go to several partitions',
    origin: 'this code',
    level: 'recipe messaging',
    edits: [{ file: MESSAGE_PRODUCER, find: 'hashText(message.key)', replace: 'hashText(message.id)' }],
    expects: 'Order',
  },
  {
    id: 'noted-early',
    title: 'a message is recorded as handled before the handler runs',
    origin: 'at most once',
    level: 'recipe messaging',
    edits: [
      {
        file: MESSAGE_WORKER,
        find: '      await handle(options, notes, stored, signal);\n      notes.handled(stored.position);\n',
        replace: '      notes.handled(stored.position);\n      await handle(options, notes, stored, signal);\n',
      },
    ],
    expects: 'NothingLost',
  },
  {
    id: 'begun-with-nothing',
    title: 'each change of owner counts as a try of the next message, which may not exist yet',
    origin: 'an earlier version of this code',
    level: 'recipe messaging',
    edits: [
      {
        file: MESSAGE_PROGRESS,
        find: '    await own.save(progress);\n',
        replace: '    await own.save({ ...progress, begun: progress.begun + 1 });\n',
      },
    ],
    test: {
      file: 'checks/repository/messaging/partition-worker.test.ts',
      name: 'owners that die while idle do not count as tries of the next message',
    },
    expects: 'TriesCounted',
  },
  {
    id: 'failure-taken-back',
    title: 'a delayed save of progress erases the failures recorded since',
    origin: 'an earlier version of this code',
    level: 'recipe messaging',
    edits: [
      {
        file: MESSAGE_NOTES,
        find: '      this.#timer = undefined;\n',
        replace: '      this.#timer = undefined;\n      this.#begun = 0;\n',
      },
    ],
    test: {
      file: 'checks/repository/messaging/partition-worker.test.ts',
      name: 'a recorded failure survives a later save of earlier progress',
    },
    expects: 'TriesCounted',
  },
  {
    id: 'end-unnoted',
    title: 'an owner gives up a partition without saving its progress',
    origin: 'this code',
    level: 'recipe messaging',
    edits: [{ file: MESSAGE_NOTES, find: '    await this.#write().catch(() => {});\n', replace: '' }],
    expects: 'HandledOnce',
  },
  {
    id: 'discarded-by-one',
    title: 'messages are discarded as soon as one group has handled them',
    origin: 'this code',
    level: 'recipe messaging',
    edits: [{ file: MESSAGE_DISCARDING, find: 'Math.min(...positions)', replace: 'Math.max(...positions)' }],
  },
  {
    id: 'settings-once',
    title: 'changes to the settings of a topic are ignored',
    origin: 'this code',
    level: 'recipe messaging',
    edits: [{ file: MESSAGE_TOPICS, find: '      this.#settings = parse(next.value.data);\n', replace: '      parse(next.value.data);\n' }],
    expects: 'Paused',
  },
];
