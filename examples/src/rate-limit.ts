/** Three Express servers share one rate limit. It holds exactly, although the leader crashes. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import { Ensemble } from 'quorate';
import { openMachine } from 'quorate/machine';
import { rateLimits, sharedStore } from './rate-limit/shared-store.js';

const LIMIT = 50;
const REQUESTS = 90;

const ensemble = await Ensemble.start({ servers: 3 });

/** Starts an instance. In production each is a separate process, with its own client. */
async function startInstance(): Promise<{ readonly url: string; stop(): Promise<void> }> {
  const replica = await openMachine(await ensemble.connect(), '/limits/api', rateLimits);
  const app = express();
  app.use(rateLimit({ windowMs: 600_000, limit: LIMIT, store: sharedStore(replica) }));
  app.get('/', (_request, response) => void response.send('hello'));
  const server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const stop = async (): Promise<void> => {
    await once(server.close(), 'close');
    await replica.close();
  };
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, stop };
}

async function statusOf(url: string): Promise<number> {
  const response = await fetch(url);
  await response.text();
  return response.status;
}

const instances = await Promise.all([startInstance(), startInstance(), startInstance()]);
const requests = instances.flatMap(({ url }) => Array.from({ length: REQUESTS / instances.length }, () => statusOf(url)));
await Promise.race(requests);
console.log(`server ${ensemble.crash()}, the leader, crashes while requests are being counted`);

const statuses = await Promise.all(requests);
const [served, refused] = [200, 429].map((wanted) => statuses.filter((status) => status === wanted).length);
console.log(`${REQUESTS} requests at three instances: ${served} were served, ${refused} were refused`);
assert.deepEqual([served, refused], [LIMIT, REQUESTS - LIMIT]);

await Promise.all(instances.map(({ stop }) => stop()));
await ensemble.close();
