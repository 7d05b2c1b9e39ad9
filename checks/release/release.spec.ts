// Releases a clone of the last commit to a registry on loopback, and installs from there.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@quorate/connect';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { npmName } from '../../.config/architecture.js';
import { type Ended, run, runToEnd } from '../../scripts/run.ts';
import { versionOf } from '../../scripts/version.ts';
import { folders, manifestIn, ROOT } from '../../scripts/workspace.mjs';
import { freePorts } from '../harness/free-ports.ts';
import { WAIT_MS } from '../harness/until.ts';
import { checkVersion, createProject, packagesIn } from '../packages/project.ts';
import { deadLinks, readmeOf, tryReadme } from '../packages/readme.ts';
import { type Registry, startRegistry } from './registry.ts';
import { PASSWORDS } from './second-factor.ts';

const ADDRESS = 'https://example.com/quorate';
const CTRL_C = '\x03';
const work = mkdtempSync(join(tmpdir(), 'quorate-registry-'));
const clone = join(work, 'clone');
let registry: Registry;
let version: string;

const type = (folder: string, line: string): Promise<string> => run(folder, ...registry.shell, line);

async function projectAfter(line: string): Promise<string> {
  const project = createProject(mkdtempSync(join(work, 'project-')));
  await type(project, line);
  return project;
}

/** Goes on with the release at a terminal, and types a line at each demand for a password. */
async function releaseAtTerminal(lines: readonly string[]): Promise<Ended> {
  const [shell, ...args] = registry.shell;
  const terminal = spawn(shell, [...args, "script -qec 'npm run release' /dev/null"], { cwd: clone });
  let [text, typed] = ['', 0];
  terminal.stdout.on('data', (chunk) => {
    text += chunk;
    if (text.split('Enter OTP:').length - 1 > typed) terminal.stdin.write(`${lines[typed++] ?? CTRL_C}\r`);
  });
  const [status] = await once(terminal, 'close');
  return { status, text };
}

function expectStop({ status, text }: Ended, cause: string): void {
  expect(text).toContain(cause);
  expect(text).toContain('To go on with it: npm run release');
  expect(status).not.toBe(0);
}

beforeAll(async () => {
  const settings = ['user.name=Check', 'user.email=check@example.com', 'commit.gpgSign=false', 'tag.gpgSign=false'];
  await run(work, 'git', 'clone', ...settings.map((setting) => `--config=${setting}`), ROOT, clone);
  // Right after a real release, the changelog has nothing to release.
  const changelog = join(clone, 'CHANGELOG.md');
  writeFileSync(changelog, readFileSync(changelog, 'utf8').replace('(unreleased)\n', '$&\n- A change.\n'));
  await run(clone, 'git', 'commit', '--all', '--message', 'Note a change');
  await run(clone, process.execPath, 'scripts/install.mjs');
  version = versionOf(clone);
  registry = await startRegistry(join(work, 'registry'));
});

beforeAll(async () => {
  // Only these settings could send a package elsewhere.
  expect((await runToEnd(clone, ['git', 'grep', 'registry', '--', '*package.json', '*.npmrc'])).text).toBe('');
  expect(await type(clone, 'npm config get registry @quorate:registry')).toBe(`registry=${registry.url}\n@quorate:registry=undefined\n`);
  const unexplored = await runToEnd(clone, [...registry.shell, `npm run release -- --repository ${ADDRESS}`]);
  expect(unexplored).toMatchObject({ status: 1, text: expect.stringContaining('npm run check explore') });
  await run(clone, 'git', 'tag', '--force', `v${version}`);
  expectStop(await runToEnd(clone, [...registry.shell, `npm run release -- --repository ${ADDRESS} --explored`]), 'already exists');
  await run(clone, 'git', 'tag', '--delete', `v${version}`);
});

// The release stops in further ways, and goes on each time.
beforeAll(async () => {
  const { good, unanswered } = PASSWORDS;
  await run(clone, 'git', 'switch', '--detach', 'HEAD~');
  expectStop(await releaseAtTerminal([]), 'this branch lacks');
  await run(clone, 'git', 'checkout', '-');
  expectStop(await runToEnd(clone, [...registry.shell, 'npm run release']), 'EOTP');
  expectStop(await releaseAtTerminal([good, CTRL_C]), 'Enter OTP');
  expectStop(await releaseAtTerminal([good, unanswered]), 'E400');
  const { status, text } = await releaseAtTerminal(folders.slice(3).map(() => good));
  expect(status, text).toBe(0);
});

afterAll(() => {
  registry?.process.kill('SIGKILL');
  rmSync(work, { recursive: true, force: true });
});

test('the release is tagged, and the next version begun', async () => {
  expect(await run(clone, 'git', 'tag', '--points-at', 'HEAD~')).toBe(`v${version}\n`);
  expect(versionOf(clone)).not.toBe(version);
  expect(await run(clone, 'git', 'status', '--porcelain')).toBe('');
});

describe('npm install quorate', () => {
  let project: string;
  beforeAll(async () => {
    project = await projectAfter('npm install quorate fast-check@4');
  });

  test('has the subpaths, the command and the README of the tarball', () => {
    const { exports, bin } = manifestIn(clone);
    expect(manifestIn(join(project, 'node_modules/quorate'))).toMatchObject({ version, exports, bin });
    expect(readmeOf(project, 'quorate')).toBe(readFileSync(join(clone, 'README.md'), 'utf8'));
    expect(deadLinks(project)).toEqual([]);
  });

  test('runs the README unchanged', () => tryReadme(project));

  test('runs npx quorate serve', async () => {
    const [port] = await freePorts(1);
    const [shell, ...args] = registry.shell;
    const line = `npx quorate serve --memory --port ${port}`;
    const server = spawn(shell, [...args, line], { cwd: project, detached: true, stdio: ['ignore', 'ignore', 'inherit'] });
    onTestFinished(async () => {
      // The server is a grandchild, so the signal goes to the whole group.
      process.kill(-(server.pid as number));
      await once(server, 'exit');
    });
    await using client = await connect(`127.0.0.1:${port}`, { connectTimeoutMs: WAIT_MS });
    await client.create('/config', 'blue');
    expect(String((await client.getData('/config')).data)).toBe('blue');
  });
});

test.each([
  ['zab', ['ports', 'protocol', 'zab']],
  ['tree', ['protocol', 'tree']],
  ['session', ['protocol', 'session']],
])('%s runs its README with only %j', async (folder, cores) => {
  const name = npmName(folder);
  const readme = readFileSync(join(clone, 'packages', folder, 'README.md'), 'utf8');
  const project = await projectAfter(/^npm install .*/m.exec(readme)?.[0] ?? expect.fail('the README has no command to install'));
  expect(packagesIn(project)).toEqual(cores.map(npmName));
  await tryReadme(project, { name });
  expect(deadLinks(project, name)).toEqual([]);
  expect(readmeOf(project, name, 'docs/installing.md')).toContain(`](${ADDRESS}/blob/v${version}/docs/`);
});

test('every scoped name installs and loads', async () => {
  const names = folders.filter((folder) => folder !== 'quorate').map(npmName);
  const project = await projectAfter(`npm install ${names.join(' ')}`);
  await run(project, process.execPath, '--eval', `for (const name of ${JSON.stringify(names)}) import(name).then(() => require(name));`);
  checkVersion(join(project, 'node_modules/@quorate/cli'), await type(project, 'npx quorate --version'));
});
