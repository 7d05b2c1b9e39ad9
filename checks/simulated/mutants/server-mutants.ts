/** Sessions, the tree, snapshots, watches and the semantics of requests. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

const CLIENT_FRONT = 'packages/server/src/connections/client-front.ts';
const REPLY_QUEUE = 'packages/server/src/connections/reply-queue.ts';
const CLIENT_PORT = 'packages/server/src/connections/client-port.ts';
const DATABASE = 'packages/server/src/state/database.ts';
const TXN_APPLIER = 'packages/tree/src/txn-applier.ts';
const HANDSHAKES = 'packages/server/src/connections/handshakes.ts';
const LEADERSHIP = 'packages/server/src/leader/leadership.ts';
const MEMBER = 'packages/server/src/member.ts';
const PENDING_CHANGES = 'packages/server/src/leader/pending-changes.ts';
const PREPARE = 'packages/server/src/leader/prepare.ts';
const SESSION_TRACKER = 'packages/session/src/session-tracker.ts';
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
  },
  {
    id: 'ZK-710',
    title: 'a server that no longer holds a session may write for it',
    origin: 'ZOOKEEPER-710, 484, 907, 2886',
    test: {
      file: 'packages/server/test/leadership.test.ts',
      name: 'requests of a session are accepted only from the first server that uses it',
    },
    edits: [
      {
        file: LEADERSHIP,
        find: "      this.#options.tell(from, { type: 'moved', session, stamp: owner.stamp });\n      return;\n",
        replace: '',
      },
    ],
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
  },
  {
    id: 'ZK-2926',
    title: 'a client is given its session before that is committed',
    origin: 'ZOOKEEPER-2926',
    test: { file: 'packages/server/test/client-port.test.ts', name: 'the handshake picks another session id if the first is in use' },
    edits: [
      {
        file: HANDSHAKES,
        find: '    leader.forward({ session, cxid: NO_CXID, authIds: [], request: { type: OpCode.createSession, timeOut } });\n',
        replace:
          '    leader.forward({ session, cxid: NO_CXID, authIds: [], request: { type: OpCode.createSession, timeOut } });\n    this.#finish(this.#bySession.get(session) as Attempt);\n',
      },
    ],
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
  },
  {
    id: 'lost-writes-kept',
    title: 'a connection stays open although its writes were lost with the leader',
    origin: 'this code; ZOOKEEPER-3598',
    edits: [
      {
        file: CLIENT_FRONT,
        find: 'if ((this.#leaderLost && session.forwarded.length > 0) || this.#hasEnded(session)) session.port.close();',
        replace: 'if (this.#hasEnded(session)) session.port.close();',
      },
    ],
    test: { file: 'packages/server/test/ensemble.test.ts', name: 'a write of unknown outcome ends its connection' },
  },
  // Snapshots and replay
  {
    id: 'ZK-3144',
    title: 'a snapshot does not hold the sessions',
    origin: 'ZOOKEEPER-3144',
    test: { file: 'packages/server/test/database.test.ts', name: 'a session of server 255 owns its ephemerals after a snapshot' },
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
    test: {
      file: 'packages/tree/test/tree-against-model.test.ts',
      name: 'a tree with the default layout matches the model through random txns',
    },
    edits: [
      {
        file: TXN_APPLIER,
        find: '    this.store.remove(node, path);\n    rows.setLong(parent, Long.pzxid, zxid);\n',
        replace: '    this.store.remove(node, path);\n    void rows, zxid, parent;\n',
      },
      DIGEST_NOT_COMPARED,
    ],
  },
  {
    id: 'digest-pzxid',
    title: 'pzxid is not updated when closeSession deletes an ephemeral',
    origin: 'ZOOKEEPER-3145, 3249',
    level: 'server',
    edits: [
      {
        file: TXN_APPLIER,
        find: 'this.remove(node, path, zxid, onChange);\n    }\n    return { err: 0 };\n',
        replace: 'this.remove(node, path, 0 as Zxid, onChange);\n    }\n    return { err: 0 };\n',
      },
    ],
  },
  {
    id: 'digest-time',
    title: 'a server applies a txn with its own time instead of the leader’s',
    origin: 'this code; ZOOKEEPER-3114',
    test: {
      file: 'packages/server/test/ensemble.test.ts',
      name: 'three servers keep the newer of two claims to a session after a change of leader',
    },
    edits: [
      {
        file: MEMBER,
        find: 'this.watches.begin(zxid, txn);\n    const result = this.#database.apply(header,',
        replace:
          'this.watches.begin(zxid, txn);\n    const result = this.#database.apply({ ...header, time: this.#options.clock.wallNow() },',
      },
    ],
  },
  {
    id: 'ZK-4837',
    title: 'the end of a session leaves one of its ephemerals',
    origin: 'ZOOKEEPER-4837, 2355',
    test: {
      file: 'packages/server/test/prepare.test.ts',
      name: 'a pending change counts when a session closes: proposed ephemerals are deleted',
    },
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
  },
  {
    id: 'ephemerals-applied-only',
    title: 'closeSession misses ephemerals that are proposed but not applied',
    origin: 'ZOOKEEPER-1496, 2355',
    test: {
      file: 'packages/server/test/prepare.test.ts',
      name: 'a pending change counts when a session closes: proposed ephemerals are deleted',
    },
    edits: [
      {
        file: PENDING_CHANGES,
        find: '    for (const path of this.#created.get(session) ?? []) paths.add(path);\n',
        replace: '',
      },
    ],
  },
  // Preparing requests
  {
    id: 'no-rollback',
    title: 'a multi that fails leaves its changes pending',
    origin: 'ZOOKEEPER-1624',
    test: { file: 'packages/server/test/prepare.test.ts', name: 'a pending change is rolled back with a failed multi' },
    edits: [{ file: PREPARE, find: '      changes.rollback();\n', replace: '      changes.commit();\n' }, DIGEST_NOT_COMPARED],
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
  },
  {
    id: 'sequence-by-count',
    title: 'a sequential znode is numbered by the child count instead of cversion',
    origin: 'ZOOKEEPER-3249: duplicate sequential names',
    test: { file: 'packages/server/test/prepare.test.ts', name: 'sequential names start at 0 below the root' },
    edits: [
      {
        file: PREPARE,
        find: 'sequenceSuffix(parent.cversion) : request.path;',
        replace: 'sequenceSuffix(parent.childCount) : request.path;',
      },
    ],
  },
  {
    id: 'wrong-refusal',
    title: 'deleting a child does not lower the parent’s count, so valid requests fail',
    origin: 'ZOOKEEPER-2052',
    test: { file: 'packages/server/test/prepare.test.ts', name: 'a pending change is visible to the next request' },
    edits: [
      {
        file: PREPARE,
        find: '  above.childCount--;\n',
        replace: '',
      },
    ],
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
  },
  {
    id: 'sync-local',
    title: 'a sync is answered by the server itself',
    origin: 'ZOOKEEPER-1675',
    level: 'server',
    edits: [{ file: CLIENT_PORT, find: '    this.#host.sync(pending);\n', replace: '    this.synced(pending);\n' }],
  },
  // Watches
  {
    id: 'child-watch-czxid',
    title: 'setWatches compares mzxid instead of pzxid for a child watch',
    origin: 'ZOOKEEPER-3145: missed watch',
    test: { file: 'packages/server/test/client-port.test.ts', name: 'watches are restored after a reconnection and report missed changes' },
    edits: [
      {
        file: WATCH_EVENTS,
        find: 'EventType.nodeChildrenChanged, tree.stat(node).pzxid, relativeZxid',
        replace: 'EventType.nodeChildrenChanged, tree.stat(node).mzxid, relativeZxid',
      },
    ],
  },
  {
    id: 'ZK-1382',
    title: 'the watches of a connection that is gone stay',
    origin: 'ZOOKEEPER-1382',
    level: 'server',
    edits: [{ file: CLIENT_FRONT, find: '    this.#options.watches.removeAll(port);\n', replace: '' }],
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
  },
  {
    id: 'ZK-4466',
    title: 'a persistent watch replaces the other watches on its path',
    origin: 'ZOOKEEPER-4466',
    test: { file: 'packages/session/test/watch-table.test.ts', name: 'a table fires what the model fires' },
    edits: [
      {
        file: WATCH_TABLE,
        find: '    this.tableOf(kind).add(path, watcher);\n',
        replace:
          "    if (kind === 'persistent') for (const table of [this.data, this.child, this.recursive]) table.remove(path, watcher);\n    this.tableOf(kind).add(path, watcher);\n",
      },
    ],
  },
  {
    id: 'acl-shared',
    title: 'a shared ACL is freed while a znode still uses it',
    origin: 'ZOOKEEPER-4846, 3306',
    test: {
      file: 'packages/tree/test/tree-against-model.test.ts',
      name: 'a tree with the default layout matches the model through random txns',
    },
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
    id: 'damaged-backup-unasked',
    guardsWrites: true,
    title: 'a backup of a damaged store lacks the writes after the damage, although nobody has asked for that',
    origin: 'docs/operating/recovery.md',
    test: { file: 'checks/repository/commands/advice.test.ts', name: 'the only surviving store is damaged' },
    edits: [{ file: 'packages/cli/src/backup.ts', find: "values['before-damage'] !== true", replace: "values['before-damage'] === false" }],
  },
];
