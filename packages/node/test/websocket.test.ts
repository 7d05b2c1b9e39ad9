/** WebSocket: peers under `framed`, our client as in a browser, and rejected connections. */
import { once } from 'node:events';
import { connect as connectSocket } from 'node:net';
import { MessageChannel } from 'node:worker_threads';
import { Client, type WebSocketConstructor, websocketConnector } from '@quorate/client';
import { borrowLibraries, lendLibraries } from '@quorate/embedded/internal';
import { realClock, realRandom } from '@quorate/ports';
import type { Transport } from '@quorate/server';
import { listenWebSocketWith } from '@quorate/system/internal';
import { transportSuite } from '@quorate/testkit';
import { framed, type Sid, type WireViolation } from '@quorate/zab';
import { Ensemble } from 'quorate';
import { afterEach, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { Authority } from '../../../checks/harness/certificates.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { PeerWorld, until, VOTERS } from '../../../checks/harness/peer-world.ts';
import { unconditional } from '../../../checks/harness/run-suite.ts';
import { live, ServerTrio } from '../../../checks/harness/server-trio.ts';
import { type Listener, listenWebSocket, type PeerTls, startServer, type WebsocketListenOptions, websocketPeers } from '../src/index.js';

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

const violations: WireViolation[] = [];

/** Returns a factory for the transports of servers 1 to 3. */
async function peers(tls?: ReadonlyMap<Sid, PeerTls>): Promise<(sid: Sid) => Promise<Transport>> {
  const ports = await freePorts(VOTERS.length);
  const scheme = tls === undefined ? 'ws' : 'wss';
  const servers = new Map(VOTERS.map((sid, i) => [sid, `${scheme}://127.0.0.1:${ports[i]}/`]));
  return async (sid) =>
    framed(await websocketPeers({ sid, servers, tls: tls?.get(sid) }), {
      ...{ sid, ensembleId: 'test', clock: realClock, random: realRandom },
      onViolation: (violation) => violations.push(violation),
    });
}

describe('peers keep the contract of Transport', () => {
  describe('without TLS', () => transportSuite({ test: unconditional(test), runs: 1, world: async () => PeerWorld.over(await peers()) }));

  describe('under TLS', () =>
    transportSuite({
      runs: 1,
      // On a busy computer, the handshakes of many channels take longer than the default.
      timeoutMs: 20_000,
      test: unconditional(test),
      world: async () => {
        const authority = await Authority.found('the ensemble');
        const tls = new Map<Sid, PeerTls>();
        for (const sid of VOTERS) tls.set(sid, await authority.issue('127.0.0.1'));
        return PeerWorld.over(await peers(tls));
      },
    }));

  test('the contract suite caused no protocol violation', () => {
    expect(violations).toEqual([]);
  });
});

test('three servers elect, write, lose their leader and go on', async () => {
  const trio = await ServerTrio.start(await peers());
  closers.push(() => trio.close());
  await live(trio);
});

test('a peer signed by another authority is rejected', async () => {
  const [authority, other] = [await Authority.found('the ensemble'), await Authority.found('another')];
  const make = await peers(new Map([[1, await other.issue('127.0.0.1')] as const, [2, await authority.issue('127.0.0.1')] as const]));
  const [one, two] = [await make(1), await make(2)];
  closers.push(
    () => one.stop(),
    () => two.stop(),
  );
  const heard: string[] = [];
  const handler = { onMessage: () => heard.push('message'), onClose: () => heard.push('closed') };
  for (const transport of [one, two]) transport.start({ onNotification: () => heard.push('round'), onChannel: () => handler });
  one.open(2, handler).send({ type: 'SYNC', tag: 1 });
  two.open(1, handler).send({ type: 'SYNC', tag: 1 });
  await until(() => heard.length >= 2);
  expect(heard).toEqual(['closed', 'closed']);
});

test('peers reject an exposed port without TLS, and a wrong or missing URL', async () => {
  await expect(websocketPeers({ sid: 1, servers: new Map([[1, 'ws://10.0.0.1:1/']]) })).rejects.toThrow('insecurePeers');
  await expect(websocketPeers({ sid: 1, servers: new Map([[1, 'wss://127.0.0.1:1/']]) })).rejects.toThrow('ws://');
  await expect(websocketPeers({ sid: 1, servers: new Map() })).rejects.toThrow('name it in servers');
});

/** Listens like a server whose thread cannot load `ws`. */
const listenWithLender: typeof listenWebSocket = (acceptor, options) => {
  const { port1, port2 } = new MessageChannel();
  closers.push(() => port1.close());
  lendLibraries(port2);
  return listenWebSocketWith(borrowLibraries(port1), acceptor, options);
};

async function servedBy(listen: typeof listenWebSocket, options: Partial<WebsocketListenOptions> = {}): Promise<Listener> {
  const ensemble = await Ensemble.start({ servers: 1 });
  const listener = await listen(ensemble, { port: 0, ...options });
  closers.push(async () => {
    await listener.close();
    await ensemble.close();
  });
  return listener;
}

/** Returns a WebSocket class that sends an origin, as a browser does. */
function withOrigin(origin: string): WebSocketConstructor {
  return class extends WebSocket {
    constructor(url: string) {
      super(url, { origin });
    }
  };
}

async function client(listener: Listener, constructor: WebSocketConstructor = WebSocket): Promise<Client> {
  const connector = websocketConnector([`ws://${listener.address}/`], { WebSocket: constructor });
  const made = await Client.connect({ connector });
  closers.push(() => made.close());
  return made;
}

/** Returns the HTTP status with which an origin is rejected. */
function refusal(listener: Listener, origin: string): Promise<number | undefined> {
  const webSocket = new WebSocket(`ws://${listener.address}/`, { origin });
  webSocket.on('error', () => {});
  return new Promise((resolve) => webSocket.once('unexpected-response', (_, { statusCode }) => resolve(statusCode)));
}

/** Calls `say` when the socket opens, and returns its close code. */
function endOf(webSocket: WebSocket, say: (webSocket: WebSocket) => void = () => {}): Promise<number> {
  webSocket.on('error', () => {});
  webSocket.once('open', () => say(webSocket));
  return new Promise((resolve) => webSocket.once('close', resolve));
}

test('startServer opens a WebSocket port and releases it', async () => {
  const server = await startServer({ memory: true, client: false, webSocket: { port: 0 } });
  closers.push(() => server.close());
  await server.ready();
  const url = `ws://${server.webSocketAddress}/`;
  const connector = websocketConnector([url], { WebSocket });
  const one = await Client.connect({ connector });
  await one.create('/a', '');
  await server.close();
  await one.close({ signal: AbortSignal.timeout(10) }).catch(() => {});
  await endOf(new WebSocket(url));
});

describe.each([
  ['its own ws', listenWebSocket],
  ['the ws of another thread', listenWithLender],
])('with %s', (_, listen) => {
  const served = (options?: Partial<WebsocketListenOptions>): Promise<Listener> => servedBy(listen, options);

  describe('a client', () => {
    test('reads, writes and watches', async () => {
      const listener = await served();
      const [one, two] = [await client(listener), await client(listener)];
      await one.create('/a', new Uint8Array(900_000).fill(7));
      expect(Buffer.compare((await two.getData('/a')).data, new Uint8Array(900_000).fill(7))).toBe(0);
      const changed = new Promise((resolve) => void two.getData('/a', { watch: resolve }));
      await two.sync('/');
      await one.setData('/a', 'x');
      expect(await changed).toMatchObject({ type: 'NODE_DATA_CHANGED', path: '/a' });
      expect((await one.whoAmI()).map(({ scheme, id }) => `${scheme}:${id}`)).toEqual(['ip:127.0.0.1']);
    });

    test('in a page is accepted only if its origin is listed', async () => {
      const [closed, open, all] = [await served(), await served({ origins: ['https://app.example'] }), await served({ origins: ['*'] })];
      const page = withOrigin('https://app.example');
      await (await client(open, page)).create('/page', '');
      await (await client(all, page)).create('/page', '');
      expect(await refusal(closed, 'https://app.example')).toBe(403);
      expect(await refusal(open, 'https://app.example.evil.example')).toBe(403);
      expect(await refusal(open, 'http://app.example')).toBe(403);
    });

    test('throws for an invalid URL, and on a platform without WebSocket', () => {
      expect(() => websocketConnector(['http://a'], { WebSocket })).toThrow('wss://');
      expect(() => websocketConnector([], { WebSocket })).toThrow(TypeError);
      if (typeof globalThis.WebSocket === 'undefined') expect(() => websocketConnector(['ws://a'])).toThrow('the package ws');
    });
  });

  describe('a listener rejects', () => {
    test('text, oversized messages and invalid frames', async () => {
      const { address } = await served();
      const url = `ws://${address}/`;
      await endOf(new WebSocket(url), (socket) => socket.send('text'));
      expect(await endOf(new WebSocket(url), (socket) => socket.send(new Uint8Array(1024 * 1024 + 5)))).toBe(1009);
      await endOf(new WebSocket(url), (socket) => socket.send(new Uint8Array(64).fill(0xff)));
    });

    test('clients that do not complete the HTTP or ZooKeeper handshake', async () => {
      const listener = await served({ handshakeTimeoutMs: 200 });
      await endOf(new WebSocket(`ws://${listener.address}/`));
      const silent = connectSocket(listener.port, listener.host);
      silent.on('error', () => {});
      await once(silent.resume(), 'close');
      await until(() => listener.connectionCount === 0);
    });

    test('an invalid opening handshake, with the reason', async () => {
      const listener = await served();
      const socket = connectSocket(listener.port, listener.host);
      socket.write('GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n');
      expect((await socket.toArray()).join('')).toMatch(/^HTTP\/1.1 400 .*Sec-WebSocket-Key/s);
      await until(() => listener.connectionCount === 0);
    });

    test('plain HTTP requests, and connections beyond its limit', async () => {
      const listener = await served({ connectionsMax: 1 });
      expect((await fetch(`http://${listener.address}/`)).status).toBe(426);
      await until(() => listener.connectionCount === 0);
      await client(listener);
      await endOf(new WebSocket(`ws://${listener.address}/`));
    });

    test('invalid options', async () => {
      await expect(served({ origins: ['app.example'] })).rejects.toThrow('origins');
      await expect(served({ port: 70_000 })).rejects.toThrow('port');
    });
  });

  test('unfinished messages count toward linksBytesMax, and finished ones do not', async () => {
    const listener = await served({ linksBytesMax: 250_000, handshakeTimeoutMs: 600_000 });
    const busy = await client(listener);
    for (let i = 0; i < 10; i++) await busy.create(`/n${i}`, new Uint8Array(100_000));
    const stalled = Array.from({ length: 6 }, () => new WebSocket(`ws://${listener.address}/`));
    for (const webSocket of stalled) void endOf(webSocket, () => webSocket.send(new Uint8Array(100_000), { fin: false }));
    await until(() => stalled.filter(({ readyState }) => readyState === WebSocket.CLOSED).length >= 4);
    expect(stalled.filter(({ readyState }) => readyState === WebSocket.OPEN).length).toBeGreaterThan(0);
  });

  test('the last of many pings is answered', async () => {
    const webSocket = new WebSocket(`ws://${(await served()).address}/`);
    const pongs: string[] = [];
    webSocket.on('pong', (data) => pongs.push(String(data)));
    void endOf(webSocket, () => Array.from({ length: 50 }, (_, i) => webSocket.ping(String(i))));
    await until(() => pongs.includes('49'));
    expect(pongs[0]).toBe('0');
  });
});
