/** A faulty transport stops its own server, and nothing else. */
import { expect, test } from 'vitest';
import { Ensemble, MemoryNetwork, type Transport, VirtualClock } from '../src/index.js';
import { settle } from './virtual-time.js';

type Fault = (transport: Transport) => unknown;

const throwsIn =
  (...methods: Exclude<keyof Transport, 'payloadBytesMax'>[]): Fault =>
  (transport) => {
    for (const method of methods)
      transport[method] = () => {
        throw new Error(`${method} is broken`);
      };
    return transport;
  };

async function start(fault: Fault, faulty = [2]) {
  const clock = new VirtualClock();
  const network = new MemoryNetwork({ clock });
  const failures: string[] = [];
  const starting = Ensemble.start({
    clock,
    transport: (sid) => (faulty.includes(sid) ? (fault(network.transport(sid)) as Transport) : network.transport(sid)),
    onFailure: (sid, error) => failures.push(`${sid}: ${error.message}`),
  });
  return { clock, failures, ensemble: await settle(clock, starting, 60_000) };
}

test.each<[string, Fault, RegExp]>([
  ['throws in start', throwsIn('start'), /^2: .*start\(\) must not throw.*start is broken/],
  ['throws in start and in stop', throwsIn('start', 'stop'), /^2: .*start is broken/],
  ['throws in notify', throwsIn('notify'), /^2: notify is broken/],
  ['throws in open', throwsIn('open'), /^2: open is broken/],
  ['is a promise', async (transport) => transport, /^2: the transport is a promise: await it/],
  ['is undefined', () => undefined, /^2: the transport has no method start/],
])('a transport that %s is reported, and the other servers serve', async (_, fault, message) => {
  const { clock, failures, ensemble } = await start(fault);
  const client = await settle(clock, ensemble.connect());
  await settle(clock, client.create('/written'));
  expect(failures).toEqual([expect.stringMatching(message)]);
  expect(ensemble.servers[1]?.state).toBe('DOWN');
});

test('a transport that throws in stop is reported, and close stops all servers', async () => {
  const { failures, ensemble } = await start(throwsIn('stop'));
  await ensemble.close();
  expect(failures).toEqual(['2: stop is broken']);
  expect(ensemble.servers.map(({ state }) => state)).toEqual(['DOWN', 'DOWN', 'DOWN']);
});

test('start rejects if too few servers are left for a quorum', async () => {
  await expect(start(throwsIn('start'), [1, 2])).rejects.toMatchObject({ code: 'SERVER_FAILED' });
});
