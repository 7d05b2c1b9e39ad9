import type { Broker, BrokerOptions, Message, Partition, Stored } from '../../../../examples/src/messaging/broker.ts';

interface BrokerEvents {
  /** Called when the broker gives a message to the consumer. */
  readonly onGiven: (partition: number, stored: Stored) => void;
  /**
   * Called when the consumer is about to publish a message. A consumer only publishes dead letters.
   */
  readonly onPublish: (message: Message) => void;
}

/** The broker of a consumer. It reports each message that it gives and takes. */
export class WatchedBroker implements Broker {
  readonly #inner: Broker;
  readonly #events: BrokerEvents;

  constructor(inner: Broker, events: BrokerEvents) {
    this.#inner = inner;
    this.#events = events;
  }

  open(topic: string, partitions: number): Promise<void> {
    return this.#inner.open(topic, partitions);
  }

  publish(partition: Partition, message: Message, options?: BrokerOptions): Promise<void> {
    this.#events.onPublish(message);
    return this.#inner.publish(partition, message, options);
  }

  async *read(partition: Partition, after: number, options?: BrokerOptions): AsyncGenerator<Stored> {
    for await (const stored of this.#inner.read(partition, after, options)) {
      this.#events.onGiven(partition.index, stored);
      yield stored;
    }
  }

  discard(partition: Partition, upTo: number): Promise<void> {
    return this.#inner.discard(partition, upTo);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#inner[Symbol.asyncDispose]();
  }
}
