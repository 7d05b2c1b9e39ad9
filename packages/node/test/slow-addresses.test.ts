/**
 * A name with several addresses, each of which takes longer to answer than Node waits by default.
 */
import { spawn } from 'node:child_process';
import dns from 'node:dns';
import { once } from 'node:events';
import { connect } from 'node:net';
import { realClock, realRandom } from '@quorate/ports';
import { afterEach, expect, test, vi } from 'vitest';
import { dial } from '../src/peers/peer-dial.js';
import { PeerSocket } from '../src/peers/peer-socket.js';

/**
 * A listener that accepts nothing until it reads a line. Once its backlog is full, the kernel drops
 * new SYNs, and they are retried after a second.
 */
const BUSY_LISTENER = `
  const server = require('node:net').createServer().listen({ host: '127.0.0.1', port: 0, backlog: 1 }, () => {
    console.log(server.address().port);
    require('node:fs').readSync(0, Buffer.alloc(1));
  });`;

afterEach(() => void vi.restoreAllMocks());

test('a peer is reached even if its first address answers slowly', async () => {
  const listener = spawn(process.execPath, ['--eval', BUSY_LISTENER], { stdio: ['pipe', 'pipe', 'inherit'] });
  const port = Number((await once(listener.stdout, 'data'))[0]);
  const crowd = Array.from({ length: 3 }, () => connect(port, '127.0.0.1').on('error', () => {}));
  await once(crowd[0] as (typeof crowd)[0], 'connect');
  vi.spyOn(dns, 'lookup').mockImplementation(((_host: string, _options: object, done: (...result: unknown[]) => void) =>
    done(null, [
      { address: '127.0.0.1', family: 4 },
      { address: '127.0.0.2', family: 4 },
    ])) as unknown as typeof dns.lookup);

  const ended = vi.fn();
  const stream = new PeerSocket(ended);
  const carried = vi.spyOn(stream, 'carry');
  const address = { host: 'peer.example', quorumPort: port, electionPort: port };
  dial(stream, { address, port, tls: undefined, clock: realClock, random: realRandom, tries: 1 });
  // The first SYN has been dropped. Let the retries succeed.
  await new Promise((done) => setImmediate(done));
  listener.stdin.write('\n');
  await vi.waitFor(() => expect(carried.mock.calls.length + ended.mock.calls.length).toBe(1), 10_000);
  expect(ended).not.toHaveBeenCalled();

  stream.destroy();
  for (const socket of crowd) socket.destroy();
  listener.kill();
});
