/** `startServer` uses a user's store before its replica does, and must read the answers alike. */
import { runInNewContext } from 'node:vm';
import { realClock } from '@quorate/ports';
import { MemoryStorage } from '@quorate/zab';
import { expect, test } from 'vitest';
import { startServer } from '../src/index.js';
import { ServerStore } from '../src/server/store/server-store.js';
import { completed } from '../src/store/store-calls.js';

const log = { debug() {}, info() {}, warn() {}, error() {} };

test.each([runInNewContext('new Error("gone")'), { message: 'gone' }, 'Error: gone'])(
  'an error of any kind ends the start (%#)',
  async (error) => {
    const storage = new MemoryStorage({ clock: realClock });
    storage.recover = (done) => realClock.defer(() => done(error));
    await expect(startServer({ storage: () => storage, client: false, logger: log }).then((server) => server.ready())).rejects.toThrow(
      'gone',
    );
  },
);

test('null means success, or that something is absent, and unused methods may be missing', async () => {
  const own = {
    recover: (done: (image: object) => void) =>
      realClock.defer(() => done({ acceptedEpoch: 0, currentEpoch: 0, snapshot: null, mark: null, runs: [] })),
    saveMark: (_: unknown, done: (error: null) => void) => realClock.defer(() => done(null)),
  };
  const store = new ServerStore({ storage: () => own as never }, { log, clock: realClock, meter: undefined });
  await store.read();
  await completed((done) => store.storage.saveMark(undefined, done));
  expect(store.found).toEqual({ mark: undefined, isEmpty: true });
});
