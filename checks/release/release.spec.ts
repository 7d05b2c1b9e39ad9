// Follows the page on publishing with a clone of the last commit and a registry on loopback, and
// installs from there. It runs the README's examples, and looks for outdated statements and broken
// links in every packed page.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { connect } from '@quorate/connect';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { npmName } from '../../.config/architecture.js';
import { type Ended, run, runToEnd } from '../../scripts/run.ts';
import { releasedVersions, versionOf } from '../../scripts/version.ts';
import { manifestIn, pagesIn, publicFolders, ROOT } from '../../scripts/workspace.mjs';
import { freePorts } from '../harness/free-ports.ts';
import { linesMatching, mentionOf, UNPUBLISHED } from '../harness/pages.ts';
import { WAIT_MS } from '../harness/until.ts';
import { checkVersion, createProject, filesContaining, packagesIn } from '../packages/project.ts';
import { deadLinks, readmeOf, tryReadme } from '../packages/readme.ts';
import { type Registry, startRegistry } from './registry.ts';
import { PASSWORDS } from './second-factor.ts';

const ADDRESS = 'https://example.com/quorate';
const CTRL_C = '\x03';
const work = mkdtempSync(join(tmpdir(), 'quorate-registry-'));
const clone = join(work, 'clone');
const host = join(work, 'host.git');
const oldVersion = versionOf(ROOT);
const version = `${Number.parseInt(oldVersion, 10) + 1}.0.0`;
let registry: Registry;

const type = (folder: string, line: string): Promise<string> => run(folder, ...registry.shell, line);

/** Returns the command of the page on publishing that begins with these words. */
function step(start: string, address = ADDRESS): string {
  const commands = readFileSync(join(clone, 'docs/internals/publishing.md'), 'utf8').split('`');
  const command = commands.find((each) => each.startsWith(start)) ?? expect.fail(`the page has no command "${start}"`);
  return command.replace('ADDRESS', address).replace('VERSION', version);
}

/** Returns the first command of a page that installs something. */
function installCommandOf(page: string): string {
  return /^npm install .*/m.exec(readFileSync(join(clone, page), 'utf8'))?.[0] ?? expect.fail(`${page} has no command to install`);
}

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
  await run(work, 'git', 'clone', '--origin=source', ...settings.map((setting) => `--config=${setting}`), ROOT, clone);
  await run(clone, 'git', 'switch', '--force-create', 'main');
  // Right after a real release, the changelog has nothing to release.
  const changelog = join(clone, 'CHANGELOG.md');
  writeFileSync(changelog, readFileSync(changelog, 'utf8').replace('(unreleased)\n', '$&\n- A change.\n'));
  await run(clone, 'git', 'commit', '--all', '--message', 'Note a change');
  await run(clone, process.execPath, 'scripts/install.mjs');
  registry = await startRegistry(join(work, 'registry'));
  await run(work, 'git', 'init', '--bare', host);
  await run(host, 'git', 'config', 'receive.shallowUpdate', 'true');
  for (const start of ['git remote add', 'git push', 'npm run next-version', 'git commit']) await type(clone, step(start, host));
});

beforeAll(async () => {
  // Only these settings could send a package elsewhere.
  expect((await runToEnd(clone, ['git', 'grep', 'registry', '--', '*package.json', '*.npmrc'])).text).toBe('');
  expect(await type(clone, 'npm config get registry @quorate:registry')).toBe(`registry=${registry.url}\n@quorate:registry=undefined\n`);
  const unexplored = await runToEnd(clone, [...registry.shell, `npm run release -- --repository ${ADDRESS}`]);
  expect(unexplored).toMatchObject({ status: 1, text: expect.stringContaining('npm run check explore') });
  await run(clone, 'git', 'tag', '--force', `v${version}`);
  expectStop(await runToEnd(clone, [...registry.shell, step('npm run release')]), 'already exists');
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
  const { status, text } = await releaseAtTerminal(publicFolders.slice(3).map(() => good));
  expect(status, text).toBe(0);
  await type(clone, step('git push origin HEAD v'));
});

afterAll(() => {
  registry?.process.kill('SIGKILL');
  rmSync(work, { recursive: true, force: true });
});

test('the release is dated, tagged and pushed, and the next version begun', async () => {
  expect(await run(host, 'git', 'tag', '--points-at', 'main~')).toBe(`v${version}\n`);
  expect(releasedVersions(clone)[0]).toBe(version);
  expect(versionOf(clone)).not.toBe(version);
  expect(await run(clone, 'git', 'status', '--porcelain')).toBe('');
});

describe('npm install quorate', () => {
  let project: string;
  beforeAll(async () => {
    project = await projectAfter(installCommandOf('README.md'));
    await type(project, 'npm install fast-check');
  });

  test('has the subpaths, the command and the README of the tarball', () => {
    const { exports, bin } = manifestIn(clone);
    expect(manifestIn(join(project, 'node_modules/quorate'))).toMatchObject({ version, exports, bin });
    expect(readmeOf(project, 'quorate')).toBe(readFileSync(join(clone, 'README.md'), 'utf8'));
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
  const project = await projectAfter(installCommandOf(`packages/${folder}/README.md`));
  expect(packagesIn(project)).toEqual(cores.map(npmName));
  await tryReadme(project, { name });
  expect(readmeOf(project, name, 'docs/installing.md')).toContain(`](${ADDRESS}/blob/v${version}/docs/`);
});

describe('all packages together', () => {
  const names = publicFolders.map(npmName);
  let project: string;
  beforeAll(async () => {
    project = await projectAfter(`npm install ${names.filter((name) => name !== 'quorate').join(' ')}`);
  });

  test('have the command', async () => {
    checkVersion(join(project, 'node_modules/@quorate/cli'), await type(project, 'npx quorate --version'));
  });

  test.each(names)('%s loads, and exports its package.json', async (name) => {
    const program = `import('${name}').then(() => require('${name}')); require('${name}/package.json').version`;
    expect(await run(project, process.execPath, '--print', program)).toBe(`${version}\n`);
  });

  test('do not name the folder in which they were built', () => {
    for (const name of names) expect(filesContaining(join(project, 'node_modules', name), [basename(work)]), name).toEqual([]);
  });

  test.each(names)('%s has no outdated page and no broken link', (name) => {
    const home = join(project, 'node_modules', name);
    for (const outdated of [UNPUBLISHED, /\(unreleased\)/, mentionOf(oldVersion)]) expect(linesMatching(home, outdated)).toEqual([]);
    expect(pagesIn(home)).toContain('README.md');
    for (const page of pagesIn(home)) expect(deadLinks(project, name, page), page).toEqual([]);
  });
});
