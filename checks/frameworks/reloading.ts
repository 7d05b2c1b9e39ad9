/** Runs the apps of docs/service/frameworks.md that reload, as the page has them. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from '../../scripts/run.ts';
import { freePorts } from '../harness/free-ports.ts';
import { until } from '../harness/until.ts';

const PAGE = join(import.meta.dirname, '../../docs/service/frameworks.md');
const SAVES = 10;
/** Vite's watcher drops a change that follows another within 50 ms. */
const SAVES_APART_MS = 200;

/** The lines that the job and the leader of the guide print. Each save appends its number. */
const LINES = ['sending the report', 'sweeping'];

const THREAD_LINE = 'a thread of Quorate has started';

/** A module that is loaded first, and prints a line for each coordinator's thread. */
const PROBE = `
const threads = require('node:worker_threads');
threads.Worker = class extends threads.Worker {
  constructor(code, options) {
    super(code, options);
    if (options?.name === 'quorate') console.log('${THREAD_LINE}');
  }
};
require('node:module').syncBuiltinESMExports();
`;

export async function tryNext(folder: string): Promise<void> {
  saveFiles('Next.js', folder);
  const next = join(folder, 'node_modules/next/dist/bin/next');
  const serve = (mode: string): Promise<App> => App.start(folder, [next, mode, '--hostname', '127.0.0.1'], '/');
  // The build has no variable QUORATE, so it would fail if it opened a coordinator.
  await run(folder, process.execPath, next, 'build');
  {
    await using app = await serve('start');
    await app.check('');
  }
  {
    await using app = await serve('dev');
    await saveOften(app, join(folder, 'lib/jobs.js'));
  }
  writeFileSync(join(folder, 'next.config.mjs'), "export default { output: 'standalone' };");
  // Tailwind reads the project again, which now has sockets.
  await run(folder, process.execPath, next, 'build');
  await using app = await App.start(folder, [join(folder, '.next/standalone/server.js')], '/');
  await app.check(` ${SAVES}`);
}

export async function tryVite(folder: string): Promise<void> {
  saveFiles('Vite', folder);
  await using app = await App.start(folder, [join(folder, 'node_modules/vite/bin/vite.js'), '--host', '127.0.0.1'], '/api');
  await saveOften(app, join(folder, 'api.mjs'));
}

/** Saves the blocks of a section. The first line of each is a comment with its path. */
function saveFiles(heading: string, folder: string): void {
  const sections = readFileSync(PAGE, 'utf8').split(/^## /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  for (const [, code = '', path = ''] of section.matchAll(/^```(?:mjs|jsx|css)\n(\/[/*] (\S+)[^]*?)^```/gm)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), code);
  }
}

async function saveOften(app: App, path: string): Promise<void> {
  const original = readFileSync(path, 'utf8');
  for (let save = 1; save <= SAVES; save++) {
    await sleep(SAVES_APART_MS);
    writeFileSync(
      path,
      LINES.reduce((code, line) => code.replace(`'${line}'`, `'${line} ${save}'`), original),
    );
    await until(`save ${save} is loaded`, async () => (await app.answers()) && app.lines.includes(`${LINES[1]} ${save}`));
  }
  await app.check(` ${SAVES}`);
}

/** A server of a framework, with all its processes. */
class App implements AsyncDisposable {
  readonly #folder: string;
  readonly #url: string;
  readonly #ended: Promise<unknown>;
  readonly #kill: () => void;
  #output = '';
  #hasPassed = false;

  private constructor(folder: string, command: readonly string[], url: string) {
    this.#folder = folder;
    this.#url = url;
    const probe = join(folder, 'node_modules/probe.cjs');
    writeFileSync(probe, PROBE);
    const { hostname, port } = new URL(url);
    const env = {
      ...process.env,
      HOSTNAME: hostname,
      PORT: port,
      REPORT_AT: '* * * * * *',
      QUORATE: `file:${join(folder, 'dev-only')}`,
      NODE_OPTIONS: `--require=${probe}`,
    };
    const child = spawn(process.execPath, command, { cwd: folder, env, detached: true });
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (this.#output += text));
    this.#kill = () => void (child.exitCode === null && process.kill(-(child.pid as number), 'SIGKILL'));
    process.on('exit', this.#kill);
    this.#ended = once(child, 'close');
  }

  static async start(folder: string, command: readonly string[], route: string): Promise<App> {
    const [port] = await freePorts(1);
    return new App(folder, [...command, '--port', String(port)], `http://127.0.0.1:${port}${route}`);
  }

  get lines(): string[] {
    return this.#output.split('\n');
  }

  /** Returns true if the route has held its lock. */
  async answers(): Promise<boolean> {
    const response = await fetch(this.#url).catch(() => undefined);
    return (await response?.text())?.includes('I held customer/7') === true && response?.ok === true;
  }

  /** Checks that one coordinator runs only the code whose lines have this end. */
  async check(suffix: string): Promise<void> {
    await until(`${this.#url} answers`, () => this.answers());
    const wanted = LINES.map((line) => line + suffix);
    await until('the newest code runs', () => wanted.every((line) => this.lines.includes(line)));
    const from = this.lines.length - 1;
    const printed = (): string[] => this.lines.slice(from, -1).filter((text) => LINES.some((line) => text.startsWith(line)));
    await until('it has run five more times', () => wanted.every((line) => printed().filter((text) => text === line).length >= 5));
    assert.deepEqual(new Set(printed()), new Set(wanted));
    assert.equal(this.lines.filter((line) => line === THREAD_LINE).length, 1, 'there is one thread');
    const signs = readdirSync(join(this.#folder, 'dev-only/local')).filter((name) => /^s\w{11}$/.test(name));
    assert.equal(signs.length, 1, 'there is one session');
    this.#hasPassed = true;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#hasPassed) console.error(this.#output);
    process.off('exit', this.#kill);
    this.#kill();
    await this.#ended;
  }
}
