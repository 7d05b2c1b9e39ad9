/** Runs the copy of a commit, or of the working tree. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { Remote } from '../../harness/remote.ts';
import { bundleWorker } from '../explore/bundle-worker.ts';
import { CHECK } from './copies.ts';
import type { RecordedTest, TestsOrder } from './record-tests.ts';
import type { Recorded } from './recording.ts';
import type { Served } from './worker.ts';

/** The sound worlds run without the earlier releases. */
const ENV = { NODE_OPTIONS: '--no-warnings --max-semi-space-size=32', QUORATE_RELEASE_BUNDLES: '{}' };

export class Side {
  readonly name: string;
  readonly #copy: string;
  #child: Remote<Served> | undefined;

  constructor({ name, copy }: { readonly name: string; readonly copy: string }) {
    this.name = name;
    this.#copy = copy;
  }

  /** @throws if the sources do not build, or if the process crashes. */
  async recordSeed(campaign: string, seed: number, focus?: number): Promise<Recorded> {
    const folder = this.#copy;
    try {
      this.#child ??= new Remote(await bundleWorker(pathToFileURL(join(folder, CHECK, 'worker.ts')), { folder }), ENV);
      return await this.#child.call('record', campaign, seed, focus);
    } catch (error) {
      throw new RangeError(`${this.name} cannot play ${campaign}, seed ${seed}: ${(error as Error).message}`);
    }
  }

  /**
   * Runs the tests of Zab, or only the file of the focus. Returns the recordings by title.
   * @throws if Vitest fails for another reason than a failed test.
   */
  async recordTests(focus?: TestsOrder['focus'] & { readonly file: string }): Promise<Map<string, RecordedTest>> {
    const output = join(this.#copy, 'tests.jsonl');
    writeFileSync(output, '');
    const env = { ...process.env, NO_COLOR: '1', QUORATE_RECORD_TESTS: JSON.stringify({ output, focus } satisfies TestsOrder) };
    const args = ['node_modules/vitest/vitest.mjs', 'run', '--config', `${CHECK}/vitest.config.ts`, ...(focus ? [focus.file] : [])];
    // Vitest gets a process group, because a busy worker would outlive it.
    const vitest = spawn(process.execPath, args, { cwd: this.#copy, env, detached: true, stdio: ['ignore', 'ignore', 'pipe'] });
    const kill = (): void => void process.kill(-(vitest.pid as number), 'SIGKILL');
    process.prependListener('exit', kill);
    vitest.once('exit', () => process.off('exit', kill));
    const [error] = await Promise.all([text(vitest.stderr), once(vitest, 'exit')]);
    const tests = readFileSync(output, 'utf8')
      .split('\n')
      .slice(0, -1)
      .map((line): RecordedTest => JSON.parse(line));
    if (vitest.exitCode !== 0 && tests.every(({ failure }) => failure === undefined))
      throw new RangeError(`${this.name} cannot run the tests: ${error}`);
    return new Map(tests.map((test) => [test.title, test]));
  }

  async stop(): Promise<void> {
    await this.#child?.kill();
  }
}
