/** The command admits nobody whom its operator has meant to keep out. */
import { chmodSync, createWriteStream, mkdtempSync, openSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { startServer } from '@quorate/node';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { main } from '../src/index.js';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorate-strangers-'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

function file(name: string, text: string): string {
  writeFileSync(join(root, name), text);
  return join(root, name).replaceAll('\\', '/');
}

/** Runs `serve` until it serves or fails. Returns all that it has printed. */
async function serve(lines: readonly string[], ...args: readonly string[]): Promise<string> {
  const stop = new AbortController();
  let text = '';
  const output = new PassThrough({ encoding: 'utf8' }).on('data', (piece: string) => {
    text += piece;
    if (text.includes('serving as')) stop.abort();
  });
  const cfg = file('zoo.cfg', ['dataDir=unused', ...lines].join('\n'));
  await main(['serve', cfg, '--memory', ...args], { stdin: Readable.from([]), stdout: output, stderr: output, stop: stop.signal });
  await finished(output.end());
  return text;
}

async function onlyTls(): Promise<readonly string[]> {
  const { key, cert } = await (await Authority.found('ours')).issue();
  const port = [`secureClientPort=${(await freePorts(1))[0]}`, 'secureClientPortAddress=127.0.0.1'];
  return [...port, `ssl.keyStore.location=${file('keys.pem', key + cert)}`, 'ssl.clientAuth=none'];
}

test('--host opens no plain port beside a port with TLS, unless --port asks for it', async () => {
  const lines = await onlyTls();
  expect(await serve(lines, '--host', '127.0.0.1')).toMatch(/secureClientPortAddress there instead, or add --port 2181/);
  expect(await serve(lines)).not.toMatch(/^clients 127/m);
  expect(await serve(lines, '--host', '127.0.0.1', '--port', '0')).toMatch(/^clients 127.*\nclients by TLS/m);
});

test.runIf(IS_POSIX)('export-tree closes its file to others', async () => {
  await using server = await startServer({ memory: true, client: { port: 0 } });
  const path = file('tree.json', '');
  chmodSync(path, 0o664);
  const stdout = createWriteStream(path, { fd: openSync(path, 'w') });
  const io = { stdin: Readable.from([]), stdout, stderr: new PassThrough(), stop: new AbortController().signal };
  expect(await main(['export-tree', server.clientAddress as string, '/'], io)).toBe(0);
  await finished(stdout.end());
  expect(JSON.parse(readFileSync(path, 'utf8'))).toBeTypeOf('object');
  expect(statSync(path).mode & 0o777).toBe(0o660);
});
