import { defineMachine } from '@quorate/machine';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { type FaultSchedule, faultSchedules, type MachineRun, replay, underFaults, ViolationError } from '../src/fast-check/index.js';
import { story } from '../src/index.js';
import { counter, counterWith, FAULTY, withPrivateField } from './support/faulty-machines.js';

const commands = { add: fc.integer({ min: -2, max: 9 }) };
const schedules = faultSchedules({ losesDisks: true, withinMs: 1_000 });

async function violationOf(run: Promise<unknown>): Promise<ViolationError & { readonly run: MachineRun }> {
  const error = await run.catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(ViolationError);
  return error as ViolationError & { readonly run: MachineRun };
}

describe.each(['zab', 'client'] as const)('through %s', (through) => {
  test.each(Object.entries(FAULTY))('%s is caught, and shrunk to one call', async (_, [machine, message]) => {
    expectWarnings('has failed, and is being shrunk');
    const error = await violationOf(underFaults(schedules, { machine, commands, through, runMs: 1_000, seed: 1 }));
    expect(error.message).toMatch(message);
    expect(error.run.schedule).toEqual([]);
    expect(error.run.calls).toHaveLength(1);
    const { events, violation } = error.run.record;
    expect(violation?.focus?.map((index) => events[index]?.text)).toContainEqual(expect.stringContaining('submits add('));
  });

  test('a store that goes back is refused, because it breaks the rules of every machine', async () => {
    const run = replay([{ atMs: 700, type: 'replaceStore' }], { machine: counter, commands, through });
    await expect(run).rejects.toThrow(/replaceStore loses commands.*in play instead/);
  });

  test('a correct machine passes a lost disk, and the same run comes out twice', async () => {
    const schedule: FaultSchedule = [{ atMs: 700, type: 'loseDisk', server: 'leader', forMs: 100 }];
    const options = { machine: counter, commands, through, runMs: 1_000 };
    const run = await replay(schedule, options);
    expect(run.applied).toBeGreaterThan(50);
    expect(story(run)).toMatch(/the disk of (S\d) is lost[^]*\1 +starts with an empty log/);
    expect((await replay(schedule, options)).traceHash).toBe(run.traceHash);
  });
});

test('the error has code that repeats the run', async () => {
  expectWarnings(/is being shrunk.* It broke "Invariant"/);
  const options = { machine: counter, commands, invariant: ({ count }: { readonly count: number }) => count < 10, runMs: 1_000, seed: 1 };
  const { message, run } = await violationOf(underFaults(schedules, options));
  expect(message).toContain('"Invariant" was violated');
  expect(run.calls.reduce((sum, { args }) => sum + (args as number), 0)).toBe(10);
  const code = /await (replay\([^]*?\] \}\));/.exec(message)?.[1];
  const again = await violationOf(new Function('replay', 'options', `return ${code}`)(replay, options));
  expect(again.run.violation).toEqual(run.violation);
});

test('a private field that the codec forgets shows in the next command', async () => {
  expectWarnings(/is being shrunk.* It broke "Snapshot"/);
  const error = await violationOf(underFaults([], { machine: withPrivateField, commands: { issue: fc.constant(undefined) } }));
  expect(error.message).toMatch(/"Snapshot".*result is 2, but 1 from a restored snapshot/);
  expect(error.run.calls).toHaveLength(2);
});

test('the time is caught in initial and in migrate', async () => {
  const initial = () => ({ count: 0, stamp: Date.now() });
  await expect(replay([], { machine: counterWith(() => 0, { initial }), calls: [] })).rejects.toThrow(/initial of version 1.*Date\.now/);
  const machine = defineMachine({ ...counter, version: 2, previous: counter, migrate: initial });
  await expect(replay([], { machine, calls: [], upgrade: true })).rejects.toThrow(/migrate of version 2.*Date\.now/);
});

test('outside state that only the first run changes is reported without shrinking', async () => {
  expectWarnings(/is being shrunk.* It broke "Determinism"/);
  const seen = new Set<number>();
  const machine = counterWith(() => seen.size < seen.add(1).size);
  await expect(underFaults([], { machine, commands })).rejects.toThrow(/"Determinism"[^]*nothing was shrunk/);
});

test('a disk is kept if the others would be no quorum', async () => {
  const schedule = [1, 2].map((server) => ({ atMs: 500, type: 'loseDisk', server, forMs: 100 }) as const);
  const run = await replay(schedule, { machine: counter, commands, runMs: 1_000 });
  expect(story(run).match(/is lost/g)).toHaveLength(1);
});

test.each([
  [{}, 'commands'],
  [{ commands: { ad: fc.nat() } }, 'each key of commands must be one of add'],
  [{ commands: { add: 5 } }, 'commands.add must be an arbitrary'],
  [{ commands, play: async () => {} }, 'play is not an option of a run of a machine'],
  [{ commands, through: 'tcp' }, 'through'],
  [{ commands, upgrade: true }, 'upgrade'],
  [{ commands, previousCommands: commands }, 'previousCommands must be left out'],
  [{ calls: [{ afterUpgrade: true, atMs: 1, replica: 1, command: 'add' }] }, 'calls[0].afterUpgrade'],
  [{ commands, invariant: true }, 'invariant'],
  [{ commands, handlers: { sent: 1 } }, 'handlers.sent'],
  [{ commands, timeScale: 0 }, 'timeScale'],
  [{ commands, commandMs: -1 }, 'commandMs'],
  [{ commands, replicaOptions: { goneAfter: 1 } }, 'goneAfter is not an option of replicaOptions'],
  [{ commands, replicaOptions: { goneAfterMs: 1 } }, 'goneAfterMs must be'],
  [{ calls: [{ atMs: 1, replica: 4, command: 'add' }] }, 'calls[0].replica'],
  [{ calls: [{ atMs: 1, replica: 1, command: 'add', arg: 1 }] }, 'arg is not an option of calls[0]'],
])('refuses wrong options: %#', async (options, message) => {
  const refusal = underFaults([], { machine: counter, ...options } as never);
  await expect(refusal).rejects.toThrow(TypeError);
  await expect(refusal).rejects.toThrow(message);
});
