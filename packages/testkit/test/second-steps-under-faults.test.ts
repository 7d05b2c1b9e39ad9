/** Ordinary machines whose bugs only a command reaches that names something from an earlier one. */
import { defineMachine } from '@quorate/machine';
import * as fc from 'fast-check';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { type MachineFaultOptions, type MachineRun, replay, underFaults, ViolationError } from '../src/fast-check/index.js';

const SHORT = { runMs: 600, seed: 1 };
const none = fc.constant(undefined);
/** Infers the types of the options, and then forgets them. */
const optionsOf = <State, C>(options: MachineFaultOptions<State, C>) => ({ ...options, ...SHORT }) as MachineFaultOptions;

const leases = defineMachine({
  name: 'leases',
  initial: () => ({ held: new Set<string>(), count: 0 }),
  commands: {
    take(state, _: undefined, { random }) {
      state.held.add(random().toString(36));
      state.count++;
    },
    release(state, token: string) {
      if (!state.held.delete(token)) throw new Error('no such lease');
    },
  },
});

const shop = defineMachine({
  name: 'shop',
  initial: () => ({ orders: new Map<number, { step: 'open' | 'paid' | 'sent'; sentAt?: number }>() }),
  commands: {
    order: ({ orders }, _: undefined, { index }) => void orders.set(1_000_000 + index, { step: 'open' }),
    pay: ({ orders }, number: number) => void orders.set(number, { step: 'paid' }),
    send({ orders }, number: number) {
      if (orders.get(number)?.step !== 'paid') throw new Error('it is not paid');
      orders.set(number, { step: 'sent', sentAt: Date.now() });
    },
  },
});
const ordersAt =
  (wanted: string) =>
  ({ orders }: ReturnType<typeof shop.initial>) =>
    fc.constantFrom(...[...orders].flatMap(([number, { step }]) => (step === wanted ? [number] : [])));

const wallets = defineMachine({
  name: 'wallets',
  initial: () => [] as { balance: number }[],
  commands: {
    open: (all) => all.push({ balance: 10 }),
    spend(all, { wallet, amount }: { wallet: number; amount: number }) {
      const own = all[wallet] as { balance: number };
      own.balance -= amount;
      if (own.balance < 0) throw new RangeError('too much');
    },
  },
});

const tasks = defineMachine({
  name: 'tasks',
  initial: () => new Map<string, { retry?: () => void }>(),
  commands: {
    add: (all, _: undefined, { now, index }) => void all.set(`${now}-${index}`, {}),
    fail: (all, key: string) => void Object.assign(all.get(key) as object, { retry: () => {} }),
  },
});

const LEASES = optionsOf({
  machine: leases,
  commands: { take: none, release: ({ held }) => fc.constantFrom(...held) },
  invariant: ({ held, count }) => held.size === count,
});

const PLANTED: Record<string, [MachineFaultOptions, RegExp, string[]]> = {
  'a release that forgets a count': [LEASES, /"Invariant".*after release\("0\.\w+"\)/, ['take', 'release']],
  'the same through a client': [{ ...LEASES, through: 'client' }, /"Invariant"/, ['take', 'release']],
  'the time in a third step': [
    optionsOf({ machine: shop, commands: { order: none, pay: ordersAt('open'), send: ordersAt('paid') } }),
    /"Determinism".*send\(1000001\).*sentAt/,
    ['order', 'pay', 'send'],
  ],
  'a check after a change, for the least amount': [
    optionsOf({
      machine: wallets,
      commands: { open: none, spend: ({ length }) => fc.record({ wallet: fc.nat(length - 1), amount: fc.integer({ min: 11, max: 999 }) }) },
    }),
    /"Atomicity".*spend\(\{ wallet: 0, amount: 11 \}\)/,
    ['open', 'spend'],
  ],
  'a function that a second step stores': [
    optionsOf({ machine: tasks, commands: { add: none, fail: (all) => (all.size > 0 ? fc.constantFrom(...all.keys()) : undefined) } }),
    /"Snapshot".*after fail\(.*retry is a function/,
    ['add', 'fail'],
  ],
};

async function violationOf(run: Promise<unknown>): Promise<ViolationError & { readonly run: MachineRun }> {
  const error = await run.catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(ViolationError);
  return error as ViolationError & { readonly run: MachineRun };
}

test.each(Object.entries(PLANTED))('%s is found and shrunk, and the printed code repeats it', async (_, [options, pattern, steps]) => {
  expectWarnings('has failed, and is being shrunk');
  const { message, run } = await violationOf(underFaults([], options));
  expect(message).toMatch(pattern);
  expect(run.calls.map(({ command }) => command)).toEqual(steps);
  const code = /await (replay\([^]*?\] \}\));/.exec(message)?.[1];
  const again = await violationOf(new Function('replay', 'options', `return ${code}`)(replay, options));
  expect(again.run.traceHash).toBe(run.traceHash);
});

test('during an upgrade, a function gets a copy of the state in the newest form', async () => {
  const machine = defineMachine({
    ...{ name: 'leases', version: 2, previous: leases, initial: () => ({ tokens: [] as string[] }) },
    migrate: ({ held }) => ({ tokens: [...held] }),
    commands: { take: () => {}, release: (_state, _token: string) => {} },
  });
  const { commands } = await underFaults([], {
    ...{ ...SHORT, machine, upgrade: true },
    commands: { take: none, release: ({ tokens }) => fc.constantFrom(...tokens.splice(0)) },
  });
  expect(commands.release?.succeeded).toBeGreaterThan(10);
});

describe('the count of outcomes', () => {
  const listen = () => vi.spyOn(process, 'emitWarning').mockImplementation(() => {}).mock.calls;
  afterEach(() => void vi.restoreAllMocks());

  test('covers all runs, and nothing is said if each command with an arbitrary has succeeded', async () => {
    const warnings = listen();
    const { commands, applied } = await underFaults(fc.constant([]), { ...SHORT, machine: leases, commands: { take: none }, runs: 2 });
    expect(commands).toEqual({ take: { succeeded: expect.any(Number), threw: 0 }, release: { succeeded: 0, threw: 0 } });
    expect(commands.take?.succeeded).toBeGreaterThan(1.5 * applied);
    expect(warnings).toEqual([]);
  });

  test.each<[string, MachineFaultOptions<ReturnType<typeof leases.initial>, typeof leases.commands>['commands']]>([
    ['calls threw, the last one "no such lease"', { take: none, release: fc.string() }],
    ['found nothing to choose, and threw "fc.constantFrom', { release: ({ held }) => fc.constantFrom(...held) }],
    ['it was never applied', { release: () => undefined }],
  ])('warns of a command that has never succeeded: %s', async (reason, commands) => {
    const warnings = listen();
    await underFaults([], { ...SHORT, machine: leases, commands });
    expect(warnings).toEqual([[expect.stringMatching(/^command release of leases has never succeeded/)]]);
    expect(warnings[0]?.[0]).toContain(reason);
  });

  test.each([TypeError, ReferenceError])('fails if each call threw a $name', async (Slip) => {
    const slip = (): never => {
      throw new Slip('a slip');
    };
    const machine = defineMachine({ ...leases, commands: { slip } });
    await expect(underFaults([], { ...SHORT, machine, commands: { slip: none } })).rejects.toMatchObject({
      message: expect.stringContaining(`command slip of leases threw a ${Slip.name} in each of its`),
      cause: expect.any(Slip),
    });
    await expect(underFaults([], { ...SHORT, machine, commands: { slip } })).rejects.toThrow('the function commands.slip threw');
  });

  test('fails for a TypeError among other outcomes, and in calls that are given', async () => {
    const spend = fc.constant({ wallet: 5, amount: 0 });
    const calls = [{ atMs: 500, replica: 1, command: 'spend', args: { wallet: 5, amount: 0 } }];
    for (const how of [{ commands: { open: none, spend } }, { calls }])
      await expect(underFaults([], { ...SHORT, machine: wallets, ...how })).rejects.toThrow('command spend of wallets has a bug');
  });
});

test('a function that returns no arbitrary is refused', async () => {
  expectWarnings(/is being shrunk.* It broke "UnexpectedException"/);
  const run = underFaults([], { ...SHORT, machine: leases, commands: { release: () => 'token' as never } });
  await expect(run).rejects.toThrow('the result of commands.release must be an arbitrary');
});
