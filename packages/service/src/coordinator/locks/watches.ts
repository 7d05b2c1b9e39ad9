/** The watches of one lock. */
import type { Client } from '@quorate/client';
import { isZooKeeperError } from '@quorate/protocol';
import { persevere } from '@quorate/recipes';

export class LockWatches {
  /** The functions that end the watches, by path. */
  readonly #stops = new Map<string, () => void>();
  readonly #onChange: () => void;
  readonly #onFailure: (error: unknown) => void;

  /** @param onChange is called if a watched znode changes or is missing. That ends its watch. */
  constructor(onChange: () => void, onFailure: (error: unknown) => void) {
    this.#onChange = onChange;
    this.#onFailure = onFailure;
  }

  /** Watches these znodes and no others. */
  keep(client: Client, paths: ReadonlySet<string>): void {
    for (const path of this.#stops.keys()) if (!paths.has(path)) this.delete(path);
    for (const path of paths) this.add(client, path);
  }

  add(client: Client, path: string): void {
    if (this.#stops.has(path)) return;
    const stop = (): void => client.unwatch(path, watch);
    const isWanted = (): boolean => this.#stops.get(path) === stop;
    const watch = (): void => {
      if (!isWanted()) return;
      this.#stops.delete(path);
      this.#onChange();
    };
    this.#stops.set(path, stop);
    persevere(client, async () => isWanted() && client.getData(path, { watch })).then(
      () => isWanted() || stop(),
      (error) => {
        if (isZooKeeperError(error, 'NO_NODE') || isZooKeeperError(error, 'SESSION_EXPIRED')) watch();
        else if (isWanted() && this.#stops.delete(path)) this.#onFailure(error);
      },
    );
  }

  delete(path: string): void {
    this.#stops.get(path)?.();
    this.#stops.delete(path);
  }

  clear(): void {
    for (const path of this.#stops.keys()) this.delete(path);
  }
}
