import { Worker } from 'node:worker_threads';
import { Client, framedConnector } from 'quorate';
import { realClock as clock, realRandom as random } from 'quorate/ports';
import { openCoordinator } from 'quorate/service';
import { multiplexed } from 'quorate/zab';
import { createHub, mediumOf } from './modules/medium.mjs';

const newPort = createHub();
const workers = [1, 2, 3].map((sid) => {
  const port = newPort();
  return new Worker(new URL('./modules/server.mjs', import.meta.url), { workerData: { sid, port }, transferList: [port] });
});

const port = newPort();
const bytes = multiplexed(mediumOf(port), { name: 'clients', clock, random, onError: ({ message }) => console.warn(message) });
const connector = framedConnector(bytes, { servers: [1, 2, 3] });
const connect = (options) => Client.connect({ ...options, connector, connectTimeoutMs: 60_000 });

const client = await connect({});
await client.ensurePath('/config');
await client.setData('/config', 'blue');
await workers[2].terminate(); // one server dies
console.log(String((await client.getData('/config')).data)); // → blue

const coordinator = await openCoordinator({ connect });
await coordinator.locks.request('report', () => console.log('locked')); // → locked

await Promise.all([coordinator.close(), client.close()]);
bytes.stop();
port.close();
await Promise.all(workers.map((worker) => worker.terminate()));
