import { setImmediate as settle } from 'node:timers/promises';
import { VirtualClock } from 'quorate';
import { expect, test } from 'vitest';
import { TRANSFERS_MAX, Transfers, TURN_MS_MAX, WAIT_MS_MAX, WAITERS_MAX } from '../src/http/transfers.js';

class Caller {
  readonly #ending = new AbortController();
  readonly ended = this.#ending.signal;
  state = 'waits';

  constructor(transfers: Transfers) {
    transfers.turn(this).then(
      () => (this.state = 'runs'),
      ({ code }) => (this.state = code),
    );
  }

  destroy(): void {
    this.state = 'closed';
    this.#ending.abort();
  }
}

function line(length: number) {
  const clock = new VirtualClock();
  const transfers = new Transfers(clock);
  const callers = Array.from({ length }, () => new Caller(transfers));
  const states = (from: number) => settle().then(() => callers.slice(from).map(({ state }) => state));
  return { clock, callers, states };
}

test('turns come in order, and pass over a caller who has gone', async () => {
  const { callers, states } = line(TRANSFERS_MAX + 3);
  expect(await states(TRANSFERS_MAX - 1)).toEqual(['runs', 'waits', 'waits', 'waits']);
  callers[TRANSFERS_MAX]?.destroy();
  callers[0]?.destroy();
  expect(await states(TRANSFERS_MAX)).toEqual(['UNAVAILABLE', 'runs', 'waits']);
});

test('the line, the wait and the turn have limits', async () => {
  const { clock, states } = line(TRANSFERS_MAX + WAITERS_MAX + 1);
  expect(await states(-2)).toEqual(['waits', 'UNAVAILABLE']);
  clock.advance(WAIT_MS_MAX);
  expect(new Set(await states(0))).toEqual(new Set(['runs', 'UNAVAILABLE']));
  clock.advance(TURN_MS_MAX);
  expect(new Set(await states(0))).toEqual(new Set(['closed', 'UNAVAILABLE']));
});

test('work that outlasts its caller keeps the turn', async () => {
  const { callers, states } = line(TRANSFERS_MAX + 1);
  let finish = (): void => {};
  Object.assign(callers[0] as Caller, { work: () => new Promise<void>((resolve) => (finish = resolve)) }).destroy();
  expect(await states(TRANSFERS_MAX)).toEqual(['waits']);
  finish();
  expect(await states(TRANSFERS_MAX)).toEqual(['runs']);
});
