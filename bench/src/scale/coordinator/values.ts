/** Workloads of shared values. */
import { atOnce, countdown, repeat, take } from '../workload.js';
import { type Service, schemaOf } from './setup.js';

const NUMBER = schemaOf<number>();

export async function values({ coordinator, open, size, measure }: Service): Promise<void> {
  const other = await open();
  const openAll = (instance: typeof coordinator) => atOnce(size, (i) => instance.value(`n${i}`, NUMBER, { initial: 0 }));
  const all = await measure('value', () => openAll(coordinator));
  const changed = countdown(size);
  for (const value of await measure('value, that exists', () => openAll(other))) value.onChange(changed.tick);
  await measure('value.set, with a listener elsewhere', () => Promise.all([...all.map((value) => value.set(1)), changed.done]));
  await measure('value.update', () => Promise.all(all.map((value) => value.update((old) => old + 1))));
  await measure('value.get', () => Promise.all(all.map((value) => value.get())));
  await measure('locks.request, beside the values', () => repeat(size / 2, () => coordinator.locks.request('one', () => {}), 1));
  await measure('close', () => other.close());
  await measure('value.delete', () => Promise.all(all.map((value) => value.delete())));
  await measure('value.close', () => Promise.all(all.map((value) => value.close())));
}

export async function oneValue({ coordinator, open, size, measure }: Service): Promise<void> {
  const value = await coordinator.value('one', NUMBER, { initial: 0 });
  const there = await (await open()).value('one', NUMBER, { initial: 0 });
  await measure('value.get', () => atOnce(5 * size, () => value.get()));
  await measure('value.set', () => atOnce(size, (i) => value.set(i)));
  await measure('value.update', () => atOnce(size, () => value.update((old) => old + 1)));
  await measure('value.update, two instances', () => atOnce(size, (i) => (i % 2 ? value : there).update((old) => old + 1)));
  await measure('for await, 20 loops each', () => Promise.all([atOnce(20 * size, () => take(2, value)), value.set(-1)]));
  await measure('value.onChange, 100 listeners each', () => {
    const heard = countdown(100 * size);
    for (let i = 0; i < 100 * size; i++) value.onChange(heard.tick);
    return Promise.all([value.set(-2), heard.done]);
  });
}

export async function largeData({ coordinator, size, measure }: Service): Promise<void> {
  const data = Array.from({ length: size }, (_, id) => ({ id, name: `user ${id}` }));
  const value = await coordinator.value('large', schemaOf<typeof data>(), { initial: [] });
  const queue = await coordinator.queue('large');
  queue.work((task) => task.data);
  await measure('value.set', () => repeat(10, () => value.set(data), 1));
  await measure('value.update', () => repeat(10, () => value.update((old) => old.reverse()), 1));
  await measure('value.get', () => repeat(10, () => value.get(), 1));
  await measure('queue.run', () => repeat(10, () => queue.run(data), 1));
}
