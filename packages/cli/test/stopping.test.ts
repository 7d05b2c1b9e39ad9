/** SIGTERM ends a server whose disk hangs, or whose log nobody reads. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/node';
import { afterAll, test } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { bundle } from '../../../checks/harness/bundle.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { HangingCalls } from '../../../checks/harness/hanging-calls.ts';
import { IS_LINUX, IS_POSIX } from '../../../checks/harness/system.ts';
import { until } from '../../../checks/harness/until.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-stopping-'));
afterAll(() => rmSync(folder, { recursive: true }));
const bin = await bundle(new URL('../src/bin.ts', import.meta.url), { folder });

async function serve(disk: HangingCalls, ...flags: string[]) {
  const server = disk.run(bin, 'serve', '--data', disk.dataDir, '--create', '--port', '0', ...flags);
  const [, address = ''] = await server.says(/clients (\S+)\n.*serving as/s);
  return { ...server, address };
}

/** Causes 3 MB of audit lines. */
async function fillLog(address: string): Promise<void> {
  await using client = await connect(address, { connectTimeoutMs: 30_000 });
  for (let n = 0; n < 100; n++) await client.create(`/${n}${'p'.repeat(30_000)}`);
}

test.runIf(IS_POSIX).concurrent('a stop that does not end is cut short', async ({ expect }) => {
  await using disk = new HangingCalls();
  disk.hang('fsync');
  // A server that joins reads its store before anything can close it.
  const [quorum, election, other] = await freePorts(3);
  const config = `${disk.dataDir}.cfg`;
  writeFileSync(join(disk.dataDir, 'myid'), '1');
  writeFileSync(
    config,
    `dataDir=${disk.dataDir}\nreconfigEnabled=true\nadmin.enableServer=false\nserver.1=127.0.0.1:${quorum}:${election};127.0.0.1:${other}`,
  );
  const server = disk.run(bin, 'serve', config, '--join', `127.0.0.1:${other}`);
  await disk.hit('fsync');
  server.child.kill('SIGTERM');
  await server.says(/has not stopped within 25000 ms/);
  expect(await server.ended).toBe('SIGKILL');
});

test.runIf(IS_POSIX).concurrent.for(['fdatasync', 'write', 'read'] as const)(
  'a server answers and stops while its %s hangs',
  async (call, { expect }) => {
    await using disk = new HangingCalls();
    const server = await serve(disk);
    const givenUp = new AbortController();
    disk.hang(call);
    connect(server.address, { signal: givenUp.signal }).catch(() => {});
    await disk.hit(call);
    givenUp.abort();
    expect(await ask(server.address, 'srvr')).toMatch(/zookeeper/i);
    server.child.kill('SIGTERM');
    await server.says(/has not answered .* check the disk/);
    await server.says(/kills itself, because its disk does not answer/);
    expect(await server.ended).toBe('SIGKILL');
  },
);

test.runIf(IS_POSIX).concurrent('a server that is frozen during its stop does not blame its disk', async ({ expect }) => {
  await using disk = new HangingCalls();
  const server = await serve(disk);
  const givenUp = new AbortController();
  disk.hang('fdatasync');
  connect(server.address, { signal: givenUp.signal }).catch(() => {});
  await disk.hit('fdatasync');
  givenUp.abort();
  server.child.kill('SIGTERM');
  await until('the port is closed', () =>
    ask(server.address, 'srvr').then(
      (answer) => answer === '',
      () => true,
    ),
  );
  server.child.kill('SIGSTOP');
  // This is longer than every limit of a stop.
  await sleep(26_000);
  server.child.kill('SIGCONT');
  await sleep(200);
  disk.heal('fdatasync');
  expect(await server.ended).toBe(0);
  await expect(server.says(/has not (answered|stopped)/)).rejects.toThrow();
});

test.runIf(IS_POSIX).concurrent('a server serves and exits with 0 while nobody reads its pipe', async ({ expect }) => {
  await using disk = new HangingCalls();
  const server = await serve(disk, '--log', '--audit');
  server.child.stderr.pause();
  await fillLog(server.address);
  server.child.kill('SIGTERM');
  expect(await server.ended).toBe(0);
});

test.runIf(IS_LINUX).concurrent('a server serves and stops while its terminal is paused', async ({ expect, onTestFinished }) => {
  const [port] = await freePorts(1);
  const pidFile = join(folder, 'pid');
  const command = `read go; echo $$ >${pidFile}; exec ${process.execPath} ${bin} serve --memory --port ${port} --log --audit`;
  const terminal = spawn('script', ['-qec', command, '/dev/null']);
  onTestFinished(() => void terminal.kill('SIGKILL'));
  // This is Ctrl-S.
  terminal.stdin.write('\x13\n');
  await fillLog(`127.0.0.1:${port}`);
  process.kill(Number(readFileSync(pidFile, 'utf8')), 'SIGTERM');
  expect(await once(terminal, 'exit')).toEqual([137, null]);
});
