import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';

/** The range is below the ephemeral ports, so the system does not hand out a chosen port. */
const PORT_MIN = 10_000;
const PORT_MAX = 30_000;
const BLOCK_PORTS = 50;
const CLAIM_TRIES_MAX = 10_000;

/** The ports of this process's blocks that have not been handed out. */
const unused: number[] = [];

/** Returns `count` free loopback ports. No other caller gets them while this process lives. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = unused.pop();
    if (port === undefined) await claimBlock();
    else if (await isFree(port)) ports.push(port);
  }
  return ports;
}

/** Claims a block of ports by listening on its first one until the process ends. */
async function claimBlock(): Promise<void> {
  for (let tries = 0; tries < CLAIM_TRIES_MAX; tries++) {
    const first = randomInt(PORT_MIN / BLOCK_PORTS, PORT_MAX / BLOCK_PORTS) * BLOCK_PORTS;
    const claim = await tryListen(first);
    if (claim === undefined) continue;
    claim.unref();
    for (let port = first + 1; port < first + BLOCK_PORTS; port++) unused.push(port);
    return;
  }
  throw new Error(`no loopback port from ${PORT_MIN} to ${PORT_MAX} is free`);
}

async function isFree(port: number): Promise<boolean> {
  const server = await tryListen(port);
  if (server !== undefined) await once(server.close(), 'close');
  return server !== undefined;
}

function tryListen(port: number): Promise<Server | undefined> {
  const server = createServer().listen(port, '127.0.0.1');
  return once(server, 'listening').then(
    () => server,
    () => undefined,
  );
}
