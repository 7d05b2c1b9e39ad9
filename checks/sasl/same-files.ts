/** Starts Apache's server and ours on the same files, and compares who gets in with which ids. */
import assert from 'node:assert/strict';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CLIENT_PORT_NAMES, saslInitiator } from '@quorate/connect/internal';
import type { SaslMechanism } from '@quorate/ports';
import { Authority } from '../harness/certificates.ts';
import { choosePlaces, type Place, type ServerProcess } from '../harness/server-process.ts';
import { tcpWay } from '../harness/way.ts';
import type { Part } from './part.ts';
import { type Caller, describeCaller } from './raw-caller.ts';
import { SCENES, type Scene } from './same-files-scenes.ts';
import { apacheServer, BOBS_PASSWORD, bundleWithKerberos, ourServer, type ServerFiles, writeServerJaas } from './secured-server.ts';

const PRINCIPALS = ['alice', 'hbase/h1', 'rs/h1', 'ops/h1'];

export const sameFiles: Part = async ({ kdc, folder, isFull, scene: play }) => {
  const program = await bundleWithKerberos(folder);
  const jaasFlags = writeServerJaas(kdc);
  const mechanisms = mechanismsOf(kdc.keytab('callers', ...PRINCIPALS));
  const tls = await writeCertificates(folder);
  const scenes = Object.entries(SCENES).filter(([, { isShort = false }]) => isShort || isFull);
  for (const [title, scene] of scenes) {
    const outcomesAt = async (serverOf: (files: ServerFiles) => ServerProcess): Promise<Record<string, string>> => {
      const [place] = (await choosePlaces(1, mkdtempSync(join(folder, 'server-')))) as [Place];
      // A standalone server has no use for its quorum port.
      const securePort = place.quorumPort;
      const way = tcpWay(place.port);
      const callers: [string, Caller][] = [
        ['anonymous', { way }],
        ['addauth', { way, digest: 'dora:secret' }],
        ...Object.entries(mechanisms)
          .filter(([, { name }]) => name !== 'GSSAPI' || scene.section !== 'Passwords')
          .map(([name, mechanism]): [string, Caller] => [name, { way, mechanism }]),
        ...(scene.hasTls ? tls.clients : []).map(([name, identity]): [string, Caller] => [name, { way: tcpWay(securePort, identity) }]),
      ];
      const lines = [...scene.lines, ...(scene.hasTls ? [`secureClientPort=${securePort}`, ...tls.lines] : [])];
      return describeAll(serverOf({ place, lines, flags: flagsOf(scene, jaasFlags) }), callers);
    };
    await play(title, async () => {
      const [apache, ours] = await Promise.all([outcomesAt(apacheServer), outcomesAt((files) => ourServer(program, files))]);
      assert.deepEqual(ours, apache);
      assert.deepEqual(ours, { ...ours, ...scene.expected });
    });
  }
};

async function describeAll(server: ServerProcess, callers: readonly [string, Caller][]): Promise<Record<string, string>> {
  try {
    await server.start();
    const outcomes: Record<string, string> = {};
    for (const [name, caller] of callers) outcomes[name] = await describeCaller(caller);
    return outcomes;
  } finally {
    await server.kill();
  }
}

function flagsOf({ section, properties = [] }: Scene, jaasFlags: readonly string[]): readonly string[] {
  const own = [...properties, ...(section === 'Passwords' ? ['sasl.serverconfig=Passwords'] : [])];
  return [...(section === undefined ? [] : jaasFlags), ...own.map((property) => `-Dzookeeper.${property}`)];
}

function mechanismsOf(keytab: string): Readonly<Record<string, SaslMechanism>> {
  const byPassword = (username: string, password: string) =>
    saslInitiator({ mechanism: 'DIGEST-MD5', username, password }, CLIENT_PORT_NAMES);
  const byKeytab = (principal: string) => saslInitiator({ mechanism: 'GSSAPI', principal, keytab }, CLIENT_PORT_NAMES);
  return {
    bob: byPassword('bob', BOBS_PASSWORD),
    'wrong password': byPassword('bob', 'guess'),
    'unknown user': byPassword('eve', ''),
    'super, old': byPassword('super', 'old'),
    'super, new': byPassword('super', 'new'),
    ...Object.fromEntries(PRINCIPALS.map((principal) => [principal, byKeytab(principal)])),
  };
}

/** Returns the lines of zoo.cfg for a TLS port, and the identities of two clients. */
async function writeCertificates(folder: string) {
  const authority = await Authority.found('clients');
  const server = await authority.issue('127.0.0.1');
  const [keyStore, trustStore] = [join(folder, 'server.pem'), join(folder, 'ca.pem')];
  writeFileSync(keyStore, server.key + server.cert);
  writeFileSync(trustStore, authority.cert);
  const client = async (commonName: string) =>
    [`CN=${commonName}`, { ...(await authority.issue('127.0.0.1', { commonName })), ca: authority.cert }] as const;
  return {
    clients: [await client('root'), await client('carl')],
    lines: [
      'secureClientPortAddress=127.0.0.1',
      'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
      'authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider',
      `ssl.keyStore.location=${keyStore}`,
      `ssl.trustStore.location=${trustStore}`,
    ],
  };
}
