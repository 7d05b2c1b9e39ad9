/** A child process of `main.ts`. It runs one part with one seed per message, and replies. */
import type { StorageOrder } from './parts.ts';
import { runOrder } from './run-order.ts';

process.on('message', (order: StorageOrder) => void runOrder(order).then((tally) => process.send?.(tally)));
