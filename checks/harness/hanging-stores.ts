/** Makes a durable store in this process hang, by withholding the completions of its writes. */
import { LogStorage } from '@quorate/log';
import type { Completion } from '@quorate/zab';
import { vi } from 'vitest';

export interface HangingStores extends Disposable {
  /** @param index the position of the store among those that were opened since, from 0. */
  hang(index: number): void;
  heal(): void;
}

export function hangingStores(): HangingStores {
  const opened = vi.spyOn(LogStorage.prototype, 'recover');
  const withheld: (() => void)[] = [];
  let hung: unknown;
  const writes = (['append', 'saveAcceptedEpoch', 'saveCurrentEpoch'] as const).map((name) => {
    const write = LogStorage.prototype[name] as (value: unknown, done: Completion) => void;
    return vi.spyOn(LogStorage.prototype, name).mockImplementation(function (this: LogStorage, value: unknown, done: Completion) {
      write.call(this, value, (error) => (this === hung ? withheld.push(() => done(error)) : done(error)));
    });
  });
  return {
    hang(index) {
      hung = opened.mock.contexts[index];
    },
    heal() {
      hung = undefined;
      for (const complete of withheld.splice(0)) complete();
    },
    [Symbol.dispose]() {
      for (const spy of [opened, ...writes]) spy.mockRestore();
    },
  };
}
