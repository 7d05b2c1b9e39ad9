/** The watches of a session and when each was armed, derived from the client's messages. */
import { type EventMessage, EventType, WatcherType } from '@quorate/protocol';
import type { WireConnection } from './client-history.js';
import { PersistentWatches } from './persistent-watches.js';
import type { TriggerType, ZnodeHistory } from './znode-history.js';

/** Maps a path to the index in the committed log after which a change fires its watch. */
export type Table = Map<string, number>;

/** The value in a `Table` for a watch that fired without notifying its client. */
export const SPENT = Number.POSITIVE_INFINITY;

/** The watches that the client of one session believes it has. */
export class SessionWatches {
  readonly data: Table = new Map();
  readonly exist: Table = new Map();
  readonly child: Table = new Map();
  readonly standing: PersistentWatches;
  /**
   * The paths for which setWatches has caused an event on this connection. The client fires
   * all its matching watches then, even one that the same request has armed on the server.
   */
  readonly firedAtRearming = new Set<string>();
  /** The connection on which they are armed. */
  connection: WireConnection;
  /** The index up to which all events have been checked for delivery. */
  checked = 0;

  constructor(znodes: ZnodeHistory, connection: WireConnection) {
    this.connection = connection;
    this.standing = new PersistentWatches(znodes);
  }

  /** Returns the tables that a `WatcherType` selects. */
  meantBy(type: number): Table[] {
    const { data, exist, child, standing } = this;
    switch (type) {
      case WatcherType.data:
        return [data, exist];
      case WatcherType.children:
        return [child];
      case WatcherType.persistent:
        return [standing.persistent];
      case WatcherType.persistentRecursive:
        return [standing.recursive];
      default:
        return [data, exist, child, standing.persistent, standing.recursive];
    }
  }
}

/** The kind of change that each event type reports. */
export const TRIGGER_TYPES: ReadonlyMap<number, TriggerType> = new Map([
  [EventType.nodeCreated, 'created'],
  [EventType.nodeDeleted, 'deleted'],
  [EventType.nodeDataChanged, 'dataChanged'],
  [EventType.nodeChildrenChanged, 'childrenChanged'],
]);

/** Arms a watch, unless it is already armed. */
export function arm(table: Table, path: string, index: number): void {
  if ((table.get(path) ?? SPENT) === SPENT) table.set(path, index);
}

/** Removes the one-shot watches that an event fires, as both client and server do. */
export function takeFired(watches: SessionWatches, event: EventMessage): void {
  const type = TRIGGER_TYPES.get(event.type);
  if (type !== 'childrenChanged') {
    watches.data.delete(event.path);
    watches.exist.delete(event.path);
  }
  if (type === 'childrenChanged' || type === 'deleted') watches.child.delete(event.path);
}
