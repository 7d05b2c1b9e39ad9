import { Worker } from 'node:worker_threads';
import { Client, mediumConnector } from 'quorate';
import { openCoordinator } from 'quorate/service';
import { medium } from './modules/medium.mjs';

const servers = [1, 2, 3];
const workers = servers.map((sid) => new Worker(new URL('./modules/server.mjs', import.meta.url), { workerData: { sid } }));

const client = await Client.connect({ connector: mediumConnector({ medium, servers }), connectTimeoutMs: 60_000 });
await client.ensurePath('/config');
await client.setData('/config', 'blue');

const coordinator = await openCoordinator({ medium, servers });
await workers[2].terminate(); // one server dies
await coordinator.locks.request('report', () => console.log('locked')); // → locked
console.log(String((await client.getData('/config')).data)); // → blue

await Promise.all([coordinator.close(), client.close()]);
await Promise.all(workers.map((worker) => worker.terminate()));
