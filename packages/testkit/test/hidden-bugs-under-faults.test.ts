/** Broken machines that pass if the kit skips a version, a timer, or an error that nobody sees. */
import { type ActingContext, defineMachine, type Pending } from '@quorate/machine';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { replay, underFaults } from '../src/fast-check/index.js';
import { virtualReplicas } from '../src/index.js';

const SHORT = { runMs: 1_000, seed: 1 };
const PLACES = ['zab', 'client'] as const;
const none = fc.constant(undefined);
const at = (atMs: number, command: string, args?: unknown) => ({ atMs, replica: 1, command, args });

let warnings: unknown[] = [];
beforeEach(() => {
  warnings = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((message) => void warnings.push(message));
});
afterEach(() => void vi.restoreAllMocks());

/** The time until which each seat is held. */
type Seats = Map<number, number>;

const holding =
  (timer: string, effect: string) =>
  (seats: Seats, _: undefined, { index, now, after, emit }: ActingContext) => {
    after(600_001, timer, index, { key: index });
    emit(effect, index);
    seats.set(index, now + 600_001);
  };
const free = (seats: Seats, seat: number): boolean => seats.delete(seat);
const first = defineMachine({
  name: 'seats',
  initial: (): Seats => new Map(),
  commands: { hold: holding('release', 'held'), release: free },
});
const renamed = defineMachine({ ...first, version: 2, previous: first, commands: { book: holding('expire', 'booked'), expire: free } });

const migrating = (change: (pending: Pending) => unknown): typeof renamed => ({
  ...renamed,
  migrate(seats: Seats, pending: Pending) {
    change(pending);
    return seats;
  },
});

function renameTimers({ timers }: Pending): void {
  for (const timer of timers) timer.command = 'expire';
}

const everyHoldHasItsTimer = (seats: Readonly<Seats>, { timers }: Readonly<Pending>): boolean =>
  [...seats].every(([seat, untilMs]) => timers.some(({ args, dueMs }) => args === seat && dueMs === untilMs));

const UPGRADE = { ...SHORT, upgrade: true, commands: { book: none }, previousCommands: { hold: none }, timeScale: 150 };

describe('an upgrade', () => {
  const old = defineMachine({ name: 'count', initial: () => ({ all: [0] }), commands: { add: ({ all }) => all.length } });
  const counting = { ...SHORT, upgrade: true, commands: { add: none } };

  test.each(PLACES)('through %s has calls before, during and after it, and finds a field that migrate forgets', async (through) => {
    const machine = { ...old, version: 2, previous: old };
    const { unreached, versions, commands } = await underFaults([], { ...counting, through, machine, runMs: 5_000 });
    expect([unreached.filter((text) => !text.startsWith('the fault')), warnings]).toEqual([[], []]);
    expect(Object.values(versions).reduce((sum, { calls }) => sum + calls, 0)).toBe(commands.add?.succeeded);
    const run = underFaults([], { ...counting, through, machine: { ...machine, migrate: () => ({}) as never } });
    await expect(run).rejects.toThrow('command add of count in version 2 threw a TypeError in each');
  });

  test('prints the calls after it, so that they can be replayed', async () => {
    const options = { ...counting, machine: { ...old, version: 2, previous: old, commands: { add: () => Date.now() } } };
    const { message } = await underFaults([], options).then(
      () => expect.unreachable(),
      (error: Error) => error,
    );
    const code = /await (replay\([^]*?\] \}\));/.exec(message)?.[1];
    expect(code).toMatch(/^replay\(\[\], .*\n {2}\{ afterUpgrade: true, .*\n\]/);
    await expect(new Function('replay', 'options', `return ${code}`)(replay, options)).rejects.toThrow('"Determinism"');
  });

  test('passes if migrate converts the timers and the effects', async () => {
    const machine = migrating((pending) => {
      renameTimers(pending);
      pending.effects = [...pending.effects.map((each) => ({ ...each, effect: 'booked' })), { effect: 'booked', args: 'new' }];
    });
    const booked = new Set<unknown>();
    const handlers = { held: () => Promise.reject(new Error('not yet')), booked: (seat: unknown) => booked.add(seat) };
    const options = { ...UPGRADE, machine, handlers, invariant: everyHoldHasItsTimer };
    const { versions } = await replay([], { ...options, calls: [at(900, 'hold'), { ...at(0, 'book'), afterUpgrade: true }] });
    expect(versions).toMatchObject({ 1: { calls: 1, timers: 0 }, 2: { calls: 1, timers: 2, commands: { expire: { succeeded: 2 } } } });
    expect([...booked]).toEqual([1, 'new', 2]);
  });

  test.each([
    [/"Timers".*version 2 has no command release/, renamed],
    [/"Invariant".*after migrate of version 2/, migrating(({ timers }) => timers.pop())],
    [/"Determinism".*pending.timers.*Date.now/, migrating(({ timers }) => timers.push({ command: 'expire', dueMs: Date.now() }))],
  ])('fails with %s, even if no timer comes due', async (pattern, machine) => {
    const options = { ...UPGRADE, machine, timeScale: 1, invariant: everyHoldHasItsTimer, calls: [at(900, 'hold')] };
    await expect(replay([], options)).rejects.toThrow(pattern);
  });

  test('warns if no timer crosses it, if an old effect has no handler, and if an old command is not called', async () => {
    const options = { ...UPGRADE, machine: migrating(renameTimers), runMs: 3_000 };
    await underFaults([], { ...options, timeScale: 1, handlers: { booked() {} } });
    await underFaults([], { ...options, previousCommands: {} });
    for (const text of ['no timer has waited through', 'has emitted held, and handlers lacks it', 'hold of seats in version 1 has never'])
      expect(warnings).toContainEqual(expect.stringContaining(text));
  });

  test('by hand fails if it strands a timer', async () => {
    const group = await virtualReplicas(first, { replicas: 1, logger: { warn() {} } });
    await group.replica(1).submit('hold');
    await group.settle(group.restart(group.crash(1), renamed).ready());
    expect(group.unreached).toContain('version 2 of seats has run no command');
    await expect(group.close()).rejects.toThrow('version 2 has no command release');
  });
});

describe('an error', () => {
  class Refusal extends TypeError {}
  const CONSTANT = new TypeError('refused');
  const throwing = (error: () => Error) => (): never => {
    throw error();
  };
  const BUGS: Record<string, (context: ActingContext) => unknown> = {
    'a missing field': (context) => Object(context).missing.field,
    'a missing variable': () => new Function('return missing')(),
    'a missing command': ({ after }) => after(1, 'missing'),
  };
  const REFUSALS = [() => new TypeError('no'), () => new ReferenceError('no'), () => new Refusal(), () => CONSTANT].map(throwing);
  const machineOf = (slip: (context: ActingContext) => unknown) =>
    defineMachine({
      name: 'm',
      initial: () => ({}),
      commands: {
        work: (_state, slips: boolean, context: ActingContext) => slips && slip(context),
        Timers: (_state, _: undefined, { after }) => after(1, 'work', true),
        Monitors: (_state, _: undefined, { monitor }) => monitor('work', true),
      },
    });
  const play = async (slip: (context: ActingContext) => unknown, command: 'work' | 'Timers' | 'Monitors'): Promise<void> => {
    await using group = await virtualReplicas(machineOf(slip), { replicas: 1, logger: { warn() {} } });
    await Promise.allSettled([group.replica(1).submit('work', false), group.replica(1).submit(command as 'work', true)]);
    group.restart(group.crash(1));
    await group.advance(2_000);
  };

  test.each(Object.entries(BUGS))('for %s fails a timer, a monitor and a call', async (_, slip) => {
    for (const rule of ['Timers', 'Monitors'] as const)
      await expect(play(slip, rule)).rejects.toThrow(new RegExp(`"${rule}".*No caller sees`));
    const finding = 'work of m has a bug, which 1 of its 2 runs have met: work(true)';
    await expect(play(slip, 'work')).rejects.toThrow(finding);
    const options = { ...SHORT, machine: machineOf(slip), calls: [at(900, 'work', false), at(901, 'work', true)] };
    for (const run of [replay, underFaults]) await expect(run([], options)).rejects.toThrow(finding);
  });

  test.each(REFUSALS)('that a command throws on purpose is no bug: %#', async (refuse) => {
    await play(refuse, 'Timers');
    expect([warnings, TypeError]).toEqual([[], CONSTANT.constructor]);
  });

  test('in a timer of the version before only warns', async () => {
    const machine = { ...machineOf(() => {}), version: 2, previous: machineOf(({ after }) => after(1, 'missing')) };
    await replay([], { ...SHORT, machine, upgrade: true, calls: [at(800, 'Timers')] });
    expect(warnings).toEqual([expect.stringContaining('work of m in version 1 has a bug')]);
  });
});

describe('what waits', () => {
  const lend = (_seats: Seats, _: undefined, { monitor }: ActingContext): void => monitor('release', 0, { key: 'k' });
  const machine = defineMachine({ ...first, version: 2, previous: first, commands: { ...first.commands, lend, idle() {} } });

  test('is shown to an invariant', async () => {
    let last: Pending | undefined;
    await using group = await virtualReplicas(machine, { invariant: (_seats, pending) => (last = { ...pending }) });
    const replica = group.replica(1);
    await Promise.all([replica.submit('hold'), replica.submit('lend')]);
    const now = group.clock.wallNow();
    const monitor = { command: 'release', args: 0, key: 'k', replica: expect.stringMatching(/^1#/) };
    const timer = { command: 'release', args: 1, key: 1, dueMs: now + 600_001 };
    expect(last).toEqual({ now, timers: [timer, monitor], effects: [{ effect: 'held', args: 1 }] });
    replica.handle('held', () => {});
    await group.advance(100);
    await replica.submit('idle');
    expect(last).toMatchObject({ now: now + 100, effects: [] });
  });

  test('is reported as unreached by every runner, with commands, versions and faults', async () => {
    const gaps = [
      'the upgrade of seats to version 2 was not tried',
      'no timer of command release of seats has fired',
      'no monitor of command release of seats has fired',
      expect.stringContaining('command idle of seats has never succeeded'),
    ];
    const options = { ...SHORT, machine, commands: { hold: none, lend: none, release: fc.nat() } };
    for (const run of [await replay([], options), await underFaults([], options)]) {
      expect(run.unreached).toEqual(expect.arrayContaining([...gaps, 'the fault crash']));
      expect(run.unreached.join()).not.toMatch(/restoreStore|crashProgram/);
    }
    expect(warnings).toEqual([`${gaps[1]}. Raise timeScale`, `${gaps[2]}. Add faults that crash a replica`]);
    await using group = await virtualReplicas(machine);
    const replica = group.replica(1);
    await Promise.all([replica.submit('hold'), replica.submit('lend'), replica.submit('release', 0)]);
    group.wipe(group.crash(2));
    expect(group.unreached).toEqual([...gaps, 'effect held of seats was never handled', 'the network was never split']);
  });
});
