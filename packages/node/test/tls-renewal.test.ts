/** Keys, certificates and authorities are replaced in every order, and are broken on the way. */
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { tlsOptionsOf } from '@quorate/connect/internal';
import type { JoinOptions } from '@quorate/embedded/internal';
import { realClock, realRandom } from '@quorate/ports';
import { bindPeerStreams, memberSockets } from '@quorate/system/internal';
import { Ensemble } from 'quorate';
import { afterEach, beforeAll, beforeEach, expect, type MockInstance, onTestFinished, test, vi } from 'vitest';
import { CLIENT_GREETING, CONNECT_REQUEST, isAdmitted } from '../../../checks/harness/admission.ts';
import { Authority, type Issued } from '../../../checks/harness/certificates.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { addresses } from '../../../checks/harness/peer-world.ts';
import { stride } from '../../../checks/harness/runs.ts';
import { IS_LINUX } from '../../../checks/harness/system.ts';
import { connect, listen, type PeerTls, tcpConnector, tlsFiles } from '../src/index.js';

type Name = keyof Issued;
type Generation = 0 | 1;

/** Two generations of an identity, each with an authority of its own, and a stranger. */
let generations: readonly [Issued, Issued];
let stranger: Issued;
let warnings: MockInstance;

beforeAll(async () => {
  const issue = async (name: string): Promise<Issued> => (await Authority.found(name)).issue('127.0.0.1');
  generations = [await issue('old'), await issue('new')];
  stranger = await issue('stranger');
});

beforeEach(() => {
  warnings = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
});

afterEach(() => vi.restoreAllMocks());

/** Three files, and a model of the generations that must be in force. */
class Files {
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-renewal-'));
  readonly paths = { key: join(this.#folder, 'key'), cert: join(this.#folder, 'cert'), ca: join(this.#folder, 'ca') };
  /** The generation in each file; undefined while it is broken. */
  readonly #held: Record<Name, Generation | undefined> = { key: 0, cert: 0, ca: 0 };
  pair: Generation = 0;
  ca: Generation = 0;

  constructor() {
    onTestFinished(() => rmSync(this.#folder, { recursive: true }));
    for (const name of ['key', 'cert', 'ca'] as const) this.write(name, 0);
  }

  write(name: Name, generation: Generation): void {
    writeFileSync(this.paths[name], generations[generation][name]);
    this.#held[name] = generation;
    if (name === 'ca') this.ca = generation;
    else if (this.#held.key === this.#held.cert) this.pair = generation;
  }

  /** @param text undefined to remove the file. Its last content then still counts. */
  damage(name: Name, text: string | undefined): void {
    if (text === undefined) return rmSync(this.paths[name]);
    writeFileSync(this.paths[name], text);
    this.#held[name] = undefined;
  }
}

/** Resolves with true if data flows between the end under test and one with this identity. */
type Meet = (other: Issued) => Promise<boolean>;

function calling(port: number): Meet {
  return (other) => isAdmitted(port, CLIENT_GREETING, other);
}

/** Returns a `Meet` for an end that dials. `dial` makes it connect to the port and write. */
async function answering(port: number, dial: () => void): Promise<Meet> {
  const server = createServer({ requestCert: true });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (other) =>
    new Promise((resolve) => {
      server.setSecureContext(other);
      server.removeAllListeners('secureConnection').removeAllListeners('tlsClientError');
      server.on('tlsClientError', () => resolve(false));
      server.on('secureConnection', (socket) => {
        socket.on('error', () => {}).on('close', () => resolve(socket.bytesRead > 0));
        socket.on('data', () => socket.destroy());
      });
      dial();
    });
}

async function peerStreams(tls: PeerTls) {
  const servers = await addresses();
  const streams = await bindPeerStreams({ sid: 1, servers, tls, clock: realClock, random: realRandom });
  onTestFinished(() => streams.stop());
  streams.start((stream) => ({ onBytes: () => stream.send(Uint8Array.of(0)), onClose() {} }));
  return { streams, portOf: (sid: number) => servers.get(sid)?.electionPort as number };
}

const ENDS: Readonly<Record<string, (tls: PeerTls) => Promise<Meet>>> = {
  async 'a client'(tls) {
    const [port = 0] = await freePorts(1);
    const connector = tcpConnector(`127.0.0.1:${port}`, { tls });
    return answering(port, () => {
      const connection = connector.connect(0, { onOpen: () => connection.send(CONNECT_REQUEST), onMessage() {}, onClose() {} });
    });
  },
  async 'a client port'(tls) {
    const ensemble = await Ensemble.start({ servers: 1 });
    const listener = await listen(ensemble, { port: 0, tls });
    onTestFinished(() => listener.close().then(() => ensemble.close()));
    return calling(listener.port);
  },
  'a peer port': async (tls) => calling((await peerStreams(tls)).portOf(1)),
  async 'a peer that dials'(tls) {
    const { streams, portOf } = await peerStreams(tls);
    return answering(portOf(2), () => streams.open(2, 'ELECTION', { onBytes() {}, onClose() {} }).send(Uint8Array.of(0)));
  },
  async 'an instance that dials'(tls) {
    const [port = 0] = await freePorts(1);
    const sockets = memberSockets({ tls } as JoinOptions);
    return answering(port, () => {
      const socket = sockets.connect({ host: '127.0.0.1', port }, () => socket.write('?')).on('error', () => {});
      socket.resume();
    });
  },
};

const ORDERS = ['key cert ca', 'key ca cert', 'cert key ca', 'cert ca key', 'ca key cert', 'ca cert key'].map(
  (order) => order.split(' ') as Name[],
);

/** The states of a file before it is whole: missing, empty, half written, and an error page. */
const DAMAGES: readonly ((whole: string) => string | undefined)[] = [
  () => undefined,
  () => '',
  (whole) => whole.slice(0, whole.length / 2),
  () => '<h1>Bad Gateway</h1>',
];

const RENEWALS = [undefined, ...DAMAGES].flatMap((damage) => ORDERS.map((order) => ({ order, damage })));

/** Replaces the three files by the other generation, and calls `check` after every write. */
async function renew(files: Files, { order, damage }: (typeof RENEWALS)[number], check: (step: string) => unknown): Promise<void> {
  const next = files.pair === 0 ? 1 : 0;
  for (const name of damage === undefined ? [] : order) {
    files.damage(name, damage?.(generations[next][name]));
    await check(`${order}: ${name} is ${damage}`);
  }
  for (const name of order) {
    files.write(name, next);
    await check(`${order}: ${name} is whole after ${damage}`);
  }
}

test('the last whole files are in force at every step of every renewal', async () => {
  const files = new Files();
  const current = tlsOptionsOf(tlsFiles(files.paths));
  for (const renewal of RENEWALS)
    await renew(files, renewal, (step) => {
      const { key, cert } = generations[files.pair];
      const inForce = [current().key, current().cert, current().ca].map((pem) => String(pem).trim());
      expect(inForce, step).toEqual([key.trim(), cert.trim(), generations[files.ca].ca.trim()]);
    });
});

test.each(Object.entries(ENDS))('%s shakes hands with the files that are in force', async (_, open) => {
  const files = new Files();
  const meet = await open(tlsFiles(files.paths));
  // Handshakes are slow. Every fifth renewal still has each order and each damage.
  for (const renewal of RENEWALS.filter((_, index) => index % stride(1) === 0)) {
    const former = generations[files.pair];
    await renew(files, renewal, async (step) => {
      // The other end is signed by the authority in force, and trusts only the pair in force.
      const { ca } = generations[files.pair];
      const found = [await meet({ ...generations[files.ca], ca }), await meet({ ...stranger, ca })];
      expect(found, step).toEqual([true, false]);
    });
    expect(await meet({ ...former, ca: generations[files.pair].ca })).toBe(false);
  }
  expect(warnings).toHaveBeenCalledWith(expect.stringContaining('the previous one stays in use'));
});

test.each(['key', 'cert', 'ca'] as const)('no beginning of a new %s is used, and each gives one warning', (name) => {
  let identity = generations[0];
  const current = tlsOptionsOf({ current: () => identity });
  const first = current();
  const whole = generations[1][name].trim();
  for (let length = 0; length < whole.length; length++) {
    identity = { ...generations[name === 'ca' ? 0 : 1], ca: generations[0].ca, [name]: whole.slice(0, length) };
    expect(current()).toBe(first);
    expect(current()).toBe(first);
  }
  expect(warnings).toHaveBeenCalledTimes(whole.length);
});

const ED25519_KEY = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });

test.each<[string, () => object]>([
  ['throws', () => JSON.parse('')],
  ['drops the authorities', () => ({ ca: undefined })],
  ['drops the pair', () => ({ key: '', cert: '' })],
  ['has half of a second authority', () => ({ ca: generations[1].ca + stranger.ca.slice(0, 99) })],
  ['has a key of another type', () => ({ key: ED25519_KEY })],
])('a source of certificates that %s changes nothing', (_, broken) => {
  let source = (): object => ({});
  const current = tlsOptionsOf({ ...generations[0], current: () => source() });
  const first = current();
  source = broken;
  expect([current(), current()]).toEqual([first, first]);
  expect(warnings).toHaveBeenCalledOnce();
});

test('a client that is made in the middle of a renewal gets the last whole files', () => {
  const files = new Files();
  const tls = tlsFiles(files.paths);
  files.write('ca', 1);
  tls.current?.();
  files.damage('ca', '');
  files.write('key', 1);
  expect(tlsOptionsOf(tls)()).toMatchObject({ key: generations[0].key, ca: generations[1].ca.trim() });
});

test('an empty ca is refused at the start, and never means the authorities of the platform', async () => {
  const tls = { ...generations[0], ca: '' };
  await expect(connect('127.0.0.1:1', { tls })).rejects.toThrow('ca holds no certificate');
  await expect(peerStreams(tls)).rejects.toThrow('ca holds no certificate');
  expect(() => memberSockets({ tls } as JoinOptions)).toThrow('ca holds no certificate');
});

test.runIf(IS_LINUX)('a path may lead upwards from behind a link', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-renewal-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(`${folder}/releases/1`, { recursive: true });
  symlinkSync('releases/1', `${folder}/current`);
  writeFileSync(`${folder}/ca.pem`, stranger.ca);
  expect(tlsFiles({ ca: `${folder}/current/../../ca.pem` }).ca).toBe(String(stranger.ca));
});
