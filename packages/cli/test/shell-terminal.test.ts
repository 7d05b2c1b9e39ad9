import { PassThrough } from 'node:stream';
import { connect, type RunningServer, startServer } from '@quorate/node';
import { OPEN_ACL_UNSAFE } from '@quorate/protocol';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { main } from '../src/main.js';

const TEXT = 'a\nb\u001b[2J\u009b';
const SHOWN = 'a\\nb\\u001b[2J\\u009b';

let server: RunningServer;

beforeAll(async () => {
  server = await startServer({ memory: true, client: { port: 0 } });
  await using client = await connect(server.clientAddress as string);
  await client.create('/a', TEXT, {
    acl: [...OPEN_ACL_UNSAFE, { perms: 1, id: { scheme: 'digest', id: `${TEXT}:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=` } }],
  });
});

afterAll(() => server.close());

async function outputOf(line: string, isTTY: boolean): Promise<string> {
  const stdout = Object.assign(new PassThrough({ encoding: 'utf8' }), { isTTY });
  const args = line.replace('PLACE', server.clientAddress as string).split(' ');
  await main(args, { stdin: new PassThrough(), stdout, stderr: stdout, stop: new AbortController().signal });
  return stdout.read();
}

test.each(['set -v -2147483648 /a x', 'delete -v -2 /a', 'setAcl -v -2 /a world:anyone:r'])(
  '%s sends its negative version',
  async (line) => {
    expect(await outputOf(`shell PLACE ${line}`, false)).toContain('version No is not valid');
  },
);

test.each(['shell PLACE get /a', 'shell PLACE getAcl /a', 'shell PLACE --json get /a'])('%s escapes for a terminal', async (line) => {
  expect(await outputOf(line, true)).toContain(SHOWN);
});

test.each(['shell PLACE get /a', 'shell PLACE getAcl /a'])('%s is exact in a pipe', async (line) => {
  expect(await outputOf(line, false)).toContain(TEXT);
});

test("the shell's own lines stay at a terminal", async () => {
  expect(await outputOf('shell PLACE stat /a', true)).toBe(await outputOf('shell PLACE stat /a', false));
});
