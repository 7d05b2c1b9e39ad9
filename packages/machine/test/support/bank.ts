import { defineMachine } from '../../src/index.js';

export const bank = defineMachine({
  name: 'bank',
  initial: () => new Map<string, number>(),
  commands: {
    deposit(accounts, { to, amount }: { to: string; amount: number }) {
      if (amount < 0) throw Object.assign(new RangeError('the amount is negative', { cause: new Error('a sign') }), { code: 'NEGATIVE' });
      accounts.set(to, (accounts.get(to) ?? 0) + amount);
      return accounts.get(to);
    },
    clear: (accounts) => accounts.clear(),
    draw: (_accounts, _args: undefined, { now, random }) => [now, random(), random()],
  },
});

export const ONE = { to: 'ann', amount: 1 };
