/** The summary of a machine in its znodes, and the limits that keep it small. */

import { type CallOptions, type Client, unless } from '@quorate/client/internal';
import { type Acl, joinPath } from '@quorate/protocol';
import { SUMMARY_FORMAT } from '@quorate/recipes/internal';
import { jsonBytes } from '../runs/failure.js';

/** The limits of each list in a summary. */
export const LIST_MAX = 20;
const LIST_BYTES_MAX = 32 * 1024;

/** The number of entries of a state that a summary looks at for one list. */
export const SCAN_MAX = 10_000;

/** The number of characters of a name or a key that a summary has. */
export const NAME_LENGTH_MAX = 200;

/** The fields of the znode `summary`, and of its children. Only changed znodes are written. */
export interface Summary {
  readonly fields: object;
  readonly children?: Readonly<Record<string, object>>;
}

/** Returns the views of the first items, as many as a list may have. */
export function listOf<Item>(items: Iterable<Item>, viewOf: (item: Item) => object): object[] {
  const views: object[] = [];
  let bytes = 0;
  for (const item of items) {
    const view = viewOf(item);
    bytes += jsonBytes(view);
    if (bytes > LIST_BYTES_MAX || views.push(view) === LIST_MAX) break;
  }
  return views;
}

export class SummaryWriter {
  readonly #client: Client;
  readonly #path: string;
  readonly #acl: readonly Acl[] | undefined;
  readonly #summarize: () => Summary;
  /** The texts that it has written, by path. */
  readonly #written = new Map<string, string>();
  #last: Promise<void> = Promise.resolve();

  constructor(client: Client, { path, acl }: { path: string; acl: readonly Acl[] | undefined }, summarize: () => Summary) {
    this.#client = client;
    this.#path = joinPath(path, 'summary');
    this.#acl = acl;
    this.#summarize = summarize;
  }

  /** Writes the present state, after the writes before it. Once one has failed, all fail. */
  write(options: CallOptions): Promise<void> {
    this.#last = this.#last.then(async () => {
      options.signal?.throwIfAborted();
      const { fields, children = {} } = this.#summarize();
      const parts = Object.entries(children).map(([name, part]) => [joinPath(this.#path, name), part] as const);
      // The server answers in order, so a missing parent is created before its children.
      await Promise.all([[this.#path, fields] as const, ...parts].map(([path, part]) => this.#put(path, part, options)));
    });
    return this.#last;
  }

  async #put(path: string, fields: object, options: CallOptions): Promise<void> {
    const text = JSON.stringify({ format: SUMMARY_FORMAT, ...fields });
    if (this.#written.get(path) === text) return;
    if ((await unless('NO_NODE', this.#client.setData(path, text, options))) === undefined) {
      // Somebody may have deleted the others too.
      this.#written.clear();
      await unless('NODE_EXISTS', this.#client.create(path, text, { ...options, acl: this.#acl }));
    }
    this.#written.set(path, text);
  }
}
