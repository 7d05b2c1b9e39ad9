/** The last tests of each suite, in which real servers or clients run on the part. */
import { AsyncResource } from 'node:async_hooks';
import { realClock, VirtualClock } from '@quorate/ports';
import { storageSuite } from '@quorate/testkit';
import { MemoryStorage, type Storage } from '@quorate/zab';
import { describe, expect, onTestFinished, test } from 'vitest';
import { firstFailure, only, override, type Suite } from '../../../checks/harness/run-suite.ts';
import { recordWarnings } from '../../../checks/harness/warnings.ts';
import { checkTransport } from '../src/fast-check/index.js';
import { Agreement } from '../src/suites/ensemble/agreement.js';
import { at, runOf } from '../src/suites/storage/tested-store.js';
import { Trial } from '../src/suites/trial.js';
import { AWKWARD_WORLDS } from './support/awkward-worlds.js';
import { CONNECTION_BUGS } from './support/planted/connections.js';
import { STORE_BUGS } from './support/planted/stores.js';
import { LATE_BUGS } from './support/planted/transports.js';
import { sending } from './support/sample-transports.js';

const lastTests = (suite: Suite): Suite => only(/^an ensemble|^clients keep|the last message/, suite);

function changedStore(change: (inner: Storage) => Storage, clock = realClock): Suite {
  const storage = new MemoryStorage({ clock });
  return lastTests((options) => storageSuite({ ...options, world: () => ({ clock, open: () => change(storage) }) }));
}

test.each(Object.entries(AWKWARD_WORLDS))('passes %s', async (_, suite) => {
  expect(await firstFailure(lastTests(suite))).toBeUndefined();
});

// `npm run check contracts -- --planted` tries all planted bugs, with the whole suites.
test.each([
  ['keeps one vote for all peers', /in the step .* the last \d+ votes of server 1 → 2 have not arrived/],
  ['has a sequence number of 16 bits', /in the step "a channel grows old": message 65537 /],
  ['never notices the loss of the last message', /both ends are open.* reliesOnHeartbeats/],
  ['has a timer that outlives stop', /"no timer outlives stop or close".* 1000 ms/],
] as const)('checkTransport fails a transport that %s', async (name, message) => {
  await expect(checkTransport({ world: LATE_BUGS[name].world, runs: 1, seed: 1 })).rejects.toThrow(message);
});

test.each([
  ['decodes text as Latin-1', 'in the step "a client makes calls of each kind": the path'],
  ['drops a reply with a negative xid', 'the reply to auth'],
  ['has an xid of 16 bits', 'in the step "a connection grows old": a reply with xid -32768'],
  ['forgets the password of a session', 'sessionId or passwd was changed'],
  ['keeps the keep-alive of a closed connection', 'no timer outlives'],
] as const)('names the cause if a connection %s', async (name, message) => {
  expect((await firstFailure(lastTests(CONNECTION_BUGS[name])))?.message).toContain(message);
});

test('the ensemble alone finds a damaged snapshot', async () => {
  const failure = await firstFailure(lastTests(STORE_BUGS['sorts its pieces by name']));
  expect(failure?.detail).toMatch(/^in the step .* the snapshot at \w+ has other bytes/);
});

test('the servers use every way to catch up', async () => {
  const types = new Set<string>();
  await firstFailure(lastTests(sending((message) => types.add(message.type) && [message])));
  expect([...types]).toEqual(expect.arrayContaining(['MEND', 'DIFF', 'TRUNC', 'SNAP', 'HANDOVER']));
});

test('the server uses every method of a sound store', async () => {
  const used = new Set<unknown>();
  const spy = (inner: Storage): Storage =>
    new Proxy(override(inner, {}), { get: (target, key) => used.add(key) && Reflect.get(target, key) });
  await firstFailure(changedStore(spy, new VirtualClock()));
  expect([...used]).toEqual(expect.arrayContaining(['saveMark', 'truncate', 'saveSnapshot', 'installSnapshot', 'readLog']));
});

test('servers that deliver different txns fail', async () => {
  const trial = new Trial('a test', { clock: new VirtualClock() }, {});
  const agreement = new Agreement(trial);
  for (const sid of [1, 2]) agreement.stateOf(sid).deliver(runOf(at(1), sid));
  await expect(trial.run(async () => {})).rejects.toThrow('"all servers deliver the same history": txn 0x100000001 of server 2');
});

describe('timers in real time', () => {
  /** Runs the ensemble on a store that calls `onOpen`, and clears the timers that it keeps. */
  function failureWith(onOpen: (keep: (timer: NodeJS.Timeout) => void) => unknown) {
    const timers: NodeJS.Timeout[] = [];
    onTestFinished(() => timers.forEach(clearTimeout));
    const open = (inner: Storage): Storage => {
      onOpen((timer) => timers.push(timer));
      return inner;
    };
    return firstFailure(changedStore(open), { timeoutMs: 30 });
  }

  test('an interval fails, with the place where it was set', async () => {
    const failure = await failureWith((keep) => keep(setInterval(() => {}, 600_000).unref()));
    expect(failure?.cause).toHaveProperty('stack', expect.stringContaining('ensemble-suite.test.ts'));
  });

  test('a timer that sets the next one fails', async () => {
    const failure = await failureWith(function again(keep) {
      keep(setTimeout(again, 5, keep));
    });
    expect(failure?.rule).toBe('no timer outlives stop or close');
  });

  test('a timer of another user of the real clock is blamed on the part', async () => {
    // A bound function runs outside the suite, as the code of another server does.
    const inBystander = AsyncResource.bind((task: () => void) => task());
    const failureBeside = (call: (task: () => void) => void) =>
      failureWith((keep) => {
        realClock.defer(() => {});
        inBystander(() => call(() => keep(setInterval(() => {}, 600_000))));
      });
    expect(await failureBeside(queueMicrotask)).toBeUndefined();
    expect((await failureBeside(realClock.defer))?.rule).toBe('no timer outlives stop or close');
  });

  test('a timer that fires once is only a warning', async () => {
    const warnings = recordWarnings();
    expect(await failureWith((keep) => keep(setTimeout(() => {}, 600_000)))).toBeUndefined();
    expect(warnings).toEqual([expect.stringContaining('a timer keeps the process alive')]);
  });

  test('an interval that all instances share passes in silence', async () => {
    const warnings = recordWarnings();
    let opened = 0;
    expect(await failureWith((keep) => opened++ === 0 && keep(setInterval(() => {}, 5)))).toBeUndefined();
    expect(warnings).toEqual([]);
  });
});
