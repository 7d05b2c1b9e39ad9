/** Commands for each version of a limiter. They take no constant from the code that they pin. */
import type { LimiterState } from '../../../packages/service/src/coordinator/limits/machine/state.ts';
import { type Moves, type Recorder, range } from './recorder.ts';

type Limiter = Recorder<LimiterState>;

const FREE = { atOnce: Infinity, count: Infinity, perMs: 0 };
const ALONE = { ...FREE, atOnce: 1 };

export function walkLimiter(limiter: Limiter): void {
  const { any } = limiter;
  let tickets = 0;
  const bounds = () =>
    any(FREE, ALONE, { atOnce: any(2, Infinity), count: any(1, 3), perMs: any(1, 100, 800, 9_000) }, { ...FREE, count: 2, perMs: 800 });
  const ask = (): object => ({
    member: any('x', 'y'),
    ticket: (tickets += any(0, 1, 1, 1)),
    key: any(null, 'ÿ', 'Ā'),
    bounds: bounds(),
    ifAvailable: any(true, false),
    ...(limiter.machine.version > 1 && { total: any(undefined, bounds()) }),
  });
  const ticket = (): object => {
    const request = any({ member: 'x', ticket: -1 }, ...limiter.state.requests.values());
    return { member: request.member, ticket: request.ticket };
  };
  const moves: Moves = [
    ...range(7).map(() => ['ask', ask] as const),
    ...range(2).flatMap(
      (): Moves => [
        ['join', () => ({ member: any('x', 'y'), host: 'host', pid: 1 })],
        ['start', ticket],
        ['release', () => ({ ...ticket(), isUnused: any(undefined, undefined, true) })],
      ],
    ),
    ['leave', () => ({ member: any('x', 'y', 'unknown'), isOrderly: true })],
    ['clear', () => [0]],
    ['refill', () => ({ key: 'ÿ', number: any(null, 0) })],
    ['wake', () => 'ÿ'],
    ['setRoom', () => ({ bytes: any(2_000, 1e6, 1e6) })],
  ];
  limiter.walk(80, moves);
  limiter.convert();
  limiter.walk(100, moves);
}

export const LIMITER_SCRIPTS: Readonly<Record<string, (limiter: Limiter) => void>> = {
  'more requests than one command grants'(limiter) {
    ask(limiter, 'x', 2, { bounds: ALONE });
    ask(limiter, 'y', 1_003, { bounds: FREE });
    limiter.apply('release', { member: 'x', ticket: 1 });
    limiter.convert();
    limiter.pass(0);
  },

  'a member that leaves with more requests than one command clears'(limiter) {
    ask(limiter, 'x', 2_001, { bounds: ALONE });
    ask(limiter, 'y', 1, { bounds: ALONE });
    limiter.apply('leave', { member: 'x', isOrderly: false });
    limiter.convert();
    limiter.pass(0);
  },
};

/** Scripts for what version 1 lacks. */
export const LIMITER_2_SCRIPTS: typeof LIMITER_SCRIPTS = {
  'more keys than one command forgets'(limiter) {
    ask(limiter, 'x', 1, { bounds: { ...FREE, count: 1, perMs: 1 } });
    for (const key of range(50_002)) limiter.state.histories.set(`${key}`, { startsMs: limiter.now, count: 1, perMs: 1 });
    limiter.apply('release', { member: 'x', ticket: 0 });
    limiter.pass(60_000);
  },
};

/** Lets a member join, and ask for a number of permits. */
function ask(limiter: Limiter, member: string, count: number, demand: object): void {
  limiter.inBulk(() => {
    limiter.apply('join', { member, host: 'host', pid: 1 });
    for (const ticket of range(count)) limiter.apply('ask', { member, ticket, key: null, ifAvailable: false, ...demand });
  });
}
