/** The command admits nobody whom its operator has meant to keep out. */
import { chmodSync, createWriteStream, mkdtempSync, openSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { startServer } from '@quorate/node';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { main } from '../src/index.js';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorate-strangers-'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

function file(name: string, text: string): string {
  writeFileSync(join(root, name), text);
  return join(root, name).replaceAll('\\', '/');
}

/** Runs `serve` until it serves or fails. Returns all that it has printed. */
async function serve(lines: readonly string[], ...args: readonly string[]): Promise<string> {
  const stop = new AbortController();
  let text = '';
  const output = new PassThrough({ encoding: 'utf8' }).on('data', (piece: string) => {
    text += piece;
    if (text.includes('serving as')) stop.abort();
  });
  const cfg = file('zoo.cfg', ['dataDir=unused', ...lines].join('\n'));
  await main(['serve', cfg, '--memory', ...args], { stdin: Readable.from([]), stdout: output, stderr: output, stop: stop.signal });
  await finished(output.end());
  return text;
}

async function onlyTls(): Promise<readonly string[]> {
  const { key, cert } = await (await Authority.found('ours')).issue();
  const port = [`secureClientPort=${(await freePorts(1))[0]}`, 'secureClientPortAddress=127.0.0.1'];
  return [...port, `ssl.keyStore.location=${file('keys.pem', key + cert)}`, 'ssl.clientAuth=none'];
}

test('--host opens no plain port beside a port with TLS, unless --port asks for it', async () => {
  const lines = await onlyTls();
  expect(await serve(lines, '--host', '127.0.0.1')).toMatch(/secureClientPortAddress there instead, or add --port 2181/);
  expect(await serve(lines)).not.toMatch(/^clients 127/m);
  expect(await serve(lines, '--host', '127.0.0.1', '--port', '0')).toMatch(/^clients 127.*\nclients by TLS/m);
});

const LOGIN = '-Dzookeeper.enforce.auth.enabled=true -Dzookeeper.enforce.auth.schemes=x509';
const PLAIN = ['clientPort=1', 'clientPortAddress=127.0.0.1'];
const serveBeside = (name: string, script: string, lines: readonly string[] = []): Promise<string> => {
  file(name, script);
  return serve([...PLAIN, ...lines], '--port', '0');
};

test.each([
  ['java.env', `export SERVER_JVMFLAGS="-Xmx1g ${LOGIN}"`],
  ['java.env', `\ufeff# It's ours.\r\nJVMFLAGS='-Dmark=#1\r\n  ${LOGIN}'\r\n`],
  ['zookeeper-env.sh', 'CLIENT_JVMFLAGS=-Xmx1g;SERVER_JVMFLAGS=-Xmx1g\\ \\\n-Dzookeeper.enforce.auth.enabled="TRUE" # a login'],
  ['java.env', `if [ $STAGE != dev ]; then\n  JVMFLAGS="${LOGIN}"\nelse\n  JVMFLAGS=-Dzookeeper.enforce.auth.enabled=false\nfi`],
  ['environment', 'JAVA_OPTS="-Dzookeeper.enforce.auth.enabled=$SECURE"'],
])('a restriction in %s refuses the start, until the server has it too: %j', async (name, script) => {
  expect(await serveBeside(name, script)).toContain(
    `${name}: -Dzookeeper.enforce.auth.enabled restricts access, but flags are not applied`,
  );
  expect(await serveBeside(name, script, ['enforce.auth.enabled=true', 'enforce.auth.schemes=x509'])).toContain('serving as');
  vi.stubEnv('SERVER_JVMFLAGS', LOGIN);
  expect(await serveBeside(name, script)).toContain('serving as');
});

test('a flag that switches the restriction off does not count, but a line does, as in ZooKeeper', async () => {
  vi.stubEnv('JVMFLAGS', '-Dzookeeper.enforce.auth.enabled=false');
  expect(await serveBeside('java.env', `JVMFLAGS="${LOGIN}"`)).toContain('restricts access');
  expect(await serveBeside('java.env', `JVMFLAGS="${LOGIN}"`, ['enforce.auth.enabled=false'])).toContain('serving as');
});

test.each([
  ['JAVA_TOOL_OPTIONS', '"-Dzookeeper.enforce.auth.enabled=true"'],
  ['EXTRA_ARGS', `-name zookeeper ${LOGIN}`],
])('a restriction in %s refuses the start, unless a later flag switches it off', async (name, flags) => {
  vi.stubEnv(name, flags);
  expect(await serveBeside('java.env', '')).toContain(`${name}: -Dzookeeper.enforce.auth.enabled restricts access`);
  vi.stubEnv(name, `${flags} -Dzookeeper.enforce.auth.enabled=false`);
  expect(await serveBeside('java.env', '')).toContain('serving as');
});

test('a restriction in another variable of Java refuses the start', async () => {
  vi.stubEnv('KAFKA_OPTS', '-Dzookeeper.ssl.crl=true');
  expect(await serveBeside('java.env', '')).toContain('KAFKA_OPTS: -Dzookeeper.ssl.crl restricts access, but revocation is not checked');
  vi.stubEnv('KAFKA_OPTS', '');
  vi.stubEnv('JVMFLAGS', '-Dcom.sun.net.ssl.checkRevocation=true');
  expect(await serveBeside('java.env', '')).toContain('JVMFLAGS: -Dcom.sun.net.ssl.checkRevocation: revocation is not checked');
});

test.each([
  `# SERVER_JVMFLAGS="${LOGIN}"\nJVMFLAGS="-Xmx2g -Dzookeeper.log.dir=/log" # ${LOGIN}`,
  'export CLIENT_JVMFLAGS="-Xmx1g -Dzookeeper.ssl.ciphersuites=TLS_AES_256_GCM_SHA384"',
  'JVMFLAGS="-Dzookeeper.enforce.auth.enabled=false -Dzookeeper.ssl.crl=false -Dzookeeper.admin.serverAddress=127.0.0.1"',
])('a script that restricts nothing here is no obstacle: %j', async (script) => {
  expect(await serveBeside('java.env', script)).toContain('serving as');
});

test('a line that ZooKeeper ignores lets no login by SASL replace a certificate', async () => {
  const jaas = file('jaas.conf', 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_a="b"; };');
  const serveWith = (prefix: string, schemes: string): Promise<string> => {
    const lines = [`${prefix}sessionRequireClientSASLAuth=true`, 'enforce.auth.enabled=true', schemes && `enforce.auth.schemes=${schemes}`];
    return serve([...PLAIN, ...lines], '--port', '0', '--jaas', jaas);
  };
  expect(await serveWith('zookeeper.', 'x509')).toContain('here it would override enforce.auth.schemes: remove the line');
  // The schemes may stand in a script for Java.
  expect(await serveWith('zookeeper.', '')).toContain('here it would override enforce.auth.schemes');
  expect(await serveWith('zookeeper.', 'x509, sasl')).toContain('serving as');
  expect(await serveWith('', 'x509')).toContain('serving as');
});

test('a list of schemes that ZooKeeper ignores is refused, because it may replace that of a script', async () => {
  const serveWith = (prefix: string) =>
    serve([...PLAIN, 'enforce.auth.enabled=true', `${prefix}enforce.auth.schemes=digest`], '--port', '0');
  expect(await serveWith('zookeeper.')).toContain('ZooKeeper ignores zookeeper.enforce.auth.schemes');
  expect(await serveWith('')).toContain('serving as');
});

test('--admin-port does not open a port that zoo.cfg wants behind HTTPS without it', async () => {
  const { key, cert } = await (await Authority.found('ours')).issue();
  const lines = [...PLAIN, 'admin.forceHttps=true', `ssl.quorum.keyStore.location=${file('keys.pem', key + cert)}`];
  const ports = ['--port', '0', '--admin-port', '127.0.0.1:0'];
  expect(await serve(lines, ...ports)).toContain('would open the port without admin.forceHttps: set admin.enableServer=true');
  expect(await serve([...lines, 'admin.enableServer=true'], ...ports)).toContain('admin https://127.0.0.1');
  expect(await serve(lines, '--port', '0')).toContain('serving as');
});

test.runIf(IS_POSIX)('a script that cannot be read refuses the start', async () => {
  symlinkSync('java.env', join(root, 'java.env'));
  expect(await serve(PLAIN, '--port', '0')).toContain('java.env may restrict access, but cannot be read');
});

test.runIf(IS_POSIX)('export-tree closes its file to others', async () => {
  await using server = await startServer({ memory: true, client: { port: 0 } });
  const path = file('tree.json', '');
  chmodSync(path, 0o664);
  const stdout = createWriteStream(path, { fd: openSync(path, 'w') });
  const io = { stdin: Readable.from([]), stdout, stderr: new PassThrough(), stop: new AbortController().signal };
  expect(await main(['export-tree', server.clientAddress as string, '/'], io)).toBe(0);
  await finished(stdout.end());
  expect(JSON.parse(readFileSync(path, 'utf8'))).toBeTypeOf('object');
  expect(statSync(path).mode & 0o777).toBe(0o660);
});
