import { DataTree } from '@quorate/tree';
import { expect, test, vi } from 'vitest';
import { connect, startServer } from '../src/index.js';

test('a server makes no strings for a list that goes over TCP', async () => {
  await using server = await startServer({ memory: true, client: { port: 0 } });
  await using client = await connect(server.clientAddress as string);
  await client.create('/é');
  using asStrings = vi.spyOn(DataTree.prototype, 'sharedChildren');
  expect((await client.getChildren('/')).children).toEqual(['zookeeper', 'é']);
  expect(asStrings).not.toHaveBeenCalled();
});
