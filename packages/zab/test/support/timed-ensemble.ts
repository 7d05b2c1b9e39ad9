/** Replicas in virtual time, whose disks and links a test can slow down. */
import { VirtualClock } from '@quorate/ports';
import {
  type Channel,
  type DiskTrouble,
  MemoryNetwork,
  MemoryStorage,
  type Message,
  type Notification,
  Replica,
  type ReplicaOptions,
  type Sid,
  StallableStorage,
} from '@quorate/zab/internal';
import { behindNarrowLink, type NarrowLink } from './narrow-link.js';

export const HANGS = Number.POSITIVE_INFINITY;

export interface TimedServer extends NarrowLink {
  readonly replica: Replica;
  readonly disk: StallableStorage;
  readonly synced: number[];
  readonly troubles: (DiskTrouble | undefined)[];
  restores: number;
  /** The length of a turn of its event loop. No timer of its replica fires sooner. */
  turnMs: number;
}

export class TimedEnsemble {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork({ clock: this.clock });
  readonly sids: readonly Sid[];
  /** Each server that has begun to lead, whether or not it came to serve. */
  readonly elected: Sid[] = [];
  /** Returns true for the notifications that are lost. */
  drops: (notification: Notification, from: Sid, to: Sid) => boolean = () => false;
  /** Returns the delay of a learner's message to its leader. Later messages wait behind it. */
  delayMs: (message: Message, from: Sid, to: Sid) => number = () => 0;
  /** Returns true if channels carry nothing in this direction, not even a dial or a close. */
  isSilent: (from: Sid, to: Sid) => boolean = () => false;
  /** The time for which a leader waits for room, after each piece of a history. */
  roomMs = 0;
  readonly #options: Partial<ReplicaOptions> & Pick<ReplicaOptions, 'config'>;
  readonly #stores = new Map<Sid, MemoryStorage>();
  readonly #servers = new Map<Sid, TimedServer>();

  /** Starts the servers. By default they are three voters, of which server 3 comes to lead. */
  constructor(options: Partial<ReplicaOptions> = {}, flushMs = 0) {
    this.#options = { config: { version: 0, voters: [1, 2, 3] }, ...options };
    const { voters, observers = [] } = this.#options.config;
    this.sids = [...voters, ...observers];
    for (const sid of this.sids) {
      this.#stores.set(sid, new MemoryStorage({ clock: this.clock }).format({ ensembleId: 'test' }));
      this.start(sid, flushMs);
    }
    if (flushMs > 0) return;
    this.clock.advance(5_000);
    this.elected.length = 0;
  }

  start(sid: Sid, flushMs = 0): void {
    const { clock } = this;
    const disk = new StallableStorage(this.store(sid), clock);
    const transport = this.network.transport(sid);
    const notify = transport.notify.bind(transport);
    transport.notify = (to, notification) => void (this.drops(notification, sid, to) || notify(to, notification));
    const open = transport.open.bind(transport);
    transport.open = (to, handler) => {
      if (this.isSilent(sid, to)) return { send() {}, awaitRoom() {}, close() {} };
      const narrow = behindNarrowLink(handler, clock, server);
      const onMessage = (message: Message): void => void (this.isSilent(to, sid) || narrow.onMessage(message));
      const onClose = (): void => void (this.isSilent(to, sid) || narrow.onClose());
      return this.#delayed(open(to, { onMessage, onClose }), sid, to);
    };
    const start = transport.start.bind(transport);
    transport.start = (handler) => start({ ...handler, onChannel: (from, channel) => handler.onChannel(from, this.#narrowed(channel)) });
    let leads = false;
    const replica = new Replica({
      ...this.#options,
      sid,
      clock: {
        now: () => clock.now(),
        wallNow: () => clock.wallNow(),
        defer: (task) => clock.defer(task),
        setTimer: (ms, callback) => clock.setTimer(Math.max(ms, server.turnMs), callback),
      },
      transport,
      storage: disk,
      copyBytes: false,
      onDiskTrouble: (trouble) => server.troubles.push(trouble),
      application: {
        deliver() {},
        snapshot: () => [],
        restore: () => server.restores++,
        onSynced: (tag) => server.synced.push(tag),
        onStatus: ({ state }) => {
          if (state === 'LEADING' && !leads) this.elected.push(sid);
          leads = state === 'LEADING';
        },
      },
    });
    const server: TimedServer = { replica, disk, synced: [], troubles: [], restores: 0, turnMs: 0, txnMs: 0 };
    this.#servers.set(sid, server);
    disk.setFlushMs(flushMs);
    replica.start();
  }

  #narrowed(channel: Channel): Channel {
    const awaitRoom = channel.awaitRoom.bind(channel);
    channel.awaitRoom = (ready) => (this.roomMs === 0 ? awaitRoom(ready) : void this.clock.setTimer(this.roomMs, () => awaitRoom(ready)));
    return channel;
  }

  #delayed(channel: Channel, from: Sid, to: Sid): Channel {
    const waiting: Message[] = [];
    let dueMs = 0;
    return {
      send: (message) => {
        if (this.isSilent(from, to)) return;
        const nowMs = this.clock.now();
        dueMs = Math.max(dueMs, nowMs + this.delayMs(message, from, to));
        if (dueMs === nowMs && waiting.length === 0) return channel.send(message);
        waiting.push(message);
        if (dueMs !== HANGS) this.clock.setTimer(dueMs - nowMs, () => channel.send(waiting.shift() as Message));
      },
      awaitRoom: (ready) => channel.awaitRoom(ready),
      close: () => void (this.isSilent(from, to) || channel.close()),
    };
  }

  server(sid: Sid): TimedServer {
    return this.#servers.get(sid) as TimedServer;
  }

  replica(sid: Sid): Replica {
    return this.server(sid).replica;
  }

  store(sid: Sid): MemoryStorage {
    return this.#stores.get(sid) as MemoryStorage;
  }

  stall(sid: Sid, flushMs = HANGS): void {
    this.server(sid).disk.setFlushMs(flushMs);
  }

  get leader(): Replica | undefined {
    return this.sids.map((sid) => this.replica(sid)).find(({ isServingLeader }) => isServingLeader);
  }

  get serving(): Sid[] {
    return this.sids.filter((sid) => this.replica(sid).status.serving);
  }

  /** Lets time pass while the leader, if there is one, proposes a txn at each interval. */
  write(ms: number, { everyMs = 50, payload = Uint8Array.of(1) } = {}): void {
    for (let left = ms; left > 0; left -= everyMs) {
      this.leader?.propose(payload);
      this.clock.advance(Math.min(left, everyMs));
    }
  }

  /** Proposes a txn, and returns the servers that deliver it within this time. */
  deliveredWithin(ms: number): Sid[] {
    const zxid = this.leader?.propose(Uint8Array.of(1)) ?? Number.POSITIVE_INFINITY;
    this.clock.advance(ms);
    return this.sids.filter((sid) => this.replica(sid).lastDelivered >= zxid);
  }
}
