/** Peers over UDP, with and without lost, duplicated and reordered datagrams. */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { realClock, realRandom, SeededRandom } from '@quorate/ports';
import type { Transport } from '@quorate/server';
import { transportSuite } from '@quorate/testkit';
import { type ByteChannel, framed, type Sid, type WireViolation } from '@quorate/zab';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { PeerWorld, VOTERS } from '../../../checks/harness/peer-world.ts';
import { unconditional } from '../../../checks/harness/run-suite.ts';
import { live, ServerTrio } from '../../../checks/harness/server-trio.ts';
import { udpPeers } from '../src/index.js';

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function udpPorts(count: number): Promise<readonly number[]> {
  const sockets = await Promise.all(Array.from({ length: count }, () => bound()));
  const ports = sockets.map((socket) => socket.address().port);
  for (const socket of sockets) socket.close();
  return ports;
}

async function bound(): Promise<Socket> {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  await once(socket, 'listening');
  return socket;
}

/**
 * Starts a relay that drops, duplicates and delays `permille` of every thousand datagrams. Returns
 * its port.
 */
async function lossyWay(to: number, permille: number, random: SeededRandom): Promise<number> {
  const near = await bound();
  const far = await bound();
  let isOpen = true;
  closers.push(() => {
    isOpen = false;
    near.close();
    far.close();
  });
  let opener: RemoteInfo | undefined;
  const falls = (): boolean => random.uint32() % 1_000 < permille;
  const pass = (send: () => void): void => {
    if (falls()) return;
    if (falls()) send();
    if (falls()) realClock.setTimer(5, () => isOpen && send());
    else send();
  };
  near.on('message', (bytes, from) => {
    opener = from;
    pass(() => far.send(bytes, to, '127.0.0.1', () => {}));
  });
  far.on('message', (bytes) => pass(() => near.send(bytes, opener?.port ?? 1, '127.0.0.1', () => {})));
  for (const socket of [near, far]) socket.on('error', () => {});
  return near.address().port;
}

/** Caps the backoff. A stream gives up after a number of attempts, so a stall does not break it. */
const quickRetries: typeof realClock = { ...realClock, setTimer: (delayMs, task) => realClock.setTimer(Math.min(delayMs, 40), task) };

async function peers(violations: WireViolation[], permille = 0): Promise<(sid: Sid) => Promise<Transport>> {
  const ports = await udpPorts(VOTERS.length);
  const random = new SeededRandom(5);
  const views = new Map<Sid, Map<Sid, { host: string; port: number }>>();
  for (const sid of VOTERS) {
    const view = new Map<Sid, { host: string; port: number }>();
    for (const [i, peer] of VOTERS.entries()) {
      const port = ports[i] as number;
      view.set(peer, { host: '127.0.0.1', port: peer === sid || permille === 0 ? port : await lossyWay(port, permille, random) });
    }
    views.set(sid, view);
  }
  return async (sid) => {
    const servers = views.get(sid) as Map<Sid, { host: string; port: number }>;
    const clock = realClock;
    const bytes = await udpPeers({ sid, servers, clock: quickRetries, random: realRandom });
    return framed(bytes, { sid, ensembleId: 'test', clock, random: realRandom, onViolation: (violation) => violations.push(violation) });
  };
}

const violations: WireViolation[] = [];

describe('peers keep the contract of Transport', () =>
  transportSuite({ test: unconditional(test), runs: 1, world: async () => PeerWorld.over(await peers(violations)) }));

test('the contract suite caused no protocol violation', () => {
  expect(violations).toEqual([]);
});

test('three servers survive a leader failure with 5 % each of lost, duplicated and delayed datagrams', async () => {
  const found: WireViolation[] = [];
  const trio = await ServerTrio.start(await peers(found, 50));
  closers.push(() => trio.close());
  await live(trio);
  expect(found).toEqual([]);
});

test('a peer that is given by name is looked up once for each stream', async () => {
  const [port1, port2] = (await udpPorts(2)) as [number, number];
  const lookup = vi.spyOn(dns, 'lookup');
  closers.push(syncBuiltinESMExports, () => lookup.mockRestore());
  syncBuiltinESMExports();
  const servers = new Map([1, 2].map((sid) => [sid, { host: 'localhost', port: sid === 1 ? port1 : port2 }]));
  const both = await Promise.all([1, 2].map((sid) => udpPeers({ sid, servers, clock: realClock, random: realRandom })));
  const [one, two] = both as [(typeof both)[0], (typeof both)[0]];
  closers.push(() => both.forEach((peer) => void peer.stop()));
  let received = 0;
  const lengthOfAll = 1_000_000;
  const arrived = new Promise<void>((done) =>
    two.start(() => ({
      onBytes: (bytes) => {
        received += bytes.length;
        if (received === lengthOfAll) done();
      },
      onClose: () => {},
    })),
  );
  lookup.mockClear();
  const channel: ByteChannel = one.open(2, { onBytes: () => {}, onClose: () => {} });
  channel.send(new Uint8Array(lengthOfAll));
  await arrived;
  expect(lookup.mock.calls.filter(([host]) => host === 'localhost')).toHaveLength(1);
});

test('an oversized datagram is dropped', async () => {
  const [port] = (await udpPorts(1)) as [number];
  const peer = await udpPeers({ sid: 1, servers: new Map([[1, { host: '127.0.0.1', port }]]), clock: realClock, random: realRandom });
  const stranger = await bound();
  closers.push(() => {
    peer.stop();
    stranger.close();
  });
  const taken: number[] = [];
  peer.start(() => ({ onBytes: ({ length }) => taken.push(length), onClose: () => {} }));
  for (const length of [1_201, 1_200]) {
    // The datagram opens a stream, using its length as the id.
    const datagram = Buffer.alloc(14 + length);
    datagram.writeUInt32BE(length);
    datagram.writeUInt8(0x80, 8);
    stranger.send(datagram, port, '127.0.0.1');
  }
  await once(stranger, 'message');
  expect(taken).toEqual([1_200]);
});
