/** The ensemble of a run: its stores, the links of its clients, and which servers were sound. */
import type { Connector } from '@quorate/client';
import type { Random } from '@quorate/ports';
import type { ServerMessage, Zxid } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { type Acl, Client, digestId, Ensemble, isZooKeeperError, Permission } from 'quorate';
import { between, chance, magnitude, pick } from '../../../packages/testkit/src/world/random-streams.ts';
import type { Plan } from './plan.ts';
import { DiskVolume, MemoryVolume, type Volume } from './volume.ts';
import type { World } from './world.ts';

const TICK_TIME_MS = 250;
const QUIET = { debug() {}, info() {}, warn() {}, error() {} };

/** The subtrees with a grant. Each has a user of its own. */
export const GRANTED = ['/', '/o', '/o/a', '/o2'] as const;

export function loginOf(granted: string): string {
  return `reader of ${granted}:secret`;
}

export interface Visit {
  readonly random: Random;
  /** The delay of its link; random when absent. */
  readonly delayMs?: number;
  readonly chroot?: string | undefined;
  readonly login?: string | undefined;
  /** Sees each message that reaches the client. */
  readonly onMessage?: (message: ServerMessage) => void;
}

export class Site {
  readonly volumes = new Map<Sid, Volume>();
  ensemble!: Ensemble;
  readonly #world: World;
  readonly #plan: Plan;
  readonly #diskRandom: Random;
  /** The last time at which each server changed its state. */
  readonly #changedAtMs = new Map<Sid, number>();
  /** The end of the last faulty read of history at each server. */
  readonly #misreadUntilMs = new Map<Sid, number>();
  /** The end of the last stall of a store. */
  #stalledUntilMs = -1;
  /** The last time at which a partition or a broken link could keep a client from a server. */
  #cutUntilMs = -1;
  /** For each open connection of a client, the function that breaks it. */
  readonly #breakers = new Set<() => void>();

  constructor(world: World, plan: Plan) {
    this.#world = world;
    this.#plan = plan;
    this.#diskRandom = world.random('disks');
  }

  async start(): Promise<void> {
    const world = this.#world;
    const { servers, observers, snapshotEvery, localSessions, disks } = this.#plan;
    const aclOf = (path: string): Acl[] => [{ perms: Permission.READ, id: { scheme: 'digest', id: digestId(loginOf(path)) } }];
    for (let sid = 1; sid <= servers; sid++) await this.#volumeOf(sid).format();
    this.ensemble = await Ensemble.start({
      ...{ servers, observers, snapshotEvery, localSessions, localSessionsUpgrading: localSessions },
      ...{ tickTimeMs: TICK_TIME_MS, syncLimit: 4, containerCheckIntervalMs: 1_000 },
      clock: world.clock,
      random: world.random('servers'),
      changeReaders: Object.fromEntries(GRANTED.map((path) => [path, aclOf(path)])),
      historyBytesMin: disks?.historyBytesMin,
      storage: (sid) => this.#volumeOf(sid).open(),
      onFailure: (sid, error) => world.fail('NoServerFails', `server ${sid}: ${error.stack}`),
    });
    void world.spawn(async () => {
      for await (const { sid, state, serving } of this.ensemble.changes) {
        this.#changedAtMs.set(sid, world.clock.now());
        world.log(`server ${sid} is ${state}${serving ? ' and serves' : ''}`);
      }
    });
  }

  get sids(): Sid[] {
    return this.ensemble.servers.map(({ sid }) => sid);
  }

  /** Waits until every server serves, and every voter has its vote. */
  untilWhole(): Promise<void> {
    return this.#world.until(() => {
      const { servers, config } = this.ensemble;
      const late = servers.find(({ sid, serving, votes }) => !serving || (!votes && config.voters.includes(sid)));
      return late && `a server has not recovered: ${JSON.stringify(late)}`;
    });
  }

  /** Opens a session, over a link with a delay of its own. */
  async connect({ random, delayMs, chroot, login, onMessage }: Visit): Promise<Client> {
    for (;;) {
      const connector = this.#connector(delayMs ?? (chance(random, 400) ? between(random, 10, 40) : magnitude(random, 10)), onMessage);
      const sessionTimeoutMs = pick(random, [2_000, 6_000, 15_000]);
      const options = { connector, chroot, sessionTimeoutMs, random, clock: this.#world.clock, logger: QUIET };
      try {
        const client = await Client.connect({ ...options, connectTimeoutMs: Number.POSITIVE_INFINITY });
        if (login !== undefined) await logIn(client, login);
        return client;
      } catch (error) {
        if (!isZooKeeperError(error, 'SESSION_EXPIRED')) throw error;
      }
    }
  }

  breakConnection(random: Random): void {
    this.#cutUntilMs = Math.max(this.#cutUntilMs, this.#world.clock.now());
    if (this.#breakers.size > 0) pick(random, [...this.#breakers])();
  }

  async partition(groups: readonly (readonly Sid[])[], ms: number): Promise<void> {
    this.#cutUntilMs = this.#world.clock.now() + ms;
    this.ensemble.partition(...groups);
    await this.#world.sleep(ms);
    this.ensemble.heal();
  }

  async stall(sid: Sid, flushMs: number | undefined, ms: number): Promise<void> {
    this.#stalledUntilMs = this.#world.clock.now() + ms;
    this.ensemble.stallDisk(sid, { flushMs });
    await this.#world.sleep(ms);
    this.ensemble.healDisk(sid);
  }

  /** Returns true if a read of history may have failed, or taken long, since that time. */
  hadFaultyReads(sinceMs: number): boolean {
    return Math.max(this.#stalledUntilMs, ...this.#misreadUntilMs.values()) >= sinceMs;
  }

  /** Returns the servers that a client could connect to and read from, ever since that time. */
  soundServers(sinceMs: number): Sid[] {
    // A session needs a commit, which a partition or a stalled store can hold up.
    if (Math.max(this.#cutUntilMs, this.#stalledUntilMs) >= sinceMs) return [];
    const isSteady = (sid: Sid): boolean => Math.max(this.#changedAtMs.get(sid) ?? -1, this.#misreadUntilMs.get(sid) ?? -1) < sinceMs;
    const serving = this.ensemble.servers.filter(({ serving, role }) => serving && role !== 'none');
    return serving.map(({ sid }) => sid).filter(isSteady);
  }

  mustReach(sid: Sid, zxid: Zxid): boolean {
    return this.#volumeOf(sid).mustReach(zxid);
  }

  #volumeOf(sid: Sid): Volume {
    const { disks } = this.#plan;
    const onFaultyRead = (ms: number): void => {
      this.#misreadUntilMs.set(sid, Math.max(this.#misreadUntilMs.get(sid) ?? -1, this.#world.clock.now() + ms));
    };
    return this.volumes.getOrInsertComputed(sid, () =>
      disks === undefined
        ? new MemoryVolume(this.#world)
        : new DiskVolume(this.#world, { ...disks, random: this.#diskRandom, onFaultyRead }),
    );
  }

  #connector(delayMs: number, onMessage: Visit['onMessage']): Connector {
    const inner = this.ensemble.connector();
    const connect: Connector['connect'] = (index, handler) => {
      let isOpen = true;
      const later = (task: () => void): void => void this.#world.clock.setTimer(delayMs, task);
      const arrive = (task: () => void): void => later(() => isOpen && task());
      const close = (): void => {
        isOpen = false;
        this.#breakers.delete(end);
        later(() => connection.close());
      };
      const end = (reason?: Error): void => {
        close();
        handler.onClose(reason);
      };
      const connection = inner.connect(index, {
        onOpen: () => arrive(() => handler.onOpen()),
        onClose: (reason) => arrive(() => end(reason)),
        onMessage(message) {
          onMessage?.(message);
          arrive(() => handler.onMessage(message));
        },
      });
      this.#breakers.add(end);
      return { close, send: (message) => isOpen && later(() => connection.send(message)) };
    };
    return Object.assign(Object.create(inner) as Connector, { connect });
  }
}

async function logIn(client: Client, login: string): Promise<void> {
  for (;;) {
    try {
      return await client.addAuth('digest', login);
    } catch (error) {
      if (!isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
    }
  }
}
