/** Node's default of 250 ms for each address of a name is too short for a slow link. */
import dns from 'node:dns';
import { once } from 'node:events';
import { type AddressInfo, createServer, Socket } from 'node:net';
import { HostResolver } from '@quorate/connect';
import { realClock, realRandom } from '@quorate/ports';
import { afterEach, expect, test, vi } from 'vitest';
import { dial } from '../src/net/peers/peer-dial.js';
import { PeerSocket } from '../src/net/peers/peer-socket.js';

/** The time after which TCP sends a lost SYN again (RFC 6298). */
const SYN_RETRY_MS = 1_000;

afterEach(() => void vi.restoreAllMocks());

test('each address of a peer gets enough time to survive a lost SYN', async () => {
  await using listener = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  const connect = vi.spyOn(Socket.prototype, 'connect');
  vi.spyOn(dns, 'lookup').mockImplementation(((_host: string, _options: object, done: (...result: unknown[]) => void) =>
    done(null, [
      { address: '127.0.0.1', family: 4 },
      { address: '127.0.0.2', family: 4 },
    ])) as unknown as typeof dns.lookup);

  const stream = new PeerSocket();
  const ended = vi.spyOn(stream, 'giveUp');
  const carried = vi.spyOn(stream, 'carry');
  const address = { host: 'peer.example', port };
  dial(stream, {
    address,
    tls: undefined,
    clock: realClock,
    random: realRandom,
    tries: 1,
    lookup: new HostResolver().lookup,
    onFailure() {},
  });

  await vi.waitFor(() => expect(carried.mock.calls.length + ended.mock.calls.length).toBe(1), 10_000);
  const wasEnded = ended.mock.calls.length > 0;
  stream.destroy();
  expect(wasEnded).toBe(false);
  expect(connect.mock.calls.flat(2)[0]).toMatchObject({
    autoSelectFamilyAttemptTimeout: expect.toSatisfy((ms: number) => ms > SYN_RETRY_MS),
  });
});
