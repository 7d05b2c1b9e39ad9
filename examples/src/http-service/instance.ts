/**
 * One instance of the service: `node … instance.ts CONNECT-STRING NAME`. It registers for
 * discovery, answers `GET /greeting/WHO` with the configured greeting, and runs the scheduled job
 * while it is the leader.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { CreateMode } from 'quorate';
import { connect } from 'quorate/node';
import { Discovery, type Hold, LeaderLatch, pause, VersionedConfig } from 'quorate/recipes';
import {
  CONFIGURATION,
  type Configuration,
  type Instance,
  JOB,
  JOB_MS,
  RUNS,
  type Run,
  SERVICE,
  SERVICES,
  SESSION_TIMEOUT_MS,
} from './places.ts';

const [connectString = '', name = ''] = process.argv.slice(2);
process.on('disconnect', () => process.exit(1));

const client = await connect(connectString, { sessionTimeoutMs: SESSION_TIMEOUT_MS });
// An expired session has lost its registration. Exit, and leave the restart to the supervisor.
client.onState((state) => {
  if (state === 'EXPIRED') process.exit(1);
});

let configuration: Configuration | undefined;
let version = 0;

/** Applies each new configuration. While no server is reachable, the last one stays in effect. */
async function followConfiguration(): Promise<void> {
  for await (const latest of new VersionedConfig<Configuration>(client, CONFIGURATION).follow()) {
    configuration = latest.value;
    version = latest.version;
  }
}

/** Runs the job periodically while this instance is the leader. */
async function runJobs(): Promise<void> {
  const latch = new LeaderLatch(client, JOB, { id: name }).start();
  for (;;) {
    const term = await latch.leadership();
    while (!term.signal.aborted) {
      // If a run fails or is rejected, the next run makes up for it.
      await runJob(term).catch(() => {});
      await pause(client.clock, JOB_MS, { signal: term.signal }).catch(() => {});
    }
  }
}

/** Records a run. The txn checks that this instance still leads, in case it was paused. */
async function runJob({ path, fencingToken, signal }: Hold): Promise<void> {
  const run = JSON.stringify({ name, token: fencingToken } satisfies Run);
  await client.transaction().check(path, 0).create(`${RUNS}/run-`, run, { mode: CreateMode.PERSISTENT_SEQUENTIAL }).commit({ signal });
}

const server = createServer((request, response) => {
  const who = /^\/greeting\/(\w+)$/.exec(request.url ?? '')?.[1];
  if (who === undefined || configuration === undefined) {
    response.writeHead(who === undefined ? 404 : 503).end();
    return;
  }
  response.writeHead(200, { 'content-type': 'text/plain', instance: name, version }).end(`${configuration.greeting}, ${who}!`);
});
server.listen(0, '127.0.0.1');
await once(server, 'listening');
void followConfiguration();
void runJobs();
const { port } = server.address() as AddressInfo;
const url = `http://127.0.0.1:${port}`;
await new Discovery(client, SERVICES).register<Instance>(SERVICE, { id: name, data: { url } });
console.log(`ready: ${name} at ${url}`);
