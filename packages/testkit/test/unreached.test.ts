import { LogStorage } from '@quorate/log';
import { runSimulated, type Stage, StorageFaults, simulate } from '@quorate/testkit';
import { framed } from '@quorate/zab';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Suite } from '../../../checks/harness/run-suite.ts';
import { recordWarnings } from '../../../checks/harness/warnings.ts';
import { type Fault, replay, underFaults } from '../src/fast-check/index.js';
import { CORRECT_STORES } from './support/sample-stores.js';
import { CORRECT_TRANSPORTS } from './support/sample-transports.js';

const play = ({ spawn }: Stage) =>
  spawn('a', async ({ client, pause }) => {
    await pause(1_000);
    await client.exists('/');
  });

test.each([
  ['a transport without breakMedium', CORRECT_TRANSPORTS['MemoryNetwork, with transferred bytes'], /breakMedium/, 4],
  ['a transport with breakMedium', CORRECT_TRANSPORTS['over a broker'], /breakMedium/, 0],
  ['a transport without reconfigures', CORRECT_TRANSPORTS['MemoryNetwork, with transferred bytes'], /reconfigures/, 1],
  ['a store without onDisk', CORRECT_STORES.MemoryStorage, /onDisk/, 3],
])('a suite skips what it cannot run on %s, or else warns', async (_, suite, reason, count) => {
  const warnings = recordWarnings();
  const skipped: string[] = [];
  const bodies: ((context?: object) => Promise<void>)[] = [];
  (suite as Suite)({ test: (name, body) => name.startsWith('if the ') && bodies.push(body) });
  for (const body of bodies) {
    expect(body, 'Jest would wait for a parameter to be called').toHaveLength(0);
    await body({ skip: (text: string) => skipped.push(text) });
    await body();
  }
  for (const texts of [skipped, warnings]) expect(texts.filter((text) => reason.test(text))).toHaveLength(count);
});

test.each<[Fault, hasEffect: boolean]>([
  [{ atMs: 0, type: 'crash', server: 'leader' }, false],
  [{ atMs: 900, type: 'crash', server: 'leader' }, true],
  [{ atMs: 900, type: 'cut', from: 1, to: 1 }, false],
  [{ atMs: 4_000, type: 'pause', server: 1 }, false],
  [{ atMs: 0, type: 'expireSession', program: 0 }, false],
  [{ atMs: 900, type: 'expireSession', program: 0 }, true],
  [{ atMs: 900, type: 'loseReply', program: 'a' }, true],
])('a replay of %j knows whether it had an effect: %s', async (fault, hasEffect) => {
  const warnings = recordWarnings();
  const { unreached } = await replay([fault], { play });
  const names = [`the fault ${fault.type} at ${fault.atMs} ms`, `the fault ${fault.type}`];
  expect(unreached.filter((item) => names.includes(item))).toEqual(hasEffect ? [] : names);
  expect(warnings).toHaveLength(hasEffect ? 0 : 1);
});

test('underFaults names what none of its runs has reached', async () => {
  const left: Fault[] = [
    { atMs: 900, type: 'restart', server: 1 },
    { atMs: 900, type: 'loseDisk', server: 1, forMs: 10 },
    { atMs: 900, type: 'disconnect', program: 0 },
  ];
  const { unreached } = await underFaults(
    fc.nat().map(() => left.splice(0, 1)),
    { play, runs: 3, servers: 1 },
  );
  expect(unreached.filter((item) => /restart|loseDisk|disconnect/.test(item))).toEqual(['the fault loseDisk']);
});

test('underFaults warns of a transport that has carried nothing', async () => {
  const warnings = recordWarnings();
  await underFaults([], { play, servers: 1, transport: ({ bytes, ...ports }) => framed(bytes, ports) });
  expect(warnings).toEqual([expect.stringContaining('the rule "a message arrives once"')]);
});

test('a scenario names the faults that it has not met', async () => {
  const run = (request: number) =>
    runSimulated({ name: 'a', play }, { seed: 1, calm: true, interruption: { part: 'a', request, fate: 'lose reply', expires: false } });
  expect((await run(1)).unreached).not.toContain('the fault loseReply');
  expect((await run(99)).unreached).toEqual(expect.arrayContaining(['the fault loseReply', 'the situation "partition"']));
});

test('a simulation names the situations that it has not met', () => {
  const { unreached } = simulate({ seed: 1, level: 'zab', knobs: { runMs: 500 }, onlyFaults: new Set() });
  expect(unreached).toContain('the situation "disk wiped"');
  expect(unreached).not.toContain('the situation "leader established"');
});

test('StorageFaults names the rules and methods that it has not tried', async () => {
  const faults = new StorageFaults({ onDisk: (ports) => new LogStorage({ ...ports, segmentBytes: 1024 }), seed: 1, batches: 1 });
  const count = (kind: string): number => faults.unreached.filter((item) => item.startsWith(kind)).length;
  expect([count('the rule'), count('the method')]).toEqual([3, 8]);
  await faults.losePowerSometimes(1);
  expect(count('the rule')).toBe(2);
  expect(count('the method')).toBeLessThan(8);
});
