/** The contract of `Transport` over real sockets, and the rejection of untrusted peers. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { tlsFiles } from '@quorate/connect';
import { realClock, realRandom } from '@quorate/ports';
import { transportSuite } from '@quorate/testkit';
import type { Sid } from '@quorate/zab';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { CONFIG, PeerWorld, until, VOTERS } from '../../../checks/harness/peer-world.ts';
import { unconditional } from '../../../checks/harness/run-suite.ts';
import { type PeerTls, peerTransport } from '../src/index.js';

describe('over TCP', () => transportSuite({ test: unconditional(test), runs: 1, world: () => PeerWorld.make() }));

test('messages around the size of the shared read buffer arrive intact, and later reads leave them so', async () => {
  const readBytes = 256 * 1024;
  // One of these fills the buffer exactly, together with its header.
  const around = Array.from({ length: 40 }, (_, index) => readBytes + 1 - index);
  const sent = [100, 20_000, ...around, 3 * readBytes, 100].map((length) => randomBytes(length));
  const received: Uint8Array[] = [];
  const world = await PeerWorld.make();
  onTestFinished(() => world.close());
  const [learner, leader] = [await world.transport(1), await world.transport(2)];
  for (const transport of [learner, leader])
    transport.start({
      onNotification() {},
      onChannel: (_from, channel) => ({
        onMessage({ type }) {
          const next = sent[received.length];
          if (type === 'FOLLOWERINFO') channel.send({ type: 'LEADERINFO', epoch: 1, ensembleId: '' });
          else if (next !== undefined) channel.send({ type: 'REVALIDATE', payload: new Uint8Array(next) });
        },
        onClose() {},
      }),
    });
  const channel = learner.open(2, {
    onMessage(message) {
      if (message.type === 'REVALIDATE') received.push(message.payload);
      channel.send({ type: 'REVALIDATE', payload: new Uint8Array(1) });
    },
    onClose() {},
  });
  channel.send({ type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '' });
  await expect.poll(() => received.length, { timeout: 20_000 }).toBe(sent.length);
  expect(received.map((bytes, index) => sent[index]?.equals(bytes))).toEqual(sent.map(() => true));
});

let authority: Authority;
const certificates = new Map<Sid, PeerTls>();

beforeAll(async () => {
  authority = await Authority.found('the ensemble');
  for (const sid of VOTERS) certificates.set(sid, await authority.issue('127.0.0.1'));
});

// On a busy computer, the handshakes of many channels take longer than the default timeout.
describe('over TLS', () =>
  transportSuite({ test: unconditional(test), runs: 1, timeoutMs: 20_000, world: () => PeerWorld.make(certificates) }));

/** Starts the transports of servers 1 and 2, and records what they receive. */
async function meeting(tls: ReadonlyMap<Sid, PeerTls>) {
  const world = await PeerWorld.make(tls);
  const heard: string[] = [];
  const handler = (name: string) => ({ onMessage: () => heard.push(`${name} hears`), onClose: () => heard.push(`${name} is closed`) });
  const [first, second] = [await world.transport(1), await world.transport(2)];
  for (const [name, transport] of [
    ['one', first],
    ['two', second],
  ] as const)
    transport.start({ onNotification: () => heard.push(`${name} is notified`), onChannel: () => handler(name) });
  return { world, heard, first, second, handler };
}

describe('under TLS', () => {
  test('a server signed by another authority reaches no state machine (CVE-2018-8012)', async () => {
    const stranger = await (await Authority.found('another')).issue('127.0.0.1');
    const { world, heard, first, second, handler } = await meeting(new Map(certificates).set(1, stranger));
    first.open(2, handler('channel')).send({ type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '' });
    await until(() => heard.length > 0);
    second.open(1, handler('other')).send({ type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '' });
    await until(() => heard.length > 1);
    await world.settle();
    expect(heard).toEqual(['channel is closed', 'other is closed']);
    world.close();
  });

  test.each([
    ['is for another host (CVE-2026-59969)', 'other.example'],
    ['is for the name that its address would be looked up as (CVE-2026-24281)', 'localhost'],
    ['names no host at all (CVE-2023-44981)', undefined],
  ])('a server is rejected if its certificate %s', async (_, host) => {
    const elsewhere = await authority.issue(host);
    const { world, heard, first, handler } = await meeting(new Map(certificates).set(1, elsewhere));
    first.open(2, handler('channel')).send({ type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '' });
    await until(() => heard.length > 0);
    await world.settle();
    expect(heard).toEqual(['channel is closed']);
    expect(world.violations).toMatchObject([{ rule: 'WRONG_SERVER', peer: 1, purpose: 'LEARNER' }]);
    world.close();
  });

  test('a certificate is read again when its files change', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-peer-'));
    const files = { key: join(folder, 'key'), cert: join(folder, 'cert'), ca: join(folder, 'ca') };
    const write = (tls: PeerTls): void => {
      for (const name of ['key', 'cert', 'ca'] as const) writeFileSync(files[name], tls[name]);
    };
    write(await (await Authority.found('another')).issue('127.0.0.1'));
    const { world, heard, first, second, handler } = await meeting(new Map([...certificates, [1, tlsFiles(files)]]));
    first.open(2, handler('channel')).send({ type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '' });
    await until(() => heard.length > 0);
    write(certificates.get(1) as PeerTls);
    first.open(2, handler('channel')).send({ type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '' });
    second.open(1, handler('other')).send({ type: 'FOLLOWERINFO', acceptedEpoch: 1, ensembleId: '' });
    await until(() => heard.length > 2);
    expect(heard.sort()).toEqual(['channel is closed', 'one hears', 'two hears']);
    world.close();
    rmSync(folder, { recursive: true });
  });

  test('a server without a certificate or without TLS is rejected (CVE-2018-8012)', async () => {
    const { world, heard } = await meeting(certificates);
    const { quorumPort, host } = world.servers.get(2) as { quorumPort: number; host: string };
    const { ca } = certificates.get(1) as PeerTls;
    for (const socket of [connectTls({ host, port: quorumPort, ca: Buffer.from(ca) }), connect({ host, port: quorumPort })]) {
      socket.on('error', () => {});
      socket.write(new Uint8Array(100));
      await new Promise((resolve) => socket.once('close', resolve));
    }
    expect(heard).toEqual([]);
    world.close();
  });
});

test('a non-loopback port without TLS requires insecurePeers (CVE-2018-8012)', async () => {
  const servers = new Map([[1, { host: '0.0.0.0', quorumPort: 1, electionPort: 2 }]]);
  const options = { sid: 1, config: { ...CONFIG, voters: [1] }, servers, clock: realClock, random: realRandom };
  await expect(peerTransport(options)).rejects.toThrow(TypeError);
  await expect(peerTransport(options)).rejects.toThrow('insecurePeers');
});

describe('a port', () => {
  test('that is in use fails with PORT_IN_USE, and is free again after stop', async () => {
    const world = await PeerWorld.make();
    await world.transport(1);
    await expect(world.transport(1)).rejects.toMatchObject({ code: 'PORT_IN_USE' });
    world.close();
    await until(() => true);
    const again = await world.transport(1);
    again.stop();
  });

  test('closes a connection that sends invalid bytes', async () => {
    const world = await PeerWorld.make();
    const transport = await world.transport(2);
    const heard: string[] = [];
    transport.start({
      onNotification: () => heard.push('notification'),
      onChannel: () => ({ onMessage: () => heard.push('message'), onClose: () => {} }),
    });
    const { quorumPort, electionPort, host } = world.servers.get(2) as { quorumPort: number; electionPort: number; host: string };
    for (const port of [quorumPort, electionPort]) {
      const socket = connect({ host, port });
      socket.on('error', () => {});
      socket.resume();
      for (let byte = 0; byte < 32; byte++) socket.write(Uint8Array.of(byte * 7 + 1));
      await once(socket, 'close');
    }
    expect(heard).toEqual([]);
    expect(world.violations.map(({ purpose }) => purpose)).toEqual(['LEARNER', 'ELECTION']);
    world.close();
  });
});
