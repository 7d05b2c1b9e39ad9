/**
 * An application with many durable servers in its process; the argument is their number. It answers
 * a number by writing for that many milliseconds, with one outstanding write at each server.
 */
import { startServer } from '@quorate/node';
import { Client, inProcessConnector } from 'quorate';
import { WAIT_MS } from '../../../checks/harness/until.ts';
import { Latencies } from '../compare/latencies.js';
import type { Rate } from './ensemble.js';

const DATA = new Uint8Array(100);

const clients = await Promise.all(
  Array.from({ length: Number(process.argv[2]) }, async (_, index) => {
    const server = await startServer({ dataDir: `store-${index}`, autocreate: true, client: false });
    await server.ready();
    return Client.connect({ connector: inProcessConnector(() => server), connectTimeoutMs: WAIT_MS });
  }),
);

async function write(timeMs: number): Promise<Rate> {
  const latencies = new Latencies();
  const start = performance.now();
  await Promise.all(
    clients.map(async (client) => {
      for (let before = start; before - start < timeMs; before = performance.now()) {
        await client.setData('/', DATA);
        latencies.add(performance.now() - before);
      }
    }),
  );
  return { perSecond: (latencies.count * 1_000) / (performance.now() - start), p99Ms: latencies.quantileMs(0.99) };
}

process.on('message', (timeMs: number) => void write(timeMs).then((rate) => process.send?.(rate)));
process.on('disconnect', () => process.exit());
process.send?.('ready');
