/** Tickets and keys that are renewed late. Whoever has logged in once goes on by itself. */
import assert from 'node:assert/strict';
import { copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '@quorate/connect';
import { acceptKerberos, startServer, tcpProxy } from '@quorate/node';
import { openCoordinator } from '@quorate/service';
import { onTestFinished } from 'vitest';
import { freePorts } from '../../harness/free-ports.ts';
import type { Kdc } from '../../harness/kdc.ts';
import { choosePlaces } from '../../harness/server-process.ts';
import { until } from '../../harness/until.ts';
import { test } from './fixtures.ts';

const SERVICE = 'zookeeper/127.0.0.1';

/** Gives a principal a new key, and returns a keytab that has no other. */
function rekeyed(kdc: Kdc, name: string, principal = name): string {
  rmSync(join(kdc.folder, `${name}.keytab`), { force: true });
  return kdc.keytab(name, principal);
}

/** Starts a server behind a relay. */
async function secured(kdc: Kdc) {
  const [port = 0] = await freePorts(1);
  const keytab = rekeyed(kdc, 'server', SERVICE);
  const sasl = { mechanism: await acceptKerberos({ principal: SERVICE, keytab }) };
  const server = await startServer({ memory: true, tickTimeMs: 1_000, client: { host: '127.0.0.1', port }, enforceAuth: ['sasl'], sasl });
  const relay = await tcpProxy([port]);
  onTestFinished(() => relay.close().then(() => server.close()));
  return { address: `127.0.0.1:${relay.ports[0]}`, relay, keytab };
}

test.for([false, true])('a session outlives a new key of the server (with a ticket cache: %s)', async (hasCache, { kdc }) => {
  const { address, relay } = await secured(kdc);
  const keytab = rekeyed(kdc, 'shop');
  const sasl = { mechanism: 'GSSAPI', keytab, ticketCache: hasCache ? kdc.kinit('shop', { keytab }) : undefined } as const;
  await using client = await connect(address, { sasl, sessionTimeoutMs: 20_000 });
  rekeyed(kdc, 'server', SERVICE);
  relay.breakMedium();
  await until('the client notices the cut', () => client.state === 'CONNECTING');
  relay.mendMedium();
  assert.equal((await client.create('/after')).path, '/after');
});

test('a session outlives a new key of the KDC', async ({ kdc }) => {
  const { address, relay } = await secured(kdc);
  kdc.admin(`modprinc -maxlife 3s ${SERVICE}`);
  await using client = await connect(address, { sasl: { mechanism: 'GSSAPI', keytab: rekeyed(kdc, 'shop') }, sessionTimeoutMs: 20_000 });
  kdc.admin(`modprinc -maxlife 1h ${SERVICE}`, `cpw -randkey krbtgt/${kdc.realm}`);
  relay.breakMedium();
  await pause(4_000);
  relay.mendMedium();
  assert.equal((await client.create('/after')).path, '/after');
});

test('a refused ticket is kept while the KDC gives no other', async ({ kdc }) => {
  const { address, relay, keytab } = await secured(kdc);
  await using client = await connect(address, { sasl: { mechanism: 'GSSAPI', keytab: rekeyed(kdc, 'shop') }, sessionTimeoutMs: 20_000 });
  copyFileSync(keytab, `${keytab}.old`);
  rekeyed(kdc, 'server', SERVICE);
  await kdc.stop();
  onTestFinished(() => kdc.resume());
  relay.breakMedium();
  await until('the client notices the cut', () => client.state === 'CONNECTING');
  relay.mendMedium();
  await until('the server refuses', () => /has refused it/.test(client.disconnectReason?.message ?? ''));
  copyFileSync(`${keytab}.old`, keytab);
  assert.equal((await client.create('/after')).path, '/after');
});

test('coordinators outlive their sessions while they wait for kinit, and for the keytabs of both sides', async ({ kdc }) => {
  const server = await secured(kdc);
  const keytab = rekeyed(kdc, 'shop');
  const log: string[] = [];
  const logger = { info() {}, error() {}, warn: (_: object, message: string) => log.push(message) };
  const open = (source: object) =>
    openCoordinator({ connect: server.address, sasl: { mechanism: 'GSSAPI', ...source } }, { logger, sessionTimeoutMs: 3_000 });
  kdc.admin('modprinc -maxlife 5s shop');
  await using byKeytab = await open({ keytab });
  await using byKinit = await open({ ticketCache: kdc.kinit('shop', { keytab }) });
  const both = [byKeytab, byKinit];
  server.relay.breakMedium();
  kdc.admin('modprinc -maxlife 1h shop');
  const [ownKey, serversKey] = [rekeyed(kdc, 'next', 'shop'), rekeyed(kdc, 'next-server', SERVICE)];
  await pause(6_000);
  server.relay.mendMedium();
  await until('both name the cause', () => /outdated.*run kinit/.test(both.map(({ health }) => health.reason).join()));
  copyFileSync(ownKey, keytab);
  kdc.kinit('shop', { keytab });
  await until('the server refuses both', () => both.every(({ health }) => health.reason?.includes('has refused it')));
  copyFileSync(serversKey, server.keytab);
  await until('both are ready', () => both.every(({ health }) => health.isReady));
  assert.match(log.join(), /keeps trying/);
});

test.for([0, 1])('two servers meet again after the one at index %i has restarted with a new key', async (index, { kdc, folder }) => {
  const principal = 'peer/127.0.0.1';
  const key = { mechanism: 'GSSAPI', principal, keytab: rekeyed(kdc, 'peers', principal) } as const;
  const peerSasl = { accept: key, login: key, servicePrincipal: 'peer/_HOST' };
  const servers = (await choosePlaces(2, folder)).map(({ sid, host, quorumPort, electionPort }) => ({
    sid,
    host,
    quorumPort,
    electionPort,
  }));
  const start = (sid: number) =>
    startServer({ sid, servers, dataDir: join(folder, `data-${sid}`), autocreate: true, client: false, peerSasl });
  const running = [await start(1), await start(2)];
  try {
    await until('both serve', () => running.every(({ status }) => status.serving));
    await running[index]?.close();
    rekeyed(kdc, 'peers', principal);
    running[index] = await start(index + 1);
    await until('both serve again', () => running.every(({ status }) => status.serving));
  } finally {
    for (const server of running) await server.close();
  }
});
