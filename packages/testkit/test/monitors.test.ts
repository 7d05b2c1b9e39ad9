/** The rules of transports and stores, outside their suites. */
import { LogStorage } from '@quorate/log';
import { type Clock, VirtualClock } from '@quorate/ports';
import { makeZxid, type Zxid } from '@quorate/protocol';
import { StorageFaults, simulate, virtualEnsemble } from '@quorate/testkit';
import { framed, MemoryNetwork, MemoryStorage, type Message, type Storage, type StoredImage } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { override } from '../../../checks/harness/run-suite.ts';
import { recordWarnings } from '../../../checks/harness/warnings.ts';
import { replay, type TransportFactory } from '../src/fast-check/index.js';
import { End } from '../src/monitors/channel-end.js';
import { payloadBytesOf } from '../src/monitors/diagnosis.js';
import { StorageMonitor } from '../src/monitors/storage-monitor.js';
import { type Changes, replacing, reusesItsBuffer, withChanges } from './support/sample-transports.js';

const repeats = replacing((message) => (message.type === 'PING' ? [message, message] : [message]));
const closesAt = (isFatal: (message: Message) => boolean): Changes => ({
  handler: (inner) => ({ onMessage: (message) => (isFatal(message) ? inner.onClose() : inner.onMessage(message)) }),
});

describe('under faults', () => {
  const run = (changes: Changes) => {
    const transport: TransportFactory = ({ bytes, ...ports }) => withChanges(framed(bytes, ports), changes);
    return replay([], { transport, runMs: 600 });
  };

  test('a sound transport is tried on every rule', async () => {
    expect((await run({})).unreached.filter((item) => item.includes('rule'))).toEqual([]);
  });

  test.each<[string, Changes]>([
    ['a message arrives once', repeats],
    ['no message is lost', replacing((message) => (message.type === 'DIFF' ? [] : [message]))],
    [
      'messages arrive in order',
      replacing((message, all) => (message.type === 'DIFF' ? [] : all.at(-2)?.type === 'DIFF' ? all.slice(-2).reverse() : [message])),
    ],
    ['changed after its delivery', reusesItsBuffer()],
    ['1048576 bytes) has not arrived', replacing((message) => (payloadBytesOf(message) > 1e6 ? [] : [message]))],
    ['a close is reported to the other end', { handler: () => ({ onClose() {} }) }],
    ['a channel stays open', closesAt(({ type }) => type === 'COMMIT')],
    ['names its sender', { sender: (from) => Math.min(from, 2) }],
  ])('a broken one fails with: %s', async (message, changes) => {
    await expect(run(changes)).rejects.toThrow(message);
  });
});

describe('the ends of channels', () => {
  const endOf = (sid: number, number?: number) => new End({ sid, transport: undefined as never, isStopped: false }, 3 - sid, number);
  const sync = (tag: number): Message => ({ type: 'SYNC', tag });

  test.each([1, 2])('are paired anew if channel %i was the first of two that began alike', (first) => {
    const [x, y, z] = [endOf(2), endOf(2), endOf(2)];
    const openers = [1, 2].map((number) => endOf(1, number));
    const ends = [...openers, x, y, z];
    for (const end of openers) end.sent.push(sync(0), sync(end.number));
    expect([x, y, z].map((end) => end.receive(sync(0), ends))).toEqual([true, true, false]);
    expect([x, y].map((end) => end.receive(sync(first), ends))).toEqual([true, false]);
    expect([x.number, y.number]).toEqual([first, 3 - first]);
  });

  test('accept a run in parts, but not with a gap', () => {
    const part = (...counters: number[]): Message => ({
      type: 'PROPOSAL',
      run: { zxid: makeZxid(1, counters[0] as number), payloads: counters.map((counter) => Uint8Array.of(counter)) },
    });
    const [from, to] = [endOf(1, 1), endOf(2)];
    from.sent.push(part(1, 2, 3, 4, 5));
    expect([part(1), part(2, 3), part(5)].map((message) => to.receive(message, [from, to]))).toEqual([true, true, false]);
  });
});

type Change = (inner: Storage, clock: Clock) => Partial<Storage>;

const recovering =
  (change: (image: StoredImage) => Partial<StoredImage>): Change =>
  (inner) => ({ recover: (done) => inner.recover((image) => done(image instanceof Error ? image : { ...image, ...change(image) })) });
const answersTwice: Change = (inner) => ({ append: (run, done) => inner.append(run, (error) => [done(error), done(error)]) });

test.each<[string, Change]>([
  ['nothing', () => ({})],
  ['append called back twice', answersTwice],
  ['saveAcceptedEpoch called back synchronously', () => ({ saveAcceptedEpoch: (_, done) => done() })],
  ['before an earlier append', (inner, clock) => ({ append: (run, done) => inner.append(run, () => clock.setTimer(5, done)) })],
  ['no callback runs after close', (_, clock) => ({ readLog: (_after, _max, done) => clock.setTimer(150, () => done(undefined)) })],
  ['got no txns', (_, clock) => ({ readLog: (_after, _max, done) => clock.defer(() => done([])) })],
  ['readLog(0x0): found txn', (inner) => ({ truncate: (_, done) => inner.saveCurrentEpoch(0, done) })],
  ['acceptedEpoch is 0, expected 1', recovering(() => ({ acceptedEpoch: 0 }))],
  ['recover: found txn', recovering(() => ({ runs: [] }))],
  ['byte 0 of txn', recovering(({ runs }) => ({ runs: runs.map((run) => ({ ...run, payloads: [Uint8Array.of(9)] })) }))],
  ['other bytes than were saved', recovering(({ snapshot }) => ({ snapshot: snapshot && { ...snapshot, pieces: [] } }))],
])('the monitor of a store finds: %s', (expected, change) => {
  const clock = new VirtualClock();
  const inner = new MemoryStorage({ clock });
  const findings: string[] = [];
  const monitor = new StorageMonitor(({ rule, detail }) => findings.push(`${rule}: ${detail}`));
  const ignore = (): void => {};
  const open = (): Storage => {
    const opened = monitor.watch(override<Storage>(inner, change(inner, clock)));
    opened.recover(ignore);
    clock.advance(100);
    return opened;
  };
  const storage = open();
  storage.append({ zxid: makeZxid(1, 1), payloads: [1, 2, 3].map((byte) => Uint8Array.of(byte)) }, ignore);
  storage.saveAcceptedEpoch(1, ignore);
  storage.truncate(makeZxid(1, 2), ignore);
  storage.readLog(0 as Zxid, 1_000, ignore);
  storage.saveSnapshot(makeZxid(1, 1), [Uint8Array.of(1)], ignore);
  clock.advance(100);
  storage.close();
  open();
  expect(findings[0] ?? 'nothing').toContain(expected);
});

test('StorageFaults watches its store', async () => {
  const faults = new StorageFaults({
    seed: 1,
    onDisk(ports) {
      const inner = new LogStorage({ ...ports, segmentBytes: 1024 });
      return override<Storage>(inner, answersTwice(inner, ports.clock));
    },
  });
  await expect(faults.files()).rejects.toThrow('append called back twice');
});

test('a simulation watches a wrapped store', () => {
  const wrapStorage = (inner: Storage): Storage => ({ ...inner, saveSnapshot: (_zxid, _pieces, done) => done() });
  const { violation } = simulate({ seed: 1, level: 'zab', knobs: { runMs: 1_000, snapshotEvery: 5 }, onlyFaults: new Set(), wrapStorage });
  expect(violation?.message).toContain('saveSnapshot called back synchronously');
});

describe('a virtual ensemble', () => {
  const clock: Clock = override<Clock>(new VirtualClock(), { defer: (task) => queueMicrotask(task) });

  test('rejects if its transport breaks a rule', async () => {
    const network = new MemoryNetwork({ clock });
    let isBroken = false;
    const changes = replacing((message) => (isBroken ? [message, message] : [message]));
    const ensemble = await virtualEnsemble({ servers: 3, transport: (sid) => withChanges(network.transport(sid), changes) });
    await ensemble.advance(5_000);
    isBroken = true;
    await expect(ensemble.advance(5_000)).rejects.toThrow('a message arrives once');
    await expect(ensemble.close()).rejects.toThrow('a message arrives once');
  });

  test('warns of a store that may have been restored, and rejects one that has lost a part', async () => {
    const warnings = recordWarnings();
    const stores = [1, 2, 3].map(() => new MemoryStorage({ clock }));
    for (const store of stores) store.format({ ensembleId: 'test' });
    const given: Storage[] = [...stores];
    const ensemble = await virtualEnsemble({ servers: 3, storage: (sid) => given[sid - 1] as Storage });
    const restartWith = (store: Storage): Promise<void> => {
      given[0] = store;
      ensemble.crash(1);
      ensemble.restart(1);
      return ensemble.advance(10_000);
    };
    await ensemble.connect();
    const empty = new MemoryStorage({ clock });
    await restartWith(empty);
    expect(warnings).toEqual([expect.stringContaining('Unless the test has emptied or restored that store')]);
    const forgetful = override<Storage>(empty, recovering(() => ({ mark: { ensembleId: 'other' } }))(empty, clock));
    await expect(restartWith(forgetful)).rejects.toThrow('a restart keeps every completed call');
    await expect(ensemble.close()).rejects.toThrow('store of server 1');
  });
});
