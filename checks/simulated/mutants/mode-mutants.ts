/** Sections C and D, continued: local sessions, read-only servers and quotas. */
import type { Mutant } from '../../harness/mutant.ts';

const CLIENT_PORT = 'packages/server/src/connections/client-port.ts';
const TXN_APPLIER = 'packages/tree/src/txn-applier.ts';
const HANDSHAKES = 'packages/server/src/connections/handshakes.ts';
const LEADERSHIP = 'packages/server/src/leader/leadership.ts';
const PREPARE = 'packages/server/src/leader/prepare.ts';
const QUOTA = 'packages/server/src/leader/quota.ts';
const READ_ONLY_MODE = 'packages/server/src/connections/read-only-mode.ts';

export const MODE_MUTANTS: readonly Mutant[] = [
  // Local sessions
  {
    id: 'local-owner',
    title: 'a local session owns an ephemeral',
    origin: 'class PrepRequestProcessor: EPHEMERALONLOCALSESSION',
    level: 'server',
    edits: [
      {
        file: PREPARE,
        find: '  if (context.local === true && isEphemeral(mode)) return ErrorCode.EPHEMERAL_ON_LOCAL_SESSION;\n',
        replace: '',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'upgrade-forgotten',
    title: 'a local session creates an ephemeral without being upgraded',
    origin: 'ZOOKEEPER-1147; class UpgradeableSessionTracker',
    level: 'server',
    edits: [
      {
        file: LEADERSHIP,
        find: '    if (local.upgrading) this.#createSession(from, session, local.timeOut);\n',
        replace: '',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'local-anywhere',
    title: 'a server accepts the local session of another server',
    origin: 'class LocalSessionTracker; docs/decisions/local-sessions-and-read-only-servers.md',
    level: 'server',
    edits: [
      {
        file: HANDSHAKES,
        find: 'if (attempt.lives || this.#options.locals.has(session)) {',
        replace: 'if (attempt.lives || this.#options.localSessions) {',
      },
      {
        file: HANDSHAKES,
        find: '    if (this.#isAlive(attempt.session)) this.#finish(attempt);\n',
        replace: '    if (this.#isAlive(attempt.session) || this.#options.localSessions) this.#finish(attempt);\n',
      },
    ],
    expects: 'LocalSession',
  },
  // Read-only servers
  {
    id: 'ZK-1754',
    title: 'a read-only server reports success for a delete',
    origin: 'ZOOKEEPER-1754',
    level: 'server',
    edits: [
      {
        file: CLIENT_PORT,
        find: '    else this.#enqueue(this.#pendingError(xid, ErrorCode.NOT_READ_ONLY));\n',
        replace:
          '    else this.#enqueue(this.#pendingError(xid, request.type === OpCode.delete ? ErrorCode.OK : ErrorCode.NOT_READ_ONLY));\n',
      },
    ],
    expects: 'ReadOnly',
  },
  {
    id: 'read-only-unasked',
    title: 'a read-only server accepts a client that has not allowed read-only mode',
    origin: 'ZOOKEEPER-4814; class ZooKeeperServer.processConnectRequest',
    level: 'server',
    edits: [{ file: READ_ONLY_MODE, find: 'if (!readOnly || lastZxidSeen >', replace: 'if (lastZxidSeen >' }],
    expects: 'ReadOnly',
  },
  {
    id: 'read-only-earlier',
    title: 'a read-only server accepts a client that has seen a later zxid',
    origin: 'class ZooKeeperServer.processConnectRequest',
    level: 'server',
    edits: [
      {
        file: READ_ONLY_MODE,
        find: 'if (!readOnly || lastZxidSeen > host.database.lastZxid) return port.close();',
        replace: 'void lastZxidSeen;\n    if (!readOnly) return port.close();',
      },
    ],
    expects: 'SingleSystemImage',
  },
  {
    id: 'read-only-password',
    title: 'a read-only server does not check the password of a session',
    origin: 'this code',
    level: 'server',
    edits: [
      {
        file: READ_ONLY_MODE,
        find: '    if (sessionId !== 0n && !passwordMatches(sessionId, passwd)) return port.refuse();\n',
        replace: '    void [passwd, passwordMatches];\n',
      },
    ],
    expects: 'Password',
  },
  // Quotas
  {
    id: 'quota-told',
    title: 'a hard limit is reported but not enforced',
    origin: 'ZOOKEEPER-3301; class ZooKeeperServer.checkQuota',
    level: 'server',
    edits: [
      { file: QUOTA, find: 'const refused = hard && policy.enforce;', replace: 'const refused = hard && policy.enforce && usage < 0n;' },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'quota-soft-kept',
    title: 'a soft limit is enforced like a hard one',
    origin: 'class ZooKeeperServer.checkQuota',
    level: 'server',
    edits: [{ file: QUOTA, find: 'const refused = hard && policy.enforce;', replace: 'const refused = policy.enforce;' }],
    expects: 'RequestModel',
  },
  {
    id: 'quota-applied-only',
    title: 'a quota ignores changes that are proposed but not applied',
    origin: 'class ZooKeeperServer.checkQuota: where we differ',
    level: 'server',
    edits: [
      {
        file: QUOTA,
        find: '  if (data !== undefined) recordStats(changes, stats, data, zxid);\n',
        replace: '  void [data, zxid];\n',
      },
    ],
    expects: 'RequestModel',
  },
  {
    id: 'quota-keeps-deleted',
    title: 'deleted znodes still count towards a quota',
    origin: 'class DataTree.deleteNode: updateQuotaStat',
    level: 'server',
    edits: [
      {
        file: TXN_APPLIER,
        find: '    if (this.tree.hasQuotas) countUsage(this.store, path, freed(usage));\n',
        replace: '    void [freed, usage];\n',
      },
    ],
    expects: 'SequentialRead',
  },
];
