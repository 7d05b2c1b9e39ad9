import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { ReadingWatch } from '../src/server/clients/reading-watch.js';

const MIB = 1024 * 1024;
const issued = await (await Authority.found('Test CA')).issue('127.0.0.1');

// The watch needs fields that Node does not document. Windows completes a write as a whole.
test.runIf(IS_POSIX).each(['TCP', 'TLS'])('progress within one long write counts as reading, over %s', async (kind) => {
  const isTls = kind === 'TLS';
  const server = (isTls ? createTlsServer(issued) : createServer()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = { port: (server.address() as AddressInfo).port, host: '127.0.0.1' };
  const reader = isTls ? connectTls({ ...address, ca: issued.ca }) : connect(address);
  const [socket] = (await once(server, isTls ? 'secureConnection' : 'connection')) as [Socket];
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => {
    vi.useRealTimers();
    for (const end of [socket, reader]) end.destroy();
    server.close();
  });
  const giveUp = vi.fn();
  socket.write(Buffer.alloc(128 * MIB));
  await once(reader, 'data');
  new ReadingWatch(socket, giveUp).begin(1);
  while (reader.bytesRead < 32 * MIB) await once(reader, 'data');
  vi.advanceTimersByTime(1);
  expect([socket.writableLength, giveUp.mock.calls.length]).toEqual([128 * MIB, 0]);
  vi.advanceTimersByTime(1);
  expect(giveUp).toHaveBeenCalledOnce();
});
