/** An ensemble in a process that stalls again and again, as on a busy machine. */
import { expect, test } from 'vitest';
import { type Clock, Ensemble, SeededRandom, VirtualClock } from '../src/index.js';
import { settle } from './virtual-time.js';

/**
 * Returns a clock on which time passes between deferred tasks. So a timer can fire while messages
 * still wait for their turn, which never happens on a plain virtual clock.
 */
function stalling(clock: VirtualClock, nextStallMs: () => number): Clock {
  let busyUntil = 0;
  return {
    now: () => clock.now(),
    wallNow: () => clock.wallNow(),
    setTimer: (delayMs, task) => clock.setTimer(delayMs, task),
    defer(task) {
      busyUntil = Math.max(busyUntil, clock.now()) + nextStallMs();
      clock.setTimer(busyUntil - clock.now(), task);
    },
  };
}

test('no server fails if its timers fire while messages wait', async () => {
  const failures: string[] = [];
  for (let seed = 1; seed <= 100; seed++) {
    const [time, random] = [new VirtualClock(), new SeededRandom(seed)];
    const clock = stalling(time, () => random.uint32() % (2 + (seed % 8)));
    const onFailure = (_: number, error: Error) => failures.push(`seed ${seed}: ${error.message}`);
    const ensemble = await settle(time, Ensemble.start({ clock, random, onFailure }), 60_000);
    for (let round = 0; round < 3; round++) {
      const crashed = ensemble.crash();
      time.setTimer(random.uint32() % 20, () => ensemble.restart(crashed));
      await settle(time, ensemble.ready({ server: crashed }), 60_000);
    }
    await ensemble.close();
  }
  expect(failures).toEqual([]);
});

test('a stall of four ticks at any step of a hand-over ends no connection', async () => {
  for (let step = 0, stepsLeft = -1; stepsLeft < 0; step++) {
    const time = new VirtualClock();
    const clock = stalling(time, () => (stepsLeft-- === 0 ? 200 : 0));
    const run = async (): Promise<void> => {
      await using ensemble = await Ensemble.start({ clock, random: new SeededRandom(1), tickTimeMs: 50 });
      const clients = await Promise.all([1, 2, 3].map((server) => ensemble.connect({ server })));
      stepsLeft = step;
      const writes = clients.map((client, index) => client.create(`/${index}`));
      const [leader] = await Promise.all([ensemble.handOver({ to: 1 }), ...writes]);
      expect(leader).toBe(1);
    };
    await settle(time, run(), 60_000);
  }
});
