import { SeededRandom, VirtualClock } from '@quorate/ports';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ConnectionGate } from '../src/connections/connection-throttle.ts';

const ARRIVALS = ['new', 'renewed', 'local'] as const;
/** ZooKeeper's default costs. */
const TOKENS = { new: 3, renewed: 2, local: 1 };

test('admissions never exceed the capacity of the bucket plus its refill', async () => {
  const arrivals = fc.array(fc.record({ afterMs: fc.integer({ min: 0, max: 400 }), arrival: fc.constantFrom(...ARRIVALS) }), {
    maxLength: 200,
  });
  await fc.assert(
    fc.property(
      fc.integer({ min: 3, max: 20 }),
      fc.integer({ min: 1, max: 50 }),
      fc.integer(),
      arrivals,
      (tokensMax, tokensPerSecond, seed, all) => {
        const clock = new VirtualClock();
        const gate = new ConnectionGate({ tokensMax, tokensPerSecond, random: new SeededRandom(seed) }, clock);
        const taken: { at: number; tokens: number }[] = [];
        for (const { afterMs, arrival } of all) {
          clock.advance(afterMs);
          if (gate.admits(arrival)) taken.push({ at: clock.now(), tokens: TOKENS[arrival] });
        }
        for (const [index, { at }] of taken.entries()) {
          let tokens = 0;
          for (const later of taken.slice(index)) {
            tokens += later.tokens;
            expect(tokens).toBeLessThanOrEqual(tokensMax + ((later.at - at) / 1000) * tokensPerSecond + 1e-6);
          }
        }
      },
    ),
  );
});

test('the share of random rejections grows under overload and decays afterwards', () => {
  const clock = new VirtualClock();
  const gate = new ConnectionGate({ tokensMax: 30, tokensPerSecond: 30, random: new SeededRandom(1) }, clock);
  /** Sends handshakes for one second and returns the number admitted. */
  const second = (perSecond: number) => {
    let admitted = 0;
    for (let i = 0; i < perSecond; i++) {
      clock.advance(1000 / perSecond);
      if (gate.admits('new')) admitted++;
    }
    return admitted;
  };
  expect(second(5)).toBe(5);
  for (let i = 0; i < 10; i++) expect(second(1000)).toBeLessThanOrEqual(20);
  // There are enough tokens at this rate, so every rejection is a random one.
  const justAfter = [1, 2, 3].reduce((sum) => sum + second(5), 0);
  expect(justAfter).toBeLessThan(12);
  for (let i = 0; i < 300; i++) second(5);
  expect(second(5)).toBe(5);
});

test.each(ARRIVALS)('a full bucket admits as many %s sessions as it has tokens for', (arrival) => {
  const gate = new ConnectionGate({ tokensMax: 12, tokensPerSecond: 1, random: new SeededRandom(1) }, new VirtualClock());
  const admitted = Array.from({ length: 20 }, () => gate.admits(arrival)).filter((isIn) => isIn);
  expect(admitted).toHaveLength(12 / TOKENS[arrival]);
});

test('clients that arrive at the refill rate are all admitted', () => {
  const clock = new VirtualClock();
  const gate = new ConnectionGate({ tokensMax: 6, tokensPerSecond: 10, random: new SeededRandom(1) }, clock);
  for (let i = 0; i < 100; i++) {
    expect(gate.admits('new')).toBe(true);
    clock.advance(301);
  }
});
