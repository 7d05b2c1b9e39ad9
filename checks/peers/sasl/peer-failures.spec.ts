/** Two of our servers with Kerberos between them. Each fault must be named where it is known. */
import assert from 'node:assert/strict';
import { dirname, join } from 'node:path';
import { type PeerSasl, type RunningServer, startServer } from '@quorate/node';
import { choosePlaces } from '../../harness/server-process.ts';
import { until } from '../../harness/until.ts';
import { test as base } from './fixtures.ts';

interface Key {
  readonly mechanism: 'GSSAPI';
  readonly principal: string;
  readonly keytab: string;
}

const test = base.extend('key', { scope: 'file' }, ({ kdc }): Key => {
  const keytab = kdc.keytab('peers', 'peer/127.0.0.1', 'peer/elsewhere', 'operator', 'HTTP/127.0.0.1');
  return { mechanism: 'GSSAPI', principal: 'peer/127.0.0.1', keytab };
});

test('the principal of a user', ({ key }) => fails(key, { login: { ...key, principal: 'operator' } }, /must have the form service\/host/));

test('the principal of another host', ({ key }) => fails(key, { login: { ...key, principal: 'peer/elsewhere' } }, /in no server.N line/));

test('a ticket for another service in the keytab', ({ key }) =>
  fails(key, { accept: key, servicePrincipal: 'HTTP/_HOST' }, /cannot log in/, /at the service peer is refused: The ticket isn't for us/));

test('an unknown principal', ({ key }) =>
  fails(key, { accept: key, servicePrincipal: 'nobody/_HOST' }, /not found in Kerberos database/, /no ticket/));

test('another mechanism', ({ key }) =>
  fails(key, { login: { mechanism: 'DIGEST-MD5', username: 'zk', password: 'x' } }, /another mechanism/, /it may use DIGEST-MD5/));

test('a missing keytab', ({ folder, key }) =>
  assert.rejects(
    pair(key, { login: { ...key, keytab: join(folder, 'none') } }, async () => {}),
    /cannot work: the keytab .*none cannot be read/,
  ));

test('a KDC that is away, and returns', async ({ kdc, key }) => {
  await kdc.stop();
  await pair(key, {}, async (log, running) => {
    await bothSay(log, /Cannot contact any KDC/, /no ticket/).finally(() => kdc.resume());
    await until('both serve', () => running.every(({ status }) => status.serving));
  });
});

/** Starts a good server 1, and a server 2 with other settings. `watch` gets their log. */
async function pair(
  key: Key,
  second: Partial<PeerSasl>,
  watch: (log: string[], servers: RunningServer[]) => Promise<unknown>,
): Promise<void> {
  const good: PeerSasl = { accept: { mechanism: 'GSSAPI', keytab: key.keytab }, login: key, servicePrincipal: 'peer/_HOST' };
  const places = await choosePlaces(2, dirname(key.keytab));
  const servers = places.map(({ sid, host, quorumPort, electionPort }) => ({ sid, host, quorumPort, electionPort }));
  const [lines, running]: [string[], RunningServer[]] = [[], []];
  try {
    for (const { sid } of servers) {
      const log = { info() {}, error() {}, warn: (_: object, message: string) => lines.push(`${sid}: ${message}`) };
      running.push(
        await startServer({ sid, servers, memory: true, client: false, logger: log, peerSasl: { ...good, ...(sid === 2 && second) } }),
      );
    }
    await watch(lines, running);
  } finally {
    for (const server of running) await server.close();
  }
}

function bothSay(log: readonly string[], own: RegExp, other: RegExp): Promise<void> {
  return until(`the servers log ${own} and ${other}`, () =>
    [own, other].every((cause, at) => log.some((line) => line.startsWith(`${2 - at}: `) && cause.test(line))),
  ).catch((cause) => Promise.reject(new Error(`they have logged:\n${log.join('\n')}`, { cause })));
}

function fails(key: Key, second: Partial<PeerSasl>, own: RegExp, other = own): Promise<void> {
  return pair(key, second, async (log, running) => {
    await bothSay(log, own, other);
    assert.ok(running.every(({ status }) => !status.serving));
  });
}
