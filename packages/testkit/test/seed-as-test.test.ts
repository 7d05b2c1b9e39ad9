// The check `packages` runs such a test on the installed package.
import assert from 'node:assert';
import { compileFunction } from 'node:vm';
import { type SimulationOptions, simulate } from '@quorate/testkit';
import { describe, expect, it, vi } from 'vitest';
import { seedAsTest } from '../src/self-test/simulation/seed-as-test.js';

/** Runs the source of a test, with these values instead of its imports. */
function runTest(source: string, given: object): void {
  const scope = { assert, test: (_: string, body: () => void) => body(), ...given };
  compileFunction(source.replace(/^import .*/gm, ''), Object.keys(scope))(...Object.values(scope));
}

describe('the test in the record of a simulation', () => {
  it.each<SimulationOptions>([
    { seed: 1 },
    { seed: 2, servers: 5, level: 'zab', onlyFaults: new Set([3, 7]) },
    { seed: 3, onlyFaults: new Set(), knobs: { weights: [2, 1, 1], sessions: 'local', framed: false, snapshotEvery: undefined } },
    { seed: 4, knobs: { snapshotEvery: Infinity, limits: { recentLogBytes: Infinity } } },
  ])('has the options of seed $seed', (options) => {
    const spy = vi.fn(() => ({}));
    runTest(seedAsTest(options), { simulate: spy });
    expect(spy.mock.calls).toStrictEqual([[options]]);
  });

  it.each(['wrapStorage', 'wrapTransport', 'onLiveness'])('does not pass without the function %s', (name) => {
    const source = seedAsTest({ seed: 1, [name]: () => {} });
    expect(source).toContain(`// Define ${name} here`);
    expect(() => runTest(source, { simulate: () => ({}) })).toThrow(`${name} is not defined`);
  });

  it('fails with a broken store, and passes with a sound one', () => {
    const broken: SimulationOptions['wrapStorage'] = (inner) => ({ ...inner, saveSnapshot: (_zxid, _pieces, done) => done() });
    const knobs = { runMs: 1_000, snapshotEvery: 5 };
    const { record, violation } = simulate({ seed: 1, level: 'zab', knobs, onlyFaults: new Set(), wrapStorage: broken, record: true });
    const runWith = (wrapStorage: typeof broken) => () => runTest(record?.test ?? '', { simulate, wrapStorage });
    expect(runWith(broken)).toThrow(expect.objectContaining({ actual: expect.objectContaining({ message: violation?.message }) }));
    expect(runWith((inner) => inner)).not.toThrow();
  });
});
