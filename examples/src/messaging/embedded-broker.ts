/**
 * Stores messages in znodes. It needs no other service, but suits only small backlogs of small
 * messages.
 *
 * Each message is a sequential child of its partition. The limits are low because every server
 * keeps all messages in memory, and a reader lists the partition after every change.
 */

import { type Client, CreateMode, isZooKeeperError, joinPath } from 'quorate';
import { persevere } from 'quorate/recipes';
import { Bell } from './bell.ts';
import { type Broker, BrokerError, type BrokerOptions, type Message, type Partition, type Stored } from './broker.ts';

const MESSAGES_MAX = 5_000;
const MESSAGE_BYTES_MAX = 16 * 1024;
/** The number of messages to read or delete at once. */
const BATCH = 50;
/** The size of the messages to read at once. */
const BATCH_BYTES = 1024 * 1024;

export interface EmbeddedBrokerOptions {
  /** The root znode, which is created if needed. */
  readonly root: string;
  /**
   * The most messages in a partition. Concurrent publishers may exceed it by one each. Default:
   * 5,000.
   */
  readonly messagesMax?: number | undefined;
  /** The largest message, in bytes, with its id and key; 16 KiB when absent. */
  readonly messageBytesMax?: number | undefined;
}

export class EmbeddedBroker implements Broker {
  readonly #client: Client;
  readonly #root: string;
  readonly #messagesMax: number;
  readonly #messageBytesMax: number;

  constructor(client: Client, { root, messagesMax = MESSAGES_MAX, messageBytesMax = MESSAGE_BYTES_MAX }: EmbeddedBrokerOptions) {
    this.#client = client;
    this.#root = root;
    this.#messagesMax = messagesMax;
    this.#messageBytesMax = messageBytesMax;
  }

  async open(topic: string, partitions: number): Promise<void> {
    const paths = [this.#root, joinPath(this.#root, topic)];
    for (let index = 0; index < partitions; index++) paths.push(this.#directory({ topic, index }));
    for (const path of paths) await this.#writeIdempotently('NODE_EXISTS', () => this.#client.create(path));
  }

  async publish(partition: Partition, message: Message, options?: BrokerOptions): Promise<void> {
    const data = new TextEncoder().encode(JSON.stringify(message));
    if (data.length > this.#messageBytesMax)
      throw new BrokerError('TOO_LARGE', `message ${message.id} has ${data.length} bytes; the limit is ${this.#messageBytesMax}`);
    const directory = this.#directory(partition);
    const stat = await persevere(this.#client, () => this.#client.exists(directory, options), options);
    if (stat === undefined) throw new TypeError(`there is no partition ${partition.index} of ${partition.topic}: open the topic first`);
    if (stat.numChildren >= this.#messagesMax)
      throw new BrokerError('FULL', `partition ${partition.index} of ${partition.topic} is full: it holds ${stat.numChildren} messages`);
    // A protected create is safe to retry. It makes a duplicate only if the message is read and
    // discarded before the retry looks for it.
    await this.#client.create(joinPath(directory, 'm-'), data, { mode: CreateMode.PERSISTENT_SEQUENTIAL, protected: true, ...options });
  }

  async *read(partition: Partition, after: number, { signal }: BrokerOptions = {}): AsyncGenerator<Stored> {
    const client = this.#client;
    const directory = this.#directory(partition);
    const batch = Math.min(BATCH, Math.ceil(BATCH_BYTES / this.#messageBytesMax));
    const bell = new Bell();
    const watch = await persevere(client, () => client.addWatch(directory, { watch: () => bell.ring() }));
    try {
      let position = after;
      while (signal?.aborted !== true) {
        const names = await this.#listMessages(directory, position);
        for (let i = 0; i < names.length; i += batch) {
          for (const stored of await this.#load(directory, names.slice(i, i + batch))) {
            if (signal?.aborted) return;
            position = stored.position;
            yield stored;
          }
        }
        if (names.length === 0) await bell.heard(signal);
      }
    } finally {
      await watch.remove();
    }
  }

  async discard(partition: Partition, upTo: number): Promise<void> {
    const directory = this.#directory(partition);
    const names = (await this.#listMessages(directory, 0)).filter((name) => positionOf(name) <= upTo);
    for (let i = 0; i < names.length; i += BATCH) {
      const batch = names.slice(i, i + BATCH).map((name) => joinPath(directory, name));
      await Promise.all(batch.map((path) => this.#writeIdempotently('NO_NODE', () => this.#client.delete(path))));
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return Promise.resolve();
  }

  /** Lists the names of the messages after a position, in order. */
  async #listMessages(directory: string, after: number): Promise<readonly string[]> {
    const { children } = await persevere(this.#client, () => this.#client.getChildren(directory));
    return children.filter((name) => positionOf(name) > after).sort((a, b) => positionOf(a) - positionOf(b));
  }

  /** Reads messages by name, and skips those that were discarded meanwhile. */
  async #load(directory: string, names: readonly string[]): Promise<readonly Stored[]> {
    const reads = names.map((name) => ({ op: 'getData', path: joinPath(directory, name) }) as const);
    const results = await persevere(this.#client, () => this.#client.multiRead(reads));
    return results.flatMap(({ data, error }, index) => {
      if (error !== undefined && error.code !== 'NO_NODE') throw error;
      if (data === undefined) return [];
      const message = JSON.parse(new TextDecoder().decode(data)) as Message;
      return [{ message, position: positionOf(names[index] as string) }];
    });
  }

  /** Retries a write after a connection loss, and treats the error `code` as success. */
  async #writeIdempotently(code: 'NODE_EXISTS' | 'NO_NODE', write: () => Promise<unknown>): Promise<void> {
    try {
      await persevere(this.#client, write);
    } catch (error) {
      if (!isZooKeeperError(error, code)) throw error;
    }
  }

  #directory({ topic, index }: Partition): string {
    return joinPath(joinPath(this.#root, topic), String(index));
  }
}

/** Converts a sequence number, which runs from 0 to 2^31 − 1, to a position. */
function positionOf(name: string): number {
  return Number(name.slice(-10)) + 1;
}
