/** An instance of a sharded service. It takes `PUT /KEY`, and only the key's owner writes it. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { openCoordinator, type PartitionRun } from 'quorate/service';

const [servers = '', store] = process.argv.slice(2);
const coordinator = await openCoordinator(servers, { sessionTimeoutMs: 2_000 });
const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

const runs = new Map<string, PartitionRun>();
const shards = coordinator.partitions('users', 16, (run) => runs.set(run.partition, run), { data: address, rebalanceDelayMs: 500 });

async function put(key: string, body: string, mayForward: boolean): Promise<number> {
  const partition = shards.partitionOf(key);
  const run = runs.get(partition);
  if (run?.signal.aborted === false) {
    // This process may freeze right here, so the store must refuse a token that is not the newest.
    const headers = { partition, token: String(run.fencingToken) };
    return (await fetch(`${store}/${key}`, { method: 'PUT', body, headers, signal: run.signal })).status;
  }
  const signal = AbortSignal.timeout(1_000);
  const owner = mayForward ? await shards.ownerOf(partition, { signal }) : undefined;
  if (owner === undefined) return 503; // The partition is on the move. The client tries again.
  return (await fetch(`${owner}/${key}`, { method: 'PUT', body, headers: { 'x-forwarded-by': address }, signal })).status;
}

server.on('request', (request, response) => {
  const status = text(request).then((body) => put(request.url?.slice(1) ?? '', body, !request.headers['x-forwarded-by']));
  void status.catch(() => 503).then((code) => response.writeHead(code).end());
});
process.once('SIGTERM', () => void coordinator.close().then(() => server.close()));
console.log(`serving at ${address}`);
