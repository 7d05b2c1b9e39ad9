/** Runs the copy of a commit, or of the working tree. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Remote } from '../../harness/remote.ts';
import { bundleWorker } from '../explore/bundle-worker.ts';
import { CHECK } from './copies.ts';
import type { Recorded } from './recording.ts';
import type { Served } from './worker.ts';

/** The sound worlds run without the earlier releases. */
const ENV = { NODE_OPTIONS: '--no-warnings --max-semi-space-size=32', QUORATE_RELEASE_BUNDLES: '{}' };

export class Side {
  readonly name: string;
  readonly #copy: string;
  #program: string | undefined;
  #child: Remote<Served> | undefined;

  constructor({ name, copy }: { readonly name: string; readonly copy: string }) {
    this.name = name;
    this.#copy = copy;
  }

  /** @throws if the sources do not build, or if the process crashes. */
  async recordSeed(campaign: string, seed: number, focus?: number): Promise<Recorded> {
    const folder = this.#copy;
    try {
      this.#program ??= await bundleWorker(pathToFileURL(join(folder, CHECK, 'worker.ts')), { folder });
      // A replay needs a new process, because a campaign may prepare its stores in its first run.
      if (focus !== undefined) await this.stop();
      this.#child ??= new Remote(this.#program, ENV);
      return await this.#child.call('record', campaign, seed, focus);
    } catch (error) {
      throw new RangeError(`${this.name} cannot play ${campaign}, seed ${seed}: ${(error as Error).message}`);
    }
  }

  async stop(): Promise<void> {
    await this.#child?.kill();
    this.#child = undefined;
  }
}
