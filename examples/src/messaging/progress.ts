/**
 * A consumer group's progress in one partition, stored in a znode as `{ position, begun, token }`.
 *
 * Invariant: only the current owner of the partition changes the znode. Each owner starts with a
 * write, and every write checks the version. So any write of a former owner fails, however late.
 */

import { type CallOptions, type Client, isZooKeeperError } from 'quorate';
import { persevere, RecipeError } from 'quorate/recipes';

export interface Progress {
  /** The position up to which all messages are handled, or 0 if none is. */
  readonly position: number;
  /** The number of recorded tries of the next message. */
  readonly begun: number;
}

export const NOTHING: Progress = { position: 0, begun: 0 };

/** The owner's handle on the progress of a partition. */
export class OwnProgress {
  readonly #client: Client;
  readonly #path: string;
  /** The owner's fencing token. It makes this owner's writes recognisable. */
  readonly #token: number;
  #version: number;

  private constructor(client: Client, path: string, token: number, version: number) {
    this.#client = client;
    this.#path = path;
    this.#token = token;
    this.#version = version;
  }

  /**
   * Takes over the progress, so that every later save by an earlier owner fails.
   *
   * @throws RecipeError CONFLICT if another owner takes over at the same time.
   */
  static async takeOver(client: Client, path: string, token: number): Promise<{ readonly progress: Progress; readonly own: OwnProgress }> {
    const { progress, version } = await read(client, path);
    const own = new OwnProgress(client, path, token, version);
    await own.save(progress);
    return { progress, own };
  }

  /** @throws RecipeError CONFLICT if another owner has taken over. */
  async save({ position, begun }: Progress, options?: CallOptions): Promise<void> {
    const text = JSON.stringify({ position, begun, token: this.#token });
    for (let repeated = false; ; repeated = true) {
      try {
        const { version } = await this.#client.setData(this.#path, text, { version: this.#version, ...options });
        this.#version = version;
        return;
      } catch (error) {
        if (isZooKeeperError(error, 'CONNECTION_LOSS')) {
          await this.#client.connected(options);
        } else if (isZooKeeperError(error, 'BAD_VERSION')) {
          // The previous attempt may have succeeded.
          if (!repeated || !(await this.#isSaved(text, options)))
            throw new RecipeError('CONFLICT', `${this.#path} has another owner by now`, { cause: error });
          return;
        } else {
          throw error;
        }
      }
    }
  }

  async #isSaved(text: string, options: CallOptions | undefined): Promise<boolean> {
    const { data, stat } = await persevere(this.#client, () => this.#client.getData(this.#path, options), options);
    if (stat.version !== this.#version + 1 || new TextDecoder().decode(data) !== text) return false;
    this.#version = stat.version;
    return true;
  }
}

/** Reads the progress of a partition, and creates its znode if it does not exist. */
async function read(client: Client, path: string): Promise<{ readonly progress: Progress; readonly version: number }> {
  for (;;) {
    try {
      const { data, stat } = await persevere(client, () => client.getData(path));
      const { position, begun } = JSON.parse(new TextDecoder().decode(data)) as Progress;
      return { progress: { position, begun }, version: stat.version };
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE')) throw error;
    }
    await persevere(client, () => client.create(path, JSON.stringify(NOTHING))).catch((error: unknown) => {
      if (!isZooKeeperError(error, 'NODE_EXISTS')) throw error;
    });
  }
}
