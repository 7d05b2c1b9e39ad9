/** Fills an ensemble with one of everything that the dashboard shows. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { connect } from '@quorate/connect';
import { type Client, LeaderLatch, Lock, Queue } from 'quorate';
import { until } from '../harness/until.ts';

/** A name, and data, that would run if the page took them for markup. */
export const MARKUP = `<img src=x onerror="document.title='run'"> & "#?%2F'`;

export const FLAGS = '{"discount":false,"id":12345678901234567890,"regions":["eu","us"]}';

export interface Shop extends AsyncDisposable {
  readonly hosts: string;
  readonly client: Client;
  /** The instance in which the lock `invoices` is stuck, as `host:pid`. */
  readonly culprit: string;
}

/** @param program the bundle of `instance.ts`. */
export async function openShop(hosts: string, program: string): Promise<Shop> {
  const instances = [2, 1, 3].map((number) => fork(program, [hosts, `shop-${number}`], { execArgv: [] }));
  const client = await connect(hosts, { sessionTimeoutMs: 30_000 });
  await Promise.all(instances.map(ready));
  for (const [index, instance] of instances.entries()) {
    instance.send('take the lock');
    await until('an instance stands in line', async () => (await client.exists('/quorate/locks/invoices'))?.numChildren === index + 1);
  }
  await client.create('/config/flags', FLAGS, { parents: true });
  await client.create('/config/logo', Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0, 0xff));
  await client.create(`/config/${MARKUP}`, MARKUP);
  await client.create('/orders');
  await client.multi(Array.from({ length: 60 }, (_, index) => ({ op: 'create', path: `/orders/order-${1_000 + index}` })));
  await new Lock(client, '/legacy/import', { data: 'batch-7' }).acquire();
  await new LeaderLatch(client, '/legacy/scheduler', { id: 'cron-1' }).start().leadership();
  const queue = new Queue(client, '/mail/outbox');
  for (const letter of ['a', 'b', 'c']) await queue.put(letter);
  return {
    hosts,
    client,
    culprit: `shop-2:${instances[0]?.pid}`,
    async [Symbol.asyncDispose]() {
      for (const instance of instances) instance.kill('SIGKILL');
      await client.close({ signal: AbortSignal.timeout(1_000) }).catch(() => {});
    },
  };
}

async function ready(instance: ChildProcess): Promise<void> {
  const [said] = await Promise.race([once(instance, 'message'), once(instance, 'exit')]);
  if (said !== 'ready') throw new Error(`an instance has ended with ${said}`);
}
