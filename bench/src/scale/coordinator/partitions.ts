/** The workload of partitions. */
import { atOnce, countdown } from '../workload.js';
import type { Service } from './setup.js';

export async function partitions({ coordinator, open, size, measure }: Service): Promise<void> {
  const share = async (instance: typeof coordinator, count: number) => {
    const owned = countdown(count);
    const group = instance.partitions('orders', size, () => owned.tick(), { rebalanceDelayMs: 0 });
    await owned.done;
    return group;
  };
  const other = await open();
  const group = await measure('partitions, take all', () => share(coordinator, size));
  await measure('partitions, hand over half', () => share(other, Math.floor(size / 2)));
  await measure('partitions.ownerOf, each', () => atOnce(size, (i) => group.ownerOf(String(i))));
  await measure('partitions.stop', () => group.stop());
  await measure('close', () => other.close());
}
