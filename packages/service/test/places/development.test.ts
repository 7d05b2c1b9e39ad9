/** `file:` on a developer's machine: in a project under Git, with reloads and with fake timers. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../../checks/harness/free-ports.ts';
import { expectWarnings } from '../../../../checks/harness/warnings.ts';
import { openCoordinator, sharedCoordinator, type Where } from '../../src/index.js';

// From its sources, each thread would load for more than a second.
vi.mock('../../../embedded/src/threads/thread-code.js', async () => {
  const { threadProgram } = await import('../../../../checks/harness/bundle.ts');
  return { code: await threadProgram('thread') };
});
vi.mock('../../../embedded/src/threads/file-thread-code.js', async () => {
  const { threadProgram } = await import('../../../../checks/harness/bundle.ts');
  return { code: await threadProgram('file-thread') };
});
vi.setConfig({ testTimeout: 180_000 });

function newProject() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-project-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
  git('init');
  return {
    directory: join(folder, 'coordination'),
    untracked: () => git('ls-files', '--others', '--exclude-standard').split('\n').filter(Boolean),
    save(path: string, text = 'mine') {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    },
  };
}

async function placeOf(kind: string, dataDir: string): Promise<Where> {
  if (kind === 'file') return `file:${dataDir}`;
  const listen = `127.0.0.1:${(await freePorts(1))[0]}`;
  return { join: { name: 'shop', dataDir, listen, members: [listen], founders: 1, secret: 'a1b2c3d4e5f60718'.repeat(4) } };
}

async function use(where: Where): Promise<void> {
  await (await openCoordinator(where)).close();
}

describe.each(['file', 'join'])('%s', (kind) => {
  test('Git sees nothing of the directory, also of one that an earlier release has made', async () => {
    if (kind === 'join') expectWarnings('the only instance has the only copy');
    const { directory, untracked } = newProject();
    const where = await placeOf(kind, directory);
    await use(where);
    expect(untracked()).toEqual([]);
    rmSync(join(directory, '.gitignore'));
    expect(untracked()).not.toEqual([]);
    await use(where);
    expect(untracked()).toEqual([]);
  });

  test('a change of host logs only info, in sentences', async () => {
    const where = await placeOf(kind, newProject().directory);
    const lines: string[] = [];
    const at = (level: string) => (_: object, message: string) => void lines.push(`${level} ${message}`);
    const logger = { info: at('info'), warn: at('warn'), error: at('error') };
    const host = await openCoordinator(where, { logger });
    await using other = await openCoordinator(where, { logger, sessionTimeoutMs: 60_000 });
    await host.close();
    await other.locks.request('x', () => {});
    expect(lines).toContain('info the connection to the server has ended, and this process connects again');
    // On a busy machine, the change may last long enough for a warning of its own.
    const others = lines.filter(
      (line) => !/^warn (the coordinator is not ready|.*disk (that )?is slow|waiting|the only instance has the only copy)/.test(line),
    );
    expect(others.filter((line) => !/^info (the|this) \w+ \w+/.test(line))).toEqual([]);
  });
});

test("Git still sees a user's files in the directory, and the user's .gitignore stays", async () => {
  const { directory, untracked, save } = newProject();
  await use(`file:${directory}`);
  save('coordination/notes.txt');
  await use(`file:${directory}`);
  expect(untracked()).toEqual(['coordination/notes.txt']);
  save('coordination/local/notes.txt');
  save('coordination/.gitignore', '*.log\n');
  await use(`file:${directory}`);
  expect(untracked()).toEqual(['coordination/.gitignore', 'coordination/local/notes.txt', 'coordination/notes.txt']);
  expect(readFileSync(join(directory, '.gitignore'), 'utf8')).toBe('*.log\n');
});

test('two copies of the package share a coordinator, however they name its directory', async () => {
  const { directory } = newProject();
  await using coordinator = await sharedCoordinator(`file:${relative('.', directory)}/`);
  vi.resetModules();
  const copy = await import('../../src/index.js');
  expect(copy.sharedCoordinator).not.toBe(sharedCoordinator);
  expect(await copy.sharedCoordinator(pathToFileURL(directory))).toBe(coordinator);
});

test('a lock is granted across a change of host while the timers are fake', async () => {
  const where = `file:${newProject().directory}`;
  const host = await openCoordinator(where);
  await using other = await openCoordinator(where, { sessionTimeoutMs: 60_000 });
  vi.useFakeTimers({ toFake: ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'Date', 'performance', 'hrtime'] });
  onTestFinished(() => void vi.useRealTimers());
  await host.close();
  expect(await other.locks.request('x', () => 'granted')).toBe('granted');
});

test('a lock in memory needs no process.nextTick, which Jest fakes', async () => {
  await using coordinator = await openCoordinator('memory');
  const fake = vi.spyOn(process, 'nextTick').mockReturnValue();
  let isGranted = false;
  void coordinator.locks.request('x', () => (isGranted = true));
  for (let turns = 0; turns < 1_000 && !isGranted; turns++) await new Promise((resolve) => setImmediate(resolve));
  // Node and the test runner may have made calls too.
  const calls = [...fake.mock.calls];
  fake.mockRestore();
  for (const call of calls) process.nextTick(...call);
  expect(isGranted).toBe(true);
});
