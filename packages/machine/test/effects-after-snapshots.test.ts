/** A replica has handled an effect that the log does not know of, and returns by a snapshot. */
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { addEffect, isWaiting, noEffects } from '../src/core/state/effects.js';
import { defineMachine } from '../src/index.js';
import { MemoryLog } from './support/memory-log.js';
import { settled } from './support/virtual-time.js';

const post = defineMachine({
  name: 'post',
  initial: () => ({ ballast: [] as number[][] }),
  commands: {
    send: (_state, mail: string, { emit }) => emit('mail', mail),
    skip() {},
    grow(state, length: number) {
      state.ballast = Array.from({ length }, (_, at) => [at]);
    },
  },
});

/** A state with so much ballast takes many turns to restore. */
const LARGE = 50_000;

const MAILS = ['first', 'second', 'third'];
const CASES = [0, LARGE].flatMap((ballast) => ['before', 'after'].map((returns) => ({ ballast, returns })));

/** Isolates `a` while it handles `old`. The handler returns before or after `a` is back. */
async function cutOffInHandler({ ballast, returns }: (typeof CASES)[number]) {
  const log = new MemoryLog();
  const run = <T>(promise: Promise<T>): Promise<T> => settled(log.clock, promise);
  const open = (name: string) => log.open(post, name, { goneAfterMs: 60_000 });
  const a = open('a');
  const handled: string[] = [];
  let finish = (): void => {};
  a.handle('mail', async (mail: string) => {
    handled.push(mail);
    await new Promise<void>((resolve) => (mail === 'old' ? (finish = resolve) : log.clock.setTimer(10, resolve)));
  });
  await run(a.submit('grow', ballast));
  // So `a` owns the effects in both histories.
  await run(a.submit('send', 'shared'));
  await log.pass(5_000);
  const entriesBefore = log.entries.length;
  // So `old` gets the position of the last of `MAILS`.
  for (let skipped = 1; skipped < MAILS.length; skipped++) await run(a.submit('skip'));
  await run(a.submit('send', 'old'));
  await log.pass(100);
  expect(handled).toEqual(['shared', 'old']);
  log.isolate('a');
  if (returns === 'before') finish();
  await log.pass(100);
  return {
    goBack: () => log.entries.splice(entriesBefore),
    /** Lets another replica send `MAILS`, and `a` return. Returns all that `a` has handled. */
    async comeBack(): Promise<string[]> {
      const b = open('b');
      for (const mail of MAILS) await run(b.submit('send', mail));
      log.reconnect('a', 'b');
      await run(a.read(() => {}));
      finish();
      await setImmediate();
      await log.pass(10_000);
      expect(b.status.effects).toBe(0);
      return handled;
    },
  };
}

test.each(CASES)('if the log has gone back, the effects that have taken its positions are handled: %j', async (each) => {
  const { goBack, comeBack } = await cutOffInHandler(each);
  goBack();
  expect(await comeBack()).toEqual(['shared', 'old', ...MAILS]);
});

test.each(CASES)('if the log is the same, the effect is not repeated: %j', async (each) => {
  const { comeBack } = await cutOffInHandler(each);
  expect(await comeBack()).toEqual(['shared', 'old', ...MAILS]);
});

test('an effect does not wait because an earlier one of the same millisecond does', () => {
  const [effects, earlier] = [noEffects(), { name: 'mail', args: [], bytes: 0, digest: 0, index: 1, ordinal: 0, timeMs: 7 }];
  addEffect(effects, earlier);
  expect([isWaiting(effects, earlier), isWaiting(effects, { ...earlier, index: 2 })]).toEqual([true, false]);
});
