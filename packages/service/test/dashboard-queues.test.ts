/** The dashboard's routes for queues, limiters and the orders of jobs, with real coordinators. */
import { hostname } from 'node:os';
import {
  type ApiCall,
  type Coordination,
  changes,
  type FollowedTask,
  type FoundTask,
  Inspector,
  type JobDetail,
  reads,
  type TaskQueueDetail,
} from '@quorate/dashboard/internal';
import { CREATOR_ALL_ACL, CreateMode, Permission, Queue as RecipeQueue } from 'quorate';
import { describe, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { stampOf } from '../src/coordinator/queues/queue-summary.js';
import { NOTHING, openQueue } from './support/queues.js';
import { World } from './support/world.js';

const PATH = '/quorate/queues/q';
const JOB = '/quorate/jobs/j';
const instance = `${hostname()}:${process.pid}`;

/** A dashboard that knows no coordinator, like `quorate ui`. */
function dashboardOf(world: World, client = world.operator) {
  const inspector = new Inspector(() => client.blueprint);
  const send = (route: string, fields: object = {}) => {
    const call = { fields: { path: PATH, ...fields }, inspector: () => inspector, monitor: { sessions: [] } } as unknown as ApiCall;
    return Promise.resolve().then(() => (changes.get(route) ?? reads.get(route))?.(call));
  };
  return {
    inspector,
    send,
    call: (route: string, fields?: object) => world.settled(send(route, fields)),
    refusal: (route: string, fields?: object) => world.failure(send(route, fields)),
    queue: () => world.settled(send('queue')) as Promise<TaskQueueDetail>,
    task: (id: string, fields?: object) => world.settled(send('task', { id, ...fields })) as Promise<FoundTask>,
    page: (state: string, offset: number) =>
      (world.settled(send('tasks', { state, offset: String(offset) })) as Promise<{ tasks: FoundTask[] }>).then(({ tasks }) => tasks),
    job: () => world.settled(send('job', { path: JOB })) as Promise<JobDetail>,
    all: () => world.settled(inspector.close().then(() => send('coordination'))) as Promise<Coordination>,
  };
}

const failing = (): never => {
  throw new Error('no paper', { cause: new Error('no trees') });
};

async function withFailed(count: number) {
  const world = await World.start();
  const { member, queue } = await openQueue(world);
  const worker = queue.work(failing, { attempts: 1, concurrency: 10 });
  await world.settled(Promise.all(Array.from({ length: count }, (_, at) => queue.add('x', { id: `t${at}` }))));
  await world.pass(2_000);
  await world.settled(worker.stop());
  return { world, member, queue, dashboard: dashboardOf(world) };
}

describe('summaries', () => {
  test('a queue has its counts, its workers, and tasks in every state', async () => {
    const world = await World.start();
    const { member, queue } = await openQueue(world, { limit: { atOnce: 1 } });
    const lax = await world.settled(member.coordinator.queue('q', z.unknown()));
    queue.work(({ data, signal }) => (data === 'bad' ? failing() : world.sleep(Infinity, signal)), { attempts: 1, concurrency: 3 });
    await world.settled(
      Promise.all([lax.add('bad'), lax.add(7), lax.add('long', { key: 'k', priority: -1 }), lax.add('later', { delayMs: 60_000 })]),
    );
    await world.pass(1_000);
    const addedAtMs = world.nowMs;
    await world.settled(lax.add('y'.repeat(1_000), { id: '<b>' }));
    await world.pass(2_000);
    const dashboard = dashboardOf(world);
    expect(await dashboard.queue()).toMatchObject({
      name: 'q',
      counts: { waiting: 1, deferred: 1, running: 1, failed: 1, rejected: 1 },
      oldestAtMs: addedAtMs,
      limit: { atOnce: 1, rate: undefined },
      reporter: { instance },
      workers: [{ instance, concurrency: 3, running: 1 }],
      tasks: {
        waiting: [{ id: '<b>', data: `"${'y'.repeat(299)}`, dataLength: 1_002, atMs: addedAtMs }],
        deferred: [{ data: '"later"' }],
        running: [{ data: '"long"', key: 'k', instance }],
        failed: [{ error: 'Error: no paper', cause: 'Error: no trees', stack: expect.stringContaining('at ') }],
        rejected: [{ data: '7', error: expect.stringContaining('expected string') }],
      },
    });
    const roles = (await dashboard.all()).sessions.flatMap(({ owns }) => owns.map(({ role }) => role));
    expect(roles).toEqual(expect.arrayContaining(['works on the queue q', 'reports on the queue q']));
  });

  test('a queue or a limiter is nothing else, whatever its name, and hides no recipe', async () => {
    const world = await World.start();
    const { coordinator } = await world.join();
    const names = ['items', 'lock-0000000001', 'x'.repeat(600)];
    await world.settled(Promise.all(names.map((name) => coordinator.queue(name, z.string()))));
    await world.settled(coordinator.limiter('item-0000000001', { atOnce: 1 }).run(() => {}));
    await world.settled(new RecipeQueue(world.operator, '/quorate/queues/old').put('a'));
    await world.pass(2_000);
    const found = await dashboardOf(world).all();
    expect(found.taskQueues.map(({ name }) => name).sort()).toEqual(names.map((name) => name.slice(0, 200)));
    expect(found).toMatchObject({ locks: [], machines: [], limiters: [{ name: 'item-0000000001' }], queues: [{ length: 1 }] });
  });

  test('a limiter has its limit and its busiest keys', async () => {
    const world = await World.start();
    const limit = { atOnce: 2, rate: { count: 5, perMs: 60_000 } };
    const limiter = (await world.join()).coordinator.limiter('l', limit);
    for (const key of [undefined, 'a', 'a', 'a']) limiter.run(({ signal }) => world.sleep(Infinity, signal), { key }).catch(() => {});
    await world.pass(2_000);
    const keys = [
      { key: 'a', running: 2, waiting: 1, spent: 2 },
      { key: undefined, running: 1, waiting: 0, spent: 1 },
    ];
    expect((await dashboardOf(world).all()).limiters).toMatchObject([{ limit, calls: 4, running: 3, waiting: 1, keys }]);
  });

  test('a busy queue is written once a second by one instance, and an idle one not at all', async () => {
    const world = await World.start();
    const queues = [(await openQueue(world)).queue, (await openQueue(world)).queue];
    const versionOf = async (path: string) => (await world.settled(world.operator.exists(`${PATH}/${path}`)))?.version;
    for (let at = 0; at < 50; at++) await world.settled(Promise.all([queues[at % 2]?.add('x'), world.sleep(100)]));
    await world.pass(2_000);
    const written = await versionOf('summary');
    expect(written).toBeGreaterThanOrEqual(4);
    expect(written).toBeLessThanOrEqual(6);
    await world.pass(30_000);
    expect([await versionOf('summary'), await versionOf('summary/failed')]).toEqual([written, 0]);
  });

  test('the lists stay small, and have the newest failures', async () => {
    const { world, queue, dashboard } = await withFailed(30);
    const wide = '\u0001'.repeat(990);
    await world.settled(Promise.all(Array.from({ length: 30 }, (_, at) => queue.add(wide, { id: wide + at, key: wide }))));
    await world.pass(2_000);
    const { tasks } = await dashboard.queue();
    expect(tasks.failed.map(({ id }) => id)).toEqual(Array.from({ length: tasks.failed.length }, (_, at) => `t${29 - at}`));
    expect([tasks.failed.length > 5, tasks.waiting[0]?.id]).toEqual([true, `${wide}0`]);
    expect((await world.settled(world.operator.exists(`${PATH}/summary/waiting`)))?.dataLength).toBeLessThan(33_000);
  });

  test('the data of a task is hashed once, and again after it has changed', () => {
    const charCodeAt = vi.fn(() => 1);
    const data = { length: 1, charCodeAt } as unknown as string;
    const task = { sequence: 1, data, ordinal: 1, atMs: 0, previous: null, next: null, extras: null };
    const stamp = () => stampOf({ task, state: 'waiting' });
    const first = stamp();
    expect([stamp(), charCodeAt.mock.calls.length]).toEqual([first, 1]);
    task.data = '2';
    expect(stamp()).not.toBe(first);
  });

  test('another instance takes over, and the last one leaves true figures', async () => {
    const world = await World.start();
    const [first, second] = [await openQueue(world), await openQueue(world)];
    const dashboard = dashboardOf(world);
    const { reporter } = await dashboard.queue();
    first.member.expire();
    await world.settled(second.queue.add('a'));
    await world.pass(2_000);
    const after = await dashboard.queue();
    expect([after.counts.waiting, [undefined, reporter?.session].includes(after.reporter?.session)]).toEqual([1, false]);
    await world.settled(first.member.coordinator.close());
    await world.settled(second.queue.add('b').then(() => second.member.coordinator.close()));
    expect(await dashboard.queue()).toMatchObject({ counts: { waiting: 2 }, reporter: undefined });
    expect(await dashboard.refusal('pause-queue')).toMatchObject({ code: 'CONFLICT', message: expect.stringContaining('start one') });
    await openQueue(world);
    await world.pass(100);
    expect(await dashboard.call('pause-queue')).toEqual({});
  });

  test('deleted znodes come back, and a later format is not misread', async () => {
    const { world, member, queue, dashboard } = await withFailed(1);
    for (const name of ['summary', 'orders', 'reporter']) await world.settled(world.operator.deleteSubtree(`${PATH}/${name}`));
    await world.pass(10_000);
    expect(await dashboard.call('retry-tasks', { id: 't0' })).toEqual({ changed: 1 });
    expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, waiting: 1 });
    await world.settled(member.coordinator.close());
    await world.settled(world.operator.setData(`${PATH}/summary`, '{"format":2,"name":"q","counts":{"failed":9}}'));
    expect(await dashboard.queue()).toMatchObject({ name: 'q', isReadable: false, counts: NOTHING });
  });
});

describe('orders for a queue', () => {
  test('each is carried out once among two instances, and shows at once', async () => {
    const { world, queue, dashboard } = await withFailed(7);
    await openQueue(world);
    await dashboard.call('pause-queue');
    expect([(await dashboard.queue()).isPaused, await world.settled(queue.isPaused())]).toEqual([true, true]);
    expect(await dashboard.call('retry-tasks', { id: 't6' })).toEqual({ changed: 1 });
    expect(await dashboard.call('remove-tasks', { id: 't5' })).toEqual({ changed: 1 });
    expect(await dashboard.refusal('remove-tasks', { id: 't6' })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await dashboard.call('remove-tasks', { state: 'failed', count: 2 })).toEqual({ changed: 2 });
    expect(await dashboard.call('retry-tasks', { state: 'failed', count: 1_000 })).toEqual({ changed: 3 });
    await dashboard.call('resume-queue');
    const { isPaused, counts, tasks } = await dashboard.queue();
    expect([isPaused, counts, tasks.waiting.map(({ id }) => id)]).toEqual([false, { ...NOTHING, waiting: 4 }, ['t6', 't2', 't3', 't4']]);
    expect(await world.children(`${PATH}/orders`)).toEqual([]);
  });

  test('one that nobody takes is withdrawn, and one from before a reporter never fires', async () => {
    const { world, member, dashboard } = await withFailed(1);
    await world.settled(member.coordinator.close());
    const mode = CreateMode.EPHEMERAL;
    await world.settled(world.operator.create(`${PATH}/reporter`, '', { mode }));
    expect(await dashboard.refusal('pause-queue')).toMatchObject({ message: expect.stringContaining('nothing was changed') });
    expect(await world.children(`${PATH}/orders`)).toEqual([]);
    await world.settled(world.operator.create(`${PATH}/orders/forgotten`, '{"format":1,"command":"pause"}', { mode }));
    await world.settled(world.operator.delete(`${PATH}/reporter`));
    await openQueue(world);
    await world.pass(2_000);
    await dashboard.call('retry-tasks', { id: 't0' });
    expect((await dashboard.queue()).isPaused).toBe(false);
  });

  test('a wrong one is refused, by the API and by the instance', async () => {
    const { world, queue, dashboard } = await withFailed(1);
    const bodies = [{}, { id: 7 }, { id: 't0', state: 'failed' }, { state: 'waiting', count: 1 }, { state: 'failed', count: 0 }];
    for (const body of bodies) expect(await dashboard.refusal('remove-tasks', body)).toMatchObject({ code: 'BAD_REQUEST' });
    for (const route of ['queue', 'pause-queue', 'pause-job', 'run-job'])
      for (const path of ['/', '/quorate', '/none']) expect(await dashboard.refusal(route, { path })).toMatchObject({ code: 'NOT_FOUND' });
    const orders = [
      { command: 'add' },
      { command: 'remove', id: 7 },
      { command: 'remove', state: 'failed' },
      { format: 3, command: 'pause' },
    ];
    for (const [at, text] of ['{', 'null', ...orders.map((order) => JSON.stringify({ format: 1, ...order }))].entries()) {
      await world.settled(world.operator.create(`${PATH}/orders/${at}`, text));
      await world.pass(100);
      expect(String((await world.settled(world.operator.getData(`${PATH}/orders/${at}`))).data)).toContain('"error"');
    }
    expect(await world.settled(Promise.all([queue.counts(), queue.isPaused()]))).toEqual([{ ...NOTHING, failed: 1 }, false]);
  });

  test('ACLs keep strangers from the tasks and the orders', async () => {
    const world = await World.start();
    const admin = (await world.join()).client();
    await world.settled(admin.addAuth('digest', 'shop:secret').then(() => admin.create('/secret', '', { acl: CREATOR_ALL_ACL })));
    const { acl } = await world.settled(admin.getACL('/secret'));
    const owner = await world.join({ acl });
    await world.settled(owner.client().addAuth('digest', 'shop:secret'));
    await world.settled(owner.coordinator.queue('q', z.string()));
    owner.coordinator.job('j', '0 3 * * *', () => {});
    await world.pass(100);
    const [stranger, own] = [dashboardOf(world), dashboardOf(world, admin)];
    expect(await stranger.refusal('queue')).toMatchObject({ code: 'NOT_FOUND' });
    expect(await stranger.refusal('pause-queue')).toMatchObject({ code: 'NO_AUTH' });
    await own.call('pause-queue');
    await own.call('pause-job', { path: JOB });
    expect((await own.queue()).isPaused).toBe(true);
    expect(await world.failure(world.operator.getData(`${JOB}/paused`))).toMatchObject({ code: 'NO_AUTH' });
    await world.settled(
      admin.setACL(
        JOB,
        acl.map((entry) => ({ ...entry, perms: entry.perms & ~Permission.ADMIN })),
      ),
    );
    expect(await own.refusal('run-job', { path: JOB })).toMatchObject({ code: 'FORBIDDEN', message: expect.stringContaining('admin') });
  });
});

describe('jobs', () => {
  test('a pause is neither a run nor trouble, and a requested run is marked', async () => {
    const world = await World.start();
    const job = (await world.join()).coordinator.job('j', '0 * * * * *', () => {});
    const dashboard = dashboardOf(world);
    await world.pass(1_000);
    const pausedAtMs = world.nowMs;
    await dashboard.call('pause-job', { path: JOB });
    await world.pass(200_000);
    expect(await world.settled(job.isPaused())).toBe(true);
    expect(await dashboard.job()).toMatchObject({ pausedAtMs, isOverdue: false, history: [{ reason: 'paused', count: 3 }] });
    await dashboard.call('resume-job', { path: JOB });
    expect(await world.settled(dashboard.inspector.warnings())).toEqual([]);
    await dashboard.call('run-job', { path: JOB });
    await world.pass(1_000);
    const lastRun = { outcome: 'succeeded', isRequested: true };
    expect(await dashboard.job()).toMatchObject({ pausedAtMs: undefined, requestedAtMs: undefined, lastRun });
  });

  test('a job that waits for a retry or a resume is not overdue, and a request can be withdrawn', async () => {
    const world = await World.start();
    const { coordinator } = await world.join();
    const job = coordinator.job('j', '0 * * * * *', failing, {
      catchUp: 'all',
      attempts: 2,
      backoff: { firstMs: 600_000, maxMs: 600_000 },
    });
    const dashboard = dashboardOf(world);
    await world.pass(200_000);
    expect(await dashboard.job()).toMatchObject({ isOverdue: false, lastRun: { retryAtMs: expect.any(Number) } });
    expect((await world.settled(dashboard.inspector.warnings()))[0]?.text).toContain('is tried again at');
    await world.settled(job.pause().then(() => job.stop()));
    await world.pass(800_000);
    await dashboard.call('run-job', { path: JOB });
    expect((await dashboard.all()).jobs).toMatchObject([{ isOverdue: false, requestedAtMs: world.nowMs }]);
    await dashboard.call('withdraw-run', { path: JOB });
    await dashboard.call('resume-job', { path: JOB });
    expect(await dashboard.job()).toMatchObject({ isOverdue: true, requestedAtMs: undefined });
  });
});

describe('one task', () => {
  test('is found by its id in any state, also beyond the summary, and can be cancelled', async () => {
    const { world, queue, dashboard } = await withFailed(30);
    queue.work(({ signal }) => world.sleep(Infinity, signal));
    const added = await world.settled(Promise.all([queue.add('a'), queue.add('b'), queue.add('c', { delayMs: 60_000 })]));
    await world.pass(100);
    expect(await dashboard.call('task', { id: 't0' })).toMatchObject({ state: 'failed', cause: expect.stringContaining('no trees') });
    expect(await dashboard.refusal('cancel-task', { id: 't0' })).toMatchObject({ code: 'NOT_FOUND' });
    for (const expected of [{ state: 'deferred' }, { state: 'waiting', data: '"b"' }, { state: 'running', instance }]) {
      const id = added.pop()?.id;
      expect(await dashboard.call('task', { id })).toMatchObject({ id, ...expected });
      expect(await dashboard.call('cancel-task', { id })).toEqual({ changed: 1 });
      expect(await dashboard.refusal('task', { id })).toMatchObject({ code: 'NOT_FOUND' });
    }
    expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, failed: 30 });
  });

  test('needs a valid id, and few searches run at a time', async () => {
    const { world, dashboard } = await withFailed(1);
    for (const route of ['task', 'cancel-task'])
      for (const id of [undefined, '', 7, 'x'.repeat(1_001)])
        expect(await dashboard.refusal(route, { id })).toMatchObject({ code: 'BAD_REQUEST' });
    const searches = await world.settled(
      Promise.allSettled(Array.from({ length: 9 }, () => dashboard.inspector.search((client) => client.sync()))),
    );
    expect(searches.filter(({ status }) => status === 'rejected')).toMatchObject([{ reason: { code: 'UNAVAILABLE' } }]);
  });
});

describe('a change keeps to what was shown', () => {
  test.each([
    ['failed', 'remove-tasks'],
    ['rejected', 'retry-tasks'],
  ] as const)('%s tasks, %s: later ones do not take the place of those that have left', async (state, route) => {
    const world = await World.start();
    const { member, queue } = await openQueue(world);
    const lax = await world.settled(member.coordinator.queue('q', z.unknown()));
    queue.work(failing, { attempts: 1 });
    const add = async (...ids: string[]) => {
      await world.settled(Promise.all(ids.map((id) => lax.add(state === 'failed' ? 'x' : 7, { id }))));
      await world.pass(2_000);
    };
    await add('a', 'b', 'c', 'd');
    const dashboard = dashboardOf(world);
    const { mark } = await dashboard.queue();
    await world.settled(Promise.all([queue.remove('a'), queue.retry('b')]));
    await add('a', 'e');
    await world.settled(queue.pause());
    expect(await dashboard.call(route, { state, mark })).toEqual({ changed: 2 });
    expect((await world.settled(queue.list(state))).map(({ id }) => id)).toEqual(['b', 'a', 'e']);
    expect((await world.settled(queue.list('waiting'))).map(({ id }) => id)).toEqual(route === 'retry-tasks' ? ['c', 'd'] : []);
  });

  test('more than 1,000 tasks are retried once each, although they fail again', async () => {
    const { world, queue, dashboard } = await withFailed(1_001);
    const { mark } = await dashboard.queue();
    queue.work(failing, { attempts: 1, concurrency: 100 });
    for (const changed of [1_000, 1, 0]) {
      expect(await dashboard.call('retry-tasks', { state: 'failed', mark })).toEqual({ changed });
      await world.pass(2_000);
    }
  });

  test('a mark is worth nothing in a queue that was deleted and has begun anew', async () => {
    const { world, queue, dashboard } = await withFailed(3);
    const { mark } = await dashboard.queue();
    await world.settled(queue.delete());
    queue.work(failing, { attempts: 1 });
    await world.settled(queue.add('new'));
    await world.pass(10_000);
    expect(await dashboard.refusal('remove-tasks', { state: 'failed', mark })).toMatchObject({ code: 'CONFLICT' });
    expect(await dashboard.call('remove-tasks', { state: 'failed', mark: (await dashboard.queue()).mark })).toEqual({ changed: 1 });
  });

  test('a mark is worth nothing under another reporter, because the store may have been restored', async () => {
    const { world, member, dashboard } = await withFailed(3);
    const { mark } = await dashboard.queue();
    await world.settled(member.coordinator.close());
    await openQueue(world);
    await world.pass(2_000);
    const refused = await world.settled(dashboard.send('remove-tasks', { state: 'failed', mark }).catch((error) => error));
    expect(refused).toMatchObject({ code: 'CONFLICT', message: expect.stringContaining('look at it again') });
    expect(await dashboard.call('remove-tasks', { state: 'failed', mark: (await dashboard.queue()).mark })).toEqual({ changed: 3 });
  });

  test('a stamp meets no task of a queue that was deleted and filled alike', async () => {
    const { world, queue, dashboard } = await withFailed(0);
    const fill = async () => {
      await world.settled(queue.delete());
      const worker = queue.work(failing, { attempts: 1 });
      await world.pass(10_000);
      await world.settled(queue.add('x', { id: 't0' }));
      await world.pass(2_000);
      await world.settled(worker.stop());
      return (await dashboard.task('t0')).stamp;
    };
    const changed = [];
    for (const stamp of [await fill(), await fill()]) changed.push(await dashboard.call('remove-tasks', { id: 't0', stamp }));
    expect(changed).toEqual([{ changed: 0 }, { changed: 1 }]);
  });

  test('a task that has failed anew, or whose id has another task, is left alone', async () => {
    const { world, queue, dashboard } = await withFailed(3);
    const { failed } = (await dashboard.queue()).tasks;
    queue.work(failing, { attempts: 1 });
    await world.settled(Promise.all([queue.retry('t0'), queue.remove('t1'), queue.add('x', { id: 't1' })]));
    await world.pass(100);
    const changed = [];
    for (const { id, stamp } of failed) changed.push(await dashboard.call('remove-tasks', { id, stamp }));
    expect(changed).toEqual([{ changed: 1 }, { changed: 0 }, { changed: 0 }]);
  });

  test('a cancel meets a task that has begun to run, and none that has replaced it', async () => {
    const { world, queue, dashboard } = await withFailed(0);
    const ids = ['runs', 'replaced', 'reused'];
    await world.settled(Promise.all(ids.map((id) => queue.add('x', { id }))));
    await world.pass(2_000);
    const { waiting } = (await dashboard.queue()).tasks;
    await world.settled(queue.add('y', { id: 'replaced', replace: true }));
    await world.settled(queue.cancel('reused').then(() => queue.add('x', { id: 'reused' })));
    queue.work(({ signal }) => world.sleep(Infinity, signal));
    await world.pass(100);
    const changed = [];
    for (const { id, stamp } of waiting) changed.push(await dashboard.call('cancel-task', { id, stamp }));
    expect(changed).toEqual([{ changed: 1 }, { changed: 0 }, { changed: 0 }]);
  });

  test('only an order that an earlier release would misread has a format that it refuses', async () => {
    const { world, member, dashboard } = await withFailed(1);
    const { stamp } = await dashboard.task('t0');
    await world.settled(member.coordinator.close());
    await world.settled(world.operator.create(`${PATH}/reporter`, '', { mode: CreateMode.EPHEMERAL }));
    const { mark } = await dashboard.queue();
    for (const [format, route, fields] of [
      [1, 'remove-tasks', { id: 't0' }],
      [1, 'remove-tasks', { state: 'failed', count: 1 }],
      [1, 'follow-task', { id: 't0', stamp }],
      [2, 'remove-tasks', { id: 't0', stamp }],
      [2, 'remove-tasks', { state: 'failed', mark }],
      [2, 'tasks', { state: 'failed' }],
    ] as const) {
      const refused = dashboard.send(route, fields).catch(() => {});
      await world.pass(100);
      const [name] = await world.children(`${PATH}/orders`);
      expect(JSON.parse(String((await world.settled(world.operator.getData(`${PATH}/orders/${name}`))).data))).toMatchObject({ format });
      await world.settled(refused);
    }
  });

  test('a wrong mark, stamp or offset is refused', async () => {
    const { dashboard } = await withFailed(1);
    for (const [route, fields] of [
      ['remove-tasks', { state: 'failed', mark: '' }],
      ['remove-tasks', { state: 'failed', mark: '1_1_1', count: 1 }],
      ['remove-tasks', { id: 't0', mark: '1_1_1' }],
      ['remove-tasks', { id: 't0', stamp: null }],
      ['tasks', { state: 'gone' }],
      ['tasks', { state: 'failed', offset: '-1' }],
      ['task', { id: 't0', data: 'all' }],
    ] as const)
      expect(await dashboard.refusal(route, fields)).toMatchObject({ code: 'BAD_REQUEST' });
  });
});

describe('the end of a task', () => {
  test.each([
    ['returns', 'succeeded'],
    ['returns no JSON', 'succeeded'],
    ['is cancelled, and returns', 'dropped'],
    ['fails, and is removed', undefined],
  ])('is known after a retry, without an id of its own: it %s', async (course, end) => {
    const { world, queue, dashboard } = await withFailed(0);
    let runs = 0;
    const work = async () => {
      if (runs++ === 0 || course.startsWith('fails')) failing();
      await world.sleep(1_000);
      return course.endsWith('JSON') ? 1n : 1;
    };
    queue.work(work, { attempts: 1 });
    const { id } = await world.settled(queue.add('x'));
    await world.pass(100);
    const { stamp } = await dashboard.task(id);
    await dashboard.call('retry-tasks', { id, stamp });
    await world.pass(100);
    if (course.includes('cancelled')) await world.settled(queue.cancel(id));
    if (course.includes('removed')) await world.settled(queue.remove(id));
    await world.pass(2_000);
    expect(await dashboard.call('follow-task', { id, stamp })).toEqual({ end });
    expect([runs, await world.settled(queue.counts())]).toEqual([2, NOTHING]);
  });

  test('is a success by its used id, but not if it was cancelled', async () => {
    const { world, queue, dashboard } = await withFailed(0);
    queue.work(() => world.sleep(1_000), { concurrency: 2 });
    await world.settled(Promise.all(['done', 'cancelled'].map((id) => queue.add('x', { id }))));
    await world.pass(100);
    await world.settled(queue.cancel('cancelled'));
    await world.pass(2_000);
    const ends = [];
    for (const id of ['done', 'cancelled']) ends.push(((await dashboard.call('follow-task', { id })) as FollowedTask).end);
    expect(ends).toEqual(['succeeded', undefined]);
  });
});

describe('all of a queue is within reach', () => {
  test('the pages go on where the summary ends, in each state', async () => {
    const { world, queue, dashboard } = await withFailed(45);
    queue.work(({ signal }) => world.sleep(Infinity, signal), { concurrency: 25 });
    await world.settled(Promise.all(Array.from({ length: 70 }, (_, at) => queue.add('x', { delayMs: at < 48 ? 0 : 60_000 }))));
    await world.pass(2_000);
    const { tasks } = await dashboard.queue();
    for (const state of ['failed', 'deferred', 'running', 'waiting'] as const) {
      const { length } = tasks[state];
      const shown = [...tasks[state], ...(await dashboard.page(state, length)), ...(await dashboard.page(state, length + 20))];
      const ids = (await world.settled(queue.list(state))).map(({ id }) => id);
      expect(shown.map(({ id }) => id)).toEqual(state === 'failed' || state === 'deferred' ? ids.reverse() : ids);
    }
    expect(await dashboard.page('running', 24)).toMatchObject([{ instance }]);
  });

  test('beyond 10,000 tasks the oldest come first, and a far page takes several turns', async () => {
    const { world, queue, dashboard } = await withFailed(0);
    const add = (at: number) => queue.add(String(at), { delayMs: 1e9 });
    const ends = async (last: number) => {
      await world.pass(2_000);
      return [(await dashboard.queue()).tasks.deferred[0]?.data, ...(await dashboard.page('deferred', last)).map(({ data }) => data)];
    };
    await world.settled(Promise.all(Array.from({ length: 10_000 }, (_, at) => add(at))));
    using timers = vi.spyOn(world.clock, 'setTimer');
    const pauses = () => timers.mock.calls.filter(([delayMs]) => delayMs === 0).length;
    expect([await ends(9_999), pauses()]).toEqual([['"9999"', '"0"'], 0]);
    await world.settled(add(10_000));
    expect([await ends(10_000), pauses()]).toEqual([['"0"', '"10000"'], 1]);
  });

  test('the largest data is given whole, but only on request', async () => {
    const { world, queue, dashboard } = await withFailed(0);
    const data = '€'.repeat(128 * 1024 - 2);
    const { id } = await world.settled(queue.add(data));
    expect((await dashboard.task(id)).data).toHaveLength(300);
    expect((await dashboard.task(id, { data: 'whole' })).data === JSON.stringify(data)).toBe(true);
  });
});

describe('the first page warns', () => {
  /** Returns the warnings of a dashboard for which some more time has passed. */
  async function warningsAfter(world: World, ms: number): Promise<string[]> {
    await world.pass(2_000);
    const { blueprint } = world.operator;
    const clock = { ...blueprint.clock, wallNow: () => world.nowMs + ms };
    const warnings = await world.settled(new Inspector(() => ({ ...blueprint, clock }), '/quorate').warnings());
    return warnings.map(({ text, advice, queue }) => `${queue} ${text} ${advice}`);
  }

  test('of failed tasks, until they have gone', async () => {
    const { world, queue } = await withFailed(2);
    expect(await warningsAfter(world, 0)).toEqual([expect.stringContaining(`${PATH} The queue "q" has 2 failed tasks.`)]);
    await world.settled(queue.clear('failed'));
    expect(await warningsAfter(world, 1e9)).toEqual([]);
  });

  test('of a queue that stands still, unless it is paused or waits for its rate', async () => {
    const world = await World.start();
    const { queue } = await openQueue(world, { limit: { rate: { count: 1, perMs: 100_000 } } });
    await world.settled(Promise.all([queue.add('a'), queue.add('b')]));
    expect(await warningsAfter(world, 55_000)).toEqual([]);
    expect(await warningsAfter(world, 60_000)).toEqual([expect.stringMatching(/stands still.*no worker/)]);
    queue.work(({ signal }) => world.sleep(Infinity, signal));
    expect(await warningsAfter(world, 397_000)).toEqual([]);
    await world.settled(queue.add('c'));
    expect(await warningsAfter(world, 397_000)).toEqual([expect.stringMatching(/stands still.*may hang/)]);
    await world.settled(queue.pause());
    expect(await warningsAfter(world, 1e9)).toEqual([]);
  });

  test.each(['queue', 'limiter'])('of a %s whose memory is nearly full', async (kind) => {
    const world = await World.start();
    for (const mib of [69, 70]) {
      const summary = { format: 1, name: 'n', memory: { bytes: mib * 2 ** 20, bytesMax: 100 * 2 ** 20 } };
      await world.settled(world.operator.create(`/quorate/${kind}s/${mib}/summary`, JSON.stringify(summary), { parents: true }));
    }
    expect(await warningsAfter(world, 0)).toEqual([expect.stringContaining(`The ${kind} "n" takes 70 of the 100 MiB`)]);
  });
});
