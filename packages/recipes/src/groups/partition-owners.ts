/** The owners of partitions, as one client knows them. An answer is kept until a watch ends it. */
import type { CallOptions, Client, WatchEvent, WatchOptions } from '@quorate/client/internal';
import { joinPath, parentOf } from '@quorate/protocol';
import { decodeOwnerRecord, type OwnerRecord } from '../formats/partition-records.js';
import { bareLockLine } from '../locks/lock-lines.js';
import { znodeAt } from '../parts/znodes.js';
import type { PartitionList } from './partition-list.js';

export class PartitionOwners {
  readonly client: Client;
  readonly #list: PartitionList;
  /** The owner's record for each lock, with the signal of the connection on which it was read. */
  readonly #known = new Map<string, { readonly text: string; readonly connection: AbortSignal }>();
  #eventCount = 0;

  constructor(client: Client, list: PartitionList) {
    this.client = client;
    this.#list = list;
  }

  /** Returns what the owner has published; undefined if there is no owner. */
  async dataOf(partition: string, options: CallOptions): Promise<unknown> {
    const lock = this.#list.pathOf(partition);
    const known = this.#known.get(lock);
    const text = known?.connection.aborted === false ? known.text : await this.#read(lock, options);
    // Each caller gets a copy of its own.
    return decodeOwnerRecord(text ?? '')?.data;
  }

  async #read(lock: string, { signal }: CallOptions): Promise<string | undefined> {
    const [connection, eventCount] = [this.client.connectionSignal, this.#eventCount];
    const text = await firstRecord(this.client, lock, { signal, watch: this.#forget });
    // An event that came meanwhile may have been that of this owner.
    if (text !== undefined && eventCount === this.#eventCount) this.#known.set(lock, { text, connection });
    return text;
  }

  readonly #forget = ({ path }: WatchEvent): void => {
    this.#eventCount++;
    this.#known.delete(parentOf(path));
  };
}

/** Returns the member that holds a lock, without a watch; undefined if none is known to. */
export async function readOwner(client: Client, lock: string, options: CallOptions): Promise<OwnerRecord | undefined> {
  return decodeOwnerRecord((await firstRecord(client, lock, options)) ?? '');
}

/** Returns the data of the first place in line, and sets the watch on that place. */
async function firstRecord(client: Client, lock: string, options: WatchOptions): Promise<string | undefined> {
  for (const { name } of await bareLockLine(client, lock).members({ signal: options.signal })) {
    const found = await znodeAt(client, joinPath(lock, name), options);
    if (found !== undefined) return found.data.toString();
  }
  return undefined;
}
