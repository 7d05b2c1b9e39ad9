/** Plays seeds in a child process, because a seed may crash or never end. */
import { SIGNALS } from '../../harness/command-line.ts';
import { Remote } from '../../harness/remote.ts';
import type { Failure, Listed } from './campaign.ts';
import type { Served } from './serve-campaigns.ts';

/** The size at which a process is replaced, so that no seed fails for what others have left. */
const RSS_BYTES_MAX = 1024 ** 3;

/** Faults cause warnings by design. A larger young generation needs fewer garbage collections. */
const NODE_OPTIONS = '--enable-source-maps --no-warnings --max-semi-space-size=32';

export class Player {
  readonly #program: string;
  readonly #stderr: number | undefined;
  #child: Remote<Served> | undefined;

  /**
   * @param program a bundle that calls `serveCampaigns`.
   * @param stderr the file descriptor for its error output; that of this process if absent.
   */
  constructor(program: string, stderr?: number) {
    this.#program = program;
    this.#stderr = stderr;
  }

  list(): Promise<Listed[]> {
    return this.#started().call('list');
  }

  async play(name: string, seed: number): Promise<Failure | undefined> {
    const child = this.#started();
    const { failure, rssBytes } = await child
      .call('play', name, seed)
      .catch(() => ({ failure: { message: 'its process has crashed or hung; see its error output' }, rssBytes: 0 }));
    // A failed run may have left tasks and patched globals behind.
    if (failure !== undefined || rssBytes > RSS_BYTES_MAX) await this.stop();
    // A process ignores Ctrl-C only once it has loaded. If it dies of that, its seed has not run.
    return child.signalCode !== null && child.signalCode in SIGNALS ? this.play(name, seed) : failure;
  }

  async stop(): Promise<void> {
    await this.#child?.kill();
    this.#child = undefined;
  }

  #started(): Remote<Served> {
    this.#child ??= new Remote(this.#program, { NODE_OPTIONS }, this.#stderr);
    return this.#child;
  }
}
