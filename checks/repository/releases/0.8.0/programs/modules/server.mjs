import { workerData } from 'node:worker_threads';
import { startServer } from 'quorate/node';
import { medium } from './medium.mjs';

const { sid } = workerData;
await startServer({ sid, servers: [1, 2, 3], dataDir: `data/${sid}`, medium });
