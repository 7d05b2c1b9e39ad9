/** The summary of a machine in its znodes, and the limits that keep it small. */
import { type CallOptions, type Client, throwIfAborted, unless } from '@quorate/client/internal';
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

/** Writes the present summary, after the writes before it. Once one has failed, all fail. */
export type WriteSummary = (options: CallOptions) => Promise<void>;

/** @param path the path of the znode `summary`. */
export function summaryWriter(client: Client, path: string, acl: readonly Acl[] | undefined, summarize: () => Summary): WriteSummary {
  /** The texts that were written, by path. */
  const written = new Map<string, string>();
  let last = Promise.resolve();

  async function write(options: CallOptions): Promise<void> {
    throwIfAborted(options.signal);
    const { fields, children = {} } = summarize();
    // The server answers in order, so a missing parent is created before its children.
    const parent = put(path, fields, options);
    await Promise.all([parent, ...Object.entries(children).map(([name, part]) => put(joinPath(path, name), part, options))]);
  }

  async function put(znode: string, fields: object, options: CallOptions): Promise<void> {
    const text = JSON.stringify({ format: SUMMARY_FORMAT, ...fields });
    if (written.get(znode) === text) return;
    if ((await unless('NO_NODE', client.setData(znode, text, options))) === undefined) {
      // Somebody may have deleted the others too.
      written.clear();
      await unless('NODE_EXISTS', client.create(znode, text, { ...options, acl }));
    }
    written.set(znode, text);
  }

  return (options) => (last = last.then(() => write(options)));
}
