/** The third-party libraries of the server's thread. The check `packages` tries them in bundles. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openPlace } from '@quorate/node/internal';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../../checks/harness/free-ports.ts';

// The built program has no copies of the libraries, and finds them in its own way.
vi.mock('../../../node/src/embedded/threads/thread-code.js', async () => {
  const { threadProgram } = await import('../../../../checks/harness/bundle.ts');
  return { code: await threadProgram() };
});
// Vitest's module runner gives a CommonJS file no `module.filename`.
vi.mock('../../../node/src/libraries.cjs', () => createRequire(import.meta.url)('../../../node/src/libraries.cjs'));
vi.setConfig({ testTimeout: 180_000 });

const VISITOR = `const [metrics, port] = process.argv.slice(1);
const headers = { connection: 'upgrade', upgrade: 'websocket', 'sec-websocket-version': 13, 'sec-websocket-key': 'A'.repeat(22) + '==' };
require('node:http').get({ host: '127.0.0.1', port, headers }).on('upgrade', async ({ statusCode }, socket) => {
  socket.destroy();
  console.log(statusCode, await (await fetch('http://127.0.0.1:' + metrics + '/metrics')).text());
});`;

test('a member serves metrics and WebSocket by the installed packages, while the service is blocked', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'quorate-libraries-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true, force: true }));
  const [peers, metrics, webSocket] = (await freePorts(3)) as [number, number, number];
  const [listen, server] = [`127.0.0.1:${peers}`, { metrics: { port: metrics }, webSocket: { port: webSocket } }];
  const place = await openPlace(
    { kind: 'join', options: { name: 'shop', dataDir, listen, members: [listen], founders: 1, handleSigterm: false, server } },
    { logger: { info() {}, warn() {}, error() {} } },
  );
  onTestFinished(() => place.close());
  const seen = execFileSync(process.execPath, ['--eval', VISITOR, `${metrics}`, `${webSocket}`], { encoding: 'utf8', timeout: 60_000 });
  expect(seen).toMatch(/^101 .*\nznode_count \d.*\nprocess_cpu_seconds_total \d/s);
});
