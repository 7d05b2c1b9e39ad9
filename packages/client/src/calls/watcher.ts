/** The function that a call leaves as a watch, and the events that it gets. */
import type { Zxid } from '@quorate/protocol';

/**
 * The type of an event, by the names of ZooKeeper's `EventType`: what happened to a znode, or that
 * `removeWatches` has removed the watch.
 *
 * Only persistent watches get `EVENTS_MISSED`. It says that the watch gets every event from here
 * on, and that earlier changes may have been missed.
 */
export type WatchEventType = NodeEventType | 'DATA_WATCH_REMOVED' | 'CHILD_WATCH_REMOVED' | 'PERSISTENT_WATCH_REMOVED' | 'EVENTS_MISSED';

/** The changes of a znode. */
export type NodeEventType = 'NODE_CREATED' | 'NODE_DELETED' | 'NODE_DATA_CHANGED' | 'NODE_CHILDREN_CHANGED';

/**
 * The event that a watcher gets. It says that something has changed, but not what is there now.
 * Read the znode again to learn that.
 */
export interface WatchEvent {
  readonly type: WatchEventType;
  /**
   * The path of the znode that has changed. If the event is about the watch itself, the path of the
   * watch.
   */
  readonly path: string;
  /**
   * The zxid of the txn that fired the watch. It is not positive if the event comes from a
   * ZooKeeper server before 3.9, or if an Apache server of any version found the change when the
   * client reconnected.
   *
   * If the event is about the watch itself, this is the zxid that the server had reached.
   */
  readonly zxid: Zxid;
}

/**
 * A function that gets the events of a watch: at most one from a one-shot watch, all from
 * `addWatch`. It is not called after the end of the session.
 */
export type Watcher = (event: WatchEvent) => void;
