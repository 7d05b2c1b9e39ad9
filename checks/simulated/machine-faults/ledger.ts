/** The machine of the campaign: a bank in two versions, with timers, monitors and effects. */
import { type ActingContext, type CommandContext, defineMachine } from '@quorate/machine';
import type { MachineFaultOptions } from '@quorate/testkit/fast-check';
import * as fc from 'fast-check';
import { newShelf, type Shelf, shelfArbitraries, shelfCommands } from './shelf.ts';

const NAMES = ['ann', 'bob', '__proto__', '', '\ud800'];
const OPENING_BALANCE = 100n;

const HOLDS = 12;

/** Money that has left an account, and goes back unless it is paid out. */
interface Hold {
  readonly from: string;
  readonly amount: bigint;
  /** The replica that has borrowed it; undefined if a timer ends the hold. */
  readonly replica: string | undefined;
}

/** The names that version 2 changes: of a command for timers and monitors, and of an effect. */
const OLD = { refund: 'giveBack', paid: 'settled' };
const NEW = { refund: 'refund', paid: 'paid' };

interface Books extends Shelf {
  readonly holds: Map<number, Hold>;
  readonly balances: Map<string, bigint>;
  readonly frozen: Set<string>;
  memo: { readonly at: Date; readonly bytes: Uint8Array } | undefined;
}

function transfer({ balances, frozen }: Books, { from, to, amount }: { from: string; to: string; amount: bigint }): bigint {
  const left = (balances.get(from) ?? 0n) - amount;
  if (left < 0n || frozen.has(from)) throw new RangeError(`${from} cannot pay ${amount}`);
  balances.set(from, left);
  balances.set(to, (balances.get(to) ?? 0n) + amount);
  return left;
}

/** Takes the money for a hold. It asks its context first, because that throws in format 1. */
function reserve({ balances, holds }: Books, key: number, hold: Hold, ask: () => void): void {
  const left = (balances.get(hold.from) ?? 0n) - hold.amount;
  if (left < 0n || holds.has(key)) throw new RangeError(`${hold.from} cannot have hold ${key}`);
  ask();
  balances.set(hold.from, left);
  holds.set(key, hold);
}

function holdOf({ holds }: Books, key: number): Hold {
  const hold = holds.get(key);
  if (hold === undefined) throw new RangeError(`there is no hold ${key}`);
  return hold;
}

function payOut(books: Books, key: number, to: string): void {
  books.balances.set(to, (books.balances.get(to) ?? 0n) + holdOf(books, key).amount);
  books.holds.delete(key);
}

function refund(books: Books, key: number, { emit }: ActingContext): void {
  payOut(books, key, holdOf(books, key).from);
  emit('refunded', key);
}

const actingWith = (names: typeof NEW) => ({
  hold(books: Books, { key, from, forMs }: { key: number; from: string; forMs: number }, { after, emit }: ActingContext): void {
    const hold = { from, amount: 2n, replica: undefined };
    reserve(books, key, hold, () => {
      after(forMs, names.refund, key, { key });
      emit('held', hold);
    });
  },
  borrow(books: Books, { key, from }: { key: number; from: string }, { monitor, replica }: ActingContext): void {
    reserve(books, key, { from, amount: 3n, replica }, () => monitor(names.refund, key, { key }));
  },
  extend(books: Books, { key, forMs }: { key: number; forMs: number }, { after }: ActingContext): void {
    holdOf(books, key);
    after(forMs, names.refund, key, { key });
  },
  pay(books: Books, { key, to }: { key: number; to: string }, { cancel, emit }: ActingContext): void {
    const { from } = holdOf(books, key);
    payOut(books, key, to);
    cancel(key);
    emit(names.paid, from);
    emit(names.paid, to);
  },
  tick(_books: Books, left: number, { after, random }: ActingContext): void {
    if (left > 0) after(random() < 0.5 ? 0 : 300 * random(), 'tick', left - 1);
  },
  /** Throws after it has asked for something of each kind, unless there is no such hold. */
  regret(books: Books, key: number, { after, cancel, emit }: ActingContext): void {
    if (!books.holds.has(key)) return;
    cancel(key);
    after(0, 'tick', 0);
    emit('refunded', key);
    throw new RangeError(`hold ${key} stays`);
  },
});

const commands = {
  ...shelfCommands,
  transfer,
  toggle: ({ frozen }: Books, name: string): boolean => frozen.delete(name) || !frozen.add(name),
  raffle: (books: Books, from: string, { random }: CommandContext): bigint =>
    transfer(books, { from, to: NAMES[Math.floor(random() * NAMES.length)] as string, amount: 1n }),
  note(books: Books, bytes: Uint8Array, { now }: CommandContext): Date | undefined {
    const before = books.memo?.at;
    books.memo = { at: new Date(now), bytes };
    return before;
  },
};

const initial = (): Books => ({
  ...newShelf(),
  holds: new Map(),
  balances: new Map(NAMES.map((name) => [name, OPENING_BALANCE])),
  frozen: new Set(),
  memo: undefined,
});

const ledger = defineMachine({
  name: 'ledger',
  version: 2,
  previous: defineMachine({ name: 'ledger', initial, commands: { ...commands, ...actingWith(OLD), giveBack: refund } }),
  migrate(books, { timers, effects }) {
    for (const timer of timers) if (timer.command === OLD.refund) timer.command = NEW.refund;
    for (const each of effects) if (each.effect === OLD.paid) each.effect = NEW.paid;
    return { ...books, audits: 0 };
  },
  initial: () => ({ ...initial(), audits: 0 }),
  commands: { ...commands, ...actingWith(NEW), refund, audit: (books) => ++books.audits },
});

const name = fc.constantFrom(...NAMES);
const key = fc.nat(HOLDS - 1);
const forMs = fc.oneof(fc.nat(50), fc.nat(4_000));
const heldKey = ({ holds }: Books): fc.Arbitrary<number> => fc.constantFrom(...holds.keys());

export const ledgerOptions = {
  machine: ledger,
  commands: {
    transfer: fc.record({ from: name, to: name, amount: fc.bigInt(0n, OPENING_BALANCE) }),
    toggle: name,
    raffle: name,
    note: fc.uint8Array({ maxLength: 300, size: 'max' }),
    audit: fc.constant(undefined),
    hold: fc.record({ key, from: name, forMs }),
    borrow: fc.record({ key, from: name }),
    extend: (books) => fc.record({ key: heldKey(books), forMs }),
    pay: (books) => fc.record({ key: heldKey(books), to: name }),
    tick: fc.nat(3),
    regret: key,
    ...shelfArbitraries,
  },
  invariant: ({ balances, holds }, { timers }) =>
    [...holds.keys()].every((held) => timers.some((timer) => timer.key === held)) &&
    [...balances.values(), ...[...holds.values()].map(({ amount }) => amount)].reduce((sum, each) => sum + each) ===
      OPENING_BALANCE * BigInt(NAMES.length),
} satisfies MachineFaultOptions<ReturnType<typeof ledger.initial>, typeof ledger.commands>;
