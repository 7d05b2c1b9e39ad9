import { Client } from '@quorate/client';
import { CreateMode, isZooKeeperError } from '@quorate/protocol';
import { Ensemble } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const client = await Client.connect({ connector: ensemble.connector() });
const { path } = await client.create('/job-', 'sweep', { mode: CreateMode.PERSISTENT_SEQUENTIAL });
console.log(path); // → /job-0000000000
await client.setData(path, 'mop', { version: 7 }).catch((error) => console.log(isZooKeeperError(error, 'BAD_VERSION'))); // → true
await client.close();
await ensemble.close();

export {};
