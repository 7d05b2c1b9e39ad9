/** Peers and clients over a medium of the user's. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { realClock, realRandom, SeededRandom, VirtualClock } from '@quorate/ports';
import { type ClientMessage, encodeClientMessage, NO_ZXID, OpCode, Permission } from '@quorate/protocol';
import type { ClientLink } from '@quorate/server';
import { connectionSuite, transportSuite } from '@quorate/testkit';
import { checkTransport } from '@quorate/testkit/fast-check';
import { ClientStream, framed, type Medium, MemoryByteNetwork, multiplexed, type Sid } from '@quorate/zab/internal';
import { Client, Ensemble, framedConnector } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { DirectMedium } from '../../../checks/harness/direct-medium.ts';
import { type Acceptor, type FramedListenOptions, listenFramed } from '../src/index.js';

const REAL = { clock: realClock, random: realRandom };
const PATIENCE = { timeout: 20_000 };

transportSuite({
  describe,
  test,
  runs: 1,
  world() {
    const [clock, random, medium] = [new VirtualClock(), new SeededRandom(1), new DirectMedium()];
    const deliver = (copies: number) => () => void Object.assign(medium, { copiesOf: () => copies });
    const slow: Medium = { ...medium, listen: (...call) => new Promise((done) => clock.setTimer(30, () => done(medium.listen(...call)))) };
    const transport = (sid: Sid) =>
      framed(multiplexed(sid === 1 ? medium : slow, { name: 'peers', sid, clock, random }), { sid, clock, random });
    return { clock, transport, reconfigures: true, breakMedium: deliver(0), mendMedium: deliver(1) };
  },
});

connectionSuite({
  describe,
  test,
  runs: 1,
  timeoutMs: 20_000,
  async world() {
    const [ensemble, network] = [await Ensemble.start({ servers: 1 }), new MemoryByteNetwork({ clock: realClock })];
    const { close } = listenFramed(ensemble, network.transport(1));
    return { connector: framedConnector(network.transport(9), { servers: [1] }), stop: close, close: () => ensemble.close().then(close) };
  },
});

test("the kit's failure shows the error of the medium's send", async () => {
  function world() {
    const [clock, random, medium] = [new VirtualClock(), new SeededRandom(1), new DirectMedium()];
    medium.copiesOf = ({ length }) => (length < 1_000 ? 1 : JSON.parse('too long'));
    return { clock, transport: (sid: Sid) => framed(multiplexed(medium, { name: 'n', sid, clock, random }), { sid, clock, random }) };
  }
  await expect(checkTransport({ world, seed: 1, steps: [{ type: 'send', from: 1, to: 2, bytes: 2_000 }] })).rejects.toThrow(
    /send failed.*too long/,
  );
});

async function served(options: FramedListenOptions = {}, acceptorOf = (ensemble: Ensemble): Acceptor => ensemble) {
  const [ensemble, medium] = [await Ensemble.start({ servers: 1 }), new DirectMedium()];
  const logged: string[] = [];
  const log = (fields: object, message: string): void => void logged.push(`${message} ${JSON.stringify(fields)}`);
  const logger = { info: log, warn: log, error: log };
  const listener = listenFramed(acceptorOf(ensemble), multiplexed(medium, { name: 'n', sid: 1, ...REAL }), { logger, ...options });
  const bytes = multiplexed(medium, { name: 'n', ...REAL });
  const connector = framedConnector(bytes, { servers: [1] });
  onTestFinished(async () => {
    bytes.stop();
    listener.close();
    await ensemble.close();
  });
  return { ensemble, medium, logged, bytes, connector };
}

/** Opens a session without a client. */
function rawSession({ bytes }: Awaited<ReturnType<typeof served>>, timeOut: number): ClientStream {
  const stream = ClientStream.open(bytes, 1, { onBytes() {}, onClose() {} }, { ...REAL, answerTimeoutMs: 20_000 });
  const session = { lastZxidSeen: NO_ZXID, timeOut, sessionId: 0n, passwd: new Uint8Array(16), readOnly: false };
  stream.send(encodeClientMessage({ kind: 'connect', protocolVersion: 0, ...session }));
  return stream;
}

test('a changed byte never reaches the tree: the connection closes, and the session goes on', async () => {
  const { medium, logged, connector } = await served();
  await using client = await Client.connect({ connector });
  await client.create('/a', 'old');
  medium.copiesOf = (packet) => {
    if (packet.length > 1_000) packet[500] = 0;
    return 1;
  };
  await expect(client.setData('/a', 'x'.repeat(1_000))).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
  expect(String((await client.getData('/a')).data)).toBe('old');
  expect(logged).toEqual([expect.stringContaining('does not match its checksum')]);
});

test('a server that pauses holds its client back, and later gets every request', async () => {
  const [links, received] = [[] as ClientLink[], [] as ClientMessage[]];
  const accept: Acceptor['accept'] = (link) => {
    links.push(link);
    link.pause?.();
    return { receive: (message) => received.push(message), heard() {}, closed() {} };
  };
  const stream = rawSession(await served({}, () => ({ accept })), 30_000);
  const request = { type: OpCode.setData, path: '/a', data: new Uint8Array(100_000), version: -1 };
  for (let xid = 1; xid <= 50; xid++) stream.send(encodeClientMessage({ kind: 'request', xid, request }));
  stream.close();
  for (let turns = 0; turns < 200; turns++) await nextTurn();
  expect(stream.sentBytes).toBeLessThan(512 * 1024);
  links[0]?.resume?.();
  await vi.waitFor(() => expect(received).toHaveLength(51), PATIENCE);
});

test('a client that does not read is disconnected', async () => {
  const world = await served({ outboxBytesMax: 1_200_000 });
  await using other = await world.ensemble.connect();
  await other.create('/a', new Uint8Array(900_000));
  const stream = rawSession(world, 600_000);
  stream.pause();
  for (const xid of [1, 2])
    stream.send(encodeClientMessage({ kind: 'request', xid, request: { type: OpCode.getData, path: '/a', watch: false } }));
  await vi.waitFor(() => expect(stream.isOpen).toBe(false), PATIENCE);
});

test('a connection beyond connectionsMax is refused, until another one ends', async () => {
  const { connector, logged } = await served({ connectionsMax: 1 });
  const first = await Client.connect({ connector });
  const waiting = Client.connect({ connector, connectTimeoutMs: 20_000 });
  await vi.waitFor(() => expect(logged).toEqual([expect.stringContaining('(connectionsMax) is 1')]), PATIENCE);
  await first.close();
  await using second = await waiting;
  expect(second.state).toBe('CONNECTED');
});

test('no ip ACL admits a client', async () => {
  await using client = await Client.connect({ connector: (await served()).connector });
  await client.create('/a', '', { acl: [{ perms: Permission.ALL, id: { scheme: 'ip', id: '0.0.0.0/0' } }] });
  await expect(client.getData('/a')).rejects.toMatchObject({ code: 'NO_AUTH' });
});

test('a link that a user has spread gets whole lists', async () => {
  const wrap = (link: ClientLink): ClientLink => ({
    ...link,
    send: (message) => link.send(structuredClone(message)),
    close: () => link.close(),
  });
  const { connector } = await served({}, (ensemble) => ({ accept: (link) => ensemble.accept(wrap(link)) }));
  await using client = await Client.connect({ connector });
  expect((await client.getChildren('/')).children).toEqual(['zookeeper']);
});

test("a client's error names the failure of the medium", async () => {
  const { connector, medium } = await served();
  medium.copiesOf = () => JSON.parse('the broker is gone');
  await expect(Client.connect({ connector, connectTimeoutMs: 1_000 })).rejects.toThrow(/the medium's send failed.*the broker/);
});

test("a client is refused at a peer's address", async () => {
  const network = new MemoryByteNetwork({ clock: realClock });
  const onViolation = vi.fn();
  const peer = framed(network.transport(1), { sid: 1, ...REAL, onViolation });
  peer.start({ onNotification: () => expect.unreachable(), onChannel: () => expect.unreachable() });
  const connector = framedConnector(network.transport(9), { servers: [1] });
  await new Promise((onClose) => connector.connect(0, { onOpen: () => expect.unreachable(), onMessage() {}, onClose }));
  peer.stop();
  expect(onViolation.mock.calls[0]?.[0].message).toContain('a client and a peer have met');
});

test('wrong arguments are named', () => {
  const bytes = new MemoryByteNetwork({ clock: realClock }).transport(1);
  const acceptor = { accept: () => expect.unreachable() };
  expect(() => framedConnector(bytes, { servers: 3 as never })).toThrow('a list of sids');
  expect(() => framedConnector(framed(bytes, { sid: 1, ...REAL }) as never, { servers: [1] })).toThrow('without framed');
  expect(() => listenFramed(acceptor, new DirectMedium() as never)).toThrow('has no method start');
  expect(() => listenFramed(acceptor, bytes, { port: 1 } as never)).toThrow('port is not an option');
});
