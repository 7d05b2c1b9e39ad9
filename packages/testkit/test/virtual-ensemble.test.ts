import { CreateMode, Lock } from 'quorate';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type VirtualEnsemble, virtualEnsemble } from '../src/index.ts';

let ensemble: VirtualEnsemble;

// Every test also shows that the runner's fake timers do no harm.
beforeEach(async () => {
  vi.useFakeTimers();
  ensemble = await virtualEnsemble();
});
afterEach(async () => {
  await ensemble.close();
  vi.useRealTimers();
});

test('calls complete without any time passing', async () => {
  const before = ensemble.clock.now();
  const client = await ensemble.connect();
  await client.create('/a', '', { mode: CreateMode.EPHEMERAL });
  let isDeleted = false;
  void client
    .getData('/a')
    .then(() => client.delete('/a'))
    .then(() => (isDeleted = true));
  await ensemble.settle();
  expect(isDeleted).toBe(true);
  expect(ensemble.clock.now()).toBe(before);
});

test('sixty jobs of a minute take turns at a lock for an hour', async () => {
  const startMs = ensemble.clock.now();
  const minutes: number[] = [];
  const work = async (): Promise<void> => {
    const lock = new Lock(await ensemble.connect(), '/lock');
    for (let job = 0; job < 30; job++) {
      const hold = await lock.acquire();
      await new Promise<void>((resolve) => ensemble.clock.setTimer(60_000, resolve));
      if (!hold.signal.aborted) minutes.push((ensemble.clock.now() - startMs) / 60_000);
      await hold.release();
    }
  };
  await Promise.all([work(), work(), ensemble.advance(3_600_000)]);
  expect(minutes).toEqual(Array.from({ length: 60 }, (_, index) => index + 1));
  expect(ensemble.clock.now() - startMs).toBe(3_600_000);
});

test('settle moves time through an election, and passes a rejection on', async () => {
  const client = await ensemble.connect();
  const crashed = ensemble.crash();
  expect(await ensemble.settle(ensemble.ready())).not.toBe(crashed);
  await expect(ensemble.settle(client.getData('/absent'))).rejects.toMatchObject({ code: 'NO_NODE' });
});

test('misuse is reported', async () => {
  await expect(ensemble.advance(-1)).rejects.toThrow(TypeError);
  await ensemble.close();
  const never = ensemble.settle(new Promise(() => {}));
  await expect(ensemble.advance(1)).rejects.toThrow('already moving');
  await expect(never).rejects.toThrow('still pending');
});
