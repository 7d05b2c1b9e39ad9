import { Lock } from '@quorate/recipes';
import { describe, expect, test } from 'vitest';
import { type Member, World } from './support/world.js';

/** A signal like that of npm's `abort-controller`, which has no `reason` or `throwIfAborted`. */
class PolyfilledSignal extends EventTarget {
  aborted = false;

  abort(): void {
    this.aborted = true;
    this.dispatchEvent(new Event('abort'));
  }
}

type Call = (options: { signal: AbortSignal }) => Promise<unknown>;

describe.each<[string, (member: Member) => Promise<Call>]>([
  [
    'locks.request',
    async ({ coordinator }) =>
      (options) =>
        coordinator.locks.request('x', options, () => {}),
  ],
  [
    'locks.query',
    async ({ coordinator }) =>
      (options) =>
        coordinator.locks.query(options),
  ],
  ['queue.add', ({ coordinator }) => coordinator.queue('x').then((queue) => (options) => queue.add(1, options))],
  ['Lock.acquire', async (member) => (options) => new Lock(member.client(), '/x').acquire(options)],
  ['Client.exists', async (member) => (options) => member.client().exists('/', options)],
])('%s with a polyfilled signal', (_, prepare) => {
  async function start() {
    const world = await World.start();
    const call = await world.settled(prepare(await world.join()));
    const signal = new PolyfilledSignal();
    return { world, signal, call: () => call({ signal: signal as EventTarget as AbortSignal }) };
  }

  test('succeeds without an abort', async () => {
    const { world, call } = await start();
    await expect(world.settled(call().then(() => 'done'))).resolves.toBe('done');
  });

  test('rejects if the signal has aborted', async () => {
    const { world, signal, call } = await start();
    signal.abort();
    expect(await world.failure(call())).toMatchObject({ name: 'AbortError' });
  });

  test('rejects if the signal aborts during the call', async () => {
    const { world, signal, call } = await start();
    const pending = call();
    signal.abort();
    expect(await world.failure(pending)).toMatchObject({ name: 'AbortError' });
  });
});
