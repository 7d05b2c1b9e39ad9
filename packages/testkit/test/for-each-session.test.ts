/** A callback of the client's `forEachSession` that waits for something other than its client. */
import { EventEmitter, once } from 'node:events';
import { type Client, forEachSession } from '@quorate/client';
import { CreateMode } from '@quorate/protocol';
import { virtualEnsemble } from '@quorate/testkit';
import { expect, onTestFinished, test } from 'vitest';

async function provider(serve: (signal: AbortSignal) => Promise<unknown>) {
  const ensemble = await virtualEnsemble();
  onTestFinished(() => ensemble.close());
  const [clients, warnings, shutdown] = [[] as Client[], [] as string[], new AbortController()];
  const logger = { info() {}, error() {}, warn: (_: object, text: string) => text.includes('forEachSession') && warnings.push(text) };
  const outcome = forEachSession(
    () => ensemble.connect({ logger }),
    async (client, { signal }) => {
      await client.create('/provider', '', { mode: CreateMode.EPHEMERAL });
      clients.push(client);
      return serve(signal);
    },
    { signal: shutdown.signal, sessionSignal: true },
  ).catch((error: unknown) => error);
  await ensemble.advance(1_000);
  const expire = async (): Promise<void> => {
    ensemble.expireSession(clients.at(-1) as Client);
    await ensemble.advance(120_000);
  };
  return { ensemble, clients, warnings, shutdown, outcome, expire };
}

const untilClosed = (signal: AbortSignal) => once(new EventEmitter(), 'close', { signal });

test.each<[string, (signal: AbortSignal) => Promise<unknown>]>([
  ["throws Node's AbortError", untilClosed],
  ['throws the reason', (signal) => once(signal, 'abort').then(() => signal.throwIfAborted())],
  ['returns', (signal) => once(signal, 'abort')],
])('registers again after each expiry if it %s at the signal', async (_, serve) => {
  const { clients, warnings, expire } = await provider(serve);
  await expire();
  await expire();
  expect([clients.map(({ state }) => state), warnings]).toEqual([['EXPIRED', 'EXPIRED', 'CONNECTED'], []]);
});

test('is not aborted by a failover, but by the signal of the loop', async () => {
  const { ensemble, clients, shutdown, outcome } = await provider(untilClosed);
  ensemble.crash();
  await ensemble.advance(120_000);
  expect(clients.map(({ state }) => state)).toEqual(['CONNECTED']);
  shutdown.abort('enough');
  expect(await outcome).toBe('enough');
});

test('ends the loop by an error of its own, also after an expiry', async () => {
  const { outcome, expire } = await provider((signal) => once(signal, 'abort').then(() => Promise.reject('mine')));
  await expire();
  expect(await outcome).toBe('mine');
});

test('causes one warning if it ignores the signal, and never runs twice at once', async () => {
  const { clients, warnings, expire } = await provider(() => new Promise(() => {}));
  await expire();
  expect([clients.length, warnings]).toEqual([1, [expect.stringContaining('pass that signal')]]);
});

test('has its signal aborted when it has returned', async () => {
  const { outcome } = await provider(async (signal) => signal);
  expect(await outcome).toHaveProperty('aborted', true);
});

test('has not succeeded if it returns at the signal of the loop', async () => {
  const { shutdown, outcome } = await provider((signal) => once(signal, 'abort'));
  shutdown.abort('enough');
  expect(await outcome).toBe('enough');
});

test('without sessionSignal, gets no second argument, and keeps its result after an abort that it cannot see', async () => {
  await using ensemble = await virtualEnsemble();
  const shutdown = new AbortController();
  const live = async (_: Client, path?: string): Promise<string> => {
    shutdown.abort();
    return path ?? '/here';
  };
  expect(await forEachSession(() => ensemble.connect(), live, { signal: shutdown.signal })).toBe('/here');
});
