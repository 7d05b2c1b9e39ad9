/**
 * The differences that docs/reference/compatibility.md lists, each with code that recognises and
 * removes it. The comment above a row says why Quorate differs.
 *
 * An entry removes only what its row describes; the rest is still compared. Entries are applied in
 * order: those that remove messages come before those that pair messages by position.
 * `checks/repository/differential.test.ts` checks that the entries match the rows of the document.
 */
import { CreateMode, OpCode, WatcherType } from '@quorate/protocol';
import { operationsOf, pathOf, requestsOf, type Step } from './history.ts';
import { isEvent, type Message, type Observation } from './observation.ts';
import {
  byEvent,
  inOneOrder,
  mapMessages,
  mapResults,
  mapSeen,
  type Pair,
  refusedByEnd,
  repliesOf,
  same,
  wholeReply,
  withoutEventsOf,
  withoutReplies,
  withoutSilent,
} from './pair.ts';
import type { StandingWatch, StandingWatches } from './standing-watches.ts';

export interface KnownContext {
  readonly step: Step;
  /** The connection of the step's slot. */
  readonly actor: string;
  /** The watches of that connection before the step. */
  readonly had: readonly StandingWatch[];
  /** All watches after the step. */
  readonly watches: StandingWatches;
  /** True if the step asks Quorate's only server for a session that has ended or never existed. */
  readonly asksOnlyServerForUnknownSession: boolean;
  /** Returns true if a connection may read a znode both before and after the step. */
  mayRead(connection: string, path: string): boolean;
}

/**
 * The action that brings both sides back in step after a known difference. In every case, a
 * connection that only one side has closed is closed on both.
 * - write: only one side may have committed a txn. Both commit an empty txn, and the slot's client
 *   counts as having seen it.
 * - reset: as for write, and the slot's connection is closed, because only one side has a watch.
 */
export type Aftermath = 'none' | 'reset' | 'write';

export interface KnownDifference {
  /** The first cell of its row in docs/reference/compatibility.md. */
  readonly row: string;
  readonly after: Aftermath;
  /** Returns both sides without this difference, or undefined if it does not occur. */
  explain(pair: Pair, context: KnownContext): Pair | undefined;
}

export const KNOWN: readonly KnownDifference[] = [
  {
    // The empty path is invalid by ZooKeeper's own rules; Apache exposes its internal key for the
    // root.
    row: 'getData, exists, getChildren, getACL, getAllChildrenNumber, setWatches of the empty path, also in a multiRead',
    after: 'reset',
    explain(pair, { step, actor }) {
      if (step.kind === 'request' && 'relativeZxid' in step.request) return withoutEventsOf('', pair, actor);
      if (pathOf(step) !== '') return undefined;
      return wholeReply(pair, actor, (theirs, ours) => theirs['err'] === 'OK' && ours['err'] === 'NO_NODE');
    },
  },
  {
    // As in 3.9.2, CVE-2024-23944.
    row: 'an event about a znode that the watcher may not read, also from setWatches',
    after: 'none',
    explain({ theirs, ours }, { mayRead }) {
      let changed = false;
      const filtered = mapSeen(theirs, (seen, connection) => {
        const left = [...(ours[connection]?.messages ?? [])].filter(isEvent);
        const messages = seen.messages.filter((message) => {
          if (!isEvent(message)) return true;
          const at = left.findIndex(({ type, path }) => type === message['type'] && path === message['path']);
          if (at !== -1) left.splice(at, 1);
          if (at !== -1 || mayRead(connection, String(message['path']))) return true;
          changed = true;
          return false;
        });
        return { ...seen, messages };
      });
      return changed ? { theirs: withoutSilent(filtered), ours } : undefined;
    },
  },
  {
    // The same events, but an order that can be relied on.
    row: "events of a session's end that removes several ephemerals",
    after: 'none',
    explain(pair, { step }) {
      if (!endsSession(step)) return undefined;
      let changed = false;
      const sorted = (observation: Observation): Observation =>
        mapSeen(observation, (seen) => ({ ...seen, messages: [...seen.messages].sort(byEvent) }));
      for (const [connection, { messages }] of Object.entries(pair.theirs)) {
        const ours = pair.ours[connection]?.messages ?? [];
        if (
          messages.length === ours.length &&
          messages.some((message, i) => isEvent(message) && byEvent(message, ours[i] as Message) !== 0)
        )
          changed = true;
      }
      return changed ? { theirs: sorted(pair.theirs), ours: sorted(pair.ours) } : undefined;
    },
  },
  {
    // As in 3.9.2, ZOOKEEPER-2590: a Stat leaks information.
    row: 'exists of a znode that the client may not read',
    after: 'reset',
    explain(pair, { step, actor, mayRead }) {
      if (step.kind !== 'request' || step.request.type !== OpCode.exists || mayRead(actor, step.request.path)) return undefined;
      return wholeReply(pair, actor, (theirs, ours) => theirs['err'] === 'OK' && ours['err'] === 'NO_AUTH');
    },
  },
  {
    // ZOOKEEPER-2623: a client must not hang, or bring down the ensemble. Apache's followers cannot
    // read the txn of a passing check. It answers a failing one, and keeps the connection.
    row: '`check` outside a multi',
    after: 'write',
    explain({ theirs, ours }, { step, actor }) {
      if (typeOf(step) !== OpCode.check || repliesOf(ours, actor).at(-1)?.['err'] !== 'UNIMPLEMENTED') return undefined;
      if (repliesOf(theirs, actor).at(-1)?.['err'] === 'UNIMPLEMENTED') return undefined;
      return { theirs: withoutSilent(withoutReplies(theirs, actor)), ours: withoutSilent(withoutReplies(ours, actor)) };
    },
  },
  {
    // As in 3.9; clients can read both forms, because the type says which one it is.
    row: 'create2 within a multi',
    after: 'none',
    explain: (pair) =>
      mapResults(pair, (theirs, ours) => {
        if (theirs['type'] !== 'create' || ours['type'] !== 'create2') return undefined;
        return [theirs, { type: 'create', path: ours['path'] ?? null }];
      }),
  },
  {
    // As for a flag that does not exist, in both servers.
    row: 'a multi with a create whose flag is one with TTL (5, 6)',
    after: 'write',
    explain(pair, { step, actor }) {
      const flags = flagsOf(step);
      if (!flags.includes(CreateMode.PERSISTENT_WITH_TTL) && !flags.includes(CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL)) return undefined;
      return wholeReply(pair, actor, (theirs, ours) => theirs['err'] === 'MARSHALLING_ERROR' && ours['err'] === 'OK');
    },
  },
  {
    // As in 3.9, ZOOKEEPER-4466.
    row: 'watches of several modes of one client at one path',
    after: 'reset',
    explain: (pair, { actor, watches }) => (watches.isMixed(actor) ? pair : undefined),
  },
  {
    // The request asks about the client's own watches.
    row: 'checkWatches at a path where another client has a watch',
    after: 'none',
    explain(pair, { step, actor, watches }) {
      if (typeOf(step) !== OpCode.checkWatches || !watches.isElsewhere(actor, pathOf(step) ?? '')) return undefined;
      return wholeReply(pair, actor, isTakenForOne);
    },
  },
  {
    // The question makes sense: addWatch takes such a path, in both servers.
    row: 'checkWatches of a path that does not begin with a slash',
    after: 'none',
    explain(pair, { step, actor }) {
      if (typeOf(step) !== OpCode.checkWatches || pathOf(step)?.startsWith('/') !== false) return undefined;
      return wholeReply(pair, actor, (theirs, ours) => theirs['err'] === 'MARSHALLING_ERROR' && isAnswerOfWatches(ours));
    },
  },
  {
    // As in 3.9, which has separate types for the watches of addWatch.
    row: 'checkWatches and removeWatches of the types CHILDREN and DATA where there is a watch of addWatch',
    after: 'reset',
    explain(pair, { step, actor, had }) {
      const type = watcherTypeOf(step);
      if (type !== WatcherType.children && type !== WatcherType.data) return undefined;
      if (!had.some(({ path, mode }) => path === pathOf(step) && mode !== 'one-shot')) return undefined;
      return wholeReply(pair, actor, isTakenForOne);
    },
  },
  {
    // As in 3.9.
    row: 'checkWatches and removeWatches of the types PERSISTENT (4) and PERSISTENT_RECURSIVE (5)',
    after: 'reset',
    explain(pair, { step, actor }) {
      const type = watcherTypeOf(step);
      if (type !== WatcherType.persistent && type !== WatcherType.persistentRecursive) return undefined;
      return wholeReply(pair, actor, (theirs, ours) => theirs['err'] === 'MARSHALLING_ERROR' && isAnswerOfWatches(ours));
    },
  },
  {
    // The server has lost its state, so no other server can know the session.
    row: 'a session that the only server does not know, of a client that has seen more than the server has',
    after: 'none',
    explain({ theirs, ours }, { actor, asksOnlyServerForUnknownSession }) {
      if (!asksOnlyServerForUnknownSession) return undefined;
      const [first, ...more] = ours[actor]?.messages ?? [];
      const isRefused = first?.kind === 'connected' && first.timeOut === 0 && more.length === 0;
      if (!isRefused || theirs[actor]?.ended !== true || theirs[actor].messages.length > 0) return undefined;
      return { theirs, ours: mapSeen(ours, (seen, connection) => (connection === actor ? { ...seen, messages: [] } : seen)) };
    },
  },
  {
    // The client has left that connection, and neither server ever delivers SESSION_MOVED to a
    // client.
    row: 'a session that has gone on at another server; its old connection',
    after: 'none',
    explain({ theirs, ours }, { actor }) {
      const hasMoved = theirs[actor]?.messages.some(({ kind, timeOut }) => kind === 'connected' && timeOut !== 0) === true;
      const heard = (observation: Observation, connection: string): number => observation[connection]?.messages.length ?? 0;
      const cut = Object.keys(ours).filter(
        (connection) =>
          connection !== actor &&
          ours[connection]?.ended === true &&
          (theirs[connection]?.ended !== true || heard(theirs, connection) > heard(ours, connection)),
      );
      if (!hasMoved || cut.length === 0) return undefined;
      const without = (observation: Observation): Observation =>
        withoutSilent(
          mapSeen(observation, (seen, connection) =>
            // Apache may send further messages about this step on the old connection.
            cut.includes(connection) ? { messages: seen.messages.slice(0, heard(ours, connection)), ended: false } : seen,
          ),
        );
      return { theirs: without(theirs), ours: without(ours) };
    },
  },
  {
    // Only servers may send these.
    row: 'deleteContainer, createSession from a client',
    after: 'write',
    explain(pair, { step, actor }) {
      const type = typeOf(step);
      if (type !== OpCode.deleteContainer && type !== OpCode.createSession) return undefined;
      return refusedByEnd(pair, actor, (theirs) => theirs['err'] === 'BAD_ARGUMENTS' || theirs['err'] === 'MARSHALLING_ERROR');
    },
  },
  {
    // The ids are the same.
    row: '`auth` in an ACL, with several ids proved',
    after: 'none',
    explain: (pair) => mapMessages(pair, (theirs, ours) => inOneOrder(theirs, ours, 'acl')),
  },
  {
    // The same paths, but an order that can be relied on.
    row: 'getEphemerals',
    after: 'none',
    explain: (pair) => mapMessages(pair, (theirs, ours) => inOneOrder(theirs, ours, 'ephemerals')),
  },
  {
    // The ids are the same.
    row: 'whoAmI, with several ids proved',
    after: 'none',
    explain: (pair) => mapMessages(pair, (theirs, ours) => inOneOrder(theirs, ours, 'clientInfo')),
  },
  {
    // A client keeps the greatest zxid that it has seen, and ignores 0.
    row: 'the zxid in the header of its reply',
    after: 'none',
    explain(pair, { step, actor }) {
      if (typeOf(step) !== OpCode.auth) return undefined;
      return mapMessages(pair, (theirs, ours, connection) =>
        connection === actor && theirs['zxid'] === 0 ? same(theirs, ours, 'zxid') : undefined,
      );
    },
  },
  {
    // One answer for one failure.
    row: 'addauth that cannot be read',
    after: 'none',
    explain(pair, { step, actor }) {
      if (step.kind !== 'bytes' || step.type !== OpCode.auth) return undefined;
      const { theirs, ours } = pair;
      if (theirs[actor]?.ended !== true || ours[actor]?.ended !== true || repliesOf(theirs, actor).length > 0) return undefined;
      return { theirs, ours: withoutReplies(ours, actor) };
    },
  },
  {
    // A stranger must not cut a client off.
    row: 'a handshake for a live session with a wrong password',
    after: 'none',
    explain({ theirs, ours }, { step }) {
      if (step.kind !== 'connect' || step.session !== 'stranger') return undefined;
      const before = `slot ${step.slot}, before`;
      const cut = Object.keys(theirs).filter((connection) => theirs[connection]?.ended === true && ours[connection]?.ended !== true);
      if (cut.length === 0 || cut.some((connection) => connection !== before && !connection.startsWith('slot'))) return undefined;
      return {
        theirs: withoutSilent(mapSeen(theirs, (seen, connection) => (cut.includes(connection) ? { ...seen, ended: false } : seen))),
        ours,
      };
    },
  },
  {
    // Every other reply has the last zxid applied.
    row: 'the zxid in the header of that reply',
    after: 'none',
    explain(pair, { actor }) {
      return mapMessages(pair, (theirs, ours, connection) =>
        connection === actor && theirs['err'] === 'UNIMPLEMENTED' && ours['err'] === 'UNIMPLEMENTED' && theirs['zxid'] === -1
          ? same(theirs, ours, 'zxid')
          : undefined,
      );
    },
  },
  {
    // The transaction also reaches a server that was cut off meanwhile, whoever leads by then. That
    // server then closes the connection that the client has left.
    row: 'a session that goes on at another server; the zxid',
    after: 'none',
    explain(pair, { actor }) {
      if (pair.theirs[actor]?.messages[0]?.['kind'] !== 'connected') return undefined;
      return mapMessages(pair, (theirs, ours, connection) =>
        connection === actor && theirs['kind'] === 'reply' ? same(theirs, ours, 'zxid') : undefined,
      );
    },
  },
  {
    // Every other reply has the last zxid applied.
    row: 'the zxid in the answer to sasl (102)',
    after: 'none',
    explain(pair, { step, actor }) {
      if (typeOf(step) !== OpCode.sasl) return undefined;
      return mapMessages(pair, (theirs, ours, connection) => (connection === actor ? same(theirs, ours, 'zxid') : undefined));
    },
  },
  {
    // A reply has the xid of its request.
    row: 'a ping under another xid than −2',
    after: 'write',
    explain(pair, { step, actor }) {
      if (step.kind !== 'bytes' || step.type !== OpCode.ping) return undefined;
      return mapMessages(pair, (theirs, ours, connection) =>
        connection === actor && theirs['xid'] === -2 ? same(theirs, ours, 'xid') : undefined,
      );
    },
  },
  {
    // As in 3.9.
    row: 'the zxid in the header of an event',
    after: 'none',
    explain: (pair) =>
      mapMessages(pair, (theirs, ours) =>
        isEvent(theirs) && isEvent(ours) && theirs['zxid'] === -1 ? same(theirs, ours, 'zxid') : undefined,
      ),
  },
  {
    // An unreadable request should not cause work for a quorum.
    row: 'a request whose body cannot be read',
    after: 'write',
    explain(pair, { step, actor }) {
      if (step.kind !== 'bytes') return undefined;
      return mapMessages(pair, (theirs, ours, connection) =>
        connection === actor && theirs['err'] === 'MARSHALLING_ERROR' && ours['err'] === 'MARSHALLING_ERROR'
          ? same(theirs, ours, 'zxid')
          : undefined,
      );
    },
  },
];

const NOT_TOGETHER = 'only requests that both servers answer in order are pipelined';
const NOT_AT_THREE = 'it is sent only to a standalone Apache server, which answers as we do';
const NOT_CUT_OFF = 'a history has neither local sessions nor a server that has lost the others';

/** The rows that no generated history can reach, each with the reason why none can. */
export const NOT_GENERATED: ReadonlyMap<string, string> = new Map([
  // Quorate's client renews its lease in this way, and its reads stay local.
  ['a sync with the xid of a ping', 'a generated sync has a positive xid'],
  // Most elections take less than a tick, and clients stay where they are.
  ['a server that has lost its leader', 'no server is lost while a history is played'],
  // Operation and flag contradict each other.
  ['createContainer with the flag of another mode', 'a generated createContainer has the flag CONTAINER'],
  // As for createTTL alone, in both servers.
  ['createTTL, within a multi, with a flag without TTL', 'a generated createTTL has a flag with TTL'],
  // Quorate needs no such property: TTL znodes reserve the server id 255, and no server has that
  // server id here.
  ['createTTL where `zookeeper.extendedTypesEnabled` is not set', 'Apache is started with it'],
  // An answer with an error has no body.
  ['a multiRead of nothing but a write', 'a generated multiRead holds reads'],
  // Requests are checked against everything before them.
  [
    'a multi, or requests under way at once, below a hard limit',
    'one operation is in flight, and a generated multi has one change where limits are',
  ],
  // No valid limit was set.
  ['limits that cannot be read (`zookeeper_limits`)', 'generated limits can be read'],
  // One client must not bring down the ensemble.
  ['stats that cannot be read (`zookeeper_stats`), when what they count changes', 'the Apache server would crash'],
  // One client must not bring down the ensemble, and the root has no quota.
  ['a znode `zookeeper_limits` directly below `/zookeeper/quota`', 'the Apache server would crash'],
  // They are part of the state that all servers share.
  ['stats after a restart', 'no server is restarted'],
  // The clients of a port with TLS have such ids.
  ['the scheme `x509` in an ACL', 'histories name ids of the other schemes'],
  ['a request of more than 1,048,575 bytes (`jute.maxbuffer`)', 'generated requests are shorter'],
  // Every server must be able to read it, also after a restart.
  ['a transaction that is larger than its request, because the ACL `auth` stands for many ids', 'a generated client has proved few ids'],
  // These ids are sent along with each write of that connection.
  ['ids that one connection has proved, of more than 64 KiB', 'a generated client has proved few ids'],
  // A list that is too long for one reply can be read and deleted.
  ['the opcode 0x51520001 (`getChildrenPage`: children in pages)', 'histories have the opcodes of ZooKeeper'],
  // The dashboard needs these virtual znodes.
  ['getData and delete at some missing paths below `/zookeeper/quorate`', 'generated paths have other names'],
  // The reply buffer of a client is limited.
  ['a list of children, or values of a multiRead, of more than 60 MiB', 'generated trees are smaller'],
  // As in 3.9.5.
  ['an IPv6 address, or a network of IPv6, in an ACL of the scheme `ip`', 'histories name IPv4 addresses'],
  // The client should get the kind of znode that it asked for.
  ['create or create2 with the flag CONTAINER (4)', 'the answers are the same; a container goes when it is empty, long after a history'],
  // Requests are checked against everything before them.
  ['a setACL and, directly behind it on the same connection, a request that the new ACL forbids', NOT_TOGETHER],
  // An absent list holds nothing.
  ['lists in setWatches and setWatches2 that are null', 'generated requests hold what their records can hold'],
  // Replies come in the order of the requests.
  ['addauth while requests of the same connection are under way', NOT_TOGETHER],
  // Passwords that differ must not become equal.
  ['a digest password that is not UTF-8', 'proofs are text'],
  // No ACL could contain that name.
  ['a digest user that is not UTF-8', 'proofs are text'],
  // The session is over.
  ['requests behind a closeSession on the same connection', NOT_TOGETHER],
  // As for a create alone, in both servers.
  ['an ephemeral in a multi of a local session that may not be upgraded', NOT_CUT_OFF],
  // Reads need no global session.
  ['a new session at a read-only server, without local sessions', NOT_CUT_OFF],
  // A server that is cut off cannot know what has become of a session.
  ['a session that the read-only server does not know, with local sessions', NOT_CUT_OFF],
  // What is read must not be undone later.
  ['the state that a read-only server shows', NOT_CUT_OFF],
  // Only servers may send it.
  ['deleteContainer at a read-only server', NOT_CUT_OFF],
  // No server gives out such a zxid; Quorate's zxids are exact up to that epoch.
  [
    '`lastZxidSeen` or `relativeZxid` that is negative and neither −1 nor −2⁶³, or of an epoch above 2²¹ − 1',
    'our own codec, which sends them, has no such zxid',
  ],
  // Replies come in the order of the requests.
  ['requests with an unknown opcode behind others under way', NOT_TOGETHER],
  // One client must not bring down the ensemble.
  ['a reconfig whose body cannot be read, at an ensemble', NOT_AT_THREE],
  // Until a transaction records the members, each server answers from its own file.
  ['the content and version of `/zookeeper/config`, at an ensemble', NOT_AT_THREE],
  // Only data and that id may be null. A null id is read as empty, because kazoo sends `auth:` that
  // way.
  ['a string that is null, but for the id of an ACL', 'generated requests hold what their records can hold'],
  // Only −1 is null.
  ['a list of ACLs whose count is below −1', 'generated requests hold what their records can hold'],
  // Every server encodes the string again, and must get the same bytes.
  ['a string that is not UTF-8', 'generated requests hold what their records can hold'],
  // Every client sends and expects UTF-8; no znode's path can hold one.
  [
    "a character above U+FFFF in an answer (the path of sync, an event of setWatches, an ACL's id)",
    'the answer of Apache cannot be decoded',
  ],
]);

function typeOf(step: Step): number | undefined {
  if (step.kind === 'request') return step.request.type;
  return step.kind === 'bytes' ? step.type : undefined;
}

function flagsOf(step: Step): number[] {
  return operationsOf(step).flatMap((op) => ('flags' in op ? [op.flags] : []));
}

function endsSession(step: Step): boolean {
  return step.kind === 'expire' || requestsOf(step).at(-1)?.type === OpCode.closeSession;
}

function watcherTypeOf(step: Step): number | undefined {
  return step.kind === 'request' && 'watcherType' in step.request ? step.request.watcherType : undefined;
}

/** Returns true if only Apache has found a watch. */
function isTakenForOne(theirs: Message, ours: Message): boolean {
  return theirs['err'] === 'OK' && ours['err'] === 'NO_WATCHER';
}

function isAnswerOfWatches({ err }: Message): boolean {
  return err === 'OK' || err === 'NO_WATCHER';
}
