/** The rules by which a caller's command is applied once, as transcripts of both sides. */
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { describe, expect, test } from 'vitest';
import { Answerer } from '../src/core/callers/answerer.js';
import { CallerCore, type CallerPort } from '../src/core/callers/caller-core.js';
import { type Answer, decodeAnswer, encodeAnswer } from '../src/core/callers/messages.js';
import { limitsOf } from '../src/core/machine-options.js';
import { Alarm } from '../src/core/replica/alarm.js';
import { SESSION_IDLE_MS } from '../src/core/state/ledger.js';
import { Type } from '../src/core/state/records.js';
import { flatten } from '../src/core/values/flattener.js';
import { unpackAll } from '../src/core/values/tokens.js';
import { defineMachine } from '../src/index.js';

const machine = defineMachine({ name: 'm', initial: () => ({}), commands: { act() {} } });
const DONE = flatten('done', 'result');

/** Returns a caller of the replica `r` with session 7, whose second command has no outcome yet. */
function callerInDoubt() {
  const clock = new VirtualClock();
  const entries: string[] = [];
  const outcomes: unknown[] = [];
  let serial = 0;
  const append: CallerPort['append'] = ({ data }) => {
    const [header = [], [type] = []] = unpackAll(data);
    const [, session, first] = header as number[];
    const kinds = new Map<unknown, string>([
      [undefined, 'ask'],
      [Type.HELLO, 'hello'],
      [Type.GONE, 'gone'],
    ]);
    serial++;
    entries.push(`${kinds.get(type) ?? `command ${first}`} in ${session}`);
  };
  const port = { name: 'c', entryBytesMax: 1e6, appendsMax: 2, obstacle: undefined, append, onDue() {}, onRole() {} };
  const core = new CallerCore({ machine, port, clock, random: new SeededRandom(1), limits: limitsOf({}), standsIn: true, stepsDown: true });
  /** Returns the entries that an event leads to. */
  const after = (event: () => unknown): string[] => {
    entries.length = 0;
    event();
    clock.advance(0);
    return [...entries];
  };
  const usual = { replica: 'r', machine: 'm', version: 1, stateBytes: 0, refusal: undefined, since: 1, replies: [], wantsReceipt: false };
  const answer = (fields: Partial<Answer> = {}) =>
    after(() => core.onAnswer(encodeAnswer({ ...usual, serial, session: 7, hasEnded: false, answered: 1, outcomes: [], ...fields })));
  const settle = (outcome: unknown): void => void outcomes.push(outcome);
  const call = { resolve: settle, reject: settle, deadlineMs: Infinity, isSettled: false, isSent: false };
  const submit = () => after(() => core.submit({ ...call, record: core.encode({ name: 'act', args: undefined, id: undefined }, false) }));
  core.onReplicas(['r']);
  core.onConnected();
  expect([submit(), answer({ answered: 0 }), answer({ answered: 0, outcomes: [DONE] }), submit()].flat()).toEqual([
    'hello in 0',
    'command 1 in 7',
    'command 2 in 7',
  ]);
  outcomes.length = 0;
  return { clock, core, outcomes, after, answer, submit, reconnect: () => after(() => core.onConnected()) };
}

describe('a command without an outcome', () => {
  test.each([
    ['the replica knows nothing of the session', { session: 0, hasEnded: true, answered: 0 }],
    ['the session has another number', { session: 8 }],
    ['the ledger lacks an outcome that the caller has had', { answered: 0 }],
  ])('fails, and is never sent again, if %s', (_, fields) => {
    const { outcomes, answer, reconnect } = callerInDoubt();
    reconnect();
    const entries = [...answer(fields), ...answer({ session: 9, answered: 0 })];
    expect(entries.filter((entry) => entry.startsWith('command'))).toEqual([]);
    expect(outcomes).toMatchObject([{ code: 'OUTCOME_LOST', mayHaveBeenApplied: true }]);
  });

  test('is sent in a new session if the old one has ended without it', () => {
    const { outcomes, answer } = callerInDoubt();
    expect([answer({ hasEnded: true }), answer({ session: 9, answered: 0 }), outcomes]).toEqual([['hello in 0'], ['command 1 in 9'], []]);
  });

  test('gets its outcome from a session that has ended after it', () => {
    const { outcomes, answer } = callerInDoubt();
    expect([answer({ hasEnded: true, outcomes: [DONE] }), outcomes]).toEqual([[], ['done']]);
  });

  test('is repeated on a new connection, but only after an answer on that one', () => {
    const { answer, reconnect } = callerInDoubt();
    expect([reconnect(), answer({ serial: 3 }), answer({ serial: 99 }), answer()]).toEqual([
      ['ask in 0'],
      ['ask in 0'],
      [],
      ['command 2 in 7'],
    ]);
  });

  test('keeps later commands from the replica that is to take over', () => {
    const { core, after, answer, submit } = callerInDoubt();
    core.roles.take('promote');
    after(() => core.roles.onLoaded('own'));
    expect([submit(), core.roles.role]).toEqual([[], 'DRAINING']);
    expect([answer({ replica: 'own', outcomes: [DONE] }), core.roles.role, core.outbox.count]).toEqual([['gone in 7'], 'REPLICA', 1]);
  });
});

test('after a long pause, a caller asks whether its session lives before it sends', () => {
  const { clock, answer, submit } = callerInDoubt();
  answer({ outcomes: [DONE] });
  clock.advance(SESSION_IDLE_MS - 1_000);
  expect([submit(), answer({ answered: 2 })]).toEqual([['ask in 0'], ['command 3 in 7']]);
});

test('a caller does not end a session that may be that of another', () => {
  const { core, after, reconnect } = callerInDoubt();
  reconnect();
  expect(after(() => core.roles.take('stop'))).toEqual([]);
});

describe('a replica', () => {
  /** Returns a replica whose ledger has session 7 of the caller `c`, with the nonce 1. */
  function replicaWith(outcomes: unknown[]) {
    const clock = new VirtualClock();
    const sessions = new Map([[7, { replica: 'c', nonce: 1, answered: 0, outcomes }]]);
    let last: Answer | undefined;
    const log = { replica: 'r', answer: (_: string, bytes: Uint8Array) => (last = decodeAnswer(bytes)) };
    const live = { machine, revision: 0, ledger: { sessions } };
    const answerer = new Answerer({ log, clock, alarm: new Alarm(clock, () => {}), live, calls: {}, queries: {} } as never);
    let serial = 0;
    const ask = ({ name = 'c', nonce = 1, answered = 0 } = {}): Answer | undefined => {
      answerer.onApplied([2, 7, 0, answered, [name, nonce, ++serial, 'r', [], []]] as never);
      answerer.answer(0);
      return last;
    };
    expect(ask()).toMatchObject({ session: 7, hasEnded: false });
    return { answerer, sessions, ask };
  }

  test.each([{ name: 'other' }, { nonce: 2 }])('gives the outcomes of a session to no other caller (%o)', (stranger) => {
    expect(replicaWith([DONE]).ask(stranger)).toMatchObject({ session: 0, outcomes: [] });
  });

  test('reports the end of a session only with its last outcome', () => {
    const large = flatten('x'.repeat(600_000), 'result');
    const { sessions, ask } = replicaWith([large, large]);
    sessions.clear();
    const answers = [ask(), ask({ answered: 1 })].map((each) => [each?.session, each?.answered, each?.outcomes.length, each?.hasEnded]);
    expect(answers).toEqual([
      [7, 0, 1, false],
      [7, 1, 1, true],
    ]);
  });

  test('that has skipped entries does not claim to know how a session has ended', () => {
    const { answerer, sessions, ask } = replicaWith([]);
    sessions.clear();
    answerer.onRestored();
    expect(ask()).toMatchObject({ session: 0 });
  });
});
