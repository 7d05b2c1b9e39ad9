/**
 * Checks watches.
 *
 * A one-shot watch fires exactly once, for the first change after it was set. The event has the
 * right type and path, and precedes any reply that shows the change. After a reconnect the watch is
 * armed again, or fires for a change that it missed.
 *
 * A persistent watch receives every later change once per connection, in commit order and before
 * any reply that shows it. After a reconnect it is armed again, without the missed changes.
 *
 * A watcher gets no event for a znode that it may not read at the time of the change
 * (CVE-2024-23944). A one-shot watch is used up anyway, although its client still lists it.
 */

import {
  type Acl,
  AddWatchMode,
  type AddWatchRequest,
  ErrorCode,
  type EventMessage,
  formatZxid,
  OpCode,
  opCodeName,
  Permission,
  type SetWatches2Request,
  type SetWatchesRequest,
  type WatcherRequest,
  type Zxid,
} from '@quorate/protocol/internal';
import { getOrAdd } from '../../get-or-add.js';
import { mayDo } from './acl-model.js';
import { type ClientHistory, nameOf, type SentRequest, type SessionHistory, type WireConnection } from './client-history.js';
import type { ProvedIds } from './identities.js';
import type { DueEvent } from './persistent-watches.js';
import { describeError } from './request-model.js';
import { arm, SessionWatches, SPENT, type Table, TRIGGER_TYPES, takeFired } from './session-watches.js';
import type { Trigger, TriggerType, Znode } from './znode-history.js';

/** A pending setWatches request, with the client's ids and the events received since. */
interface Rearming {
  readonly request: SetWatchesRequest | SetWatches2Request;
  readonly proved: ProvedIds;
  readonly events: EventMessage[];
}

/** One watch of a setWatches request, with the change that it has missed, if any. */
interface RearmedWatch extends Pick<Rearming, 'events'> {
  readonly table: Table;
  readonly path: string;
  readonly index: number;
  readonly expected: TriggerType | undefined;
  readonly isWithheld: boolean;
}

export class WatchChecker {
  readonly #history: ClientHistory;
  readonly #sessions = new Map<SessionHistory, SessionWatches>();
  readonly #rearming = new Map<WireConnection, Rearming[]>();

  constructor(history: ClientHistory) {
    this.#history = history;
  }

  /** Records a setWatches request. */
  onSetWatches(connection: WireConnection, request: SetWatchesRequest | SetWatches2Request): void {
    getOrAdd(this.#rearming, connection, () => []).push({ request, proved: connection.claimed, events: [] });
  }

  /**
   * Checks that a reconnected client has registered all its watches again. It must have done so by
   * its first ordinary request or the first reply to setWatches.
   */
  onPrimed(connection: WireConnection): void {
    const watches = this.#watchesOf(connection);
    if (watches === undefined || watches.connection === connection) return;
    const { data, exist, child, standing } = watches;
    const removals = removalsUnanswered(watches.connection);
    watches.connection = connection;
    const requests = (this.#rearming.get(connection) ?? []).map(({ request }) => request);
    const kinds = [
      [data, 'data', (request) => request.dataWatches],
      [exist, 'exist', (request) => request.existWatches],
      [child, 'child', (request) => request.childWatches],
      [standing.persistent, 'persistent', (request) => ('persistentWatches' in request ? request.persistentWatches : [])],
      [standing.recursive, 'recursive', (request) => ('persistentRecursiveWatches' in request ? request.persistentRecursiveWatches : [])],
    ] as const satisfies readonly (readonly [Table, string, (request: Rearming['request']) => readonly string[]])[];
    for (const [table, kind, pathsOf] of kinds) {
      for (const path of [...table.keys()]) {
        if (requests.some((request) => pathsOf(request).includes(path))) continue;
        // The client may omit a watch that it removed, even if the removal was never answered.
        if (removals.some((one) => one.path === path && watches.meantBy(one.watcherType).includes(table))) table.delete(path);
        else if ((kind === 'data' || kind === 'exist') && watches.firedAtRearming.has(path)) table.delete(path);
        else this.#reportLostWatch(connection, kind, path);
      }
    }
    watches.firedAtRearming.clear();
  }

  /** Arms the watch of a read that has been answered. */
  onRead({ connection, request, reply }: SentRequest, index: number): void {
    if (!('watch' in request) || !request.watch || reply === undefined) return;
    const watches = this.#watchesOf(connection);
    if (watches === undefined) return;
    if (request.type === OpCode.exists) {
      if (reply.err === ErrorCode.OK) arm(watches.data, request.path, index);
      else if (reply.err === ErrorCode.NO_NODE) arm(watches.exist, request.path, index);
    } else if (reply.err === ErrorCode.OK) {
      arm(request.type === OpCode.getData ? watches.data : watches.child, request.path, index);
    }
  }

  /** Arms a persistent watch. */
  onAddWatch(connection: WireConnection, { path, mode }: AddWatchRequest, err: number, index: number): void {
    if (err !== ErrorCode.OK)
      this.#history.fail('WatchRequest', `${nameOf(connection.session)}: addWatch of ${path} failed with ${describeError(err)}`);
    else this.#watchesOf(connection)?.standing.arm(mode === AddWatchMode.persistentRecursive, path, index);
  }

  /**
   * Checks the reply to checkWatches or removeWatches against the client's armed watches, which are
   * exactly those that the server had when it replied.
   */
  onWatcher(connection: WireConnection, { type, path, watcherType }: WatcherRequest, err: number): void {
    const watches = this.#watchesOf(connection);
    if (watches === undefined) return;
    const tables = watches.meantBy(watcherType).filter((table) => table.has(path));
    const isSet = tables.some((table) => table.get(path) !== SPENT);
    const expected = isSet ? ErrorCode.OK : ErrorCode.NO_WATCHER;
    if (err !== expected)
      this.#history.fail(
        'WatchRequest',
        `${nameOf(connection.session)}: ${opCodeName(type)} of ${path}, type ${watcherType}, returned ${describeError(err)} instead of ${describeError(expected)}`,
      );
    if (type === OpCode.checkWatches) return;
    if (isSet) this.#history.sometimes.note('watch taken back');
    for (const table of tables) table.delete(path);
  }

  /** Checks the reply to setWatches: each watch has either fired or is armed at `index`. */
  onSetWatchesReply(connection: WireConnection, index: number): void {
    this.onPrimed(connection);
    const rearming = this.#rearming.get(connection)?.shift();
    const watches = this.#watchesOf(connection);
    if (rearming === undefined || watches === undefined) return;
    const { request, proved, events } = rearming;
    for (const { path } of events) watches.firedAtRearming.add(path);
    const since = request.relativeZxid;
    const { znodes } = this.#history;
    const rearmAll = (table: Table, paths: readonly string[], missed: (znode: Znode | undefined) => TriggerType | undefined): void => {
      for (const path of paths) {
        const znode = znodes.at(path, index);
        const isWithheld = znode !== undefined && !mayDo(znode.acl, Permission.READ, proved);
        this.#rearm(connection, { table, path, index, expected: missed(znode), isWithheld, events });
      }
    };
    rearmAll(watches.data, request.dataWatches, (znode) =>
      znode === undefined ? 'deleted' : znode.mzxid > since ? 'dataChanged' : undefined,
    );
    rearmAll(watches.exist, request.existWatches, (znode) => (znode === undefined ? undefined : 'created'));
    rearmAll(watches.child, request.childWatches, (znode) =>
      znode === undefined ? 'deleted' : znode.pzxid > since ? 'childrenChanged' : undefined,
    );
    for (const event of events)
      this.#history.fail(
        'WatchNoPhantom',
        `${nameOf(connection.session)}: setWatches caused an unexpected ${TRIGGER_TYPES.get(event.type)} event for ${event.path}`,
      );
    watches.checked = index;
    if (request.type === OpCode.setWatches) return;
    const { persistent, recursive } = watches.standing;
    watches.standing.skipTo(index);
    for (const path of request.persistentWatches) persistent.set(path, index);
    for (const path of request.persistentRecursiveWatches) recursive.set(path, index);
    this.#history.sometimes.note('watch that stays armed again on another connection');
  }

  #rearm(connection: WireConnection, { table, path, index, expected, isWithheld, events }: RearmedWatch): void {
    table.delete(path);
    if (expected === undefined) {
      this.#history.sometimes.note('watch armed again on another connection');
      table.set(path, index);
      return;
    }
    if (isWithheld) {
      this.#onWithheld();
      table.set(path, SPENT);
      return;
    }
    this.#history.sometimes.note('watch fired by setWatches');
    const place = events.findIndex((event) => event.path === path && TRIGGER_TYPES.get(event.type) === expected);
    if (place !== -1) events.splice(place, 1);
    else
      this.#history.fail(
        'WatchExactlyOnce',
        `${nameOf(connection.session)}: setWatches did not deliver the missed ${expected} event for ${path}`,
      );
  }

  onEvent(connection: WireConnection, event: EventMessage): void {
    const rearming = this.#rearming.get(connection);
    if (rearming !== undefined && rearming.length > 0) {
      // The server works in order, so setWatches caused any event that precedes its reply.
      (rearming[0] as Rearming).events.push(event);
      return;
    }
    const watches = this.#watchesOf(connection);
    const type = TRIGGER_TYPES.get(event.type);
    if (watches === undefined || type === undefined) return;
    const due = this.#takePersistent(connection, watches, event, type);
    const fired = [
      ...(type === 'childrenChanged'
        ? []
        : [this.#nextTrigger(watches.data, 'data', event.path), this.#nextTrigger(watches.exist, 'data', event.path)]),
      ...(type === 'childrenChanged' || type === 'deleted' ? [this.#nextTrigger(watches.child, 'child', event.path)] : []),
    ].filter((trigger) => trigger !== undefined);
    const right = fired.find((trigger) => trigger.type === type && this.#zxidAt(trigger.index) === event.zxid);
    if (right !== undefined && mayRead(connection, right.acl) === false) return this.#reportLeak(connection, event);
    if (right === undefined && due === undefined) {
      const told = this.#history.znodes.triggersAt(event.path, this.#indexOf(event)).find((trigger) => trigger.type === type);
      if (told !== undefined && mayRead(connection, told.acl) === false) return this.#reportLeak(connection, event);
      const standing = this.#persistentDue(connection, watches, this.#indexOf(event));
      const others = [...fired, ...(standing === undefined ? [] : [standing])]
        .map((trigger) => `${trigger.type} at ${formatZxid(this.#zxidAt(trigger.index))}`)
        .join(', ');
      this.#history.fail(
        'WatchNoPhantom',
        `${nameOf(connection.session)} received a ${type} event for ${event.path} at ${formatZxid(event.zxid)}; expected ${others === '' ? 'no event' : others}`,
      );
      return;
    }
    if (right !== undefined) this.#history.sometimes.note('watch fired');
    if (due !== undefined) {
      this.#history.sometimes.note('watch that stays told');
      if (watches.standing.matching(due) + (right === undefined ? 0 : 1) > 1) this.#history.sometimes.note('one event for several watches');
    }
    takeFired(watches, event);
  }

  /** Consumes and returns the next event of the persistent watches if it matches `event`. */
  #takePersistent(connection: WireConnection, watches: SessionWatches, event: EventMessage, type: TriggerType): DueEvent | undefined {
    const index = this.#indexOf(event);
    const { standing } = watches;
    const next = (): DueEvent | undefined => this.#persistentDue(connection, watches, index);
    const isTold = (one: DueEvent): boolean => one.index === index && one.type === type && one.path === event.path;
    let due = next();
    for (; due?.isSure === false && due.index < index; due = next()) standing.take();
    if (due?.isSure === false) due = standing.skipUnsure(next, isTold);
    if (due === undefined) return undefined;
    if (due.index < index) {
      this.#history.fail(
        'WatchOrder',
        `${nameOf(connection.session)} received the ${type} event for ${event.path} at ${formatZxid(event.zxid)} before the earlier ${due.type} event for ${due.path} at ${formatZxid(this.#zxidAt(due.index))}`,
      );
      standing.skipTo(index - 1);
      return undefined;
    }
    if (!isTold(due)) return undefined;
    standing.take();
    return due;
  }

  /** Checks that all events up to `index` arrived before a reply that shows that state. */
  onShown(connection: WireConnection, index: number): void {
    const watches = this.#watchesOf(connection);
    if (watches === undefined || watches.connection !== connection || index <= watches.checked) return;
    if ((this.#rearming.get(connection)?.length ?? 0) > 0) return;
    watches.checked = index;
    this.#checkAllDelivered(connection, watches.data, 'data', index);
    this.#checkAllDelivered(connection, watches.exist, 'data', index);
    this.#checkAllDelivered(connection, watches.child, 'child', index);
    let due = this.#persistentDue(connection, watches, index);
    for (; due?.isSure === false; due = this.#persistentDue(connection, watches, index)) watches.standing.take();
    if (due !== undefined) this.#reportMissingEvent(connection, due, due.path, index);
    watches.standing.skipTo(index);
  }

  /** Removes the watches that fired during a setWatches whose reply never arrived. */
  onLost(connection: WireConnection): void {
    const watches = this.#watchesOf(connection);
    for (const { events } of this.#rearming.get(connection) ?? [])
      for (const event of events) if (watches !== undefined) takeFired(watches, event);
    this.#rearming.delete(connection);
  }

  /** Returns the number of watches that the session's client believes it has. */
  count(session: SessionHistory): number {
    const watches = this.#sessions.get(session);
    return watches === undefined ? 0 : watches.data.size + watches.exist.size + watches.child.size + watches.standing.size;
  }

  /** Checks that each fired watch notified its client, unless the ACL forbids that. */
  #checkAllDelivered(connection: WireConnection, table: Table, kind: 'data' | 'child', index: number): void {
    for (const path of table.keys()) {
      const trigger = this.#nextTrigger(table, kind, path);
      if (trigger === undefined || trigger.index > index) continue;
      const readable = mayRead(connection, trigger.acl);
      if (readable === true) this.#reportMissingEvent(connection, trigger, path, index);
      if (readable === false) this.#onWithheld();
      table.set(path, SPENT);
    }
  }

  #persistentDue(connection: WireConnection, { standing }: SessionWatches, index: number): DueEvent | undefined {
    return standing.dueUpTo(
      index,
      (acl) => mayRead(connection, acl),
      () => this.#onWithheld(),
    );
  }

  #onWithheld(): void {
    this.#history.sometimes.note('event withheld from who may not read');
  }

  #reportLeak(connection: WireConnection, event: EventMessage): void {
    this.#history.fail(
      'WatchAcl',
      `${nameOf(connection.session)} received a ${TRIGGER_TYPES.get(event.type)} event for ${event.path} at ${formatZxid(event.zxid)} although it may not read that znode`,
    );
  }

  #reportMissingEvent(connection: WireConnection, trigger: Trigger, path: string, index: number): void {
    this.#history.fail(
      'WatchOrder',
      `${nameOf(connection.session)} saw the state at ${formatZxid(this.#zxidAt(index))} before it received the ${trigger.type} event for ${path} at ${formatZxid(this.#zxidAt(trigger.index))}`,
    );
  }

  /** Returns the change that fires this watch, if the watch is armed. */
  #nextTrigger(table: Table, kind: 'data' | 'child', path: string): Trigger | undefined {
    const armed = table.get(path);
    return armed === undefined ? undefined : this.#history.znodes.triggerAfter(kind, path, armed);
  }

  /** Returns the index of the event's txn in the committed log, or −1. */
  #indexOf({ zxid }: EventMessage): number {
    return this.#history.reference.find(zxid)?.committedIndex ?? -1;
  }

  #zxidAt(index: number): Zxid {
    return this.#history.reference.committed[index]?.zxid ?? (0 as Zxid);
  }

  #watchesOf(connection: WireConnection): SessionWatches | undefined {
    const { session } = connection;
    return session && getOrAdd(this.#sessions, session, () => new SessionWatches(this.#history.znodes, connection));
  }

  #reportLostWatch(connection: WireConnection, kind: string, path: string): void {
    this.#history.fail(
      'WatchExactlyOnce',
      `${nameOf(connection.session)}: the client did not restore its ${kind} watch on ${path} after reconnecting`,
    );
  }
}

/** Returns the removeWatches requests that were pending when the connection closed. */
function removalsUnanswered({ unanswered }: WireConnection): WatcherRequest[] {
  return unanswered.flatMap(({ request }) => (request.type === OpCode.removeWatches ? [request as WatcherRequest] : []));
}

/** Returns whether the client may read, or undefined if that depends on a pending auth request. */
function mayRead({ proved, claimed }: WireConnection, acl: readonly Acl[]): boolean | undefined {
  if (mayDo(acl, Permission.READ, proved)) return true;
  return mayDo(acl, Permission.READ, claimed) ? undefined : false;
}
