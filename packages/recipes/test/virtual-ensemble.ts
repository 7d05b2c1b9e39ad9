/** Starts one server in virtual time, for tests of recipes without faults. */
import { type Client, Ensemble, SeededRandom, VirtualClock, ZooKeeperError } from 'quorate';
import { afterEach, beforeEach } from 'vitest';
import { RestorableStores } from '../../../checks/harness/restorable-stores.ts';

/** The ensemble of the current test, and a client of it. */
export interface Place {
  clock: VirtualClock;
  ensemble: Ensemble;
  stores: RestorableStores;
  client: Client;
  /** Waits for a promise. The clock moves on whenever no task is left to run. */
  settled<T>(promise: Promise<T>): Promise<T>;
}

/** Starts a new ensemble for each test of the file. */
export function virtualEnsemble(): Place {
  const place = {
    async settled<T>(promise: Promise<T>): Promise<T> {
      let done = false;
      const end = (): void => {
        done = true;
      };
      promise.then(end, end);
      while (!done) {
        await new Promise((resolve) => setImmediate(resolve));
        if (!done) place.clock.step();
      }
      return promise;
    },
  } as Place;
  beforeEach(async () => {
    place.clock = new VirtualClock();
    place.stores = new RestorableStores(place.clock);
    const { clock, stores } = place;
    place.ensemble = await place.settled(Ensemble.start({ servers: 1, clock, storage: stores.storage, random: new SeededRandom(1) }));
    place.client = await place.settled(place.ensemble.connect());
  });
  afterEach(() => place.ensemble.close());
  return place;
}

/**
 * Returns a client whose server does not know what was written lately, until the client makes it
 * catch up. Until then its reads find nothing.
 */
export function lagging(client: Client): Client {
  let lags = true;
  return new Proxy(client, {
    get: (target, name) => {
      const value = Reflect.get(target, name, target);
      if (typeof value !== 'function') return value;
      return (...args: unknown[]) => {
        if (name === 'sync') lags = false;
        if (lags && name === 'exists') return Promise.resolve(undefined);
        if (lags && (name === 'getData' || name === 'getChildren')) return Promise.reject(new ZooKeeperError('NO_NODE', 'not yet'));
        return value.apply(target, args);
      };
    },
  });
}
