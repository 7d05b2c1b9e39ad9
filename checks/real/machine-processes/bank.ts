/** The bank that the checks run, in two versions. It counts how often each transfer was applied. */
import { defineMachine } from '@quorate/machine';

export const ACCOUNTS = 10;
export const OPENING_BALANCE = 1_000;

export interface Transfer {
  readonly key: number;
  readonly from: number;
  readonly to: number;
  readonly amount: number;
  readonly memo?: string;
}

/** The result of a transfer: its place in the log, and the version that applied it. */
export interface Receipt {
  readonly index: number;
  readonly version: number;
}

export const firstBank = defineMachine({
  name: 'bank',
  initial: () => ({ balances: Array.from({ length: ACCOUNTS }, () => OPENING_BALANCE), applied: new Map<number, number>() }),
  commands: {
    transfer({ balances, applied }, { key, from, to, amount }: Transfer, { index }): Receipt {
      if ((balances[from] as number) < amount) throw new RangeError('insufficient funds');
      balances[from] = (balances[from] as number) - amount;
      balances[to] = (balances[to] as number) + amount;
      applied.set(key, (applied.get(key) ?? 0) + 1);
      return { index, version: 1 };
    },
  },
});

/** The second version keeps cents. */
export const secondBank = defineMachine({
  name: 'bank',
  version: 2,
  previous: firstBank,
  migrate: ({ balances, applied }) => ({ cents: balances.map((balance) => BigInt(balance) * 100n), applied }),
  initial: () => ({ cents: Array.from({ length: ACCOUNTS }, () => BigInt(OPENING_BALANCE) * 100n), applied: new Map<number, number>() }),
  commands: {
    transfer({ cents, applied }, { key, from, to, amount }: Transfer, { index }): Receipt {
      const moved = BigInt(amount) * 100n;
      if ((cents[from] as bigint) < moved) throw new RangeError('insufficient funds');
      cents[from] = (cents[from] as bigint) - moved;
      cents[to] = (cents[to] as bigint) + moved;
      applied.set(key, (applied.get(key) ?? 0) + 1);
      return { index, version: 2 };
    },
  },
});

export type Books = ReturnType<typeof firstBank.initial>;
export type BankState = Books | ReturnType<typeof secondBank.initial>;

/** Returns the state of either version in the form of the first. */
export function booksOf(state: BankState): Books {
  return 'balances' in state ? state : { balances: state.cents.map((cents) => Number(cents) / 100), applied: state.applied };
}
