/** An ensemble in virtual time, and coordinators that use it. */
import { type Client, type ClientOptions, Client as Clients, type Clock, Ensemble, SeededRandom, VirtualClock } from 'quorate';
import { onTestFinished } from 'vitest';
import { RestorableStores, type StoreCopy } from '../../../../checks/harness/restorable-stores.ts';
import { type Coordinator, type CoordinatorOptions, openCoordinator } from '../../src/index.js';

/** Midnight UTC at the beginning of a Sunday on which Europe changes to summer time. */
export const START_MS = Date.UTC(2026, 2, 29);

/** One instance of a service. */
export interface Member {
  readonly coordinator: Coordinator;
  /** The warnings and errors of its logger. */
  readonly log: string[];
  /** Ends its session, as the ensemble does if the instance is silent. */
  expire(): void;
  /** Returns the client of its newest session. */
  client(): Client;
}

export interface MemberOptions extends CoordinatorOptions {
  /** The time by which its wall clock is ahead. */
  readonly skewMs?: number;
  readonly client?: Partial<ClientOptions>;
}

export class World {
  readonly clock = new VirtualClock();
  readonly #random = new SeededRandom(1);
  readonly #members: Member[] = [];
  readonly #stores = new RestorableStores(this.clock);
  ensemble!: Ensemble;
  /** A client that belongs to no coordinator. */
  operator!: Client;
  /** The time by which the wall clocks of all servers and instances are ahead. */
  clockErrorMs = 0;
  /** The time by which the wall clocks of the servers are ahead, besides that. */
  serverSkewMs = 0;

  static async start(servers = 1): Promise<World> {
    const world = new World();
    const { storage } = world.#stores;
    world.ensemble = await world.settled(
      Ensemble.start({ servers, storage, clock: world.#clockOf(() => world.serverSkewMs), random: world.#random }),
    );
    world.operator = await world.settled(world.ensemble.connect());
    onTestFinished(async () => {
      await world.settled(Promise.all(world.#members.map(({ coordinator }) => coordinator.close())));
      await world.ensemble.close();
    });
    return world;
  }

  /** The wall time of an instance whose clock is right. */
  get nowMs(): number {
    return START_MS + Math.floor(this.clock.now());
  }

  async join({ skewMs = 0, client: given, ...options }: MemberOptions = {}): Promise<Member> {
    const log: string[] = [];
    const note = (_: object, message: string): void => void log.push(message);
    let client!: Client;
    let onConnect!: () => void;
    const connecting = new Promise<void>((resolve) => (onConnect = resolve));
    const connect = async (): Promise<Client> => {
      onConnect();
      const settings = {
        connector: this.ensemble.connector(),
        clock: this.#clockOf(() => skewMs),
        random: this.#random,
        sessionTimeoutMs: 4_000,
      };
      client = await Clients.connect({ ...settings, ...given });
      return client;
    };
    const opening = openCoordinator({ connect }, { logger: { info() {}, warn: note, error: note }, ...options });
    // The metrics load in real time, during which the clock must stand still.
    await Promise.race([connecting, opening]);
    const coordinator = await this.settled(opening);
    const member = { coordinator, log, client: () => client, expire: () => void this.ensemble.expireSession(client) };
    this.#members.push(member);
    return member;
  }

  copyStore(): Promise<StoreCopy> {
    return this.settled(this.#stores.copy());
  }

  /** Puts the store back to a copy, or replaces it by an empty one. The operator connects anew. */
  async putBack(copy?: StoreCopy): Promise<void> {
    await this.settled(this.#stores.putBack(this.ensemble, copy));
    this.operator = await this.settled(this.ensemble.connect());
  }

  /** Waits for a promise. The clock moves on whenever no task is left to run. */
  async settled<T>(promise: Promise<T>): Promise<T> {
    let isDone = false;
    const end = (): void => {
      isDone = true;
    };
    promise.then(end, end);
    while (!isDone) {
      await new Promise((resolve) => setImmediate(resolve));
      if (!isDone) this.clock.step();
    }
    return promise;
  }

  /** Returns the error with which a promise rejects. */
  failure(promise: Promise<unknown>): Promise<unknown> {
    return this.settled(promise.then(() => 'no failure').catch((error) => error));
  }

  /** Lets time pass. */
  pass(ms: number): Promise<void> {
    return this.settled(this.sleep(ms));
  }

  /** Resolves after a time, or when the signal aborts. Somebody else moves the clock. */
  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (ms !== Infinity) this.clock.setTimer(ms, resolve);
      signal?.addEventListener('abort', () => resolve());
    });
  }

  children(path: string): Promise<string[]> {
    return this.settled(this.operator.getChildren(path).then(({ children }) => children));
  }

  #clockOf(skewMs: () => number): Clock {
    const { clock } = this;
    return {
      now: () => clock.now(),
      wallNow: () => this.nowMs + skewMs() + this.clockErrorMs,
      setTimer: (delayMs, task) => clock.setTimer(delayMs, task),
      defer: (task) => clock.defer(task),
    };
  }
}
