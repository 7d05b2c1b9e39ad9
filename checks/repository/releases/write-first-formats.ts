/** Writes `0.10.0/first-formats`. It runs only on the sources of release 0.10.0. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { startMachine, startServer } from '@quorate/node';
import { NonRetriableError, openCoordinator } from '@quorate/service';
import { freePorts } from '../../harness/free-ports.ts';
import { until } from '../../harness/until.ts';
import { quiet } from './kept-coordination.ts';
import { oven } from './kept-first-formats.ts';
import { fillQueue, HOUR_MS, LIMIT, SERVER, setClock, tasksOf } from './kept-work.ts';
import { shrinkStore } from './shrunk-store.ts';

Error.stackTraceLimit = 0;
setClock(() => 0);
const folder = mkdtempSync(join(tmpdir(), 'release-'));
await write(join(folder, 'data'));
shrinkStore(join(folder, 'data'), join(import.meta.dirname, '0.10.0/first-formats'));
rmSync(folder, { recursive: true });

async function write(place: string): Promise<void> {
  mkdirSync(place);
  await using server = await startServer({ ...SERVER, memory: true, admin: { port: 0, unrestricted: true } });
  const options = { logger: quiet, sessionTimeoutMs: HOUR_MS, closeTimeoutMs: 1, compatibleWith: '0.4' } as const;
  await using coordinator = await openCoordinator(server.clientAddress as string, options);
  const mails = await fillQueue(coordinator);
  const limiter = coordinator.limiter('payments', LIMIT);
  for (let i = 0; i < LIMIT.rate.count; i++) await limiter.run(() => {}, { key: 'used' });

  const letters = await coordinator.queue('letters');
  const fail = () => Promise.reject(new NonRetriableError('no stamp'));
  for (const [index, data] of ['before', 'since'].entries()) {
    const worker = letters.work(fail, data === 'since' ? { onFailed: () => {} } : {});
    await letters.add(data);
    await until('the task has failed', async () => (await letters.counts()).failed === index + 1);
    if (data === 'before') await worker.stop();
    await new Promise((resolve) => setTimeout(resolve, 100));
  }

  const [port] = await freePorts(1);
  await using alone = await startMachine(oven, { sid: 1, dataDir: join(place, 'machine'), peers: { 1: `127.0.0.1:${port}` }, formatMax: 1 });
  for (const replica of [await coordinator.machine(oven, { formatMax: 1 }), alone]) {
    await replica.submit('serve', 'salad', { id: 'first' });
    await replica.submit('bake', 'bread').catch(() => {});
    await replica.submit('serve', 'soup');
    console.log(replica.status.format, await replica.read((state) => state));
  }
  writeFileSync(join(place, 'tasks'), await tasksOf(mails));
  const backup = await fetch(`http://${server.adminAddress}/commands/snapshot`);
  writeFileSync(join(place, 'backup.gz'), gzipSync(await backup.arrayBuffer()));
}
