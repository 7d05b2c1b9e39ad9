/**
 * The messages that were published, and when. Time is a count of events here, because only their
 * order matters.
 */
import type { Message } from '../../../../examples/src/messaging/broker.ts';

interface Publication {
  readonly id: string;
  readonly key: string;
  readonly begunAt: number;
  /** Infinite until the message is acknowledged. */
  ackedAt: number;
}

export class Publications {
  readonly #byId = new Map<string, Publication>();
  readonly #byKey = new Map<string, Publication[]>();
  readonly #triesMax: Set<number>;
  #moment = 0;

  constructor(triesMax: number) {
    this.#triesMax = new Set([triesMax]);
  }

  /** Returns a moment that is later than all before it. */
  moment(): number {
    return ++this.#moment;
  }

  /** Records that the settings may have this `triesMax` from now on. */
  triesMaxMayBe(triesMax: number): void {
    this.#triesMax.add(triesMax);
  }

  get triesLeast(): number {
    return Math.min(...this.#triesMax);
  }

  get triesMost(): number {
    return Math.max(...this.#triesMax);
  }

  async publish({ id, key }: Message, publish: () => Promise<void>): Promise<void> {
    const publication = { id, key, begunAt: this.moment(), ackedAt: Number.POSITIVE_INFINITY };
    this.#byId.set(id, publication);
    const ofKey = this.#byKey.get(key) ?? [];
    ofKey.push(publication);
    this.#byKey.set(key, ofKey);
    await publish();
    publication.ackedAt = this.moment();
  }

  isKnown(id: string): boolean {
    return this.#byId.has(id);
  }

  /** Returns the acknowledged messages whose publication began after a moment. */
  since(moment: number): readonly string[] {
    return [...this.#byId.values()]
      .filter(({ begunAt, ackedAt }) => begunAt > moment && ackedAt < Number.POSITIVE_INFINITY)
      .map(({ id }) => id);
  }

  /**
   * Returns the messages of the same key that were acknowledged before this one was begun. Those
   * that began before `moment` are left out.
   */
  before(id: string, moment: number): readonly string[] {
    const { key, begunAt } = this.#byId.get(id) as Publication;
    return (this.#byKey.get(key) ?? []).filter((other) => other.begunAt > moment && other.ackedAt < begunAt).map((other) => other.id);
  }
}
