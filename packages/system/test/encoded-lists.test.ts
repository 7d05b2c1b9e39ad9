import { randomBytes } from 'node:crypto';
import { Socket } from 'node:net';
import { connect } from '@quorate/connect';
import { OpCode } from '@quorate/protocol';
import type { ClientLink } from '@quorate/server';
import { DataTree } from '@quorate/tree';
import { expect, test, vi } from 'vitest';
import { listen, startServer } from '../src/index.js';

test('a server makes no strings for a list that goes over TCP', async () => {
  await using server = await startServer({ memory: true, client: { port: 0 } });
  await using client = await connect(server.clientAddress as string);
  await client.create('/é');
  using asStrings = vi.spyOn(DataTree.prototype, 'sharedChildren');
  expect((await client.getChildren('/')).children).toEqual(['zookeeper', 'é']);
  expect(asStrings).not.toHaveBeenCalled();
});

/** Returns the sizes of the large arrays that a server's sockets get while a call runs. */
async function largeWritesOf(call: () => Promise<unknown>): Promise<number[]> {
  using write = vi.spyOn(Socket.prototype, 'write');
  await call();
  return write.mock.calls.map(([bytes]) => bytes.length).filter((length) => length > 5_000);
}

test('a long list and a large value go to the socket without a copy, in their order', async () => {
  await using server = await startServer({ memory: true, client: { port: 0 } });
  await using client = await connect(server.clientAddress as string);
  const names = Array.from({ length: 100 }, (_, index) => String(index).padStart(96, '0'));
  const [large, shared] = [randomBytes(100_000), randomBytes(9_000)];
  await Promise.all([client.create('/large', large), ...names.map((name) => client.create(`/large/${name}`, shared))]);
  const read = async (): Promise<void> => {
    const [list, value, again] = await Promise.all([client.getChildren('/large'), client.getData('/large'), client.getChildren('/large')]);
    expect([list.children.toSorted(), again.children.toSorted(), large.equals(value.data)]).toEqual([names, names, true]);
  };
  expect(await largeWritesOf(read)).toEqual([10_000, 100_000, 10_000]);
  // This value shares its buffer with others, which an unread reply must not keep in memory.
  expect(await largeWritesOf(() => client.getData(`/large/${names[50]}`))).not.toContain(shared.length);
});

test("a user's acceptor may reuse the array of a value after it has sent it", async () => {
  await using server = await startServer({ memory: true, client: false });
  const reusing = (link: ClientLink): ClientLink => ({
    close: () => link.close(),
    pause: () => link.pause?.(),
    resume: () => link.resume?.(),
    send(message) {
      link.send(message);
      if (message.kind === 'reply' && message.response?.type === OpCode.getData) message.response.data?.fill(0);
    },
  });
  await using listener = await listen({ accept: (link) => server.accept(reusing(link)) }, { port: 0 });
  await using client = await connect(listener.address);
  const value = randomBytes(100_000);
  await client.create('/large', value);
  expect(value.equals((await client.getData('/large')).data)).toBe(true);
});
