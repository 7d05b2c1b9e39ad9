/** Discards the messages that every consumer group has handled. */

import { type Client, joinPath } from 'quorate';
import { persevere } from 'quorate/recipes';
import type { Broker, Partition } from './broker.ts';
import type { Progress } from './progress.ts';
import { pathOf } from './topics.ts';

/** The shortest interval between two checks of a partition. */
const INTERVAL_MS = 1_000;

export class Discarding {
  readonly #client: Client;
  readonly #broker: Broker;
  readonly #groups: string;
  readonly #checkedAt = new Map<number, number>();

  constructor(client: Client, broker: Broker, topic: string) {
    this.#client = client;
    this.#broker = broker;
    this.#groups = joinPath(pathOf(topic), 'groups');
  }

  /** Discards the handled messages, unless the partition was checked within `INTERVAL_MS`. */
  async discardHandled(partition: Partition): Promise<void> {
    const now = this.#client.clock.now();
    if (now - (this.#checkedAt.get(partition.index) ?? Number.NEGATIVE_INFINITY) < INTERVAL_MS) return;
    this.#checkedAt.set(partition.index, now);
    const position = await this.#slowestPosition(partition);
    if (position > 0) await this.#broker.discard(partition, position);
  }

  /** Returns the slowest group's position, or 0 if a group has not started or has just appeared. */
  async #slowestPosition({ index }: Partition): Promise<number> {
    const groups = await this.#listGroups();
    const reads = groups.map((group) => ({ op: 'getData', path: joinPath(this.#groups, `${group}/progress/${index}`) }) as const);
    const results = await persevere(this.#client, () => this.#client.multiRead(reads));
    const positions = results.map(({ data }) =>
      data === undefined ? 0 : (JSON.parse(new TextDecoder().decode(data)) as Progress).position,
    );
    // A group that appeared meanwhile may need messages that the other groups have handled.
    const now = await this.#listGroups();
    return now.every((group) => groups.includes(group)) ? Math.min(...positions) : 0;
  }

  async #listGroups(): Promise<readonly string[]> {
    return (await persevere(this.#client, () => this.#client.getChildren(this.#groups))).children;
  }
}
