/** A client gets only QUOTA_EXCEEDED at a limit of the heap, so the server's log names it. */
import v8 from 'node:v8';
import type { Client } from '@quorate/client';
import { connect } from '@quorate/connect';
import { CreateMode } from '@quorate/protocol';
import { expect, test, vi } from 'vitest';
import { startServer } from '../src/index.js';

const aclOf = (name: string) => [{ perms: 31, id: { scheme: 'digest', id: `${name}:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=` } }];

test.each<[string, (client: Client, path: string) => Promise<unknown>]>([
  ['a new ACL does not fit', (client, path) => client.create(path, '', { acl: aclOf(path) })],
  ['a new ACL does not fit', (client, path) => client.create(path).then(() => client.setACL(path, aclOf(path)))],
  ['the ephemerals of a session do not fit', (client, path) => client.create(path, '', { mode: CreateMode.EPHEMERAL })],
  ['the watches of a client do not fit', (client, path) => client.exists(path, { watch: () => {} })],
])('the log says once that %s', async (words, call) => {
  using _ = vi.spyOn(v8, 'getHeapStatistics').mockReturnValue({ ...v8.getHeapStatistics(), heap_size_limit: 2 ** 17 });
  const lines: string[] = [];
  const note = (_: object, message: string): void => void lines.push(message);
  await using server = await startServer({ memory: true, client: { port: 0 }, logger: { info() {}, warn: note, error: note } });
  await using client = await connect(server.clientAddress as string);
  const outcomes = await Promise.allSettled(Array.from({ length: 30 }, (_, at) => call(client, `/${at}`.padEnd(900, 'x'))));
  expect(outcomes.at(-2)).toMatchObject({ reason: { code: 'QUOTA_EXCEEDED' } });
  expect(lines.filter((line) => line.includes('--max-old-space-size'))).toEqual([expect.stringContaining(words)]);
});
