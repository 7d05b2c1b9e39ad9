/** A store is not served after Apache ZooKeeper has taken writes that its import has not read. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@quorate/connect';
import { encodeTxn, OpCode, type Txn, type Zxid } from '@quorate/protocol/internal';
import { expect, onTestFinished, test } from 'vitest';
import { adler32 } from '../src/apache/adler32.js';
import { whyOvertaken } from '../src/apache/import-record.js';
import { hasWritesAfter } from '../src/apache/later-writes.js';
import { LOG_FILE_HEADER } from '../src/apache/log-file.js';
import { importApache, type ServerConfig, startServer } from '../src/index.js';
import { readStore } from '../src/store/read-store.js';
import { recovered, withStore } from '../src/store/store-calls.js';

const FIXTURE = join(import.meta.dirname, 'apache-3.8.0/version-2');
/** The zxid after the fixture's last. */
const NEXT = 0x2e;
const NOTE = 'imported-from-apache';

const WRITE: Txn = { type: OpCode.setData, path: '/a', data: new Uint8Array(1), version: 9 };
const SESSION: Txn = { type: OpCode.createSession, timeOut: 4_000 };
const FAILED: Txn = { type: OpCode.multi, txns: [{ type: OpCode.error, err: -101 }] };

function folder(): string {
  const path = mkdtempSync(join(tmpdir(), 'quorate-import-'));
  onTestFinished(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

function apacheFolder(): string {
  const directory = folder();
  cpSync(FIXTURE, join(directory, 'version-2'), { recursive: true });
  return directory;
}

async function imported(directory = apacheFolder(), dataDir = directory): Promise<string> {
  await importApache({ directory, dataDir, ensembleId: 'shop' });
  return dataDir;
}

/** Writes the log of a later run of Apache. */
function runApache(directory: string, first: number, txns: readonly Txn[], time = Date.now() + 1_000): void {
  const records = txns.flatMap((txn, at) => {
    const bytes = encodeTxn({ clientId: 7n, cxid: 0, zxid: (first + at) as Zxid, time, type: txn.type }, txn);
    const head = Buffer.alloc(12);
    head.writeUInt32BE(adler32(bytes), 4);
    head.writeInt32BE(bytes.length, 8);
    return [head, bytes, Buffer.from('B')];
  });
  mkdirSync(join(directory, 'version-2'), { recursive: true });
  writeFileSync(join(directory, 'version-2', `log.${first.toString(16)}`), Buffer.concat([LOG_FILE_HEADER, ...records]));
}

/** Starts and stops a server, which may take a write. Returns its refusal, or `serves`. */
async function outcome(dataDir: string, { write, ...config }: ServerConfig & { readonly write?: string } = {}): Promise<string> {
  await using server = await startServer({ dataDir, client: { port: 0 }, ...config });
  const refusal = await server.ready().catch((error: Error) => error.message);
  if (refusal !== undefined) return refusal;
  await using client = await connect(server.clientAddress as string);
  if (write !== undefined) await client.create(write);
  return 'serves';
}

function removeStore(dataDir: string): void {
  for (const name of readdirSync(dataDir)) if (/^(manifest|segment|snapshot)-/.test(name)) rmSync(join(dataDir, name));
}

const LACKS = /has writes in .* that the store in .* lacks/;

test.each([
  ['a write', NEXT, [SESSION, WRITE], LACKS],
  ['a write in a new epoch', 2 ** 32 + 1, [WRITE], LACKS],
  ['a gap', NEXT + 1, [SESSION], LACKS],
  ['a session and a failed multi', NEXT, [SESSION, FAILED], /^serves$/],
])('after %s of Apache', async (_, first, txns, expected) => {
  const dataDir = await imported();
  runApache(dataDir, first, txns);
  expect(await outcome(dataDir)).toMatch(expected);
});

test('a new import has the later write', async () => {
  const dataDir = await imported();
  runApache(dataDir, NEXT, [WRITE]);
  expect(await outcome(dataDir)).toMatch(/No znode has changed in the store.*move manifest-\*, segment-\* and snapshot-\* out/);
  removeStore(dataDir);
  expect(await outcome(await imported(dataDir))).toBe('serves');
});

test('if both sides have writes, the store goes on without version-2, until Apache begins anew', async () => {
  const dataDir = await imported();
  await outcome(dataDir, { write: '/ours' });
  runApache(dataDir, NEXT, [WRITE]);
  expect(await outcome(dataDir)).toMatch(/The store has later writes too.*quorate backup.*move Apache's version-2 out/);
  rmSync(join(dataDir, 'version-2'), { recursive: true });
  expect(await outcome(dataDir)).toBe('serves');
  runApache(dataDir, 1, [SESSION, WRITE]);
  expect(await outcome(dataDir)).toMatch(LACKS);
});

test('a store in a directory of its own watches its source, until its note is deleted', async () => {
  const directory = apacheFolder();
  const dataDir = await imported(directory, folder());
  expect(await outcome(dataDir)).toBe('serves');
  runApache(directory, NEXT, [WRITE]);
  expect(await outcome(dataDir)).toContain(`delete ${join(dataDir, NOTE)}. Do that too if ${directory} now has other data`);
  rmSync(join(dataDir, NOTE));
  expect(await outcome(dataDir)).toBe('serves');
});

test('a later snapshot or an unreadable later log counts, and damage to an imported log does not', async () => {
  const dataDir = await imported();
  const file = (name: string): string => join(dataDir, 'version-2', name);
  writeFileSync(file('log.22'), 'this is no log of Apache');
  expect(await outcome(dataDir)).toBe('serves');
  renameSync(file('log.22'), file('log.2e'));
  expect(await outcome(dataDir)).toMatch(LACKS);
  renameSync(file('log.2e'), file('snapshot.2e'));
  expect(await outcome(dataDir)).toMatch(LACKS);
});

test('the logs of a dataLogDir are read, and one that is not mounted is not imported', async () => {
  const [dataDir, logDirectory] = [apacheFolder(), folder()];
  const options = { directory: dataDir, logDirectory, dataDir, ensembleId: 'shop' };
  await expect(importApache(options)).rejects.toThrow('there is a snapshot, and no log');
  cpSync(FIXTURE, join(logDirectory, 'version-2'), { recursive: true });
  await importApache(options);
  runApache(logDirectory, NEXT, [WRITE]);
  expect(await outcome(dataDir)).toMatch(LACKS);
  rmSync(join(dataDir, NOTE));
  expect(await outcome(dataDir, { apacheLogDir: logDirectory })).toMatch(LACKS);
});

test('an empty store does not hide files of Apache that come later', async () => {
  const dataDir = folder();
  expect(await outcome(dataDir)).toContain('it is empty');
  cpSync(FIXTURE, join(dataDir, 'version-2'), { recursive: true });
  expect(await outcome(dataDir, { autocreate: true })).toMatch(/has writes in|has data of Apache/);
});

test('after an interrupted import, the advice is to import again, unless other servers have the data', async () => {
  const dataDir = apacheFolder();
  await withStore(dataDir, recovered);
  expect(await outcome(dataDir)).toMatch(/The store is empty.* and import again\. If the other servers .* serve their data, move/);
  removeStore(dataDir);
  expect(await outcome(await imported(dataDir))).toBe(await outcome(await imported()));
});

test.each(['its mark', 'the age of its files'])('a store without a record is judged by %s', async (evidence) => {
  const dataDir = await imported();
  rmSync(join(dataDir, NOTE));
  await outcome(dataDir, { write: '/ours' });
  const { image } = await readStore(dataDir);
  const check = () => whyOvertaken(dataDir, evidence === 'its mark' ? image : { ...image, mark: { ensembleId: 'shop' } }, undefined);
  runApache(dataDir, NEXT, [SESSION]);
  expect(await check()).toBeUndefined();
  runApache(dataDir, NEXT + 1, [WRITE]);
  expect(await check()).toMatch('The store may have later writes too');
});

test('if only the time is known, the logs are read back to the first that reaches it, also in a copy with new times', async () => {
  const directory = folder();
  const point = { zxid: undefined, timeMs: Date.now() - 60_000 };
  // The write of this log shows whether it is read.
  runApache(directory, 1, [WRITE]);
  runApache(directory, 2, [WRITE], point.timeMs);
  runApache(directory, 3, [SESSION]);
  expect(await hasWritesAfter({ directory }, point)).toBe(false);
  runApache(directory, 2, [SESSION], point.timeMs + 1);
  expect(await hasWritesAfter({ directory }, point)).toBe(true);
});
