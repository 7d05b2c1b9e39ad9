/** The oracles of timers and effects, given histories that a sound replica never has. */
import { expect, test } from 'vitest';
import { Verdict } from '../src/check/verdict.js';
import { ActionChecker } from '../src/machines/action-checker.js';
import { CommandTally } from '../src/machines/command-tally.js';
import type { ContextRequest } from '../src/machines/recorded-context.js';
import { imageOf } from '../src/machines/value-image.js';

type Asked = Pick<ContextRequest, 'type'> & Partial<ContextRequest>;

class History {
  readonly verdict = new Verdict();
  readonly checker = new ActionChecker(this.verdict, new CommandTally());
  readonly states = { a: 'running', b: 'running' };
  readonly #processes = { a: this.#process('a'), b: this.#process('b') };
  #index = 0;

  /** Runs a command of replica a. Its requests get the tags `1.0`, `1.1` and so on. */
  command(asked: readonly Asked[], { origin = 0 as number | string, now = 0, hasThrown = false } = {}): this {
    const index = ++this.#index;
    const common = { name: 'x', text: 'x()', key: undefined, delayMs: 10, args: imageOf(0, 'args') };
    const requests = asked.map((own, at) => ({ ...common, tag: `${index}.${at}`, ...own }));
    this.checker.onFirstRun({ index, now, version: 1, origin, caller: this.#processes.a, requests, hasThrown });
    return this;
  }

  fire(origin: string, now = 10): this {
    return this.command([], { origin, now });
  }

  /** Begins a handler that never returns, unless it is given another. */
  handle(tag: string, { at = 'a' as 'a' | 'b', effect = 'x', id = tag, args = 0, aborted = false } = {}, handler = pending): unknown {
    const signal = aborted ? AbortSignal.abort() : new AbortController().signal;
    return this.checker.observed(this.#processes[at], effect, handler)([tag, args], { id, signal, attempt: 1 });
  }

  get obligations(): unknown[] {
    return this.checker.obligations(10).map(({ fault }) => fault());
  }

  #process(name: 'a' | 'b') {
    const is = (state: string) => (): boolean => this.states[name] === state;
    return { name, isRunning: is('running'), hasEnded: is('ended'), maySeemGone: is('ended') };
  }
}

const pending = (): unknown => new Promise(() => {});
const done = (): unknown => undefined;
const AFTER: Asked = { type: 'after', key: 'k' };
const EMIT: Asked = { type: 'emit' };

test.each<[string, string, (history: History) => unknown]>([
  ['Timers', '1 ms before its time', (h) => h.command([AFTER]).fire('1.0', 9)],
  ['Timers', 'it had run as command 2', (h) => h.command([AFTER]).fire('1.0').fire('1.0')],
  ['Timers', 'command 1 had cancelled it', (h) => h.command([AFTER, { type: 'cancel', key: 'k' }]).fire('1.0')],
  ['Timers', 'command 1 had replaced it', (h) => h.command([AFTER, { type: 'monitor', key: 'k' }]).fire('1.0')],
  ['Timers', 'the command that set it had thrown', (h) => h.command([AFTER], { hasThrown: true }).fire('1.0')],
  ['Monitors', 'nothing has happened to replica a', (h) => h.command([{ type: 'monitor' }]).fire('1.0')],
  ['Effects', 'its command had thrown', (h) => h.command([EMIT], { hasThrown: true }).handle('1.0')],
  ['Effects', 'with the handler of y', (h) => h.command([EMIT]).handle('1.0', { effect: 'y' })],
  ['Effects', 'with 5 as args', (h) => h.command([EMIT]).handle('1.0', { args: 5 })],
  [
    'Effects',
    'with the id other, after 1.0',
    (h) => [h.command([EMIT]).handle('1.0', { aborted: true }), h.handle('1.0', { id: 'other' })],
  ],
  ['Effects', 'has too', (h) => [h.command([EMIT, EMIT]).handle('1.0'), h.handle('1.1', { id: '1.0' })]],
  ['Effects', 'before any handler had finished', (h) => h.command([EMIT, EMIT]).handle('1.1')],
  ['Effects', 'while replica a was handling', (h) => [h.command([EMIT]).handle('1.0'), h.handle('1.0', { at: 'b' })]],
  ['Effects', 'while replica a was', (h) => [h.command([EMIT, { ...EMIT, name: 'y' }]).handle('1.0'), h.handle('1.1', { effect: 'y' })]],
])('%s: %s', (property, message, play) => {
  const history = new History();
  play(history);
  expect(history.verdict.violation).toEqual({ property, message: expect.stringContaining(message) });
});

test('a cancel by a command that threw does not count, and a key is free once its timer has fired', () => {
  const history = new History().command([AFTER]).command([{ type: 'cancel', key: 'k' }], { hasThrown: true });
  expect(history.fire('1.0').command([AFTER]).fire('4.0').verdict.violation).toBeUndefined();
});

test.each(['aborted', 'paused', 'ended'])('another replica may take over from one that is %s', (state) => {
  const history = new History().command([EMIT]);
  history.handle('1.0', { aborted: state === 'aborted' });
  if (state !== 'aborted') history.states.a = state;
  history.handle('1.0', { at: 'b' });
  expect(history.verdict.violation).toBeUndefined();
});

test('what is owed in the end: near timers, the monitors of ended replicas, and all effects', async () => {
  const history = new History().command([AFTER, { type: 'after', delayMs: 11 }, { type: 'monitor' }, EMIT]);
  const timer = 'x() from the timer of command 1 has not run';
  expect(history.obligations).toEqual([timer, 'no replica has handled x() of command 1']);
  await history.handle('1.3', {}, done);
  history.states.a = 'ended';
  expect(history.obligations).toEqual([timer, 'x() from the monitor of command 1 has not run']);
});
