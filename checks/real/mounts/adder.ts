/** A service that adds tasks for as long as it can. `WHERE` is its place as JSON. */
import { setTimeout as pause } from 'node:timers/promises';
import { openCoordinator } from '@quorate/service';
import { Journal } from '../coordinator-processes/journal.ts';

const ADD_EVERY_MS = 100;

const journal = new Journal(String(process.env.JOURNAL));
const coordinator = await openCoordinator(JSON.parse(String(process.env.WHERE)), {
  logger: { info() {}, warn() {}, error: (_, message) => journal.note({ type: 'complains', message }) },
});
const queue = await coordinator.queue<number>('mails');
const accepted = [(await queue.add(0)).id];

const orders = {
  accepted: () => accepted,
  lost: async (ids: string[]) => (await Promise.all(ids.map((id) => queue.find(id)))).filter((task) => task === undefined).length,
};
export type Orders = typeof orders;

async function obey({ name, args }: { name: keyof Orders; args: unknown[] }): Promise<void> {
  process.send?.({ result: await Reflect.apply(orders[name], undefined, args) });
}

process.on('message', (order: Parameters<typeof obey>[0]) => void obey(order));
process.on('disconnect', () => process.exit());
journal.note({ type: 'opened' });
for (;;) {
  const added = await queue.add(0).catch(() => undefined);
  if (added !== undefined) accepted.push(added.id);
  await pause(ADD_EVERY_MS);
}
