/** The argument of a callback passes as options. Other unknown options are refused. */
import { defineMachine } from '@quorate/machine';
import { AckQueue, Lock, MultiLock, Partitioner, pause } from '@quorate/recipes';
import { type Coordinator, NonRetriableError, openCoordinator, PostponeError, RetryAfterError } from '@quorate/service';
import { virtualEnsemble } from '@quorate/testkit';
import type { Client } from 'quorate';
import { expect, test } from 'vitest';
import { expectWarnings } from '../harness/warnings.ts';

type Use = (argument: { readonly signal: AbortSignal }) => Promise<void>;

const logger = { info() {}, warn() {}, error() {} };
const mailer = defineMachine({
  name: 'mailer',
  initial: () => ({}),
  commands: { send: (_state, _args: undefined, { emit }) => void emit('mail', 1) },
});

async function working(coordinator: Coordinator, ...args: Parameters<Awaited<ReturnType<Coordinator['queue']>>['work']>) {
  const queue = await coordinator.queue('q');
  queue.work(...args);
  await queue.add(1);
}

test.each(
  Object.entries<(use: Use, coordinator: Coordinator, client: Client) => unknown>({
    lock: (use, coordinator) => coordinator.locks.request('a', use),
    job: (use, coordinator) => coordinator.job('a', { everyMs: 1_000 }, use),
    leader: (use, coordinator) => coordinator.lead('a', use),
    shard: (use, coordinator) => coordinator.partitions('a', 1, use),
    session: (use, coordinator) => coordinator.forEachSession(use),
    task: (use, coordinator) => working(coordinator, use),
    failure: (use, coordinator) => working(coordinator, () => Promise.reject(new NonRetriableError('no')), { onFailed: use }),
    permit: async (use, coordinator) => (await coordinator.limiter('a', { atOnce: 1 })).run(use),
    async effect(use, coordinator) {
      const replica = await coordinator.machine(mailer);
      replica.handle('mail', (_, context) => use(context));
      await replica.submit('send');
    },
    hold: async (use, _, client) => use(await new Lock(client, '/a').acquire()),
    holds: async (use, _, client) => use(await new MultiLock([new Lock(client, '/a')]).acquire()),
    partition: (use, _, client) => void new Partitioner(client, '/a', { id: 'a', partitions: ['p'], work: use }).run().catch(() => {}),
    async delivery(use, _, client) {
      const queue = new AckQueue(client, '/a');
      await queue.put('item');
      await use(await queue.take());
    },
  }),
)('the argument of a %s passes as options, and a copy with more does not', async (_, begin) => {
  await using ensemble = await virtualEnsemble({ servers: 1 });
  const [coordinator, client] = [await openCoordinator(ensemble, { logger }), await ensemble.connect()];
  let outcomes: PromiseSettledResult<unknown>[] | undefined;
  const use: Use = async (argument) => {
    const copy = { ...argument, signal: argument.signal, timeout: 1 };
    const calls = [
      async () => pause(ensemble.clock, 1, argument),
      () => client.exists('/', argument),
      () => coordinator.locks.request('b', argument, () => {}),
      async () => client.exists('/', copy),
    ];
    const settled = await Promise.allSettled(calls.map(async (call) => call()));
    outcomes ??= settled;
  };
  await ensemble.settle(Promise.resolve(begin(use, coordinator, client)));
  await ensemble.advance(3_000);
  await ensemble.settle(coordinator.close());
  // A held lock has a mode, which `request` would read.
  const request = _ === 'lock' ? 'rejected' : 'fulfilled';
  expect(outcomes?.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', request, 'rejected']);
});

test("a task's id does not become that of the task that it adds", async () => {
  await using ensemble = await virtualEnsemble({ servers: 1 });
  const coordinator = await openCoordinator(ensemble, { logger });
  const queue = await coordinator.queue('q');
  queue.work((task) => queue.add(2, task).catch(String));
  expect(await ensemble.settle(queue.run(1))).toContain("write out the options, in place of your callback's argument");
  await ensemble.settle(coordinator.close());
});

test('a worker stops and a coordinator closes in spite of an unknown option', async () => {
  const lines: string[] = [];
  await using ensemble = await virtualEnsemble({ servers: 1 });
  const coordinator = await openCoordinator(ensemble, { logger: { ...logger, warn: (_, line) => void lines.push(line) } });
  const options = { timeout: 1 } as never;
  await ensemble.settle((await coordinator.queue('q')).work(() => {}).stop(options));
  await ensemble.settle(coordinator.close(options));
  expect(lines).toEqual([expect.stringMatching(/^timeout is not an option of stop/), expect.stringMatching(/of close/)]);
});

test('an error is made in spite of an unknown option', () => {
  expectWarnings('status is not an option of');
  const caught = Object.assign(new Error('402'), { status: 402 });
  const errors = [new NonRetriableError('a', caught), new RetryAfterError('a', 1, caught), new PostponeError('a', 1, caught)];
  expect(errors.map(({ message }) => message)).toEqual(['a', 'a', 'a']);
});
