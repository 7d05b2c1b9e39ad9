import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { clientLogin } from '../src/client-login.js';
import { jvmProperties } from '../src/jvm-flags.js';

const folder = mkdtempSync(join(tmpdir(), 'client-login-'));
afterAll(() => rmSync(folder, { recursive: true }));

const [both, serverOnly] = [join(folder, 'both.conf'), join(folder, 'server.conf')];
writeFileSync(both, `Client { a.Krb5LoginModule required useTicketCache=true; }; Other { M required username="\${who}" password=x; };`);
writeFileSync(serverOnly, 'Server { M required user_a=b; };');

const loginBy = (path: string, flags = '') => clientLogin(undefined, jvmProperties(`-Djava.security.auth.login.config=${path}`, flags));

test.each([
  ['', { mechanism: 'GSSAPI', serverPrincipal: 'zookeeper/_HOST' }],
  ['-Dzookeeper.sasl.client.username=zk -Dzookeeper.server.realm=B', { serverPrincipal: 'zk/_HOST@B' }],
  ['-Dzookeeper.server.principal=zk/all@A -Dzookeeper.server.realm=B', { serverPrincipal: 'zk/all@A' }],
  ['-Dzookeeper.sasl.clientconfig=Other -Dwho=bob', { mechanism: 'DIGEST-MD5', username: 'bob' }],
])("heeds the properties of Java's client: %s", (flags, login) => {
  expect(loginBy(both, flags)).toMatchObject(login);
});

test('does not log in if it is switched off, or if the flags name a file for servers', () => {
  expect([loginBy(both, '-Dzookeeper.sasl.client=false'), loginBy(serverOnly)]).toEqual([undefined, undefined]);
});

test('misses the section if the user has named it, or has named the file for this login', () => {
  expect(() => clientLogin(serverOnly, new Map())).toThrow('has no section "Client", only "Server"');
  expect(() => loginBy(both, '-Dzookeeper.sasl.clientconfig=Mine')).toThrow('has no section "Mine"');
});
