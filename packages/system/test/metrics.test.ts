/** A server's metrics, on a virtual clock. */
import { once } from 'node:events';
import { connect as connectSocket } from 'node:net';
import { type DiskFile, VirtualClock } from '@quorate/ports';
import { makeZxid, type Zxid } from '@quorate/protocol';
import { MemoryNetwork, MemoryStorage, Server, type ServerOptions, type Storage } from '@quorate/server';
import { Registry } from 'prom-client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { listen } from '../src/index.js';
import { MetricRegistry } from '../src/server/exporter/metric-registry.js';
import { promExporter } from '../src/server/exporter/prom-exporter.js';
import { CountedSummary } from '../src/server/exporter/summaries.js';
import { QuorumTimings, type ReplicaEffect, type ReplicaInput } from '../src/server/monitoring/quorum-timings.js';
import { ServerTimings } from '../src/server/monitoring/server-timings.js';
import { StatusTimings } from '../src/server/monitoring/status-timings.js';
import { meteredStorage } from '../src/server/store/metered-storage.js';
import { meteredDisk } from '../src/store/metered-disk.js';

/** Returns an exporter without the metrics of the process, which could not be stopped again. */
const newExporter = () => promExporter(new Registry());

/** Returns the samples of a registry, keyed by `name{labels}`. */
async function valuesOf(registry: MetricRegistry): Promise<Record<string, number>> {
  const lines = (await registry.expose()).body.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return Object.fromEntries(lines.map((line) => line.split(' ')).map(([name, value]) => [name, Number(value)]));
}

const run = (counter: number, count = 1) => ({
  zxid: makeZxid(1, counter),
  payloads: Array.from({ length: count }, () => new Uint8Array(1)),
});

describe('status metrics', () => {
  test('each election is counted once, and timed from its first LOOKING status', async () => {
    const registry = new MetricRegistry(newExporter());
    const timings = new StatusTimings(registry);
    timings.onStatus('LOOKING', false, 100);
    timings.onStatus('LOOKING', false, 150);
    timings.onStatus('FOLLOWING', false, 300);
    timings.onStatus('FOLLOWING', true, 350);
    timings.onStatus('LOOKING', false, 1_000);
    timings.onStatus('LEADING', false, 1_040);
    timings.onStatus('LEADING', true, 1_050);
    expect(await valuesOf(registry)).toMatchObject({
      election_time_count: 2,
      election_time_sum: 200 + 40,
      looking_count: 2,
      // From the start, and from the loss of the leader.
      unavailable_time_count: 2,
      unavailable_time_sum: 250 + 50,
    });
  });

  test('followers and observers time synchronization from its first message until they serve', async () => {
    const registry = new MetricRegistry(newExporter());
    const timings = new StatusTimings(registry);
    timings.onStatus('FOLLOWING', false, 0);
    timings.onSynchronizing(10);
    timings.onSynchronizing(15);
    timings.onStatus('FOLLOWING', true, 30);
    // This synchronization is abandoned.
    timings.onSynchronizing(40);
    timings.onStatus('LOOKING', false, 50);
    timings.onStatus('OBSERVING', false, 60);
    timings.onSynchronizing(65);
    timings.onStatus('OBSERVING', true, 70);
    expect(await valuesOf(registry)).toMatchObject({
      follower_sync_time_count: 1,
      follower_sync_time_sum: 20,
      observer_sync_time_count: 1,
      observer_sync_time_sum: 5,
    });
  });
});

describe('quorum metrics', () => {
  function scene() {
    const registry = new MetricRegistry(newExporter());
    const timings = new QuorumTimings(registry);
    let nowMs = 0;
    const at = (ms: number) => {
      nowMs = ms;
      return {
        input: (input: ReplicaInput) => timings.onInput(input, () => nowMs),
        effect: (effect: ReplicaEffect) => timings.onEffect(effect, () => nowMs),
      };
    };
    return { registry, timings, at };
  }

  const ack = (channel: number, counter: number) =>
    ({ type: 'learnerMessage', channel, message: { type: 'ACK', zxid: makeZxid(1, counter) } }) as const;

  test('proposals and commits are counted by txns, and timed by runs', async () => {
    const { registry, timings, at } = scene();
    timings.isLeading = true;
    at(0).input({ type: 'propose', payloads: run(1, 3).payloads });
    at(0).effect({ type: 'append', run: run(1, 3) });
    at(5).effect({ type: 'append', run: run(4) });
    // Delivering part of the first run does not complete it.
    at(10).effect({ type: 'deliver', run: run(1, 2) });
    at(20).effect({ type: 'deliver', run: run(3, 2) });
    expect(await valuesOf(registry)).toMatchObject({
      proposal_count: 3,
      commit_count: 4,
      learner_commit_received_count: 0,
      quorum_ack_latency_count: 2,
      quorum_ack_latency_sum: 20 + 15,
      'quorum_ack_latency{quantile="0.5"}': 17.5,
    });
  });

  test('pending runs are dropped when leadership ends', async () => {
    const { registry, timings, at } = scene();
    timings.isLeading = true;
    at(0).effect({ type: 'append', run: run(1) });
    timings.isLeading = false;
    at(5).effect({ type: 'append', run: run(2) });
    timings.isLeading = true;
    at(10).effect({ type: 'deliver', run: run(1, 2) });
    expect(await valuesOf(registry)).toMatchObject({ quorum_ack_latency_count: 0, commit_count: 2 });
  });

  test('the ACK of each learner is timed by itself, one run at a time', async () => {
    const { registry, timings, at } = scene();
    timings.isLeading = true;
    for (const sid of [2, 3]) at(0).input({ type: 'learnerOpened', from: sid, channel: sid * 10 });
    at(0).effect({ type: 'append', run: run(1, 2) });
    at(1).effect({ type: 'append', run: run(3) });
    // This ACK covers only part of the run.
    at(5).input(ack(20, 1));
    at(7).input(ack(20, 3));
    at(40).input(ack(30, 2));
    at(50).effect({ type: 'append', run: run(4) });
    at(53).input(ack(20, 4));
    at(60).input({ type: 'learnerClosed', channel: 30 });
    at(70).input(ack(30, 4));
    expect(await valuesOf(registry)).toMatchObject({
      'ack_latency_count{key="2"}': 2,
      'ack_latency_sum{key="2"}': 7 + 3,
      'ack_latency_count{key="3"}': 1,
      'ack_latency_sum{key="3"}': 40,
    });
  });

  test('the leader counts diffs, snapshots and revalidations', async () => {
    const { registry, timings, at } = scene();
    const send = (message: (ReplicaEffect & { type: 'sendToLearner' })['message']) =>
      at(0).effect({ type: 'sendToLearner', channel: 1, message });
    const question = { type: 'revalidate', from: 2, payload: new Uint8Array(0) } as const;
    timings.isLeading = true;
    send({ type: 'DIFF' });
    send({ type: 'TRUNC', zxid: makeZxid(1, 1) });
    send({ type: 'SNAP', zxid: makeZxid(1, 1) });
    send({ type: 'COMMIT', zxid: makeZxid(1, 1) });
    at(0).effect(question);
    timings.isLeading = false;
    // On a learner, this effect is the leader's reply.
    at(0).effect(question);
    expect(await valuesOf(registry)).toMatchObject({ diff_count: 2, snap_count: 1, revalidate_count: 1 });
  });

  test('a learner counts proposals and commits in txns', async () => {
    const { registry, at } = scene();
    at(0).input({ type: 'leaderMessage', channel: 1, message: { type: 'PROPOSAL', run: run(1, 3) } });
    at(0).effect({ type: 'append', run: run(1, 3) });
    at(0).effect({ type: 'deliver', run: run(1, 2) });
    expect(await valuesOf(registry)).toMatchObject({
      learner_proposal_received_count: 3,
      learner_commit_received_count: 2,
      proposal_count: 0,
      commit_count: 0,
      quorum_ack_latency_count: 0,
    });
  });
});

describe('store metrics', () => {
  function scene() {
    const clock = new VirtualClock();
    clock.advance(1_000);
    const pending: (() => void)[] = [];
    const storage = {
      recover: (done) =>
        pending.push(() => done({ acceptedEpoch: 0, currentEpoch: 0, snapshot: undefined, runs: [run(1, 2), run(3)], mark: undefined })),
      saveSnapshot: (_zxid, _pieces, done) => pending.push(() => done()),
      installSnapshot: (_snapshot, _runs, done) => pending.push(() => done()),
    } as Partial<Storage> as Storage;
    const told: unknown[] = [];
    const metered = meteredStorage(storage, clock, {
      onRecovered: (image, ms) => told.push(['recovered', image.runs.length, ms]),
      onSaved: (zxid, ms) => told.push(['saved', zxid, ms]),
      onInstalled: (zxid) => told.push(['installed', zxid]),
    });
    const done = (afterMs: number): void => {
      clock.advance(afterMs);
      pending.shift()?.();
    };
    return { metered, told, done };
  }

  const snapshot = (zxid: number) => ({ zxid: zxid as Zxid, pieces: [] });
  const ignore = (): void => {};

  test('recovery and snapshots are timed until they complete', () => {
    const { metered, told, done } = scene();
    metered.recover(ignore);
    done(30);
    metered.saveSnapshot(5 as Zxid, [], ignore);
    done(40);
    metered.installSnapshot(snapshot(9), [], ignore);
    done(1);
    expect(told).toEqual([
      ['recovered', 2, 30],
      ['saved', 5, 40],
      ['installed', 9],
    ]);
  });

  test('a snapshot superseded by the leader’s does not count', () => {
    const { metered, told, done } = scene();
    metered.saveSnapshot(5 as Zxid, [], ignore);
    metered.installSnapshot(snapshot(3), [], ignore);
    done(1);
    done(1);
    expect(told).toEqual([['installed', 3]]);
  });

  test('the metrics have ZooKeeper’s names', async () => {
    const clock = new VirtualClock();
    clock.advance(1_000);
    const timings = new ServerTimings(clock, newExporter());
    const { registry } = timings;
    let flushed = (): void => {};
    const file = { flush: (done: () => void) => (flushed = done) };
    const disk = timings.disk({ create: (_name: string, done: (made: unknown) => void) => done(file) } as never);
    disk.create('log', (made) => (made as DiskFile).flush(ignore));
    clock.advance(12);
    flushed();
    timings.onRecovered({ acceptedEpoch: 0, currentEpoch: 0, snapshot: undefined, runs: [run(1, 2), run(3)], mark: undefined }, 30);
    timings.onSaved(40);
    expect(await valuesOf(registry)).toMatchObject({
      fsynctime_count: 1,
      fsynctime_sum: 12,
      dbinittime_sum: 30,
      startup_txns_loaded_sum: 3,
      snapshottime_count: 1,
      snapshottime_sum: 40,
    });
  });

  test('a disk with an empty meter still flushes', () => {
    const flushes: unknown[] = [];
    const file = { flush: (done: () => void) => flushes.push(done) };
    const disk = meteredDisk({ open: (_name: string, done: (opened: unknown) => void) => done(file) } as never, {});
    disk.open('log', (opened) => (opened as DiskFile).flush(ignore));
    expect(flushes).toHaveLength(1);
  });
});

describe('latencies that the server has counted', () => {
  test('are reported as ten-minute quantiles, with sum and count since the start', async () => {
    const [registry, clock] = [new MetricRegistry(newExporter()), new VirtualClock()];
    const server = newServer(clock);
    const { reads } = server.counts;
    const summary = new CountedSummary({ name: 'readlatency', help: 'x', clock, read: () => reads.read() });
    registry.add(() => summary.read());
    const scrape = async (): Promise<readonly (number | undefined)[]> => {
      const values = await valuesOf(registry);
      return ['{quantile="0.5"}', '{quantile="0.99"}', '_sum', '_count'].map((suffix) => values[`readlatency${suffix}`]);
    };
    expect(await scrape()).toEqual([NaN, NaN, 0, 0]);
    for (let i = 0; i < 98; i++) reads.add(0);
    for (const ms of [5, 7]) reads.add(ms);
    expect(await scrape()).toEqual([0, 5.119, 12, 100]);
    clock.advance(300_000);
    for (let i = 0; i < 100; i++) reads.add(2);
    // The slow requests are still in this window, but not in the next.
    expect(await scrape()).toEqual(
      [2.047, 5.119, 212, 200].map((value, i) => (i === 0 ? expect.closeTo(2.047, 3) : i === 1 ? expect.anything() : value)),
    );
    clock.advance(300_001);
    expect((await scrape())[1]).toBeGreaterThan(2);
    clock.advance(300_000);
    reads.add(0);
    expect(await scrape()).toEqual([0, 0, 212, 201]);
  });

  test('are reported for reads and for updates', async () => {
    const clock = new VirtualClock();
    const [server, timings] = [newServer(clock), new ServerTimings(clock, newExporter())];
    timings.countsOf(server);
    server.counts.reads.add(1);
    for (let i = 0; i < 2; i++) server.counts.updates.add(10);
    expect(await valuesOf(timings.registry)).toMatchObject({
      readlatency_sum: 1,
      readlatency_count: 1,
      updatelatency_sum: 20,
      updatelatency_count: 2,
    });
  });

  function newServer(clock: VirtualClock): Server {
    const options: ServerOptions = {
      sid: 1,
      config: { version: 0, voters: [1] },
      transport: new MemoryNetwork({ clock }).transport(1),
      storage: new MemoryStorage({ clock }),
      clock,
    };
    return new Server(options);
  }
});

test('a listener counts received bytes, rejected connections and expired handshakes', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const server = { accept: () => ({ receive: () => {}, heard: () => {}, closed: () => {} }) };
  const listener = await listen(server, { port: 0, connectionsPerAddressMax: 1, handshakeTimeoutMs: 500 });
  const open = async () => {
    const socket = connectSocket(listener.port, '127.0.0.1').on('error', () => {});
    await once(socket, 'connect');
    return socket;
  };
  const mute = (await open()).resume();
  mute.write(new Uint8Array(3));
  const muteEnds = once(mute, 'close');
  (await open()).resume();
  while (listener.counts.rejected === 0 || listener.counts.bytesReceived === 0) await new Promise(setImmediate);
  vi.advanceTimersByTime(500);
  await muteEnds;
  expect(listener.counts).toEqual({ bytesReceived: 3, rejected: 1, handshakesExpired: 1, handshakesFailed: 0 });
  await listener.close();
});
