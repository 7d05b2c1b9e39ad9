import type { Zxid } from '@quorate/protocol';
import type { Message } from '@quorate/zab';
import { describe, expect, it } from 'vitest';
import { runs } from '../../../checks/harness/runs.ts';
import { type Level, type SimulationOptions, type SimulationResult, shrink, simulate } from '../src/index.ts';
import { altered, earlyCompletions, forgetful, lyingOnceUsed } from './support/unfaithful-ports.ts';

/** Short runs of a few seeds. `npm run check sim` covers many long ones. */
const short = { runMs: 8000 };

function simulateSeeds(count: number, options: Omit<SimulationOptions, 'seed'>): SimulationResult[] {
  return Array.from({ length: count }, (_, i) => simulate({ ...options, seed: i + 1 }));
}

describe('a simulation', () => {
  it.each<[Level, number]>([
    ['zab', 3],
    ['zab', 5],
    ['server', 3],
    ['server', 5],
  ])('violates no property at level %s with %i servers', (level, servers) => {
    for (const { seed, violation } of simulateSeeds(1, { level, servers, knobs: short }))
      expect({ seed, violation }).toEqual({ seed, violation: undefined });
  });

  it.each<Level>(['zab', 'server'])('changes the members at level %s', (level) => {
    const { violation, sometimes } = simulate({ seed: 1, level, knobs: { runMs: 5000, reconfigures: true } });
    expect(violation).toBeUndefined();
    expect(new Map(sometimes).get('voter removed')).toBeGreaterThan(0);
  });

  it('violates no property in short runs, which end sooner than the faults of a long one', () => {
    const results = simulateSeeds(runs(40), { level: 'zab', knobs: { short: true } });
    for (const { seed, violation } of results) expect({ seed, violation }).toEqual({ seed, violation: undefined });
    expect(Math.min(...results.map(({ virtualMs }) => virtualMs))).toBeLessThan(10_000);
  });

  it('passes and is deterministic with the real store on every disk', () => {
    const knobs = { runMs: 8000, faultEveryMs: 700, logDisks: true };
    const results = simulateSeeds(runs(2), { level: 'zab', knobs });
    for (const { seed, violation } of results) expect({ seed, violation }).toEqual({ seed, violation: undefined });
    expect(simulate({ seed: 1, level: 'zab', knobs }).traceHash).toBe(results[0]?.traceHash);
  });

  it('aims no fault at a second server if there is only one', () => {
    const knobs = { runMs: 4000, faultEveryMs: 200, observers: 0 };
    const events = simulateSeeds(4, { level: 'zab', servers: 1, knobs }).flatMap(({ lastEvents }) => lastEvents(4000));
    expect(events.filter((event) => event.includes('Sundefined'))).toEqual([]);
  });

  it('refuses servers without a client, at which it could aim no fault', () => {
    expect(() => simulate({ seed: 1, knobs: { ...short, clients: 0 } })).toThrow('needs at least one client');
  });

  it('gives the same trace for the same seed, whatever ran in between', () => {
    for (const level of ['zab', 'server'] as const) {
      const [first, other, second] = [1, 2, 1].map((seed) => simulate({ seed, level, knobs: { runMs: 3000 } }));
      expect(second?.traceHash).toBe(first?.traceHash);
      expect(second?.inputs).toBe(first?.inputs);
      expect(other?.traceHash).not.toBe(first?.traceHash);
    }
  });

  it('formats its last events as a message sequence', () => {
    const simulation = simulate({ seed: 1, knobs: { runMs: 2000 }, eventsKept: 20_000 });
    expect(simulation.lastEvents(1000)).toHaveLength(1000);
    const lines = simulation.lastEvents(20_000);
    expect(lines.some((line) => /S\d -> S\d PROPOSAL 0x/.test(line))).toBe(true);
    expect(lines.some((line) => /C\d -> S\d \w+ #\d+/.test(line))).toBe(true);
  });

  it('reaches the situations that the checkers are meant for', () => {
    const missing = new Set([
      'crash of a serving leader',
      'crash with unflushed orders',
      'DIFF sent',
      'TRUNC sent',
      'watch fired',
      'session expired',
    ]);
    for (let seed = 1; seed <= 20 && missing.size > 0; seed++)
      for (const [condition] of simulate({ seed, knobs: { runMs: 10_000, faultEveryMs: 1000 } }).sometimes) missing.delete(condition);
    expect([...missing]).toEqual([]);
  });
});

describe('a component that breaks its contract', () => {
  it('is detected: storage that completes before it has flushed', () => {
    const results = simulateSeeds(3, {
      level: 'zab',
      knobs: short,
      wrapStorage: (storage, _sid, process) => earlyCompletions(storage, process),
    });
    for (const { violation } of results) expect(violation?.property).toBe('AckHonesty');
  });

  it.each(['saveAcceptedEpoch', 'saveCurrentEpoch'] as const)('is detected: storage that ignores %s', (order) => {
    const results = simulateSeeds(3, {
      level: 'zab',
      knobs: short,
      wrapStorage: (storage, _sid, process) => forgetful(storage, process, order),
    });
    for (const { violation } of results) expect(violation).toBeDefined();
  });

  it('is detected: a network that alters proposals', () => {
    const change = (message: Message): Message[] =>
      message.type === 'PROPOSAL'
        ? [{ ...message, run: { ...message.run, payloads: message.run.payloads.map(() => new Uint8Array(3)) } }]
        : [message];
    const results = simulateSeeds(2, { level: 'zab', knobs: short, wrapTransport: (transport) => altered(transport, change) });
    for (const { violation } of results) expect(violation?.property).toBe('Integrity');
  });

  it('is detected: a network that drops every LEADERINFO', () => {
    const dropLeaderInfo = (message: Message): Message[] => (message.type === 'LEADERINFO' ? [] : [message]);
    const knobs = { ...short, framed: false };
    const { violation } = simulate({ seed: 1, level: 'zab', knobs, wrapTransport: (transport) => altered(transport, dropLeaderInfo) });
    expect(violation?.property).toBe('Availability');
  });

  it('is named, but tolerated by Zab: a channel that duplicates proposals or loses txns within an epoch', () => {
    for (let seed = 1; seed <= runs(3); seed++) {
      let count = 0;
      let ended = false;
      const spoil = (message: Message): Message[] => {
        if (ended || message.type !== 'PROPOSAL' || message.run.payloads.length < 2 || ++count % 17 !== 0) return [message];
        // The rest of the run reveals the gap. Zxids cannot reveal the loss of an epoch's last
        // txns; only `framed` detects that.
        const rest = { zxid: (message.run.zxid + 1) as Zxid, payloads: message.run.payloads.slice(1) };
        return count % 2 === 0 ? [{ ...message, run: rest }] : [message, message];
      };
      const { violation } = simulate({
        ...{ seed, level: 'zab', knobs: { ...short, framed: false } },
        wrapTransport: (transport) => altered(transport, spoil),
        onLiveness: () => {
          ended = true;
        },
      });
      expect(violation?.property, `seed ${seed}`).toMatch(/^a message arrives/);
      expect(count).toBeGreaterThanOrEqual(2 * 17);
    }
  });

  it('is tolerated: a byte channel that corrupts its frames', () => {
    const knobs = { ...short, framed: true, spoilPermille: 10 };
    const results = simulateSeeds(2, { level: 'zab', knobs });
    for (const { seed, violation } of results) expect({ seed, violation }).toEqual({ seed, violation: undefined });
    const found = results.flatMap(({ sometimes }) => sometimes).filter(([condition]) => condition === 'found: CORRUPT_FRAME');
    expect(found).not.toEqual([]);
  });
});

describe('a failure', () => {
  it('shrinks to one fault and one client, with the same violated property', () => {
    const failing = (seed: number): SimulationOptions => ({
      ...{ seed, level: 'zab', knobs: { ...short, faultEveryMs: 500, coreOnly: true } },
      wrapStorage: (storage, _sid, process) => lyingOnceUsed(storage, process),
    });
    const isLarge = ({ violation, faults }: SimulationResult): boolean => violation?.property === 'AckHonesty' && faults > 1;
    const seed = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].find((one) => isLarge(simulate(failing(one))));
    const options = failing(seed ?? 0);
    const first = simulate(options);
    expect(isLarge(first)).toBe(true);
    const { options: small, result, runs: attempts } = shrink(options, first, { runsMax: 50 });
    expect(attempts).toBeLessThanOrEqual(50);
    expect(result.violation?.property).toBe('AckHonesty');
    expect(simulate(small).traceHash).toBe(result.traceHash);
    // One crash is enough, because the storage lies after its first restart.
    expect([result.faults, result.clients]).toEqual([1, 1]);
  });
});
