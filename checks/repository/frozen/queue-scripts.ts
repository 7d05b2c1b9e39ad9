/** Commands for each version of a queue. They take no constant from the code that they pin. */
import type { QueueState } from '../../../packages/service/src/coordinator/queues/machine/state.ts';
import { type Moves, type Recorder, range } from './recorder.ts';

type Queue = Recorder<QueueState>;

const FREE = { atOnce: Infinity, count: Infinity, perMs: 0 };
const WORKER = { member: 'w', fencingToken: 0, host: 'host', pid: 1, slots: 1, attempts: 5, failedMax: 2, bounds: FREE };
const CAPACITY = { tasksMax: 1e6, bytesMax: 1e9 };
const FAILURES = [{}, { error: 'no' }, { error: 'ÿ'.repeat(120), stack: 'here' }, { error: 'Ā'.repeat(70), cause: 'that' }];
const RESULTS = [{ type: 'returned' }, { type: 'returned', json: '7'.repeat(400) }, { type: 'invalid', failure: { error: 'long' } }];

/** More than one command moves in passing. */
const MANY = 1_003;

export function walkQueue(queue: Queue): void {
  const moves = [...producerMoves(queue), ...workerMoves(queue)];
  queue.walk(100, moves);
  queue.convert();
  queue.walk(150, moves);
}

function producerMoves(queue: Queue): Moves {
  const { any } = queue;
  let waiters = 0;
  const someOf = (fields: object): object => Object.fromEntries(Object.entries(fields).filter(() => any(true, false, false)));
  const task = (): object => ({
    data: any('2', '"€"'),
    ...any({}, { id: any('a', 'b', '語'), ...any({}, { idLifetimeMs: any(0, 100, 70_000) }) }),
    ...someOf({ key: any('k', 'l'), priority: any(-1, 1, 2), delayMs: any(0, 1, 50) }),
    ...any({}, someOf({ atMs: queue.now + any(-1, 0, 100), trace: 'span', attempts: 3, backoff: { firstMs: 1 } })),
    ...(queue.machine.version > 1 && someOf({ replace: true, waiter: `call ${++waiters}` })),
  });
  const add = (): object => ({
    tasks: [any('1', task()), task()],
    tasksMax: any(4, 10, 10),
    bytesMax: any(1e6, 1e6, 1e6, queue.state.bytes + any(-1, 65)),
    ...someOf({ isChosen: true }),
  });
  const id = (): string => {
    const { waiting, deferred, running, failed, rejected } = queue.state;
    return any(any('a', 'b', '語'), `quorate#${any(...any(waiting, deferred, running, failed, rejected).keys())}`);
  };
  const sweep = () => any({ action: 'retry', of: 'failed' }, { action: 'remove', of: any('waiting', 'deferred', 'failed', 'rejected') });
  return [
    ...range(5).map(() => ['add', add] as const),
    ['cancel', id],
    ['retry', id],
    ['remove', id],
    ['pause', () => any(false, false, false, false, true)],
    ['sweep', () => ({ ...sweep(), through: any(undefined, queue.state.lastOrdinal - 3) })],
    ['stopWaiting', () => [any('unknown', ...queue.state.waiters.keys())]],
    ['setRoom', () => ({ bytes: any(100, 4_000, 1e6, 1e6), ...someOf({ fairBytes: 300 }) })],
    ['due', () => any({ number: 0, sequence: 0 }, ...queue.timers.filter(({ command }) => command === 'due').map(({ args }) => args))],
  ];
}

function workerMoves(queue: Queue): Moves {
  const { any } = queue;
  const member = (): string => any(any('x', 'y', 'z'), ...queue.state.members.keys(), ...queue.state.members.keys());
  const runs = (name = member()) => ({ member: name, tokens: [...tokensOf(queue, name), 0].filter(() => any(true, true, false)) });
  const run = (name = member()) => ({ member: name, token: any(...tokensOf(queue, name)) });
  const notices = (name = member()) => ({ member: name, done: [any(0, ...(queue.state.members.get(name)?.notices.keys() ?? []))] });
  const join = (): object => ({
    ...WORKER,
    member: any('x', 'y', 'z'),
    fencingToken: any(0, 50),
    slots: any(1, 2, 4),
    attempts: any(1, 5),
    bounds: any(FREE, FREE, { ...FREE, atOnce: 2 }, { atOnce: 3, count: any(2, 4), perMs: any(1, 200, 400) }),
    onFailedSinceMs: any(undefined, queue.now),
  });
  const succeed = (): object => ({ ...runs(), result: any(undefined, ...RESULTS) });
  return [
    ['join', join],
    ['join', join],
    ['leave', () => ({ member: member(), isOrderly: any(true, false, false) })],
    ['retire', () => any('x', 'unknown')],
    ['lag', () => ({ member: member(), isLagging: any(true, false, false) })],
    ['raiseTokens', () => any(0, 100)],
    ['isolate', run],
    ['blame', run],
    ['start', runs],
    ['giveBack', runs],
    ['succeed', succeed],
    ['succeed', succeed],
    ['fail', () => ({ ...runs(), failure: any(...FAILURES) })],
    ['fail', () => ({ ...runs(), failure: any(...FAILURES), pauseMs: any(0, 50, 100), postpones: any(undefined, 'task', 'queue') })],
    ['reject', () => ({ ...runs(), failure: any(...FAILURES) })],
    ['interrupt', () => ({ ...runs(), ...any({ end: 'cut off', cost: 'interruption' }, { end: 'blocked', cost: 'death' }) })],
    ['claim', () => ({ member: member(), sequences: [0, ...queue.state.rejected.keys()] })],
    ['takeNotices', notices],
  ];
}

export const QUEUE_SCRIPTS: Readonly<Record<string, (queue: Queue) => void>> = {
  'tasks that kill their workers': (queue) => killWorkers(queue, { isConvertedEarly: false }),
  'the same, converted before the announcement': (queue) => killWorkers(queue, { isConvertedEarly: true }),

  'a cancelled run, a permit, a used id, and failures around the start of onFailed'(queue) {
    queue.apply('join', { ...WORKER, onFailedSinceMs: queue.now + 1, failedMax: 9, bounds: { ...FREE, count: 9, perMs: 500 } });
    queue.apply('join', { ...WORKER, member: 'later', slots: 0, onFailedSinceMs: queue.now + 2 });
    add(
      queue,
      [...'abcdef'].map((id) => ({ data: '0', id, idLifetimeMs: 100 })),
    );
    for (const name of ['fail', 'fail', 'reject', 'succeed']) {
      report(queue, name, { failure: { error: 'no' } });
      queue.pass(1);
    }
    queue.apply('cancel', 'e');
    queue.apply('pause', true);
    queue.convert();
    add(
      queue,
      [...'de'].map((id) => ({ data: '1', id })),
    );
    report(queue, 'succeed');
    queue.pass(60_000);
  },

  'a death in the last of two attempts'(queue) {
    add(queue, ['0']);
    for (const round of range(3)) {
      queue.apply('join', { ...WORKER, attempts: 2 });
      if (round === 0) report(queue, 'fail', { failure: {}, pauseMs: 1 });
      if (round === 1) queue.convert();
      queue.pass(1_000);
      report(queue, 'isolate');
      queue.apply('leave', { member: 'w', isOrderly: false });
    }
  },

  'starts that share a timer, and a deferred task with a priority'(queue) {
    queue.apply('join', { ...WORKER, slots: 9, bounds: { ...FREE, count: 2, perMs: 500 } });
    add(queue, ['0', '1', { data: '2', delayMs: 400 }, { data: '3', delayMs: 400, priority: 1 }]);
    report(queue, 'start');
    queue.pass(100);
    queue.convert();
    queue.pass(400);
  },

  'more tasks than one command moves'(queue) {
    const worker = { ...WORKER, slots: MANY, failedMax: MANY, onFailedSinceMs: 0 };
    queue.apply('join', worker);
    add(queue, range(MANY).map(String));
    report(queue, 'reject', { failure: {} });
    queue.apply('leave', { member: 'w', isOrderly: true });
    queue.apply('join', worker);
    queue.pass(0);
    queue.convert();
    if (queue.machine.version > 1) queue.apply('claim', { member: 'w', sequences: [...queue.state.rejected.keys()] });
    report(queue, 'fail', { failure: {} });
    queue.apply('leave', { member: 'w', isOrderly: true });
    queue.apply('join', { ...worker, failedMax: 0 });
    add(queue, ['0']);
    report(queue, 'fail', { failure: {} });
  },

  'more ids than one command forgets'(queue) {
    queue.apply('join', { ...WORKER, slots: MANY });
    add(
      queue,
      range(MANY).map((id) => ({ data: '0', id: `${id}`, idLifetimeMs: 1 })),
    );
    report(queue, 'succeed');
    queue.convert();
    queue.pass(60_000);
  },

  'a million ids'(queue) {
    queue.convert();
    queue.apply('join', WORKER);
    add(
      queue,
      [...'abc'].map((id) => ({ data: '0', id, idLifetimeMs: 1 })),
    );
    queue.inBulk(() => {
      // Commands would take too long for this, and so would a digest of all these ids.
      const { usedIds } = queue.state;
      for (const id of range(1_000_998)) usedIds.set(`${id}`, queue.now + 1);
      for (let round = 0; round < 3; round++) report(queue, 'succeed');
      add(
        queue,
        ['999', '1000'].map((id) => ({ data: '0', id })),
      );
      usedIds.clear();
    });
  },
};

/** Scripts with commands that version 1 lacks. */
export const QUEUE_2_SCRIPTS: typeof QUEUE_SCRIPTS = {
  'a task that is interrupted again and again'(queue) {
    queue.apply('join', WORKER);
    add(queue, ['0']);
    for (const round of range(13)) {
      report(queue, 'isolate');
      report(queue, 'interrupt', round === 3 ? { end: 'died', cost: 'death' } : { end: 'cut off', cost: 'interruption' });
      add(queue, [{ data: '1', delayMs: 1e7 }]);
      queue.pass(60_000);
    }
  },

  'each kind of death, among three workers'(queue) {
    for (const member of 'xyz') queue.apply('join', { ...WORKER, member });
    add(queue, ['0']);
    for (const end of ['died', 'died', 'blocked', 'crashed']) {
      for (const member of 'xyz') report(queue, 'isolate', { member });
      for (const member of 'xyz') report(queue, 'interrupt', { member, end, cost: 'death' });
      queue.pass(1_000);
    }
  },

  'an onFailed that kills its workers'(queue) {
    add(queue, ['0', '1']);
    for (let round = 0; round < 9; round++) {
      queue.apply('join', { ...WORKER, slots: 2, onFailedSinceMs: 0 });
      report(queue, 'fail', { failure: {} });
      queue.apply('takeNotices', { member: 'w', done: [] });
      queue.apply('leave', { member: 'w', isOrderly: false });
    }
  },

  'ids that outgrow the room'(queue) {
    queue.apply('join', { ...WORKER, slots: 200 });
    add(
      queue,
      range(201).map((id) => ({ data: '0', id: `${id}`, idLifetimeMs: 1 })),
    );
    report(queue, 'succeed');
    queue.findEdge('succeed', { member: 'w', tokens: tokensOf(queue, 'w') });
    queue.apply('setRoom', { bytes: 1_000 });
    report(queue, 'succeed');
  },

  'results in a queue that is overfull'(queue) {
    queue.apply('join', WORKER);
    add(
      queue,
      range(12).map((call) => ({ data: '0', waiter: `${call}` })),
    );
    queue.apply('setRoom', { bytes: 1 });
    for (const extra of range(12)) report(queue, 'succeed', { result: { type: 'returned', json: '7'.repeat(325 + extra) } });
    queue.pass(600_000);
  },

  'a claim on a rejected task whose key is taken'(queue) {
    queue.apply('join', { ...WORKER, slots: 2 });
    add(
      queue,
      [...'01'].map((data) => ({ data, key: 'k' })),
    );
    report(queue, 'reject', { failure: {} });
    queue.apply('claim', { member: 'w', sequences: [1] });
    report(queue, 'succeed');
  },

  'a sweep in two steps'(queue) {
    add(queue, range(MANY).map(String));
    for (let round = 0; round < 2; round++) queue.apply('sweep', { action: 'remove', of: 'waiting' });
  },
};

function killWorkers(queue: Queue, { isConvertedEarly }: { readonly isConvertedEarly: boolean }): void {
  add(queue, ['0', '1', '2']);
  for (const round of range(9)) {
    queue.apply('join', { ...WORKER, slots: 3, attempts: round < 5 ? 5 : 2, failedMax: 1 });
    queue.pass(1_000);
    if (round === 2 && isConvertedEarly) queue.convert();
    if (round !== 3) report(queue, 'isolate');
    if (round === 2 && !isConvertedEarly) queue.convert();
    queue.apply('leave', { member: 'w', isOrderly: false });
  }
}

function add(queue: Queue, tasks: readonly unknown[]): void {
  queue.apply('add', { tasks, ...CAPACITY });
}

/** Applies a command to all runs of a worker. */
function report(queue: Queue, name: string, { member = 'w', ...fields }: { member?: string; [field: string]: unknown } = {}): void {
  const tokens = tokensOf(queue, member);
  if (name === 'isolate') for (const token of tokens) queue.apply(name, { member, token });
  else queue.apply(name, { member, tokens, ...fields });
}

function tokensOf({ state }: Queue, member: string): number[] {
  return [...(state.members.get(member)?.runs.keys() ?? [])];
}
