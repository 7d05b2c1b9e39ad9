/**
 * Unfinished work, which one release writes and all later ones finish: tasks, permits, timers and
 * effects. The writer and the tests set the wall clock, so today's date does not matter.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { defineMachine } from '@quorate/machine';
import { connect, startMachine, startServer } from '@quorate/node';
import { realClock } from '@quorate/ports';
import { type Coordinator, NonRetriableError, openCoordinator, type Queue, RetryAfterError } from '@quorate/service';
import { freePorts } from '../../harness/free-ports.ts';
import { until } from '../../harness/until.ts';
import { quiet } from './kept-coordination.ts';

/** The parts of a machine's data that can hold the work. */
export const FORMS = ['log', 'snapshot'] as const;
export const HOUR_MS = 3_600_000;
export const LIMIT = { atOnce: 2, rate: { count: 3, perMs: HOUR_MS } };

/** The session of the writer outlasts every test. */
export const SERVER = { client: { port: 0 }, maxSessionTimeoutMs: HOUR_MS };

const WRITTEN_AT_MS = Date.UTC(2025, 0, 1);
const STATES = ['waiting', 'deferred', 'running', 'failed', 'rejected'] as const;
const PADDING = 'x'.repeat(100_000);

export const kitchen = defineMachine({
  name: 'kitchen',
  initial: () => new Set<string>(),
  commands: {
    boil(pots, pot: string, { after }) {
      pots.add(pot);
      after(HOUR_MS, 'finish', pot, { key: pot });
    },
    finish(pots, pot: string, { cancel, emit }) {
      pots.delete(pot);
      cancel(pot);
      emit('ready', pot);
    },
    ignore(_pots, _padding: string) {},
  },
});

export async function startKitchen(dataDir: string, options: { readonly snapshotEvery?: number } = {}) {
  const [port] = await freePorts(1);
  return startMachine(kitchen, { sid: 1, dataDir, peers: { 1: `127.0.0.1:${port}` }, ...options });
}

/** Sets Quorate's wall clock to a time after the writing. Returns a function that undoes this. */
export function setClock(afterMs: () => number): () => void {
  const [real, startMs] = [{ ...realClock }, realClock.now()];
  realClock.wallNow = () => WRITTEN_AT_MS + afterMs() + Math.round(realClock.now() - startMs);
  return () => void Object.assign(realClock, real);
}

/** Returns all tasks of a queue as JSON. */
export async function tasksOf(queue: Queue<unknown>): Promise<string> {
  return JSON.stringify((await Promise.all(STATES.map((state) => queue.list(state)))).flat());
}

/** Writes `backup.gz` of a coordinator's server, its `tasks`, and the directory `machine`. */
export async function writeWork(place: string, form: (typeof FORMS)[number]): Promise<void> {
  mkdirSync(place);
  await using server = await startServer({ ...SERVER, memory: true, admin: { port: 0, unrestricted: true } });
  const servers = server.clientAddress as string;
  await using coordinator = await openCoordinator(servers, { logger: quiet, sessionTimeoutMs: HOUR_MS, closeTimeoutMs: 1 });
  const mails = await fillQueue(coordinator);
  const limiter = coordinator.limiter('payments', LIMIT);
  for (let i = 0; i < LIMIT.rate.count; i++) await limiter.run(() => {}, { key: 'used' });
  for (let i = 0; i < LIMIT.atOnce; i++)
    await new Promise((granted) => {
      const hold = ({ signal }: { readonly signal: AbortSignal }): Promise<unknown> => {
        granted(undefined);
        return abortOf(signal);
      };
      limiter.run(hold, { key: 'held' }).catch(() => {});
    });

  await using alone = await startKitchen(join(place, 'machine'), form === 'snapshot' ? { snapshotEvery: 4 } : {});
  const onZnodes = await coordinator.machine(kitchen);
  for (const replica of [onZnodes, alone]) {
    for (const pot of ['tea', 'eggs', 'rice', 'beans', 'soup']) await replica.submit('boil', pot);
    for (const pot of ['tea', 'eggs']) await replica.submit('finish', pot);
  }
  if (form === 'snapshot') {
    for (let i = 0; i < 10; i++) await alone.submit('ignore', '');
    await padUntilSnapshot(servers, 'machines/kitchen', () => onZnodes.submit('ignore', PADDING));
    await padUntilSnapshot(servers, 'queues/mails', () => mails.add(PADDING, { id: 'done' }));
    const refused = { key: PADDING.slice(0, 1_000), ifAvailable: true } as const;
    await padUntilSnapshot(servers, 'limiters/payments', () =>
      Promise.all(Array.from({ length: 500 }, () => limiter.run(() => {}, refused))),
    );
  }
  writeFileSync(join(place, 'tasks'), await tasksOf(mails));
  const backup = await fetch(`http://${server.adminAddress}/commands/snapshot`);
  writeFileSync(join(place, 'backup.gz'), gzipSync(await backup.arrayBuffer()));
}

/** Leaves a paused queue with tasks in every state. */
export async function fillQueue(coordinator: Coordinator): Promise<Queue<unknown>> {
  let isStrict = false;
  const validate = (value: unknown) => (isStrict && value === 'rejected' ? { issues: [{ message: 'too new' }] } : { value });
  const mails = await coordinator.queue('mails', { '~standard': { version: 1, vendor: 'kept', validate } });
  for (const id of ['done', 'failed', 'retried', 'rejected']) await mails.add(id, { id });
  await mails.add('running', { id: 'running', key: 'ann' });
  isStrict = true;
  mails.work(
    ({ id, signal }) => {
      if (id === 'failed') throw Object.assign(new NonRetriableError('no such address'), { stack: 'at send' });
      if (id === 'retried') throw new RetryAfterError('busy', HOUR_MS);
      return id === 'running' ? abortOf(signal) : undefined;
    },
    { concurrency: 2 },
  );
  await until('only the last task runs', async () => {
    const { waiting, running } = await mails.counts();
    return waiting === 0 && running === 1 && (await mails.find('running'))?.state === 'running';
  });
  await mails.pause();
  await mails.add({ to: ['名前', null] }, { id: 'behind', key: 'ann' });
  await mails.add('urgent', { id: 'urgent', priority: 5 });
  await mails.add('delayed', { id: 'delayed', delayMs: HOUR_MS });
  await mails.add('dated', { id: 'dated', at: new Date(WRITTEN_AT_MS + HOUR_MS) });
  return mails;
}

export function abortOf(signal: AbortSignal): Promise<unknown> {
  return new Promise((resolve) => signal.addEventListener('abort', resolve));
}

export async function padUntilSnapshot(servers: string, path: string, pad: () => Promise<unknown>): Promise<void> {
  await using client = await connect(servers);
  const segment = async (): Promise<number> => (await client.getData(`/quorate/${path}/head`)).stat.version;
  for (const first = await segment(); (await segment()) === first;) await pad();
}
