/** Exclusive binding, and the addresses on which a port is reachable. */

import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { bundle } from '../../../checks/harness/bundle.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { listenAt } from '../src/net/listen-port.js';

test('a port and a directory belong to one worker of node:cluster', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-cluster-'));
  const [port] = await freePorts(1);
  const program = await bundle(new URL('support/cluster-primary.ts', import.meta.url), { folder: directory });
  const { stdout } = await promisify(execFile)(process.execPath, [program, String(port), directory]);
  expect(JSON.parse(stdout)).toEqual([
    { port: 'yes', directory: 'yes' },
    { port: 'PORT_IN_USE', directory: 'LOCKED' },
  ]);
  rmSync(directory, { recursive: true });
});

test('* is every address of this computer, IPv4 and IPv6', async () => {
  const server = createServer((socket) => socket.end());
  await listenAt(server, '*', 0);
  const { port } = server.address() as { port: number };
  const hasIpv6 = Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === '::1'));
  for (const host of ['127.0.0.1', ...(hasIpv6 ? ['::1'] : [])])
    await new Promise<void>((done, fail) => connect(port, host, done).on('error', fail).resume());
  await new Promise((done) => server.close(done));
});

test('a connection that the system cannot accept does not end the process', async () => {
  const server = createServer();
  await listenAt(server, '127.0.0.1', 0);
  // This is how node:net reports each failed accept.
  for (let n = 0; n < 2; n++) expect(server.emit('error', new Error('accept EMFILE'))).toBe(true);
  server.close();
});
