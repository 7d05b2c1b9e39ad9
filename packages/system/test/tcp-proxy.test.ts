import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { checkTransport, type TransportStep } from '@quorate/testkit/fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { proxiedPeers, settle, until } from '../../../checks/harness/peer-world.ts';
import { tcpProxy } from '../src/index.js';

async function start() {
  const server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const proxy = await tcpProxy([(server.address() as AddressInfo).port]);
  const sockets: Socket[] = [];
  const keep = (socket: Socket): Socket => {
    sockets.push(socket);
    return socket.on('error', () => {});
  };
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
    return proxy.close();
  });
  const dial = (): Socket => keep(connect(proxy.ports[0] as number, '127.0.0.1'));
  const pair = async () => ({ near: dial(), far: keep((await once(server, 'connection'))[0]) });
  return { proxy, dial, pair };
}

test('forwards everything before an end, and the reply after it', async () => {
  const { near, far } = await (await start()).pair();
  far.pipe(far);
  expect((await buffer(near.end(Buffer.alloc(8e6)))).length).toBe(8e6);
});

test('a cut closes old and new connections, until it is mended', async () => {
  const { proxy, dial, pair } = await start();
  const old = await pair();
  proxy.breakMedium();
  for (const socket of [old.near, dial()]) await until(() => socket.destroyed);
  proxy.mendMedium();
  const { near, far } = await pair();
  far.end('again');
  expect(String(await buffer(near))).toBe('again');
});

test.each([
  ['loseReplies', ['request']],
  ['loseRequests', ['reply']],
  ['silence', []],
])('%s delivers only %j, and the connection does not go on after the gap', async (how, expected) => {
  const { proxy, pair } = await start();
  const { near, far } = await pair();
  const arrived: string[] = [];
  for (const socket of [near, far]) socket.on('data', (chunk) => arrived.push(String(chunk)));
  proxy.breakMedium(how);
  near.write('request');
  far.write('reply');
  await until(() => arrived.length >= expected.length).then(settle);
  proxy.mendMedium();
  if (how === 'silence') {
    far.destroy();
    await settle();
    expect(near.destroyed).toBe(false);
    near.write('more');
  }
  await until(() => near.destroyed || arrived.includes('more'));
  expect(arrived).toEqual(expected);
});

test('the transport over TCP recovers from each break', async () => {
  const send: TransportStep = { type: 'send', from: 1, to: 2, bytes: 100 };
  const { breaks } = (await start()).proxy;
  const steps = breaks.flatMap((how): TransportStep[] => [send, { type: 'break', how }, send, { type: 'mend' }, { type: 'wait' }]);
  const { unreached } = await checkTransport({ world: proxiedPeers, steps, seed: 1, timeoutMs: 20_000 });
  expect(unreached.filter((item) => item.startsWith('the fault'))).toEqual(['the fault restart']);
});

test('refuses what is no port or no break', async () => {
  await expect(tcpProxy(80 as never)).rejects.toThrow('an array of ports');
  await expect(tcpProxy([0])).rejects.toThrow('each of ports');
  const { proxy } = await start();
  expect(() => proxy.breakMedium('silent')).toThrow('one of cut, silence');
});
