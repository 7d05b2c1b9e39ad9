/** Authentication, permissions, containers and TTLs. */
import type { Mutant } from '../../harness/mutant.ts';

const HANDSHAKES = 'packages/server/src/connections/handshakes.ts';
const LEADERSHIP = 'packages/server/src/leader/leadership.ts';
const MULTI_RESULTS = 'packages/tree/src/multi-results.ts';
const PREPARE = 'packages/server/src/leader/prepare.ts';
const READS = 'packages/server/src/requests/reads.ts';
const WATCH_EVENTS = 'packages/server/src/state/watch-events.ts';

export const ACCESS_MUTANTS: readonly Mutant[] = [
  // Sessions and their passwords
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
  },
  {
    id: 'move-without-txn',
    title: 'a session moves without a txn, so only the leader and the old server learn of it',
    origin: 'found in this code by the simulator; ZOOKEEPER-710',
    edits: [
      {
        file: LEADERSHIP,
        find: '      if (earlier?.sid !== from) this.#propose(session, NO_CXID, errorTxn(ErrorCode.OK));\n',
        replace: '',
      },
    ],
    test: {
      file: 'packages/server/test/ensemble.test.ts',
      name: 'close a busy connection whose session has moved, even if the leader that moved it is gone',
    },
  },
  {
    id: 'moved-untold',
    title: 'a server is not told that a session of its clients has moved',
    origin: 'ZOOKEEPER-710',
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
  },
  {
    id: 'ZK-4026',
    title: 'create2 within a multi is answered as create',
    origin: 'ZOOKEEPER-4026',
    level: 'server',
    edits: [
      { file: MULTI_RESULTS, find: 'return { type: OpCode.create2, path, stat };', replace: 'return { type: OpCode.create, path };' },
    ],
  },
  {
    id: 'multi-stat-old',
    title: 'setData within a multi returns a Stat with the old version',
    origin: 'ZOOKEEPER-4026',
    test: {
      file: 'packages/tree/test/tree-against-model.test.ts',
      name: 'a tree with the default layout matches the model through random txns',
    },
    edits: [
      {
        file: MULTI_RESULTS,
        find: 'return { type: OpCode.setData, stat };',
        replace: 'return { type: OpCode.setData, stat: { ...stat, version: stat.version - 1 } };',
      },
    ],
  },
  // Permissions
  {
    id: 'CVE-2024-23944',
    title: 'a watcher is told of a znode that it may not read',
    origin: 'CVE-2024-23944',
    test: {
      file: 'packages/server/test/persistent-watches.test.ts',
      name: 'a watch of addWatch does not report a znode that may not be read',
    },
    edits: [
      {
        file: WATCH_EVENTS,
        find: 'if (permits(decisive, Permission.READ, watcher.authIds)) watcher.sendEvent',
        replace: 'if (permits(decisive, Permission.READ, watcher.authIds) || decisive.length > 0) watcher.sendEvent',
      },
    ],
  },
  {
    id: 'CVE-2024-23944-child',
    title: 'child events are filtered by the ACL of the child instead of the parent',
    origin: 'CVE-2024-23944',
    test: { file: 'packages/server/test/client-port.test.ts', name: 'watches do not report a znode that the client may not read' },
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
  },
  {
    id: 'CVE-2019-0201-open',
    title: 'getACL checks no permission',
    origin: 'CVE-2019-0201',
    test: { file: 'packages/server/test/reads.test.ts', name: 'getACL other permissions show nothing' },
    edits: [
      {
        file: READS,
        find: '  if (!permits(acl, Permission.READ | Permission.ADMIN, authIds)) return refused(ErrorCode.NO_AUTH);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'ZK-2590',
    title: 'exists checks no permission',
    origin: 'ZOOKEEPER-2590',
    test: { file: 'packages/server/test/client-port.test.ts', name: 'addauth applies to later requests on this connection' },
    edits: [
      {
        file: READS,
        find: '  if (!permits(tree.acl(node), Permission.READ, authIds)) return refused(ErrorCode.NO_AUTH);\n  const stat',
        replace:
          '  if (type !== OpCode.exists && !permits(tree.acl(node), Permission.READ, authIds)) return refused(ErrorCode.NO_AUTH);\n  const stat',
      },
    ],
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
  },
  {
    id: 'acl-as-applied',
    title: 'permission checks ignore ACL changes that are proposed but not applied',
    origin: 'ZOOKEEPER-1624',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  changes.setAcl(after, acl);\n  after.aversion',
        replace: '  after.aversion',
      },
    ],
  },
  // Containers and TTLs
  {
    id: 'container-pending',
    title: 'the sweep ignores children of a container that are proposed but not applied',
    origin: 'class ContainerManager; ZOOKEEPER-2464',
    edits: [
      { file: LEADERSHIP, find: '    if (this.#changes.isPending(path) || !isOver(', replace: '    if (!isOver(' },
      {
        file: PREPARE,
        find: '  if (node.childCount > 0) return ErrorCode.NOT_EMPTY;\n  if (!isContainerOrTtl',
        replace: '  if (!isContainerOrTtl',
      },
    ],
    test: { file: 'packages/server/test/container-sweep.test.ts', name: 'stay while a change to them is pending' },
  },
];
