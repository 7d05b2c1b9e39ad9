import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { ReadingWatch } from '../src/server/clients/reading-watch.js';

const MIB = 1024 * 1024;

// The watch needs a field that Node does not document. Windows completes a write as a whole.
test.runIf(IS_POSIX)('progress within one long write counts as reading', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const reader = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [socket] = (await once(server, 'connection')) as [Socket];
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => {
    vi.useRealTimers();
    for (const end of [socket, reader]) end.destroy();
    server.close();
  });
  const giveUp = vi.fn();
  socket.write(Buffer.alloc(128 * MIB));
  new ReadingWatch(socket, giveUp).begin(1);
  while (reader.bytesRead < 32 * MIB) await once(reader, 'data');
  vi.advanceTimersByTime(1);
  expect([socket.writableLength, giveUp.mock.calls.length]).toEqual([128 * MIB, 0]);
  vi.advanceTimersByTime(1);
  expect(giveUp).toHaveBeenCalledOnce();
});
