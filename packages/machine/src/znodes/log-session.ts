/**
 * The work of a replica during one session of a client: it registers, watches, reads, appends and
 * compacts. One loop does all the reading. Events only note what is due, and wake it.
 */
import { isFinal, type Operation, onAbort, pause, unless, type WatchEvent } from '@quorate/client/internal';
import { logTo, printable } from '@quorate/ports/internal';
import { CreateMode, hasSameItems, isZooKeeperError, joinPath } from '@quorate/protocol/internal';
import { messageOf } from '../core/machine-error.js';
import type { LogHandler } from '../core/ordered-log.js';
import type { Head } from '../core/znode-layout.js';
import { type Compacted, Compactor } from './compactor.js';
import { endIfPartial, isNeeded } from './deletion.js';
import { type Founding, foundOrFind } from './founding.js';
import type { LogReader } from './log-reader.js';
import { LogWatches } from './log-watches.js';
import { ProgressReport } from './progress-report.js';
import { RefusedWatchError } from './refused-watch.js';
import { type Access, inGeneration, isOutdated, mayPass, onceOn, RETRY_MS, removeOwn } from './requests.js';
import { carry } from './window.js';

/** The size of unanswered appends above which more are dropped. The machine repeats them. */
const UNANSWERED_BYTES_MAX = 8 * 1024 * 1024;

/** The things that a replica keeps from one session to the next. */
export interface Lasting extends Compacted, Omit<Founding, 'onWait'> {
  /** Reports that entries which have waited for a snapshot can be sent. */
  onRoom(): void;
}

export class LogSession {
  readonly compactor: Compactor;
  #access: Access;
  readonly #lasting: Lasting;
  readonly #reader: LogReader;
  readonly #handler: LogHandler;
  readonly #progress: ProgressReport;
  readonly #watches = new LogWatches((event) => this.#onEvent(event));
  /** True once the history was checked on this connection, and the watch is set. */
  #hasJoined = false;
  /** The segment for which the machine was last told `onConnected`; undefined while it is not. */
  #connectedIn: number | undefined;
  #mustLook = true;
  #mustList = true;
  /** True if a znode may have gone that a new replica needs. */
  #mustInspect = false;
  /** The tag of the newest `sync` that is not yet served. */
  #tag: number | undefined;
  /** The appends that have no reply yet, their size, and how many of them were sent. */
  readonly #appends = new Set<{ readonly generation: number; readonly data: Uint8Array }>();
  #unansweredBytes = 0;
  #sent = 0;
  /** The time of the first news of entries: before the reading that is under way, and since. */
  #readingSinceMs: number | undefined;
  #newsSinceMs: number | undefined;
  /** The callers of `beforeClose` that wait. */
  readonly #closers: (() => void)[] = [];
  /** The error of the last request if that has failed, or the reason why the start waits. */
  #trouble: unknown;
  #wake = (): void => {};

  constructor(access: Access, lasting: Lasting) {
    this.#access = access;
    this.#lasting = lasting;
    this.#reader = lasting.reader;
    this.#handler = lasting.handler;
    this.#progress = new ProgressReport(access, lasting);
    this.compactor = new Compactor(access, lasting, {
      wake: () => this.#lookAgain(),
      onRoom: () => {
        this.#mustList = true;
        this.#connectedIn = undefined;
      },
      onError: (error) => this.#onError(error),
    });
  }

  get obstacle(): string | undefined {
    const { layout } = this.#access;
    if (this.#trouble !== undefined) return messageOf(this.#trouble);
    if (this.#connectedIn === undefined) return `the log at ${layout.root} is still being read`;
    return this.compactor.isFull ? `the log at ${layout.root} is full until a snapshot is written` : undefined;
  }

  /** Returns a wait for the snapshots that are being written, or that this replica owes. */
  beforeClose(): Promise<void> | undefined {
    if (this.#mayClose) return undefined;
    this.#lookAgain();
    return new Promise((resolve) => this.#closers.push(resolve));
  }

  onLagging(): void {
    this.#progress.writeNow();
  }

  onUpgraded(): void {
    this.#progress.writeNow();
    this.#lookAgain();
  }

  /** Works until the signal aborts, and then leaves. A failure goes to the machine. */
  async run(): Promise<void> {
    const { client, signal } = this.#access;
    const unsubscribe = client.onState(() => this.#startOver());
    onAbort(signal, () => this.#wake());
    while (!signal.aborted) {
      if (this.#mayClose) this.#releaseClosers();
      if (client.state === 'CONNECTED' && this.#hasWork) await this.#work().catch((error) => this.#recover(error));
      else await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    unsubscribe();
    this.#releaseClosers();
    this.#progress.stop();
    this.compactor.stop();
    this.#startOver();
    await this.#leave();
  }

  /** Appends to the segment that is being read. If that has ended, the machine repeats. */
  append(data: Uint8Array): void {
    const access = this.#access;
    const { client, layout, acl, once } = access;
    if (!this.askForRoom()) return;
    if (!this.#reader.isInOpenSegment || this.#unansweredBytes > UNANSWERED_BYTES_MAX) return;
    const { id, generation } = this.#reader.head as Head;
    // On a slow link, a repetition would only take the room of the next entries.
    for (const other of this.#appends) if (other.generation === generation && hasSameItems(other.data, data)) return;
    const append = { generation, data };
    this.#appends.add(append);
    const create: Operation = { op: 'create', path: layout.nextEntry(id, generation), data, acl, mode: CreateMode.PERSISTENT_SEQUENTIAL };
    this.#unansweredBytes += data.length;
    const settle = (error?: unknown): void => {
      this.#appends.delete(append);
      this.#unansweredBytes -= data.length;
      if (error === undefined) return this.compactor.onAppended();
      if (isZooKeeperError(error, 'QUOTA_EXCEEDED')) this.compactor.onRefused(error);
      else if (!isOutdated(error)) this.#onError(error);
      this.#lookAgain();
    };
    const send = (): Promise<unknown> => {
      const reply = client.asOwn(() => client.multi([inGeneration(layout, generation), create], once));
      this.readAhead(reply, generation);
      return reply;
    };
    carry(access, { bytes: data.length, send }).then(() => settle(), settle);
  }

  /** Returns false if entries must wait for a snapshot, and then lets that begin. */
  askForRoom(): boolean {
    if (!this.compactor.isFull) return true;
    // The log may have become full since the last reading, because the state has shrunk.
    this.#lookAgain();
    return false;
  }

  /** Asks for the entry of an append that this process has just sent. */
  readAhead(reply: Promise<unknown>, generation: number): void {
    const count = (): void => void this.#sent--;
    reply.then(count, count);
    if (this.#connectedIn !== undefined && this.#reader.position.segment === generation) this.#reader.readAhead(this.#access, this.#sent);
    this.#sent++;
  }

  /** Writes to the znode of a caller. If that is lost, the caller asks again. */
  answer(caller: string, data: Uint8Array): void {
    const { client, layout, once, signal } = this.#access;
    const path = `${layout.callers}/${caller}`;
    carry(this.#access, { bytes: data.length, send: () => client.setData(path, data, once) }).catch((err) => {
      if (!mayPass(err) && !isOutdated(err) && !signal.aborted)
        logTo(client.logger, 'warn', { err, path }, `the caller at ${path} gets no answer: ${printable(messageOf(err))}`);
    });
  }

  sync(tag: number): void {
    this.#tag = tag;
    this.#wake();
  }

  get #mayClose(): boolean {
    return this.#access.client.state !== 'CONNECTED' || this.compactor.mayClose;
  }

  #releaseClosers(): void {
    for (const resolve of this.#closers.splice(0)) resolve();
  }

  #lookAgain(): void {
    this.#mustLook = true;
    this.#wake();
  }

  get #hasWork(): boolean {
    return this.#mustLook || this.#mustList || this.#mustInspect || this.#tag !== undefined || this.#reader.hasUnread;
  }

  async #work(): Promise<void> {
    if (this.#access.once.signal?.aborted === true) {
      this.#access = { ...this.#access, once: onceOn(this.#access.client) };
      this.#hasJoined = false;
    }
    const [access, reader] = [this.#access, this.#reader];
    if (!this.#hasJoined) await this.#join();
    if (this.#mustInspect) await this.#inspect();
    if (this.#mustList) await this.#listReplicas();
    while (!this.#watches.areSet) await this.#watches.set(access);
    const tag = this.#tag;
    this.#readingSinceMs ??= this.#newsSinceMs;
    this.#newsSinceMs = undefined;
    if (tag === undefined && !this.#mustLook) {
      if ((await reader.readKnown(access)) !== undefined) this.#mustLook = true;
    } else {
      this.#tag = undefined;
      this.#mustLook = false;
      // The server answers in order, so the reads need not wait for the reply to the barrier.
      const results = await Promise.allSettled([tag === undefined ? undefined : this.#barrier(), reader.catchUp(access)]);
      for (const result of results) if (result.status === 'rejected') throw result.reason;
      if (tag !== undefined) this.#handler.onSynced(tag);
      this.#announce();
    }
    this.#trouble = undefined;
    this.#readingSinceMs = undefined;
    if (!this.#mustLook && !reader.hasUnread) this.#newsSinceMs = undefined;
    this.#handler.onUnread?.(this.#newsSinceMs);
    this.#progress.schedule();
    this.compactor.look(access, this.#closers.length > 0);
  }

  /**
   * Makes the server catch up, by a txn that changes nothing. `sync` would not do: a deposed leader
   * of Apache ZooKeeper may answer it (ZOOKEEPER-1675).
   */
  async #barrier(): Promise<void> {
    const { client, layout, once } = this.#access;
    await unless('NO_NODE', client.multi([{ op: 'check', path: layout.head }], once));
  }

  async #join(): Promise<void> {
    await this.#barrier();
    await this.#inspect();
    if (this.#reader.head === undefined)
      await foundOrFind(this.#access, { ...this.#lasting, onWait: (reason) => (this.#trouble = reason) });
    this.#trouble = undefined;
    await this.#reader.checkHistory(this.#access);
    await this.#watches.set(this.#access);
    this.#hasJoined = true;
    this.#onNews();
  }

  async #inspect(): Promise<void> {
    const { onHalfDeleted } = this.#lasting;
    this.#mustInspect = false;
    if (onHalfDeleted === undefined) return;
    const lost = await endIfPartial(this.#access);
    if (lost !== undefined) onHalfDeleted(lost);
  }

  /** Reads the names of the replicas, and registers this one if it is missing. */
  async #listReplicas(): Promise<void> {
    const { client, layout, acl, replica, once } = this.#access;
    this.#mustList = false;
    let names = await this.#watches.listReplicas(this.#access);
    // The folder itself may have gone, and then no watch was set.
    if (names.length === 0 && this.#lasting.onHalfDeleted !== undefined) {
      await this.#inspect();
      names = await this.#watches.listReplicas(this.#access);
    }
    // The znode of an earlier session stays until that has expired, and is then created again.
    if (!names.includes(replica)) {
      const create = client.create(joinPath(layout.replicas, replica), undefined, { ...once, mode: CreateMode.EPHEMERAL, acl });
      // If the machine was deleted, the reader says so.
      await unless('NO_NODE', unless('NODE_EXISTS', create)).catch((error) => {
        if (!isZooKeeperError(error, 'QUOTA_EXCEEDED')) throw error;
        this.compactor.onRefused(error);
      });
      names.push(replica);
      this.#progress.forget();
    }
    this.#lasting.replicas = names.sort();
    this.#handler.onReplicas();
  }

  /** Tells the machine to send, and to repeat what an earlier connection or segment has lost. */
  #announce(): void {
    const { segment } = this.#reader.position;
    if (this.#connectedIn === segment || this.#access.once.signal?.aborted === true) return;
    this.#connectedIn = segment;
    this.#handler.onConnected();
    this.#lasting.onRoom();
  }

  /** Notes that there may be entries to read. */
  #onNews(): void {
    if (this.#newsSinceMs !== undefined) return;
    this.#newsSinceMs = this.#access.client.clock.now();
    this.#handler.onUnread?.(this.#readingSinceMs ?? this.#newsSinceMs);
  }

  #onEvent({ type, path }: WatchEvent): void {
    const { layout } = this.#access;
    const { head } = this.#reader;
    // Until the next head has been read, the trimming of another replica looks like a loss.
    const mayBeLoss = type === 'NODE_DELETED' && this.#lasting.onHalfDeleted !== undefined && (!head || isNeeded(layout, head, path));
    if (mayBeLoss || type === 'PERSISTENT_WATCH_REMOVED' || type === 'EVENTS_MISSED')
      this.#mustLook = this.#mustList = this.#mustInspect = true;
    else if (path === layout.head) this.#mustLook = true;
    else if (path === layout.replicas) this.#mustList = true;
    else if (type !== 'NODE_CREATED' || !this.#reader.onCreated(this.#access, path)) return;
    if (this.#hasWork) this.#onNews();
    this.#wake();
  }

  /** Treats everything that was under way as lost. */
  #startOver(): void {
    this.#mustLook = this.#mustList = true;
    this.#connectedIn = this.#readingSinceMs = this.#newsSinceMs = undefined;
    this.#handler.onUnread?.(undefined);
    this.#handler.onDisconnected();
    this.#wake();
  }

  async #recover(error: unknown): Promise<void> {
    const { client, signal } = this.#access;
    this.#onError(error);
    this.#startOver();
    if (error instanceof RefusedWatchError) await error.wait(client, signal).catch(() => {});
    else if (client.state === 'CONNECTED') await pause(client.clock, RETRY_MS, { signal }).catch(() => {});
  }

  #onError(error: unknown): void {
    if (mayPass(error) || error instanceof RefusedWatchError) this.#trouble = error;
    else if (!this.#access.signal.aborted) this.#handler.onFailure(error as Error);
  }

  /** Removes what this replica has in a session that goes on without it. */
  async #leave(): Promise<void> {
    const { client, layout, replica } = this.#access;
    if (isFinal(client.state)) return;
    await Promise.all([this.#watches.remove(this.#access), removeOwn(client, joinPath(layout.replicas, replica))]);
  }
}
