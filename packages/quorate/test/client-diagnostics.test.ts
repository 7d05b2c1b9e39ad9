/** The events that a client publishes for logs, metrics and traces. */
import { channel, tracingChannel } from 'node:diagnostics_channel';
import { afterEach, expect, test } from 'vitest';
import { Ensemble } from '../src/index.js';

const ends: (() => void)[] = [];
afterEach(() => void ends.splice(0).map((end) => end()));

test('a logger and the diagnostics channels hear of states and calls', async () => {
  const logged: string[] = [];
  const log = (level: string) => (fields: object, message: string) => void logged.push(`${level} ${message} ${'reason' in fields}`);
  const states: unknown[] = [];
  const calls: unknown[] = [];
  const onState = (message: unknown): unknown => states.push(message);
  const onCall = {
    asyncEnd: (call: object) => void calls.push(['end', call]),
    error: (call: object) => void calls.push(['error', call]),
  } as never;
  channel('quorate:client.state').subscribe(onState);
  tracingChannel('quorate:client.call').subscribe(onCall);
  ends.push(() => {
    channel('quorate:client.state').unsubscribe(onState);
    tracingChannel('quorate:client.call').unsubscribe(onCall);
  });
  const ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 10 });
  const client = await ensemble.connect({ logger: { info: log('info'), warn: log('warn'), error: log('error') } });
  const { sessionId } = client;
  await client.create('/a');
  await client.getData('/b').catch(() => {});
  ensemble.expireSession(client);
  for await (const state of client.states) if (state === 'EXPIRED') break;
  await ensemble.close();

  expect(calls).toMatchObject([
    ['end', { operation: 'create', path: '/a', sessionId, result: { path: '/a' } }],
    ['error', { operation: 'getData', path: '/b', sessionId, error: { code: 'NO_NODE' } }],
    ['end', { operation: 'getData' }],
  ]);
  expect(states).toMatchObject([
    { state: 'CONNECTED', sessionId },
    { state: 'CONNECTING' },
    { state: 'EXPIRED', reason: expect.any(Error) },
  ]);
  expect(logged).toEqual([
    'info the ZooKeeper client is CONNECTED false',
    'warn the ZooKeeper client is CONNECTING true',
    'error the ZooKeeper client is EXPIRED true',
  ]);
});
