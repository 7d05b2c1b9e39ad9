/** Our client logs in at two of Apache's servers that demand a login, one for each mechanism. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { access } from 'node:fs/promises';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { setTimeout as pause } from 'node:timers/promises';
import { main } from '@quorate/cli';
import type { Client } from '@quorate/client';
import { connect, type SaslLogin } from '@quorate/connect';
import { tcpProxy } from '@quorate/node';
import { CreateMode } from '@quorate/protocol';
import { apacheCommand, JVM } from '../../harness/apache.ts';
import { keytabSection, REALM } from '../../harness/kdc.ts';
import { choosePlaces, clientLines, type Place, ServerProcess, writeZooCfg } from '../../harness/server-process.ts';
import { until, WAIT_MS } from '../../harness/until.ts';
import type { Part, Stage } from './part.ts';

const DIGEST_MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
const PASSWORDS = { bob: 'hunter2', zoë: 'pä"ß', 李: '密码' };
const BOB = { mechanism: 'DIGEST-MD5', username: 'bob', password: PASSWORDS.bob } as const;

/** The life of a short ticket. Kerberos counts whole seconds, so it may last one more. */
const TICKET_S = 3;

/** The client ports of the two servers. */
interface Ports {
  readonly digest: number;
  readonly kerberos: number;
}

export const ourClient: Part = async (stage) => {
  const { kdc, folder } = stage;
  const principal = 'zookeeper/localhost';
  const users = Object.entries(PASSWORDS).map(([name, password]) => `user_${name}=${JSON.stringify(password)}`);
  const [first, second] = (await choosePlaces(2, folder)) as [Place, Place];
  const servers = [
    apache(stage, first, `Server { ${DIGEST_MODULE} ${users.join(' ')}; };`),
    apache(stage, second, keytabSection('Server', { principal, keytab: kdc.keytab('apache', principal) })),
  ];
  try {
    await Promise.all(servers.map((server) => server.start()));
    const ports = { digest: first.port, kerberos: second.port };
    await digestScenes(stage, ports);
    await kerberosScenes(stage, ports);
    await silentKdcScene(stage, ports);
    await renewalScenes(stage, ports);
  } finally {
    await Promise.all(servers.map((server) => server.kill()));
  }
};

function apache({ kdc }: Stage, place: Place, jaas: string): ServerProcess {
  const provider = 'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
  const lines = ['admin.enableServer=false', 'forceSync=no', 'preAllocSize=64', provider, 'sessionRequireClientSASLAuth=true'];
  const file = writeZooCfg(place, [...clientLines(place), ...lines, 'tickTime=2000']);
  const java = [...JVM, kdc.javaOption, `-Djava.security.auth.login.config=${written(join(place.home, 'jaas.conf'), jaas)}`];
  return new ServerProcess(place, apacheCommand(file, java, { isStandalone: true }));
}

async function digestScenes({ scene, folder }: Stage, { digest, kerberos }: Ports): Promise<void> {
  await scene('DIGEST-MD5 admits names and passwords in any script', async () => {
    for (const [username, password] of Object.entries(PASSWORDS)) await admitted(digest, { ...BOB, username, password }, username);
  });
  await scene('DIGEST-MD5 from a jaas.conf, also in the shell', async () => {
    const jaas = written(join(folder, 'digest.conf'), `Client { ${DIGEST_MODULE} username="bob" password="${BOB.password}"; };`);
    await admitted(digest, { jaas }, 'bob');
    assert.match(await whoAmIOfShell(digest, jaas), /sasl: bob/);
  });
  await scene('DIGEST-MD5 again after a reconnection', () => acrossReconnection(digest, { sasl: BOB, id: 'bob' }, async (mend) => mend()));
  await scene('a wrong password, an unknown user and the wrong mechanism are named', async () => {
    await refused(digest, { ...BOB, password: 'hunter3' }, /the name or the password is wrong/);
    // Apache's server 3.8 checks an unknown user against the password of the last known one.
    await refused(digest, { ...BOB, username: 'eve', password: 'none' }, /the name or the password is wrong/);
    await refused(kerberos, BOB, /another mechanism/);
  });
  await scene('a client without a login is told to use one', async () => {
    await using client = await connect(`localhost:${digest}`, { connectTimeoutMs: WAIT_MS });
    await assert.rejects(client.create('/open'), { code: 'SESSION_CLOSED_REQUIRE_SASL_AUTH', message: /the option sasl/ });
  });
}

async function kerberosScenes({ scene, kdc, folder }: Stage, { digest, kerberos }: Ports): Promise<void> {
  const id = `alice@${REALM}`;
  const keytab = kdc.keytab('alice', 'alice');
  const alice = { mechanism: 'GSSAPI', principal: 'alice', keytab } as const;
  await scene('Kerberos from a keytab, from a ticket cache, and from the keytab if the cache is missing', async () => {
    await admitted(kerberos, alice, id);
    await admitted(kerberos, { mechanism: 'GSSAPI', ticketCache: kdc.kinit('alice', { keytab, cache: join(folder, 'alice') }) }, id);
    await admitted(kerberos, { ...alice, ticketCache: join(folder, 'missing') }, id);
  });
  await scene('Kerberos from a jaas.conf, also in the shell', async () => {
    const jaas = written(join(folder, 'kerberos.conf'), keytabSection('Client', alice));
    await admitted(kerberos, { jaas }, id);
    assert.match(await whoAmIOfShell(kerberos, jaas), /sasl: alice/);
  });
  await scene('a missing, foreign or outdated keytab, unknown principals and the wrong mechanism are named', async () => {
    const old = kdc.keytab('old', 'gone', 'rekeyed', 'other/localhost');
    kdc.admin('delprinc -force gone', 'cpw -randkey rekeyed');
    await refused(kerberos, { ...alice, keytab: join(folder, 'missing') }, /the keytab .*missing cannot be read: ENOENT/);
    await refused(kerberos, { ...alice, keytab: old }, /alice .* the file has no key for that principal/);
    await refused(kerberos, { ...alice, keytab: old, principal: 'rekeyed' }, /rekeyed .* its key is wrong or outdated/);
    await refused(kerberos, { ...alice, keytab: old, principal: 'gone' }, /gone .* not found in Kerberos database/);
    await refused(kerberos, { mechanism: 'GSSAPI', ticketCache: join(folder, 'missing') }, /has no valid Kerberos ticket, so run kinit/);
    await refused(kerberos, { ...alice, serverPrincipal: 'zk/_HOST' }, /zk\/localhost@QUORATE.TEST: .* not found in Kerberos database/);
    await refused(kerberos, { ...alice, serverPrincipal: 'other/_HOST' }, /another mechanism, principal or key/);
    await refused(digest, alice, /another mechanism|the server uses DIGEST-MD5/);
  });
  await scene('without a KDC, a client reconnects with its ticket, and a new client says why it cannot', () =>
    acrossReconnection(kerberos, { sasl: alice, id }, async (mend, client) => {
      await kdc.stop();
      try {
        mend();
        await client.connected({ signal: AbortSignal.timeout(WAIT_MS) });
        const connecting = connect(`localhost:${kerberos}`, { sasl: alice, connectTimeoutMs: 1500 });
        await assert.rejects(connecting, { code: 'CONNECTION_LOSS', message: /Cannot contact any KDC/ });
      } finally {
        await kdc.resume();
      }
    }),
  );
}

async function silentKdcScene({ scene, kdc }: Stage, { kerberos }: Ports): Promise<void> {
  const sasl = { mechanism: 'GSSAPI', keytab: kdc.keytab('patient', 'patient') } as const;
  await scene("a KDC that never answers is named, and leaves Node's threads to the files", async () => {
    kdc.freeze();
    try {
      const connecting = Array.from({ length: 8 }, () => connect(`localhost:${kerberos}`, { sasl, connectTimeoutMs: 2000 }));
      await Promise.all(connecting.map((each) => assert.rejects(each, { code: 'CONNECTION_LOSS', message: /a KDC that does not answer/ })));
      // The library waits for the KDC more than ten seconds.
      assert.equal(await Promise.race([access(sasl.keytab), pause(5000, 'the threads are busy', { ref: false })]), undefined);
    } finally {
      await kdc.stop();
      await kdc.resume();
    }
    await admitted(kerberos, sasl, `patient@${REALM}`);
  });
}

async function renewalScenes({ scene, kdc, folder }: Stage, { kerberos }: Ports): Promise<void> {
  const id = `brief@${REALM}`;
  const keytab = kdc.keytab('brief', 'brief');
  const limitTickets = (life: string): void => kdc.admin(`modprinc -maxlife ${life} brief`);
  const expiry = (): Promise<void> => pause((TICKET_S + 1) * 1000);
  await scene('an expired ticket is renewed from the keytab, once the KDC is back', async () => {
    limitTickets(`${TICKET_S}s`);
    await acrossReconnection(kerberos, { sasl: { mechanism: 'GSSAPI', keytab }, id }, async (mend, client) => {
      await kdc.stop();
      try {
        await expiry();
        mend();
        await untilReason(client, /Cannot contact any KDC/);
      } finally {
        await kdc.resume();
      }
    });
  });
  await scene('an expired ticket in a cache is named, and the session goes on after kinit', async () => {
    const cache = kdc.kinit('brief', { keytab, cache: join(folder, 'brief') });
    const sasl = { mechanism: 'GSSAPI', ticketCache: cache } as const;
    await acrossReconnection(kerberos, { sasl, id }, async (mend, client) => {
      await expiry();
      mend();
      await refused(kerberos, sasl, /run kinit: .*expired/);
      await untilReason(client, /run kinit: .*expired/);
      limitTickets('1h');
      kdc.kinit('brief', { keytab, cache });
    });
  });
}

async function admitted(port: number, sasl: SaslLogin, id: string): Promise<void> {
  await using client = await connect(`localhost:${port}`, { sasl, connectTimeoutMs: WAIT_MS });
  assert.deepEqual(await saslIds(client), [id]);
}

function refused(port: number, sasl: SaslLogin, message: RegExp): Promise<void> {
  return assert.rejects(connect(`localhost:${port}`, { sasl, connectTimeoutMs: WAIT_MS }), { code: 'AUTH_FAILED', message });
}

/** Cuts the connection of a client, and checks that it can still read its own znode afterwards. */
async function acrossReconnection(
  port: number,
  { sasl, id }: { readonly sasl: SaslLogin; readonly id: string },
  meanwhile: (mend: () => void, client: Client) => Promise<void>,
): Promise<void> {
  const relay = await tcpProxy([port]);
  try {
    await using client = await connect(`localhost:${relay.ports[0]}`, { sasl, sessionTimeoutMs: 40_000, connectTimeoutMs: WAIT_MS });
    const acl = [{ perms: 31, id: { scheme: 'sasl', id } }];
    await client.create('/mine', 'secret', { acl, mode: CreateMode.EPHEMERAL });
    relay.breakMedium();
    await until('the client notices the cut', () => client.state === 'CONNECTING');
    await meanwhile(() => relay.mendMedium(), client);
    assert.equal(String((await client.getData('/mine')).data), 'secret');
  } finally {
    await relay.close();
  }
}

function untilReason(client: Client, reason: RegExp): Promise<void> {
  return until(`the client gives the reason ${reason}`, () => reason.test(client.disconnectReason?.message ?? ''));
}

async function saslIds(client: Client): Promise<string[]> {
  return (await client.whoAmI()).filter(({ scheme }) => scheme === 'sasl').map(({ id }) => id);
}

async function whoAmIOfShell(port: number, jaas: string): Promise<string> {
  const output = new PassThrough({ encoding: 'utf8' });
  const io = { stdin: new PassThrough(), stdout: output, stderr: output, stop: AbortSignal.timeout(WAIT_MS) };
  await main(['shell', '-server', `localhost:${port}`, '-jaas', jaas, 'whoami'], io);
  return String(output.read());
}

function written(path: string, text: string): string {
  writeFileSync(path, text);
  return path;
}
