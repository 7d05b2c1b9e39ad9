/** Sections C and D, continued: authentication, permissions, containers and TTLs. */
import type { Mutant } from '../../harness/mutant.ts';

const ACL = 'packages/server/src/access/acl.ts';
const REPLY_QUEUE = 'packages/server/src/connections/reply-queue.ts';
const CREDENTIALS = 'packages/server/src/connections/credentials.ts';
const CLIENT_PORT = 'packages/server/src/connections/client-port.ts';
const CONTAINER_SWEEP = 'packages/server/src/leader/container-sweep.ts';
const HANDSHAKES = 'packages/server/src/connections/handshakes.ts';
const LEADERSHIP = 'packages/server/src/leader/leadership.ts';
const CLIENT_FRONT = 'packages/server/src/connections/client-front.ts';
const MULTI_RESULTS = 'packages/tree/src/multi-results.ts';
const PREPARE = 'packages/server/src/leader/prepare.ts';
const READS = 'packages/server/src/requests/reads.ts';
const SELF_READS = 'packages/server/src/requests/self-reads.ts';
const WATCH_EVENTS = 'packages/server/src/state/watch-events.ts';

export const ACCESS_MUTANTS: readonly Mutant[] = [
  // Sessions and their passwords
  {
    id: 'password-unchecked',
    title: 'a client resumes a session without its password',
    origin: 'this code',
    level: 'server',
    edits: [
      {
        file: HANDSHAKES,
        find: '    if (!passwordMatches(connect.sessionId, connect.passwd)) return port.refuse();\n',
        replace: '    void passwordMatches;\n',
      },
    ],
    expects: 'Password',
  },
  {
    id: 'password-disturbs',
    title: 'a handshake with a wrong password closes the connection of the session',
    origin: 'this code',
    level: 'server',
    edits: [
      {
        file: HANDSHAKES,
        find: '    if (!passwordMatches(connect.sessionId, connect.passwd)) return port.refuse();\n    this.#bySession.get(connect.sessionId)?.port.close();\n    clients.disconnect(connect.sessionId);\n',
        replace:
          '    this.#bySession.get(connect.sessionId)?.port.close();\n    clients.disconnect(connect.sessionId);\n    if (!passwordMatches(connect.sessionId, connect.passwd)) return port.refuse();\n',
      },
    ],
    expects: 'Undisturbed',
  },
  {
    id: 'taken-session-kept',
    title: 'a server keeps the old connection when a session reconnects to it',
    origin: 'class ZooKeeperServer.reopenSession',
    level: 'server',
    edits: [{ file: HANDSHAKES, find: '    clients.disconnect(connect.sessionId);\n', replace: '' }],
  },
  {
    id: 'move-without-txn',
    title: 'a session moves without a txn, so only the leader and the old server learn of it',
    origin: 'found in this code by the simulator; ZOOKEEPER-710',
    level: 'server',
    edits: [
      {
        file: LEADERSHIP,
        find: '      if (earlier?.sid !== from) this.#propose(session, NO_CXID, errorTxn(ErrorCode.OK));\n',
        replace: '',
      },
    ],
    expects: 'SessionExclusivity',
    test: {
      file: 'packages/server/test/ensemble.test.ts',
      name: 'close a busy connection whose session has moved, even if the leader that moved it is gone',
    },
  },
  {
    id: 'moved-untold',
    title: 'a server is not told that a session of its clients has moved',
    origin: 'ZOOKEEPER-710',
    level: 'server',
    edits: [
      {
        file: LEADERSHIP,
        find: "      if (earlier !== undefined && earlier.sid !== from) this.#options.tell(earlier.sid, { type: 'moved', session, stamp });\n",
        replace: '',
      },
    ],
    test: {
      file: 'packages/server/test/leadership.test.ts',
      name: 'are accepted only from the first server that uses it, until it moves',
    },
    survives: 'the txn of the move closes the connection as well, a little later',
  },
  {
    id: 'touch-revives',
    title: 'a message from its client revives a session that is expiring',
    origin: 'the race between expiry and touch',
    level: 'server',
    edits: [
      {
        file: 'packages/session/src/session-tracker.ts',
        find: '    if (session === undefined || session.closing) return false;\n    this.move(session, nowMs);\n    return true;\n',
        replace:
          '    if (session === undefined) return false;\n    if (session.closing) {\n      session.closing = false;\n      this.enter(id, session.expiresAt);\n    }\n    this.move(session, nowMs);\n    return true;\n',
      },
    ],
    test: {
      file: 'packages/session/test/session-tracker.test.ts',
      name: 'a tracker expires what the model says, never early and at most a tick late',
    },
    survives: 'rare: the client must send a request between the proposal of closeSession and its delivery',
  },
  {
    id: 'reply-xid',
    title: 'a reply carries the xid of the previous request',
    origin: 'this code',
    level: 'server',
    edits: [
      {
        file: REPLY_QUEUE,
        find: "{ kind: 'reply', xid, zxid,",
        replace: "{ kind: 'reply', xid: xid > 1 ? xid - 1 : xid, zxid,",
      },
    ],
    expects: 'FifoClientOrder',
  },
  {
    id: 'dropped-request',
    title: 'a request over the limit is dropped, and its connection stays open',
    origin: 'class RequestThrottler',
    level: 'server',
    edits: [
      {
        file: 'packages/server/src/connections/held-messages.ts',
        find: 'if (this.#heldBytes + bytes > HELD_BYTES_MAX) return false;',
        replace: 'if (this.#heldBytes > 100) return true;',
      },
    ],
    expects: 'FifoClientOrder',
  },
  {
    id: 'ZK-4026',
    title: 'create2 within a multi is answered as create',
    origin: 'ZOOKEEPER-4026',
    level: 'server',
    edits: [
      { file: MULTI_RESULTS, find: 'return { type: OpCode.create2, path, stat };', replace: 'return { type: OpCode.create, path };' },
    ],
    expects: 'WriteResult',
  },
  {
    id: 'multi-stat-old',
    title: 'setData within a multi returns a Stat with the old version',
    origin: 'ZOOKEEPER-4026',
    level: 'server',
    edits: [
      {
        file: MULTI_RESULTS,
        find: 'return { type: OpCode.setData, stat };',
        replace: 'return { type: OpCode.setData, stat: { ...stat, version: stat.version - 1 } };',
      },
    ],
    expects: 'WriteResult',
  },
  // Permissions
  {
    id: 'CVE-2024-23944',
    title: 'a watcher is told of a znode that it may not read',
    origin: 'CVE-2024-23944',
    level: 'server',
    edits: [
      {
        file: WATCH_EVENTS,
        find: 'if (permits(decisive, Permission.READ, watcher.authIds)) watcher.sendEvent',
        replace: 'if (permits(decisive, Permission.READ, watcher.authIds) || decisive.length > 0) watcher.sendEvent',
      },
    ],
    expects: 'WatchAcl',
  },
  {
    id: 'CVE-2024-23944-child',
    title: 'child events are filtered by the ACL of the child instead of the parent',
    origin: 'CVE-2024-23944',
    level: 'server',
    edits: [
      { file: WATCH_EVENTS, find: 'const decisive = eventPath === path ? acl : this.#aclOf(eventPath);', replace: 'const decisive = acl;' },
    ],
  },
  {
    id: 'CVE-2024-23944-set-watches',
    title: 'setWatches sends an event for a znode that the client may not read',
    origin: 'CVE-2024-23944, class DataTree.setWatches',
    level: 'server',
    edits: [
      {
        file: WATCH_EVENTS,
        find: 'else if (permits(this.#aclOf(path) ?? NO_ENTRIES, Permission.READ, port.authIds)) port.sendEvent',
        replace: 'else if (permits(NO_ENTRIES, Permission.READ, port.authIds)) port.sendEvent',
      },
    ],
    expects: 'WatchNoPhantom',
  },
  {
    id: 'event-needs-admin',
    title: 'an event requires ADMIN instead of READ',
    origin: 'this code: which permission an event asks for',
    level: 'server',
    edits: [
      {
        file: WATCH_EVENTS,
        find: 'if (permits(decisive, Permission.READ, watcher.authIds)) watcher.sendEvent',
        replace: 'if (permits(decisive, Permission.ADMIN, watcher.authIds)) watcher.sendEvent',
      },
    ],
    expects: 'WatchAcl',
  },
  {
    id: 'CVE-2019-0201',
    title: 'getACL shows digests to any client that may read',
    origin: 'CVE-2019-0201',
    level: 'server',
    edits: [
      {
        file: READS,
        find: 'permits(acl, Permission.ADMIN, authIds) ? acl : maskDigests(acl)',
        replace: 'acl.length > 0 ? acl : maskDigests(acl)',
      },
    ],
    expects: 'SequentialRead',
  },
  {
    id: 'CVE-2019-0201-open',
    title: 'getACL checks no permission',
    origin: 'CVE-2019-0201',
    level: 'server',
    edits: [
      {
        file: READS,
        find: '  if (!permits(acl, Permission.READ | Permission.ADMIN, authIds)) return refused(ErrorCode.NO_AUTH);\n',
        replace: '',
      },
    ],
    expects: 'SequentialRead',
  },
  {
    id: 'ZK-2590',
    title: 'exists checks no permission',
    origin: 'ZOOKEEPER-2590',
    level: 'server',
    edits: [
      {
        file: READS,
        find: '  if (!permits(tree.acl(node), Permission.READ, authIds)) return refused(ErrorCode.NO_AUTH);\n  const stat',
        replace:
          '  if (type !== OpCode.exists && !permits(tree.acl(node), Permission.READ, authIds)) return refused(ErrorCode.NO_AUTH);\n  const stat',
      },
    ],
    expects: 'SequentialRead',
  },
  {
    id: 'count-open',
    title: 'getAllChildrenNumber checks no permission',
    origin: 'class FinalRequestProcessor',
    level: 'server',
    edits: [
      {
        file: READS,
        find: '  if (!permits(tree.acl(node), Permission.READ, authIds)) return refused(ErrorCode.NO_AUTH);\n  return { err: ErrorCode.OK, response: { type, totalNumber',
        replace: '  void authIds;\n  return { err: ErrorCode.OK, response: { type, totalNumber',
      },
    ],
    expects: 'SequentialRead',
  },
  {
    id: 'create-in-child',
    title: 'create does not check the ACL of the parent',
    origin: 'class PrepRequestProcessor',
    level: 'server',
    edits: [{ file: PREPARE, find: '  if (!permits(parent.acl, Permission.CREATE, authIds)) return ErrorCode.NO_AUTH;\n', replace: '' }],
    expects: 'RequestModel',
  },
  {
    id: 'delete-by-own-acl',
    title: 'delete checks the ACL of the znode instead of its parent',
    origin: 'class PrepRequestProcessor',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  if (!permits(parent.acl, Permission.DELETE, authIds)) return ErrorCode.NO_AUTH;\n  const node = changes.find(path);\n',
        replace:
          '  const node = changes.find(path);\n  if (node !== undefined && !permits(node.acl, Permission.DELETE, authIds)) return ErrorCode.NO_AUTH;\n',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'check-unread',
    title: 'check within a multi reveals the version of a znode that the client may not read',
    origin: 'class PrepRequestProcessor',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  if (!permits(node.acl, Permission.READ, authIds)) return ErrorCode.NO_AUTH;\n',
        replace: '  void authIds;\n',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'acl-by-writer',
    title: 'WRITE permission is enough to change an ACL',
    origin: 'class PrepRequestProcessor',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: 'permits(node.acl, Permission.ADMIN, authIds)',
        replace: 'permits(node.acl, Permission.ADMIN | Permission.WRITE, authIds)',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'acl-as-applied',
    title: 'permission checks ignore ACL changes that are proposed but not applied',
    origin: 'ZOOKEEPER-1624',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  after.acl = acl;\n  after.aversion',
        replace: '  after.aversion',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'auth-unresolved',
    title: 'the scheme auth expands to only the first identity of the creator',
    origin: 'PrepRequestProcessor.fixupACL',
    level: 'server',
    edits: [
      {
        file: ACL,
        find: '        resolved.push({ perms: entry.perms, id: own });\n',
        replace: '        resolved.push({ perms: entry.perms, id: own });\n        break;\n',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'auth-when-answered',
    title: 'addauth also applies to earlier requests that are still queued',
    origin: 'this code',
    level: 'server',
    edits: [
      {
        file: CLIENT_FRONT,
        find: 'answerLocally(tree, watches, pending, request)',
        replace: 'answerLocally(tree, watches, { ...pending, authIds: pending.port.authIds }, request)',
      },
    ],
    test: { file: 'packages/server/test/client-port.test.ts', name: 'does not apply to earlier requests that are still waiting' },
  },
  {
    id: 'auth-forgotten',
    title: 'addauth replaces the earlier identities of the connection',
    origin: 'class ServerCnxn.addAuthInfo',
    level: 'server',
    edits: [
      {
        file: CREDENTIALS,
        find: '    else this.#setIds(ids);\n',
        replace: '    else this.#setIds(ids.slice(-1));\n',
      },
    ],
  },
  {
    id: 'failed-proof-goes-on',
    title: 'a connection stays open after authentication fails',
    origin: 'class ZooKeeperServer.processPacket',
    level: 'server',
    edits: [
      {
        file: CLIENT_PORT,
        find: 'else this.#replyAndClose(xid, ErrorCode.AUTH_FAILED);',
        replace: 'else this.#enqueue(this.#pendingError(xid, ErrorCode.OK));',
      },
    ],
    expects: 'AuthRequest',
  },
  {
    id: 'who-am-i-leaks',
    title: 'whoAmI shows digests',
    origin: 'AuthUtil.getClientInfos',
    level: 'server',
    edits: [{ file: SELF_READS, find: "  if (scheme === 'digest') return { scheme, id: userOf(id) };\n", replace: '  void userOf;\n' }],
    expects: 'SequentialRead',
  },
  // Containers and TTLs
  {
    id: 'container-young',
    title: 'a container is deleted before it has had a child',
    origin: 'class ContainerManager',
    level: 'server',
    edits: [{ file: CONTAINER_SWEEP, find: 'tree.cversion(node) > 0) return true;', replace: 'tree.cversion(node) >= 0) return true;' }],
    expects: 'TreeModel',
  },
  {
    id: 'container-stays',
    title: 'a container stays for ever',
    origin: 'class ContainerManager',
    level: 'server',
    edits: [
      { file: CONTAINER_SWEEP, find: 'tree.cversion(node) > 0) return true;', replace: 'tree.cversion(node) > 1_000_000) return true;' },
    ],
    expects: 'Sweep',
  },
  {
    id: 'container-pending',
    title: 'the sweep ignores children of a container that are proposed but not applied',
    origin: 'class ContainerManager; ZOOKEEPER-2464',
    level: 'server',
    edits: [
      { file: LEADERSHIP, find: '    if (this.#changes.isPending(path) || !isOver(', replace: '    if (!isOver(' },
      {
        file: PREPARE,
        find: '  if (node.childCount > 0) return ErrorCode.NOT_EMPTY;\n  if (!isContainerOrTtl',
        replace: '  if (!isContainerOrTtl',
      },
    ],
    test: { file: 'packages/server/test/container-sweep.test.ts', name: 'stay while a change to them is pending' },
    survives: 'rare: the sweep must fall into the few milliseconds in which the creation of a child is in flight',
  },
  {
    id: 'ttl-from-creation',
    title: 'a TTL counts from the creation instead of the last change',
    origin: 'class ContainerManager: mtime',
    level: 'server',
    edits: [
      { file: CONTAINER_SWEEP, find: 'wallMs - tree.stat(node).mtime > ageMsMax;', replace: 'wallMs - tree.stat(node).ctime > ageMsMax;' },
    ],
    expects: 'TreeModel',
  },
  {
    id: 'ttl-kept',
    title: 'the sweep does not check a TTL again just before it deletes the znode',
    origin: 'this code: finding and deleting are two steps',
    level: 'server',
    edits: [
      {
        file: LEADERSHIP,
        find: '    if (this.#changes.isPending(path) || !isOver(this.#options.database.tree, path, wallMs, this.#options)) return;\n',
        replace: '    void wallMs, isOver;\n',
      },
    ],
    test: {
      file: 'packages/server/test/container-sweep.test.ts',
      name: 'stay if recreated before their turn, and use none of the rate limit while in use',
    },
    survives: 'no run has enough znodes to delay a deletion after the sweep has found it',
  },
];
