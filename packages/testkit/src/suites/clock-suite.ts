/** The contract of `Clock`, as tests. None of them limits how late a timer may fire. */

import type { Clock } from '@quorate/ports/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import { between } from '../world/random-streams.js';
import { type Clause, defineContract, registerSuite, SUITE_OPTION_NAMES, type SuiteOptions } from './suite.js';
import type { SuiteWorld } from './trial.js';

export interface ClockSuiteWorld extends SuiteWorld {
  /** The clock under test. If it has `advance`, the suite moves it with that. */
  readonly clock: NonNullable<SuiteWorld['clock']>;
}

export type ClockSuiteOptions = SuiteOptions<ClockSuiteWorld>;

/** Registers the tests that every `Clock` must pass. */
export function clockSuite(options: ClockSuiteOptions): void {
  refuseUnknown('clockSuite', options, SUITE_OPTION_NAMES);
  registerSuite(
    'Clock',
    defineContract(({ clock }: ClockSuiteWorld) => clock, clauses),
    options,
  );
}

/** How early a real timer may seem to fire. Platforms time them by a coarser clock than `now`. */
const ROUNDING_MS = 2;

const clauses: readonly Clause<Clock>[] = [
  {
    name: 'now never goes back',
    async check(clock, trial) {
      let before = clock.now();
      for (let i = 1; i <= 100; i++) {
        if (i % 20 === 0) await trial.wait(1);
        const now = clock.now();
        trial.check(Number.isFinite(now) && now >= before, `now() returned ${now} after ${before}`);
        before = now;
      }
    },
  },
  {
    name: 'wallNow is an integer',
    async check(clock, trial) {
      await trial.wait(0.5);
      const wall = clock.wallNow();
      trial.check(Number.isSafeInteger(wall), `wallNow() returned ${wall}`);
    },
  },
  {
    name: 'a timer fires once, and not before its delay',
    kind: 'generated',
    async check(clock, trial) {
      for (const delayMs of [0, between(trial.random, 5, 20)]) {
        const setAt = clock.now();
        const firedAt = await trial.call<number>(`setTimer(${delayMs})`, (done) => clock.setTimer(delayMs, () => done(clock.now())));
        const earliest = setAt + delayMs - (trial.isVirtual ? 0 : ROUNDING_MS);
        trial.check(firedAt >= earliest, `a timer of ${delayMs} ms fired after ${firedAt - setAt} ms`);
      }
    },
  },
  {
    name: 'a delay may exceed 32 bits',
    async check(clock, trial) {
      for (const delayMs of [2 ** 31, 2 ** 32 + 1]) {
        const timer = clock.setTimer(delayMs, () => trial.report(() => ({ detail: `a timer of ${delayMs} ms fired at once` })));
        trial.onCleanUp(() => timer.cancel());
      }
      await trial.settle();
    },
  },
  {
    name: 'cancel stops its own timer and no other',
    async check(clock, trial) {
      let fired = 0;
      const cancelBoth = (): void => {
        for (const timer of timers) timer.cancel();
      };
      const onTimer = (): void => {
        fired++;
        cancelBoth();
      };
      const timers = [clock.setTimer(1, onTimer), clock.setTimer(1, onTimer)];
      await trial.until(() => fired > 0, 'a timer of 1 ms');
      await trial.call<void>('a timer that was not cancelled', (done) => {
        clock.setTimer(5, done);
        cancelBoth();
      });
      trial.check(fired === 1, 'two timers that cancel each other both fired');
    },
  },
  {
    name: 'deferred tasks run later, once each, in order',
    async check(clock, trial) {
      const order: number[] = [];
      clock.defer(() => {
        clock.defer(() => order.push(100));
        order.push(0);
      });
      for (let task = 1; task < 100; task++) clock.defer(() => order.push(task));
      trial.check(order.length === 0, 'a task ran during defer()');
      await trial.until(() => order.length > 100, 'the deferred tasks');
      trial.equal(
        order,
        Array.from({ length: 101 }, (_, task) => task),
        'the order of the tasks',
      );
    },
  },
  {
    name: 'a deferred task runs before a timer that is not yet due',
    async check(clock, trial) {
      // A stalled process can make a real timer due too soon, so one success is enough.
      for (let attempt = 0; attempt < 10; attempt++) {
        const order: string[] = [];
        clock.setTimer(5, () => order.push('timer'));
        clock.defer(() => order.push('task'));
        await trial.until(() => order.length >= 2, 'a timer and a deferred task');
        if (order[0] === 'task') return;
      }
      throw trial.error({ detail: 'a timer of 5 ms fired first' });
    },
  },
];
