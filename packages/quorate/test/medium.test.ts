/** The option `medium` of an ensemble, and its clients on that medium, in virtual time. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { DirectMedium } from '../../../checks/harness/direct-medium.ts';
import {
  Client,
  type ClientOptions,
  Ensemble,
  type EnsembleMedium,
  type EnsembleOptions,
  Lock,
  mediumConnector,
  SeededRandom,
  VirtualClock,
} from '../src/index.js';
import { settle } from './virtual-time.js';

function network(seed = 1) {
  const [clock, random, bus] = [new VirtualClock(), new SeededRandom(seed), new DirectMedium()];
  const warnings: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)));
  onTestFinished(() => spy.mockRestore());
  const run = <T>(work: Promise<T>): Promise<T> => settle(clock, work, 120_000);
  return {
    clock,
    random,
    bus,
    warnings,
    run,
    sleep: (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve)),
    start: (medium: EnsembleMedium, options: EnsembleOptions = {}) => run(Ensemble.start({ medium, clock, random, ...options })),
    connect: (medium: EnsembleMedium, options: Partial<ClientOptions> = {}) =>
      run(Client.connect({ connector: mediumConnector({ medium, servers: [1, 2, 3], clock, random }), clock, random, ...options })),
  };
}

test('large writes and reads pass a pool whose sends overtake each other, and nothing listens after the end', async () => {
  const { bus, random, run, sleep, start, connect, warnings } = network();
  bus.copiesOf = ({ length }) => (length <= 5_000 ? 1 : 0);
  const medium: EnsembleMedium = {
    ...bus,
    packetBytesMax: 5_000,
    send: (...call) => sleep(random.uint32() % 5).then(() => bus.send(...call)),
  };
  const [ensemble, client] = [await start(medium), await connect(medium)];
  await run(client.create('/a', new Uint8Array(600_000)));
  const reads = await run(Promise.all([1, 2, 3].map(() => client.getData('/a'))));
  expect(reads.map(({ data }) => data.length)).toEqual([600_000, 600_000, 600_000]);
  await run(client.close());
  expect(bus.listeners.size).toBe(6);
  await ensemble.close();
  expect(bus.listeners.size).toBe(0);
  expect(warnings).toEqual([]);
});

test('a large write on a slow pool does not depose the leader', async () => {
  const { bus, run, sleep, start, connect } = network();
  const medium: EnsembleMedium = { ...bus, packetBytesMax: 5_900, send: (...call) => sleep(20).then(() => bus.send(...call)) };
  const ensemble = await start(medium);
  await run((await connect(medium, { sessionTimeoutMs: 30_000, firstServer: 0 })).create('/a', new Uint8Array(600_000)));
  expect(ensemble.servers.map(({ epoch }) => epoch)).toEqual([1, 1, 1]);
});

test('thousands of outstanding calls are all answered', async () => {
  const { bus, run, start, connect } = network();
  await start(bus);
  const client = await connect(bus);
  await run(client.create('/a'));
  const stats = await run(Promise.all(Array.from({ length: 5_000 }, () => client.setData('/a', 'x'.repeat(200)))));
  expect(stats.at(-1)?.version).toBe(5_000);
});

test.each([true, false])(
  "a send that never settles closes only its channel, and the client's log says so (delivered: %s)",
  async (isDelivered) => {
    const { bus, run, sleep, start, connect } = network();
    const medium: EnsembleMedium = {
      ...bus,
      send: (address, packet) =>
        packet.length < 1_000 ? bus.send(address, packet) : new Promise(() => isDelivered && bus.send(address, packet)),
    };
    await start(bus);
    const logger = { info() {}, warn: vi.fn(), error() {} };
    const client = await connect(medium, { logger });
    const bystander = await connect(medium, { connector: client.blueprint.connector });
    const onState = vi.fn();
    bystander.onState(onState);
    await run(Promise.allSettled([client.create('/a', 'x'.repeat(2_000)), sleep(5_000)]));
    expect(logger.warn).toHaveBeenCalledWith({}, expect.stringContaining("the promise of the medium's send has not settled"));
    await run(client.create('/b'));
    expect(onState).not.toHaveBeenCalled();
  },
);

test('a listen that throws is tried again, with one warning for each address', async () => {
  const { bus, clock, start, warnings } = network();
  await start({
    ...bus,
    listen(...call) {
      if (clock.now() < 20_000) throw Object.assign(new AggregateError([]), { code: 'ECONNREFUSED' });
      return bus.listen(...call);
    },
  });
  expect(warnings.filter((text) => text.includes('tried again: AggregateError: ECONNREFUSED'))).toHaveLength(6);
});

test('a listen that takes long is reported, and awaited', async () => {
  const { bus, sleep, start, warnings } = network();
  await start({ ...bus, listen: (...call) => sleep(20_000).then(() => bus.listen(...call)) });
  expect(warnings).toContainEqual(expect.stringContaining('listen at peers.1 has not finished within 3000 ms'));
});

test('ensembles with names share a medium', async () => {
  const { bus, run, start, connect } = network();
  const shop = { ...bus, name: 'shop' };
  for (const medium of [shop, bus]) await start(medium);
  await run((await connect(shop)).create('/a'));
  expect(await run((await connect(bus)).exists('/a'))).toBeUndefined();
  expect([...bus.listeners.keys()]).toEqual(expect.arrayContaining(['shop.peers.1', 'shop.clients.1', 'peers.1', 'clients.1']));
});

test('a partition replaces the leader, and heal brings it back, without a warning', async () => {
  const { bus, run, sleep, start, warnings } = network();
  const ensemble = await start(bus);
  const old = ensemble.leader;
  expect(() => ensemble.partition([1], [1, 2])).toThrow('named twice');
  ensemble.partition([1, 2, 3].filter((sid) => sid !== old));
  await run(sleep(10_000));
  expect(ensemble.servers.filter(({ serving }) => !serving).map(({ sid }) => sid)).toEqual([old]);
  ensemble.heal();
  expect(await run(ensemble.ready({ server: old }))).not.toBe(old);
  expect(await run(ensemble.add())).toBe(4);
  expect(warnings).toEqual([]);
});

test.each(Array.from({ length: 40 }, (_, seed) => seed))(
  'with the times of startServer or of an ensemble, a lock outlasts the silent death of the leader (seed %d)',
  async (seed) => {
    const { bus, clock, random, run, sleep, start, connect } = network(seed);
    let isMuted = false;
    const medium: EnsembleMedium = { ...bus, send: (...call) => isMuted || void clock.setTimer(80, () => bus.send(...call)) };
    const ensemble = await start(medium, seed < 30 ? { tickTimeMs: 2_000, initLimit: 10, syncLimit: 5 } : {});
    const { signal } = await run(new Lock(await connect(medium), '/lock').acquire());
    await run(sleep(5_000 + (random.uint32() % 3_000)));
    isMuted = true;
    ensemble.crash();
    isMuted = false;
    await run(sleep(20_000));
    expect(signal.aborted).toBe(false);
  },
);

test.each([3_000, 6_000])('clients that start during a failover connect (timeoutMs: %d)', async (timeoutMs) => {
  const { bus, clock, random, run, sleep, start } = network();
  const medium = { ...bus, timeoutMs };
  const ensemble = await start(medium, { tickTimeMs: 2_000 });
  await run(sleep(1_000));
  bus.copiesOf = () => 0;
  ensemble.crash();
  bus.copiesOf = () => 1;
  const connector = mediumConnector({ medium, servers: [1, 2, 3], clock, random });
  const starts = Array.from({ length: 12 }, (_, at) => sleep(250 * at).then(() => Client.connect({ connector, clock, random })));
  expect((await run(Promise.allSettled(starts))).filter(({ status }) => status === 'rejected')).toEqual([]);
});

test("the limit of a start follows from the medium's timeout, unless the caller chooses one", async () => {
  const { bus, connect } = network();
  await expect(connect(bus)).rejects.toThrow('within 12000 ms');
  await expect(connect({ ...bus, timeoutMs: 100 })).rejects.toThrow('within 4000 ms');
  await expect(connect(bus, { connectTimeoutMs: 500 })).rejects.toThrow('within 500 ms');
});

test('a client that finds no server names the address, and stops listening', async () => {
  const { bus, connect } = network();
  await expect(connect(bus)).rejects.toThrow('clients.1 was closed: nothing has arrived');
  await expect(connect(bus, { connectTimeoutMs: 4_000, firstServer: 0 })).rejects.toThrow('nobody has answered at clients.1');
  await expect(connect({ ...bus, listen: () => new Promise(() => {}) })).rejects.toThrow('listen has not finished');
  expect(bus.listeners.size).toBe(0);
});

test('wrong options are named', async () => {
  const medium = new DirectMedium();
  await expect(Ensemble.start({ medium, transport: () => expect.unreachable() })).rejects.toThrow('exclude each other');
  await expect(Ensemble.start({ medium: { ...medium, packetBytesMax: 9 } })).rejects.toThrow('packetBytesMax');
  expect(() => mediumConnector({ medium: Promise.resolve(medium) as never, servers: [1] })).toThrow('await it first');
  expect(() => mediumConnector({ medium, servers: 3 as never })).toThrow('a list of sids');
});

test('a connection without a handshake is closed after 10 s, and one with a handshake stays', async () => {
  const { clock, random, bus, run, sleep, start, connect } = network();
  await start(bus);
  const onState = vi.fn();
  (await connect(bus)).onState(onState);
  const onClose = vi.fn();
  mediumConnector({ medium: bus, servers: [1], clock, random }).connect(0, { onOpen() {}, onMessage() {}, onClose });
  await run(sleep(9_900));
  expect(onClose).not.toHaveBeenCalled();
  await run(sleep(200));
  expect(onClose).toHaveBeenCalledOnce();
  expect(onState).not.toHaveBeenCalled();
});
