/** The reports and limits that the kit gives to a test runner and its user. */
import { realClock, VirtualClock } from '@quorate/ports';
import { storageSuite } from '@quorate/testkit';
import { MemoryNetwork, MemoryStorage, type Storage } from '@quorate/zab';
import { expect, onTestFinished, test, vi } from 'vitest';
import { firstFailure, only, override, sampleTransport } from '../../../checks/harness/run-suite.ts';
import { recordWarnings } from '../../../checks/harness/warnings.ts';
import { checkTransport, replay, type Stage, underFaults } from '../src/fast-check/index.js';
import { slowed } from './support/awkward-worlds.js';
import { STORE_BUGS } from './support/planted/stores.js';
import { overBytes, sending } from './support/sample-transports.js';
import { compactsFirst, recoveringPieces } from './support/table-bugs.js';
import { tableStore } from './support/table-store.js';

const duplicating = sending((message) => [message, message]);
const failing = async ({ fail }: Stage): Promise<void> => fail('my rule', 'it broke');

/** Makes each reading of the real clock two minutes later than the last. */
function hastenRealTime(): void {
  let nowMs = 0;
  const spy = vi.spyOn(realClock, 'now').mockImplementation(() => (nowMs += 120_000));
  onTestFinished(() => spy.mockRestore());
}

test('an error is serialized with its report, and without its run', async () => {
  const errors: Error[] = [await firstFailure(duplicating), await replay([], { play: failing }).catch((error) => error)];
  for (const error of errors) {
    const printed = JSON.parse(JSON.stringify(error));
    expect(printed).toMatchObject({ name: error.name, message: error.message, stack: error.stack });
    expect(printed.run ?? printed.record).toBeUndefined();
  }
});

test('a failure is told before it is shrunk', async () => {
  const warnings = recordWarnings();
  const toldBefore: number[] = [];
  const world = () => {
    toldBefore.push(warnings.length);
    return duplicating.world();
  };
  await expect(checkTransport({ world, seed: 5 })).rejects.toThrow('shrinking left');
  // The first world is only asked how it can break.
  expect(toldBefore.splice(0).slice(0, 3)).toEqual([0, 0, 1]);
  const play = (stage: Stage): Promise<void> => {
    toldBefore.push(warnings.length);
    return failing(stage);
  };
  await expect(underFaults([], { play })).rejects.toThrow('shrinking left');
  expect(toldBefore.slice(0, 2)).toEqual([1, 2]);
  expect(warnings).toEqual([expect.stringMatching(/run 1 of seed 5 .* arrived twice/), expect.stringContaining('"my rule": it broke')]);
});

test.each([
  [1, 660_000],
  [20, 1_800_000],
  [1e6, 2 ** 31 - 1],
])('a test of %i runs gets a time limit of %i ms', (runs, limitMs) => {
  const register = vi.fn();
  duplicating({ runs, test: register });
  expect(register.mock.calls[0]?.[2]).toBe(limitMs);
});

test("a world's own endless wait is ended", async () => {
  hastenRealTime();
  const world = () => ({
    open: () => override<Storage>(new MemoryStorage({ clock: new VirtualClock() }), { recover() {} }),
    until: async (holds: () => boolean) => expect(holds()).toBe(true),
  });
  const failure = await firstFailure((options) => storageSuite({ ...options, world }));
  expect([failure?.detail, failure?.cause]).toEqual(['timed out waiting for the callback of recover', undefined]);
});

test('a slow store is spared the larger counts, with a warning', async () => {
  const warnings = recordWarnings();
  hastenRealTime();
  expect(
    await firstFailure(
      only(
        'logs of every length',
        tableStore(() => ({})),
      ),
    ),
  ).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining('no more than 2 appends')]);
});

test('in real time, a loss at a close is told at once, and fails the test if it recurs', async () => {
  const warnings = recordWarnings();
  const suite = only(
    'a close during saveSnapshot',
    tableStore(compactsFirst, () => realClock),
  );
  expect((await firstFailure(suite))?.detail).toContain('after a close with saveSnapshot');
  expect(warnings).toEqual([expect.stringContaining('is repeated with longer pauses')]);
});

test('in real time, a failure that longer pauses cure is only a warning', async () => {
  const warnings = recordWarnings();
  let opened = 0;
  const lockedOnce = tableStore(
    (db) => (++opened === 2 ? { recover: (done) => db.commit(() => done(new Error('still locked'))) } : {}),
    () => realClock,
  );
  expect(await firstFailure(only('a callback may make', lockedOnce))).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining('still locked')]);
});

test('a transport whose setConfigs needs addresses passes with a warning', async () => {
  const warnings = recordWarnings();
  const world = sending((message) => [message]).world();
  const setConfigs = (): never => {
    throw new Error('no address');
  };
  const suite = sampleTransport(() => ({ ...world, transport: async (sid) => override(await world.transport(sid), { setConfigs }) }));
  expect(await firstFailure(only('after setConfigs', suite))).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining('setConfigs was not tested')]);
});

test('a wait that runs out says how to lengthen it, and that helps', async () => {
  const distant = sampleTransport(() => {
    const clock = new VirtualClock();
    const network = new MemoryNetwork({ clock: slowed(clock, 500) });
    return { clock, transport: (sid) => network.transport(sid) };
  });
  const suite = only('messages arrive once each', distant);
  expect((await firstFailure(suite, { timeoutMs: 100 }))?.message).toMatch(/^a wait ran out .* 100 ms .* set timeoutMs above that/);
  expect(await firstFailure(suite, { timeoutMs: 600 })).toBeUndefined();
});

test("a wait that the world ends names the world's until", async () => {
  const world = () => ({ open: () => new MemoryStorage({ clock: new VirtualClock() }), until: () => Promise.reject(new Error('enough')) });
  expect((await firstFailure((options) => storageSuite({ ...options, world })))?.waitAdvice).toContain('until() threw Error: enough');
});

test('a wait lasts while the bytes of a message arrive', async () => {
  const narrow = overBytes((inner, clock) => ({
    open(to, handler) {
      const channel = inner.open(to, handler);
      let freeAtMs = 0;
      const send = (bytes: Uint8Array): void => {
        for (const byte of bytes) {
          freeAtMs = Math.max(freeAtMs, clock.now()) + 1;
          clock.setTimer(freeAtMs - clock.now(), () => channel.send(Uint8Array.of(byte)));
        }
      };
      return override(channel, { send });
    },
  }));
  const steps = [{ type: 'send', from: 1, to: 2, bytes: 5_000 }] as const;
  await expect(checkTransport({ world: narrow.world, steps, timeoutMs: 500, seed: 1 })).resolves.toBeDefined();
});

test('a slow transport is spared the old channel, with a warning', async () => {
  const warnings = recordWarnings();
  hastenRealTime();
  expect(
    await firstFailure(
      only(
        '^an ensemble',
        sending((message) => [message]),
      ),
    ),
  ).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining('only 99 messages in a row')]);
});

test.each([
  ['stale pieces of an older snapshot', STORE_BUGS['keeps the surplus pieces of an older snapshot']],
  ['out of order', STORE_BUGS['sorts its pieces by name']],
  ['its end is missing', tableStore(recoveringPieces((pieces) => pieces.slice(0, 3)))],
])('a wrong snapshot is not blamed on the log: %s', async (cause, suite) => {
  expect((await firstFailure(suite))?.detail).toMatch(new RegExp(`the snapshot at .* ${cause}`));
});
