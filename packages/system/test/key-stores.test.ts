/** The key stores of zoo.cfg: what is read, which key is chosen, and their renewal. */
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { realClock } from '@quorate/ports';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { readZooCfg } from '../src/index.js';

afterEach(() => vi.restoreAllMocks());

const authority = await Authority.found('ours');
const stored = (name: string): Buffer => readFileSync(join(import.meta.dirname, 'java-key-stores', name));
const subjectOf = (pem: string | undefined): string => new X509Certificate(pem as string).subject;

type Files = Record<string, string | Uint8Array>;

/** Returns the function that gives the keys for the next handshake. The files may change. */
function identityIn(files: Files) {
  const stores = [
    'keyStore.location=keys',
    'keyStore.passwordPath=password',
    'trustStore.location=trust',
    'trustStore.passwordPath=password',
  ];
  const fixed: Files = { 'zoo.cfg': `dataDir=/d\nsecureClientPort=1\nssl.${stores.join('\nssl.')}`, trust: authority.cert, password: '' };
  const { config } = readZooCfg('zoo.cfg', (path) => files[path] ?? fixed[path] ?? '');
  return () => config.secureClient?.tls.current?.() ?? {};
}

// Each has a key for 2020, one only for clients, and one for 2021.
test.each(['years.jks', 'years-and-secret.p12'])('of the keys in %s, the one that is valid at each handshake is chosen', (name) => {
  const now = vi.spyOn(realClock, 'wallNow').mockReturnValue(Date.parse('2020-12-30'));
  const current = identityIn({ keys: stored(name), password: 'password' });
  expect(subjectOf(current().cert)).toBe('CN=2020');
  now.mockReturnValue(Date.parse('2021-01-03'));
  expect(subjectOf(current().cert)).toBe('CN=2021');
});

test('of the keys in a PEM file, a valid one is chosen, with its chain', async () => {
  const middle = await authority.delegate('middle');
  const [old, valid] = [await authority.issue('a', { isExpired: true }), await middle.issue('a')];
  expect(identityIn({ keys: old.key + old.cert + valid.key + valid.cert })().cert).toBe(valid.cert);
});

const { digitalSignature, keyCertSign } = x509.KeyUsageFlags;

test.each([
  ['is only for servers', 'first', new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth])],
  ['is marked as an authority, as by openssl req -x509', 'first', new x509.BasicConstraintsExtension(true)],
  ['may sign handshakes', 'first', new x509.KeyUsagesExtension(digitalSignature | keyCertSign, true)],
  ['may only sign certificates', 'second', new x509.KeyUsagesExtension(keyCertSign, true)],
  ['should only sign certificates', 'second', new x509.KeyUsagesExtension(keyCertSign, false)],
])('if the first of two keys %s, the %s is served', async (_, served, extension) => {
  const first = await authority.issue('a', { commonName: 'first', extensions: [extension] });
  const second = await authority.issue('a', { commonName: 'second' });
  expect(subjectOf(identityIn({ keys: first.key + first.cert + second.key + second.cert })().cert)).toBe(`CN=${served}`);
});

test('the parts of a PEM file need no line ends', async () => {
  const { key, cert } = await authority.issue('a');
  const joined = (...parts: readonly string[]): string => parts.join('').replace(/\n(?=-----|$)/g, '');
  const identity = identityIn({ keys: joined(key, cert), trust: joined(cert, authority.cert) })();
  expect(identity).toEqual({ key: key + cert, cert: key + cert, ca: cert + authority.cert });
  expect(() => createSecureContext(identity)).not.toThrow();
});

test('a signature by RSA-PSS stays valid, and a password may end in a blank', () => {
  const certificate = new X509Certificate(identityIn({ keys: stored('pss.p12'), password: 'ends in a blank \n' })().cert as string);
  expect(certificate.verify(certificate.publicKey)).toBe(true);
});

test('blanks around a password may also be a slip, but a wrong password is refused', () => {
  expect(subjectOf(identityIn({ keys: stored('key.p12'), password: '\ufeffpassword \r\n\r\n' })().cert)).toBe('CN=zk1');
  expect(() => identityIn({ keys: stored('key.p12'), password: 'passwort' })).toThrow('its password is wrong');
});

test.each(['keys', 'password'])('a renewal may bring a new password, with the file "%s" first', (first) => {
  const files: Files = { keys: stored('pss.p12'), password: 'ends in a blank ' };
  const renewal: Files = { keys: stored('key.p12'), trust: stored('trust.p12'), password: 'password' };
  const current = identityIn(files);
  if (first === 'keys') expectWarnings(/the previous one stays in use: keys: its password is wrong/);
  files[first] = renewal[first] as string;
  expect(subjectOf(current().cert)).toBe('CN=pss');
  Object.assign(files, renewal);
  expect([subjectOf(current().cert), subjectOf(current().ca)]).toEqual(['CN=zk1', 'CN=zk1']);
});

/** Like `identityIn`, but the file of the password can be read only once. */
function identityReadOnce(files: Files, passwordPath: string, again: () => never) {
  const cfg = `dataDir=/d\nsecureClientPort=1\nssl.clientAuth=none\nssl.keyStore.location=keys\nssl.keyStore.passwordPath=${passwordPath}`;
  const passwords = ['password'];
  const { config } = readZooCfg('zoo.cfg', (path) => (path === 'zoo.cfg' ? cfg : (files[path] ?? passwords.pop() ?? again())));
  return () => config.secureClient?.tls.current?.() ?? {};
}

test('a store is renewed although the file of its password was removed after the start', () => {
  const files: Files = { keys: stored('years.jks') };
  const current = identityReadOnce(files, 'password', () => {
    throw new Error('ENOENT');
  });
  files.keys = stored('key.p12');
  expect(subjectOf(current().cert)).toBe('CN=zk1');
});

test.each(['', 'next year'])('a store is renewed with its password although the file now says %j', (text) => {
  const files: Files = { keys: stored('years.jks'), password: 'password' };
  const current = identityIn(files);
  Object.assign(files, { keys: stored('key.p12'), password: text });
  expect(subjectOf(current().cert)).toBe('CN=zk1');
});

test('a store can be rolled back without the file of its password', () => {
  const files: Files = { keys: stored('key.p12'), password: 'password' };
  const current = identityIn(files);
  Object.assign(files, { keys: stored('pss.p12'), password: 'ends in a blank ' });
  expect(subjectOf(current().cert)).toBe('CN=pss');
  files.keys = stored('key.p12');
  expect(subjectOf(current().cert)).toBe('CN=zk1');
});

test.runIf(IS_POSIX)('a password from a pipe is read once, because a second read would wait for ever', () => {
  const pipe = join(mkdtempSync(join(tmpdir(), 'quorate-password-')), 'pipe');
  onTestFinished(() => rmSync(join(pipe, '..'), { recursive: true }));
  execFileSync('mkfifo', [pipe]);
  const again = vi.fn<() => never>();
  expect(subjectOf(identityReadOnce({ keys: stored('key.p12') }, pipe, again)().cert)).toBe('CN=zk1');
  expect(again).not.toHaveBeenCalled();
});
