/**
 * The persistent watches of one session, and the events that they must receive. Every change after
 * a watch was set produces one event of each kind, in commit order, however many watches match.
 * This model shares no code with the server.
 */

import { type Acl, parentOf } from '@quorate/protocol';
import type { TreeChange, Trigger, ZnodeHistory } from './znode-history.js';

/** An event that is due. */
export interface DueEvent extends Trigger {
  readonly path: string;
  /** False if the event is optional, because an auth request that permits it is still pending. */
  readonly isSure: boolean;
}

/** Returns whether the watcher may read a znode with this ACL, or undefined if that is unknown. */
export type MayRead = (acl: readonly Acl[]) => boolean | undefined;

export class PersistentWatches {
  /** The index in the committed log after which changes are reported, by path. */
  readonly persistent = new Map<string, number>();
  readonly recursive = new Map<string, number>();
  readonly #znodes: ZnodeHistory;
  /** The first change with undelivered events, and the number of its events that are done. */
  #next = 0;
  #delivered = 0;

  constructor(znodes: ZnodeHistory) {
    this.#znodes = znodes;
  }

  get size(): number {
    return this.persistent.size + this.recursive.size;
  }

  /** Arms a watch at `index`, unless it exists. All earlier events must have been checked. */
  arm(recursive: boolean, path: string, index: number): void {
    if (this.size === 0) this.skipTo(index);
    const table = recursive ? this.recursive : this.persistent;
    if (!table.has(path)) table.set(path, index);
  }

  /** Stops expecting the events up to `index`. */
  skipTo(index: number): void {
    const next = this.#znodes.changesUpTo(index);
    if (next <= this.#next) return;
    this.#next = next;
    this.#delivered = 0;
  }

  /**
   * Returns the next expected event up to `index`. Calls `onWithheld` for each event that it skips
   * because the watcher may not read the znode.
   */
  dueUpTo(index: number, mayRead: MayRead, onWithheld: () => void): DueEvent | undefined {
    if (this.size === 0) return undefined;
    const { changes } = this.#znodes;
    for (let change = changes[this.#next]; change !== undefined && change.index <= index; change = changes[this.#next]) {
      for (const events = this.#eventsOf(change); this.#delivered < events.length; this.#delivered++) {
        const event = events[this.#delivered] as Omit<DueEvent, 'isSure'>;
        const readable = mayRead(event.acl);
        if (readable !== false) return { isSure: readable === true, ...event };
        onWithheld();
      }
      this.#next++;
      this.#delivered = 0;
    }
    return undefined;
  }

  /** Moves past the next expected event. */
  take(): void {
    this.#delivered++;
  }

  /**
   * Skips optional events until `isMeant` accepts one, and returns that event. If there is none, it
   * skips nothing: the received event then belongs to a one-shot watch.
   */
  skipUnsure(next: () => DueEvent | undefined, isMeant: (due: DueEvent) => boolean): DueEvent | undefined {
    const place = { next: this.#next, delivered: this.#delivered };
    let due = next();
    for (; due?.isSure === false && !isMeant(due); due = next()) this.take();
    if (due !== undefined && isMeant(due)) return due;
    this.#next = place.next;
    this.#delivered = place.delivered;
    return undefined;
  }

  /** Returns the number of watches that match an event. */
  matching({ type, path, index }: Omit<DueEvent, 'isSure'>): number {
    const armed = (at: number | undefined): boolean => at !== undefined && at < index;
    let count = armed(this.persistent.get(path)) ? 1 : 0;
    if (type !== 'childrenChanged') for (const at of withAncestors(path)) if (armed(this.recursive.get(at))) count++;
    return count;
  }

  #eventsOf({ index, type, path, acl, parentAcl }: TreeChange): Omit<DueEvent, 'isSure'>[] {
    const events: Omit<DueEvent, 'isSure'>[] = [];
    const addIfWatched = (event: Omit<DueEvent, 'isSure'>): void => {
      if (this.matching(event) > 0) events.push(event);
    };
    addIfWatched({ index, type, path, acl });
    if (type !== 'dataChanged') addIfWatched({ index, type: 'childrenChanged', path: parentOf(path), acl: parentAcl });
    return events;
  }
}

function withAncestors(path: string): string[] {
  const paths = [path];
  for (let at = path; at !== '/';) {
    at = parentOf(at);
    paths.push(at);
  }
  return paths;
}
