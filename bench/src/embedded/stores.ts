/**
 * An application with many durable servers in its process; the argument is their number. It answers
 * a number by writing for that many milliseconds, with one outstanding write at each server.
 */
import { startServer } from '@quorate/node';
import { Client, inProcessConnector } from 'quorate';
import { WAIT_MS } from '../../../checks/harness/until.ts';
import { rateOfCallers } from '../compare/rate-of-callers.js';

const DATA = new Uint8Array(100);

const clients = await Promise.all(
  Array.from({ length: Number(process.argv[2]) }, async (_, index) => {
    const server = await startServer({ dataDir: `store-${index}`, autocreate: true, client: false });
    await server.ready();
    return Client.connect({ connector: inProcessConnector(() => server), connectTimeoutMs: WAIT_MS });
  }),
);

const writers = clients.map((client) => () => client.setData('/', DATA));

process.on('message', (timeMs: number) => void rateOfCallers(writers, timeMs).then((rate) => process.send?.(rate)));
process.on('disconnect', () => process.exit());
process.send?.('ready');
