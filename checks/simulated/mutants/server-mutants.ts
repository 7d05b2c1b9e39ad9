/** Sections C and D: sessions, the tree, snapshots, watches and the semantics of requests. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

const CLIENT_FRONT = 'packages/server/src/connections/client-front.ts';
const REPLY_QUEUE = 'packages/server/src/connections/reply-queue.ts';
const CLIENT_PORT = 'packages/server/src/connections/client-port.ts';
const CLIENTS = 'packages/server/src/connections/clients.ts';
const DATABASE = 'packages/server/src/state/database.ts';
const TXN_APPLIER = 'packages/tree/src/txn-applier.ts';
const HANDSHAKES = 'packages/server/src/connections/handshakes.ts';
const LEADERSHIP = 'packages/server/src/leader/leadership.ts';
const MEMBER = 'packages/server/src/member.ts';
const PATH_WATCHERS = 'packages/session/src/path-watchers.ts';
const PENDING_CHANGES = 'packages/server/src/leader/pending-changes.ts';
const PREPARE = 'packages/server/src/leader/prepare.ts';
const READS = 'packages/server/src/requests/reads.ts';
const SESSION_TRACKER = 'packages/session/src/session-tracker.ts';
const SYNCS = 'packages/server/src/requests/syncs.ts';
const WATCH_EVENTS = 'packages/server/src/state/watch-events.ts';
const WATCH_TABLE = 'packages/session/src/watch-table.ts';
const ZNODE_STORE = 'packages/tree/src/znode-store.ts';

/**
 * Disables the digest check, which would stop every server at the first txn whose effect differs
 * from the leader's prediction.
 */
const DIGEST_NOT_COMPARED: Edit = {
  file: DATABASE,
  find: '    const isSame = agree(expected, digest);\n',
  replace: '    const isSame = expected.version !== -1;\n',
};

export const SERVER_MUTANTS: readonly Mutant[] = [
  // Sessions
  {
    id: 'ZK-1208',
    title: 'a session that is closing may still write',
    origin: 'ZOOKEEPER-1208, 1496, 3471',
    level: 'server',
    edits: [
      {
        file: SESSION_TRACKER,
        find: 'return session?.closing === false ? session : undefined;',
        replace: 'return session;',
      },
    ],
    expects: 'SessionLifetime',
  },
  {
    id: 'ZK-710',
    title: 'a server that no longer holds a session may write for it',
    origin: 'ZOOKEEPER-710, 484, 907, 2886',
    level: 'server',
    edits: [
      {
        file: LEADERSHIP,
        find: "      this.#options.tell(from, { type: 'moved', session, stamp: owner.stamp });\n      return;\n",
        replace: '',
      },
    ],
    expects: 'SessionExclusivity',
  },
  {
    id: 'no-full-time',
    title: 'a new leader does not give sessions a full timeout',
    origin: 'this code',
    level: 'server',
    edits: [
      {
        file: LEADERSHIP,
        find: 'this.#tracker.open(session, timeoutMs, nowMs);',
        replace: 'this.#tracker.open(session, timeoutMs / 4, nowMs);',
      },
    ],
    expects: 'NoEarlyExpiry',
  },
  {
    id: 'touch-lost',
    title: 'the leader ignores the session touches that learners report',
    origin: 'expiry against touch; class LearnerSessionTracker',
    level: 'server',
    edits: [{ file: MEMBER, find: 'if (touches !== undefined) this.#leadership?.touch(touches);', replace: 'void touches;' }],
    expects: 'NoEarlyExpiry',
  },
  {
    id: 'own-stall-charged',
    title: 'a leader counts its own pause against the timeouts of its sessions',
    origin: 'this code',
    level: 'server',
    edits: [
      {
        file: SESSION_TRACKER,
        find: 'gapMs <= TICKS_OF_A_STALL * this.tickMs',
        replace: 'gapMs >= 0',
      },
    ],
    expects: 'NoEarlyExpiry',
  },
  {
    id: 'expiry-rounds-down',
    title: 'the time at which a session expires is rounded down',
    origin: 'class ExpiryQueue',
    level: 'server',
    edits: [
      {
        file: SESSION_TRACKER,
        find: 'return (Math.floor((nowMs + timeoutMs) / this.tickMs) + 1) * this.tickMs;',
        replace: 'return Math.floor((nowMs + timeoutMs) / this.tickMs) * this.tickMs;',
      },
    ],
    expects: 'NoEarlyExpiry',
  },
  {
    id: 'ZK-2926',
    title: 'a client is given its session before that is committed',
    origin: 'ZOOKEEPER-2926',
    level: 'server',
    edits: [
      {
        file: HANDSHAKES,
        find: '    leader.forward({ session, cxid: NO_CXID, authIds: [], request: { type: OpCode.createSession, timeOut } });\n',
        replace:
          '    leader.forward({ session, cxid: NO_CXID, authIds: [], request: { type: OpCode.createSession, timeOut } });\n    this.#finish(this.#bySession.get(session) as Attempt);\n',
      },
    ],
    expects: 'SessionLifetime',
  },
  {
    id: 'expired-by-word',
    title: 'a server reports an expiry on the leader’s word, before closeSession is committed',
    origin: 'ZOOKEEPER-1675',
    level: 'server',
    edits: [
      {
        file: HANDSHAKES,
        find: '    attempt.lives = lives;\n',
        replace: '    if (!lives) return attempt.port.refuse();\n',
      },
    ],
    expects: 'ExpiredOnlyWhenClosed',
  },
  {
    id: 'renewed-by-word',
    title: 'a server resumes a session on the leader’s word, without a sync',
    origin: 'this code; class Learner.validateSession',
    level: 'server',
    edits: [
      {
        file: HANDSHAKES,
        find: '    this.#options.syncs.add(() => this.#onSynced(attempt));\n',
        replace: `    if (lives) {
      attempt.stage = 'APPLYING';
      this.#applying++;
      this.#finishIfApplied(attempt);
    } else this.#options.syncs.add(() => this.#onSynced(attempt));
`,
      },
    ],
    test: {
      file: 'packages/server/test/ensemble.test.ts',
      name: 'resume a session from the leader only while a quorum follows the leader',
    },
    survives: 'rare: a client whose last write is in doubt must return to its old server, whose leader has been replaced',
  },
  {
    id: 'renewed-unapplied',
    title: 'a session resumes before its new server has applied the txns proposed with the renewal',
    origin: 'this code; found by the simulator',
    level: 'server',
    edits: [
      {
        file: HANDSHAKES,
        find: "attempt.stage !== 'APPLYING' || attempt.zxid > database.lastZxid) return;",
        replace: "attempt.stage !== 'APPLYING') return;",
      },
    ],
    expects: 'SessionExclusivity',
    test: {
      file: 'packages/server/test/ensemble.test.ts',
      name: 'resume a session at the leader only after the writes of the same turn are applied',
    },
    survives: 'rare: a write and the renewal of its session must reach the leader in the same turn',
  },
  {
    id: 'last-zxid-seen',
    title: 'a server accepts a client that has seen a later zxid',
    origin: 'class ZooKeeperServer.processConnectRequest',
    level: 'server',
    edits: [{ file: HANDSHAKES, find: 'connect.lastZxidSeen > host.database.lastZxid', replace: 'false' }],
    expects: 'SingleSystemImage',
    test: {
      file: 'packages/server/test/last-zxid-seen.test.ts',
      name: 'a session of the ensemble resumed by a client that has seen one more',
    },
    survives:
      'a handshake waits for a sync or its own txn, so the server has caught up; the exception is a local session of a client that has read at a server without a leader',
  },
  {
    id: 'lost-writes-kept',
    title: 'a connection stays open although its writes were lost with the leader',
    origin: 'this code; ZOOKEEPER-3598',
    level: 'server',
    edits: [
      {
        file: CLIENT_FRONT,
        find: 'if ((this.#leaderLost && session.forwarded.length > 0) || this.#hasEnded(session)) session.port.close();',
        replace: 'if (this.#hasEnded(session)) session.port.close();',
      },
    ],
    test: { file: 'packages/server/test/ensemble.test.ts', name: 'a write of unknown outcome ends its connection' },
    survives: 'rare: the leader must fail while a write is in flight, and the fate of that connection must matter',
  },
  // Snapshots and replay
  {
    id: 'ZK-3144',
    title: 'a snapshot does not hold the sessions',
    origin: 'ZOOKEEPER-3144',
    level: 'server',
    edits: [
      {
        file: DATABASE,
        find: 'new Database(tree, SessionTable.deserialize(sessions), {',
        replace: 'new Database(tree, undefined, {',
      },
    ],
  },
  {
    id: 'ZK-3145',
    title: 'pzxid is not updated when a child is deleted',
    origin: 'ZOOKEEPER-3145, 3249',
    level: 'server',
    edits: [
      {
        file: TXN_APPLIER,
        find: '    this.store.remove(node);\n    rows.setLong(parent, Long.pzxid, zxid);\n',
        replace: '    this.store.remove(node);\n    void rows, zxid, parent;\n',
      },
      DIGEST_NOT_COMPARED,
    ],
    expects: 'SequentialRead',
  },
  {
    id: 'digest-pzxid',
    title: 'pzxid is not updated when closeSession deletes an ephemeral',
    origin: 'ZOOKEEPER-3145, 3249',
    level: 'server',
    edits: [
      {
        file: TXN_APPLIER,
        find: 'this.remove(path, zxid, onChange);\n    }\n    return { err: 0 };\n',
        replace: 'this.remove(path, 0 as Zxid, onChange);\n    }\n    return { err: 0 };\n',
      },
    ],
    expects: 'Invariant',
  },
  {
    id: 'digest-time',
    title: 'a server applies a txn with its own time instead of the leader’s',
    origin: 'this code; ZOOKEEPER-3114',
    level: 'server',
    edits: [
      {
        file: MEMBER,
        find: 'this.watches.begin(zxid, txn);\n    const result = this.#database.apply(header,',
        replace:
          'this.watches.begin(zxid, txn);\n    const result = this.#database.apply({ ...header, time: this.#options.clock.wallNow() },',
      },
    ],
    expects: 'Invariant',
  },
  {
    id: 'ZK-4837',
    title: 'the end of a session leaves one of its ephemerals',
    origin: 'ZOOKEEPER-4837, 2355',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  const paths = changes.ephemeralsOf(session);\n',
        replace: '  const paths = changes.ephemeralsOf(session).slice(1);\n',
      },
      {
        file: TXN_APPLIER,
        find: "    assert(paths.length === (owned?.size ?? 0), 'a closed session names each of its ephemerals once');\n",
        replace: '    void owned;\n',
      },
    ],
    expects: 'TreeModel',
  },
  {
    id: 'ephemerals-applied-only',
    title: 'closeSession misses ephemerals that are proposed but not applied',
    origin: 'ZOOKEEPER-1496, 2355',
    level: 'server',
    edits: [
      {
        file: PENDING_CHANGES,
        find: '    for (const path of this.#created.get(session) ?? []) paths.add(path);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'restored-watches',
    title: 'connections, and their watches, are kept when the whole state is replaced',
    origin: 'this code',
    level: 'server',
    edits: [
      {
        file: MEMBER,
        find: 'this.watches.reset(this.#database.tree);\n      this.front.onRestored();\n',
        replace: 'this.watches.reset(this.#database.tree);\n',
      },
    ],
    test: { file: 'packages/server/test/ensemble.test.ts', name: 'close the links of a server that has to take a snapshot' },
    survives: 'rare: a server must receive a snapshot while it has connections whose watches should fire',
  },
  // Preparing requests
  {
    id: 'prepare-applied-only',
    title: 'the validation of a request ignores changes that are proposed but not applied',
    origin: 'class PrepRequestProcessor, outstandingChanges',
    level: 'server',
    edits: [
      {
        file: PENDING_CHANGES,
        find: '    if (pending !== undefined) return pending.exists ? pending : undefined;\n',
        replace: '    void pending;\n',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'no-rollback',
    title: 'a multi that fails leaves its changes pending',
    origin: 'ZOOKEEPER-1624',
    level: 'server',
    edits: [{ file: PREPARE, find: '      changes.rollback();\n', replace: '      changes.commit();\n' }, DIGEST_NOT_COMPARED],
    expects: 'RequestModel',
  },
  {
    id: 'ZK-2052',
    title: 'the rollback of a multi leaves the parent’s count wrong',
    origin: 'ZOOKEEPER-2052, 1624',
    level: 'server',
    edits: [
      {
        file: PENDING_CHANGES,
        find: 'for (let i = this.#undo.length - 1; i >= 0; i--) {',
        replace: 'for (let i = 0; i < this.#undo.length; i++) {',
      },
      DIGEST_NOT_COMPARED,
    ],
    expects: 'RequestModel',
  },
  {
    id: 'multi-goes-on',
    title: 'a multi with a failing operation applies the other operations',
    origin: 'atomic multi',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: "    if (typeof outcome === 'number') {\n      changes.rollback();",
        replace:
          "    if (typeof outcome === 'number' && txns.length > 0 && i === ops.length - 1) break;\n    if (typeof outcome === 'number') {\n      changes.rollback();",
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'sequence-by-count',
    title: 'a sequential znode is numbered by the child count instead of cversion',
    origin: 'ZOOKEEPER-3249: duplicate sequential names',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: 'sequenceSuffix(parent.cversion) : request.path;',
        replace: 'sequenceSuffix(parent.childCount) : request.path;',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'version-ignored',
    title: 'setData ignores the expected version',
    origin: 'ZooKeeper’s API',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: 'usage, quotas)) return ErrorCode.QUOTA_EXCEEDED;\n  if (!isExpected(version, node.version)) return ErrorCode.BAD_VERSION;\n',
        replace: 'usage, quotas)) return ErrorCode.QUOTA_EXCEEDED;\n  void version;\n',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'not-empty-ignored',
    title: 'a znode with children may be deleted',
    origin: 'ZooKeeper’s API',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  if (node.childCount > 0) return ErrorCode.NOT_EMPTY;\n  recordDeletion(changes, node, zxid);\n  return { type: OpCode.delete, path };\n',
        replace: '  recordDeletion(changes, node, zxid);\n  return { type: OpCode.delete, path };\n',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'children-of-ephemerals',
    title: 'an ephemeral may have children',
    origin: 'ZooKeeper’s API',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  if (changes.sessionOf(parent.ephemeralOwner) !== NO_OWNER) return ErrorCode.NO_CHILDREN_FOR_EPHEMERALS;\n',
        replace: '',
      },
      {
        file: TXN_APPLIER,
        find: "    assert(this.tree.ephemeralOwner(parent) === NO_SESSION, 'an ephemeral has no children');\n",
        replace: '',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'wrong-refusal',
    title: 'deleting a child does not lower the parent’s count, so valid requests fail',
    origin: 'ZOOKEEPER-2052',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  above.childCount--;\n',
        replace: '',
      },
    ],
    expects: 'RequestModel',
  },
  // Order
  {
    id: 'ZK-1505',
    title: 'a read overtakes an earlier write of its own session',
    origin: 'ZOOKEEPER-1505, class CommitProcessor',
    level: 'server',
    edits: [
      {
        file: REPLY_QUEUE,
        find: 'if (this.#pending.length === 0 && !pending.waiting) {',
        replace: 'if (!pending.waiting) {',
      },
    ],
    expects: 'FifoClientOrder',
  },
  {
    id: 'sync-local',
    title: 'a sync is answered by the server itself',
    origin: 'ZOOKEEPER-1675',
    level: 'server',
    edits: [{ file: CLIENT_PORT, find: '    this.#host.sync(pending);\n', replace: '    this.synced(pending);\n' }],
    expects: 'SyncFreshness',
  },
  {
    id: 'behind-sync',
    title: 'a write after a sync does not wait for it',
    origin: 'this code',
    level: 'server',
    edits: [{ file: REPLY_QUEUE, find: '    this.#unansweredSyncs++;\n', replace: '' }],
  },
  {
    id: 'sync-joins-late',
    title: 'a sync shares a round that began before it arrived',
    origin: 'etcd’s ReadIndex',
    level: 'server',
    edits: [
      {
        file: SYNCS,
        find: '    if (this.#gathered.push(waiter) === 1)',
        replace: `    const begun = this.#begun.get(this.#nextTag - 1);
    if (begun !== undefined) this.#begun.set(this.#nextTag - 1, [...begun, waiter]);
    else if (this.#gathered.push(waiter) === 1)`,
      },
    ],
    expects: 'SyncFreshness',
  },
  {
    id: 'reply-zxid',
    title: 'the reply to a write carries the previous zxid',
    origin: 'class FinalRequestProcessor',
    level: 'server',
    edits: [
      {
        file: REPLY_QUEUE,
        find: '    this.#reply(pending, zxid, err, response);\n',
        replace: '    this.#reply(pending, (zxid - 1) as Zxid, err, response);\n',
      },
    ],
  },
  // Watches
  {
    id: 'event-after-reply',
    title: 'an event is sent after the reply to the write that fires it',
    origin: 'ZooKeeper’s API',
    level: 'server',
    edits: [
      {
        file: MEMBER,
        find: '    const result = this.#database.apply(header, txn, this.watches.onChange, fromApache);\n    this.#database.checkDigest(digest, fromApache);\n    this.#leadership?.onApplied(header, txn);\n    this.front.onApplied(header, txn, result);\n',
        replace: `    const changes: (() => void)[] = [];
    const result = this.#database.apply(header, txn, (change, path) => changes.push(() => this.watches.onChange(change, path)));
    this.#database.checkDigest(digest);
    this.#leadership?.onApplied(header, txn);
    this.front.onApplied(header, txn, result);
    for (const change of changes) change();\n`,
      },
    ],
    expects: 'WatchOrder',
  },
  {
    id: 'set-watches-tells-too-much',
    title: 'setWatches reports a change that the client has seen',
    origin: 'class DataTree.setWatches: >= for >',
    level: 'server',
    edits: [{ file: WATCH_EVENTS, find: 'if (since !== undefined && zxid <= since)', replace: 'if (since !== undefined && zxid < since)' }],
    expects: 'WatchNoPhantom',
    test: { file: 'packages/server/test/client-port.test.ts', name: 'are restored after a reconnection and report missed changes' },
    survives: 'rare: the last zxid that a client has seen must be a change to a znode that it watches',
  },
  {
    id: 'set-watches-tells-nothing',
    title: 'setWatches restores every watch but reports no missed change',
    origin: 'class DataTree.setWatches',
    level: 'server',
    edits: [{ file: WATCH_EVENTS, find: 'if (since !== undefined && zxid <= since)', replace: 'if (since !== undefined)' }],
    expects: 'WatchExactlyOnce',
  },
  {
    id: 'child-watch-czxid',
    title: 'setWatches compares mzxid instead of pzxid for a child watch',
    origin: 'ZOOKEEPER-3145: missed watch',
    level: 'server',
    edits: [
      {
        file: WATCH_EVENTS,
        find: 'EventType.nodeChildrenChanged, tree.stat(node).pzxid, relativeZxid',
        replace: 'EventType.nodeChildrenChanged, tree.stat(node).mzxid, relativeZxid',
      },
    ],
    expects: 'WatchExactlyOnce',
  },
  {
    id: 'deleted-twice',
    title: 'a client with a data watch and a child watch gets two events for one deletion',
    origin: 'class DataTree.deleteNode',
    level: 'server',
    edits: [
      {
        file: WATCH_TABLE,
        find: "    if (change === 'deleted') this.takeChild(watchers, path);\n",
        replace:
          "    if (change === 'deleted') {\n      const again: W[] = [];\n      this.takeChild(again, path);\n      if (again.length > 0) firings.push({ type: EventType.nodeDeleted, path, watchers: again });\n    }\n",
      },
    ],
    expects: 'WatchNoPhantom',
  },
  {
    id: 'watch-stays',
    title: 'a watch that has fired stays',
    origin: 'class WatchManager: one-shot watches',
    level: 'server',
    edits: [
      {
        file: PATH_WATCHERS,
        find: '    const watchers = this.watchers.take(path);\n    for',
        replace: '    const watchers = this.watchers.at(path);\n    if (path.length > 0) return watchers;\n    for',
      },
    ],
    expects: 'WatchNoPhantom',
  },
  {
    id: 'exist-watch-lost',
    title: 'exists sets no watch if the znode is missing',
    origin: 'ZooKeeper’s API',
    level: 'server',
    edits: [
      {
        file: READS,
        find: "    if (watch && type === OpCode.exists) watches.add('exist', path, port);\n    return refused",
        replace: '    return refused',
      },
    ],
    expects: 'WatchOrder',
  },
  {
    id: 'ZK-1382',
    title: 'the watches of a connection that is gone stay',
    origin: 'ZOOKEEPER-1382',
    level: 'server',
    edits: [{ file: CLIENT_FRONT, find: '    this.#options.watches.removeAll(port);\n', replace: '' }],
    expects: 'WatchLeak',
  },
  {
    id: 'persistent-watch-goes',
    title: 'a persistent watch is removed when it fires',
    origin: 'class WatchManager: WatcherMode.PERSISTENT',
    level: 'server',
    edits: [
      {
        file: PATH_WATCHERS,
        find: '    return this.watchers.at(path);\n  }\n',
        replace: '    return this.take(path);\n  }\n',
      },
    ],
    expects: 'WatchOrder',
  },
  {
    id: 'ZK-4475',
    title: 'a recursive watch gets nodeChildrenChanged events',
    origin: 'ZOOKEEPER-4475',
    level: 'server',
    edits: [
      {
        file: WATCH_TABLE,
        find: '    gather(watchers, this.child.take(path));\n',
        replace: '    gather(watchers, this.child.take(path));\n    gather(watchers, this.recursive.at(path));\n',
      },
    ],
    expects: 'WatchNoPhantom',
  },
  {
    id: 'ZK-4466',
    title: 'a persistent watch replaces the other watches on its path',
    origin: 'ZOOKEEPER-4466',
    level: 'server',
    edits: [
      {
        file: WATCH_TABLE,
        find: '    this.tableOf(kind).add(path, watcher);\n',
        replace:
          "    if (kind === 'persistent') for (const table of [this.data, this.child, this.recursive]) table.remove(path, watcher);\n    this.tableOf(kind).add(path, watcher);\n",
      },
    ],
    expects: 'WatchNoPhantom',
  },
  {
    id: 'told-of-each-watch',
    title: 'a client gets one event per watch instead of one per change',
    origin: 'class WatchManager: one event for each watcher',
    level: 'server',
    edits: [{ file: WATCH_TABLE, find: 'if (told?.has(watcher) !== true) watchers.push', replace: 'watchers.push' }],
    expects: 'WatchNoPhantom',
  },
  {
    id: 'recursive-not-set-again',
    title: 'setWatches2 does not set recursive watches again',
    origin: 'class DataTree.setWatches',
    level: 'server',
    edits: [
      {
        file: WATCH_EVENTS,
        find: "    for (const path of request.persistentRecursiveWatches) this.#watches.add('recursive', path, port);\n",
        replace: '',
      },
    ],
    expects: 'WatchOrder',
  },
  {
    id: 'removed-watch-stays',
    title: 'removeWatches answers and does nothing',
    origin: 'class DataTree.removeWatch',
    level: 'server',
    edits: [{ file: READS, find: ': watches.remove(kind, path, port)', replace: ': watches.has(kind, path, port)' }],
    expects: 'WatchNoPhantom',
  },
  {
    id: 'acl-shared',
    title: 'a shared ACL is freed while a znode still uses it',
    origin: 'ZOOKEEPER-4846, 3306',
    level: 'server',
    edits: [
      {
        file: ZNODE_STORE,
        find: '    const number = this.acls.acquire(acl);\n    this.acls.release(this.rows.int(node, Int.acl));\n',
        replace:
          '    const number = this.acls.acquire(acl);\n    this.acls.release(this.rows.int(node, Int.acl));\n    this.acls.release(number);\n',
      },
    ],
  },
  {
    id: 'touched-at-opening-only',
    title: 'a server reports only the first touch of a session to the leader',
    origin: 'class LearnerSessionTracker',
    level: 'server',
    edits: [{ file: CLIENTS, find: '    for (const session of touched) session.touched = false;\n', replace: '' }],
    expects: 'NoEarlyExpiry',
  },
];
