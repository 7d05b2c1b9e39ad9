/** The third-party libraries of the server's thread. The check `packages` tries them in bundles. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openPlace } from '@quorate/embedded/internal';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../../checks/harness/free-ports.ts';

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
