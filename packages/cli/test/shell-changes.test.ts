import { PassThrough, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, startServer } from '@quorate/node';
import { READ_ACL_UNSAFE } from '@quorate/protocol';
import { expect, onTestFinished, test, vi } from 'vitest';
import { main } from '../src/main.js';

const WAIT = { timeout: 20_000 };

type Done = (error?: Error) => void;

async function site() {
  const server = await startServer({ memory: true, client: { port: 0 }, changeReaders: { '/a': READ_ACL_UNSAFE } });
  onTestFinished(() => server.close());
  await server.ready();
  const client = await connect(server.clientAddress as string);
  onTestFinished(() => client.close());
  await client.create('/a');
  /** Runs the shell. `take` ends each write to its output. */
  function shell(line: string, { isTTY = false, take = (done: Done) => done() } = {}) {
    const [stop, seen] = [new AbortController(), { out: '', err: '' }];
    const stdin = Object.assign(new PassThrough(), { isTTY });
    const write = (chunk: Buffer, _: unknown, done: Done): void => {
      seen.out += chunk;
      take(done);
    };
    const stdout = Object.assign(new Writable({ write }), { isTTY }).on('error', () => {});
    const stderr = new PassThrough().on('data', (chunk) => (seen.err += chunk));
    const args = ['shell', server.clientAddress as string, ...line.split(' ').filter(Boolean)];
    const code = main(args, { stdin, stdout, stderr, stop: stop.signal });
    const end = (): Promise<number> => {
      stop.abort();
      return code;
    };
    onTestFinished(async () => void (await end()));
    const cursors = (): string[] => seen.out.match(/(?<=CURSOR |"cursor":")[^"\s]+/g) ?? [];
    const until = (count: number) => vi.waitFor(() => expect(cursors()).toHaveLength(count), WAIT);
    return { seen, stdin, stdout, code, end, cursors, until };
  }
  return { client, shell };
}

test('changes prints a listing and each txn, in lines that no value can forge, and goes on from a cursor', async () => {
  const { client, shell } = await site();
  const listing = shell('changes /a');
  await listing.until(1);
  await client.multi([
    { op: 'create', path: '/a/b c', data: 'x\nDELETED "/a"\u001b' },
    { op: 'setData', path: '/a', data: Uint8Array.of(255, 0) },
  ]);
  await client.delete('/a/b c');
  await listing.until(3);
  expect(await listing.end()).toBe(0);
  const [first, second, third] = listing.cursors();
  const last = `DELETED "/a/b c"\nCURSOR ${third}\n`;
  const multi = `CREATED "/a/b c" 0 "x\\nDELETED \\"/a\\"\\u001b"\nCHANGED "/a" 1 base64:/wA=\nCURSOR ${second}\n`;
  expect(listing.seen).toEqual({ out: `LISTING\nCREATED "/a" 0 ""\nCURSOR ${first}\n${multi}${last}`, err: '' });

  const resumed = shell(`changes -a ${second} /a`);
  await resumed.until(1);
  expect(resumed.seen.out).toBe(last);
});

test('--json prints a line for each item, and NOW leaves out the listing', async () => {
  const { client, shell } = await site();
  const { seen, until, end } = shell('--json changes -a NOW /a');
  await until(1);
  await client.setData('/a', 'é');
  await client.setData('/a', Uint8Array.of(255));
  await until(3);
  await end();
  const item = (...changes: object[]) => ({ isListing: false, changes, cursor: expect.any(String) });
  expect(seen.out.split('\n').map((line) => line && JSON.parse(line))).toEqual([
    item(),
    item({ type: 'CHANGED', path: '/a', version: 1, data: 'é' }),
    item({ type: 'CHANGED', path: '/a', version: 2, base64: '/w==' }),
    '',
  ]);
});

test('a terminal gets no control character, and Ctrl-C there returns to the prompt', async () => {
  const { client, shell } = await site();
  await client.setData('/a', '\u009b2J');
  const { seen, stdin, until } = shell('', { isTTY: true });
  stdin.write('changes /a\r');
  await until(1);
  expect(seen.out).toContain('CREATED "/a" 1 "\\u009b2J"');
  stdin.write('\u0003sync /a\r');
  await vi.waitFor(() => expect(seen.out).toContain('Sync is OK'), WAIT);
});

test('a reader that stalls holds the command up, loses nothing, and cannot keep it from ending', async () => {
  const { client, shell } = await site();
  const held: Done[] = [];
  const { stdout, seen, until, end } = shell('changes -a NOW /a', { take: (done) => void held.push(done) });
  await until(1);
  for (const value of ['one', 'two', 'three']) await client.setData('/a', value);
  await sleep(100);
  expect(stdout.writableLength).toBe(seen.out.length);
  held.shift()?.();
  await until(2);
  expect(seen.out).toContain('"one"');
  expect(await end()).toBe(0);
});

test.each([
  { fault: 'EPIPE', code: 0, err: /^$/ },
  { fault: 'ENOSPC', code: 1, err: /cannot be written: ENOSPC.*-a/ },
])('an output that fails with $fault ends it with $code', async ({ fault, code, err }) => {
  const { shell } = await site();
  const run = shell('--json changes /a', { take: (done) => done(Object.assign(new Error(fault), { code: fault })) });
  expect(await run.code).toBe(code);
  expect(run.seen.err).toMatch(err);
});

test.each([
  ['changes /b', 1, 'quorate.changeReaders./b=digest:USER:HASH:r'],
  ['--json changes -n 1 /a', 1, '"code":"TOO_MANY_NODES"'],
  ['changes -n 0 /a', 2, '-n takes a number above 0'],
  ['changes -a now /a', 2, '-a takes NOW, or a cursor'],
])('%s fails with %i', async (line, code, text) => {
  const { client, shell } = await site();
  await client.create('/a/b');
  const run = shell(line);
  expect(await run.code).toBe(code);
  expect(run.seen.out + run.seen.err).toContain(text);
});
