/** The machine of the campaign: a bank in two versions, with every kind of value in its state. */
import { type CommandContext, defineMachine } from '@quorate/machine';
import type { MachineFaultOptions } from '@quorate/testkit/fast-check';
import * as fc from 'fast-check';

const NAMES = ['ann', 'bob', '__proto__', '', '\ud800'];
const OPENING_BALANCE = 100n;

interface Books {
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

const commands = {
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

const initial = (): Books => ({ balances: new Map(NAMES.map((name) => [name, OPENING_BALANCE])), frozen: new Set(), memo: undefined });

const ledger = defineMachine({
  name: 'ledger',
  version: 2,
  previous: defineMachine({ name: 'ledger', initial, commands }),
  migrate: (books) => ({ ...books, audits: 0 }),
  initial: () => ({ ...initial(), audits: 0 }),
  commands: { ...commands, audit: (books) => ++books.audits },
});

const name = fc.constantFrom(...NAMES);

export const ledgerOptions = {
  machine: ledger,
  commands: {
    transfer: fc.record({ from: name, to: name, amount: fc.bigInt(0n, OPENING_BALANCE) }),
    toggle: name,
    raffle: name,
    note: fc.uint8Array({ maxLength: 300, size: 'max' }),
    audit: fc.constant(undefined),
  },
  invariant: ({ balances }) => [...balances.values()].reduce((sum, each) => sum + each) === OPENING_BALANCE * BigInt(NAMES.length),
} satisfies MachineFaultOptions<ReturnType<typeof ledger.initial>, typeof ledger.commands>;
