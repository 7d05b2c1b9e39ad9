/** Follows the room below a hard quota while a log grows. The usage fires no watch. */
import { isQuotaNear } from '../core/early-snapshots.js';
import type { LogReader } from './log-reader.js';
import type { Access } from './requests.js';

/** The weight of the entries between two readings. */
const READING_WEIGHT = 8 * 1024;

/** The least time until the next reading if there was no quota, in milliseconds. */
const NO_QUOTA_MS = 5_000;

export class QuotaGauge {
  readonly #reader: LogReader;
  readonly #onNear: () => void;
  #nextWeight = READING_WEIGHT;
  #nextMs = Number.NEGATIVE_INFINITY;

  constructor(reader: LogReader, onNear: () => void) {
    this.#reader = reader;
    this.#onNear = onNear;
  }

  readIfDue(access: Access): void {
    if (this.#reader.totalWeight >= this.#nextWeight && access.client.clock.now() >= this.#nextMs) void this.#read(access);
  }

  async #read({ client, layout, once }: Access): Promise<void> {
    this.#nextWeight = this.#reader.totalWeight + READING_WEIGHT;
    this.#nextMs = Number.POSITIVE_INFINITY;
    // An ACL may hide the quota. Any other trouble is reported by the requests that matter.
    const room = await client.quotaRoom(layout.log, once).catch(() => undefined);
    this.#nextMs = client.clock.now() + (room === undefined ? NO_QUOTA_MS : 0);
    const { head, position, weight, isInOpenSegment } = this.#reader;
    if (room === undefined || !isInOpenSegment) return;
    const { pieces = 1, bytes = 0 } = head?.snapshot ?? {};
    if (isQuotaNear({ room, segment: { count: position.entry, bytes: weight }, snapshot: { count: pieces, bytes } })) this.#onNear();
  }
}
