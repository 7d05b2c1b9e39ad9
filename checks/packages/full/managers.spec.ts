/** Types the commands of docs/installing.md, each with its package manager in an empty project. */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from 'vitest';
import { run } from '../../../scripts/run.ts';
import { ROOT } from '../../../scripts/workspace.mjs';
import { once, tarball, WORK } from '../installed.ts';
import { checkNotices } from '../notices.ts';
import { checkVersion, install } from '../project.ts';
import { deadLinks } from '../readme.ts';

interface Manager {
  /** Its package in the registry. */
  readonly from: string;
  /** Its executable, within that package. */
  readonly bin: string;
  /** The command that runs a program in its projects; `node` by default. */
  readonly node?: string;
}

const MANAGERS: Readonly<Record<string, Manager>> = {
  'npm 11': { from: 'npm@11', bin: 'bin/npm-cli.js' },
  'npm 12': { from: 'npm@12', bin: 'bin/npm-cli.js' },
  'pnpm 10': { from: 'pnpm@10', bin: 'bin/pnpm.cjs' },
  'pnpm 12': { from: 'pnpm@12', bin: 'pnpm' },
  'Yarn 1': { from: 'yarn@1', bin: 'bin/yarn.js' },
  'Yarn 4': { from: '@yarnpkg/cli-dist@4', bin: 'bin/yarn.js', node: 'yarn node' },
  'Bun 1': { from: 'bun@1', bin: 'bin/bun.exe' },
};

/** Writes through an ensemble on TCP, and loads the parts that have dependencies. */
const PROGRAM = `import { Ensemble } from 'quorate';
import { connect, listen, startServer } from 'quorate/node';
import { openCoordinator } from 'quorate/service';

const ensemble = await Ensemble.start({ servers: 3 });
const listener = await listen(ensemble, { port: 0 });
const client = await connect(listener.address);
await client.create('/config', 'blue');
console.log((await client.getData('/config')).data.toString());
const server = await startServer({ memory: true, client: { port: 0 }, webSocket: { port: 0 }, metrics: { port: 0 } });
for (const part of [server, client, listener, ensemble]) await part.close();
// The server's thread must find the libraries too. The closed listener has left a free port.
const member = { name: 'shop', dataDir: 'data', listen: listener.address, members: [listener.address], founders: 1 };
await (await openCoordinator({ join: { ...member, server: { webSocket: { port: 0 }, metrics: { port: 0 } } } })).close();
`;

interface Line {
  readonly manager: string;
  readonly source: 'a tarball' | 'a git URL';
  readonly command: string;
}

/** Returns the commands in the page's table. */
function documentedLines(): readonly Line[] {
  const page = readFileSync(join(ROOT, 'docs/installing.md'), 'utf8');
  const rows = [...page.matchAll(/^\| ([^|]+) \| `([^`]+)` \| (?:`([^`]+)`|–) \|$/gm)];
  const lines = rows.flatMap(([, manager = '', command = '', fromGit]): Line[] => {
    const fromTarball: Line = { manager, command, source: 'a tarball' };
    return fromGit === undefined ? [fromTarball] : [fromTarball, { manager, command: fromGit, source: 'a git URL' }];
  });
  const withTarball = lines.filter(({ source }) => source === 'a tarball').map(({ manager }) => manager);
  assert.deepEqual(withTarball, Object.keys(MANAGERS), 'the page has a tarball command for each package manager');
  return lines;
}

const installManagers = once(() => {
  const managers = Object.entries(MANAGERS).map(([name, { from }]) => [aliasOf(name), `npm:${from}`]);
  return install(join(WORK, 'managers'), Object.fromEntries(managers));
});

for (const [index, { manager, source, command }] of documentedLines().entries())
  test.concurrent(`${manager} installs from ${source}`, async () => {
    const tools = await installManagers();
    const { bin, node = 'node' } = managerOf(manager);
    const [project, path] = [join(WORK, `project-${index}`), join(WORK, `path-${index}`)];
    for (const folder of [project, path]) mkdirSync(folder);
    symlinkSync(join(tools, 'node_modules', aliasOf(manager), bin), join(path, command.split(' ')[0] as string));
    if (source === 'a tarball') cpSync(await tarball(), join(project, 'quorate.tgz'));
    writeFileSync(join(project, 'package.json'), '{ "name": "project", "private": true }');
    writeFileSync(join(project, 'main.mjs'), PROGRAM);
    const type = (line: string) => run(project, 'env', ...environment(path), 'sh', '-c', line);
    const commit = (await run(ROOT, 'git', 'rev-parse', 'HEAD')).trim();
    await type(command.replaceAll('URL', `git+${pathToFileURL(ROOT).href}`).replaceAll('COMMIT', commit));
    assert.match(await type(`${node} main.mjs`), /^blue$/m);
    const printed = await type(node === 'node' ? 'node_modules/.bin/quorate version' : 'yarn quorate version');
    // Yarn 4 keeps the package in an archive.
    if (node === 'node') {
      checkVersion(join(project, 'node_modules/quorate'), printed);
      checkNotices(join(project, 'node_modules/quorate'));
      assert.deepEqual(deadLinks(project), []);
    }
  });

/** Returns the arguments of `env` for a user's shell, which has none of our scripts' settings. */
function environment(path: string): readonly string[] {
  const ours = Object.keys(process.env).filter((name) => /^(npm_(?!config_.*(registry|cafile|proxy))|QUORATE_|INIT_CWD)/.test(name));
  const others = (process.env.PATH ?? '').split(delimiter).filter((folder) => !folder.endsWith('node_modules/.bin'));
  return [
    ...ours.flatMap((name) => ['-u', name]),
    `PATH=${[path, ...others].join(delimiter)}`,
    // Yarn would answer from its cache with an older tarball of the same name. Two processes of
    // Yarn 1 that share a cache can damage it.
    `YARN_CACHE_FOLDER=${path}-yarn-cache`,
  ];
}

function managerOf(name: string): Manager {
  return MANAGERS[name] ?? assert.fail(`no such package manager is known: ${name}`);
}

function aliasOf(name: string): string {
  return name.toLowerCase().replace(' ', '-');
}
