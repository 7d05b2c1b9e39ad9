/** `Ensemble.stallDisk`, and what clients get from an ensemble with such a disk. */
import * as fc from 'fast-check';
import { Lock, SeededRandom } from 'quorate';
import { expect, test } from 'vitest';
import { virtualEnsemble } from '../src/index.js';

test('a client of a sick server keeps its lock, sees changes, and works at full speed', async () => {
  const drawn = fc.record({
    sid: fc.integer({ min: 1, max: 3 }),
    flushMs: fc.constantFrom(undefined, 500, 2_000, 5_000, 60_000),
    tickTimeMs: fc.constantFrom(500, 2_000),
    afterMs: fc.nat(4_000),
    seed: fc.nat(),
  });
  const property = fc.property(drawn, async ({ sid, flushMs, tickTimeMs, afterMs, seed }) => {
    await using ensemble = await virtualEnsemble({ tickTimeMs, random: new SeededRandom(seed) });
    const [here, there] = [await ensemble.connect({ server: sid }), await ensemble.connect({ server: (sid % 3) + 1 })];
    const hold = await new Lock(here, '/lock').acquire();
    await there.create('/setting', 'old');
    await ensemble.advance(afterMs);

    ensemble.stallDisk(sid, { flushMs });
    for (let write = 0; write < 100; write++) await there.setData('/setting', `${write}`).then(() => ensemble.advance(150));
    expect(ensemble.servers[sid - 1]).toMatchObject({ serving: false, sick: true });
    const fromMs = ensemble.clock.now();
    await ensemble.settle(here.create('/other').then(() => here.sync()));
    expect([`${(await here.getData('/setting')).data}`, hold.signal.aborted, ensemble.clock.now()]).toEqual(['99', false, fromMs]);

    ensemble.healDisk(sid);
    await ensemble.advance(2_000);
    expect(ensemble.servers.map(({ serving }) => serving)).toEqual([true, true, true]);
  });
  await fc.assert(property, { numRuns: 30 });
});

test('a crash loses the writes that wait, and the disk is still stalled after a restart', async () => {
  await using ensemble = await virtualEnsemble({ servers: 1 });
  const client = await ensemble.connect();
  const sid = ensemble.stallDisk();
  const written = client.create('/a').catch(() => 'lost');
  await ensemble.advance(100);
  ensemble.restart(ensemble.crash());
  await ensemble.advance(1_000);
  expect(ensemble.leader).toBeUndefined();
  ensemble.healDisk(sid);
  expect(await ensemble.settle(written)).toBe('lost');
  expect(await ensemble.settle(client.exists('/a'))).toBeFalsy();
});

test('wrong arguments are refused', async () => {
  await using ensemble = await virtualEnsemble();
  expect(() => ensemble.stallDisk(4)).toThrow('there is no server 4');
  expect(() => ensemble.healDisk(4)).toThrow('there is no server 4');
  expect(() => ensemble.stallDisk({ flushMs: 1 } as never)).toThrow('sid must be a number');
  for (const options of [2_000, { flushMs: -1 }, { ms: 1 }]) expect(() => ensemble.stallDisk(1, options as never)).toThrow(TypeError);
});
