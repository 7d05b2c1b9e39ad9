/**
 * The port for message storage: one log per partition of a topic. The assignment of partitions and
 * the progress of consumers are kept in znodes, so a broker only has to keep messages in order.
 *
 * `EmbeddedBroker` stores them in znodes, and `NatsBroker` in NATS JetStream.
 * `checks/repository/messaging/broker-suite.ts` tests the contract.
 */

/** A message as it is published. */
export interface Message {
  /** A unique id. It identifies duplicates if a message is published or delivered twice. */
  readonly id: string;
  /** Messages of one key stay in the order in which they were published. */
  readonly key: string;
  readonly body: string;
}

/** Part of a topic. */
export interface Partition {
  /** Letters, digits and hyphens. */
  readonly topic: string;
  /** The index of the partition, from 0. */
  readonly index: number;
}

/** A stored message. */
export interface Stored {
  readonly message: Message;
  /** The position in the partition. Positions are positive and ascend, but may skip numbers. */
  readonly position: number;
}

export interface BrokerOptions {
  /** Aborts the wait. The message may still have been stored. */
  readonly signal?: AbortSignal | undefined;
}

export interface Broker extends AsyncDisposable {
  /** Creates a topic if it does not exist. Repeated and concurrent calls are safe. */
  open(topic: string, partitions: number): Promise<void>;

  /**
   * Appends a message. Once this resolves, the message survives a crash of this process or of any
   * one server of the broker. Retries if the outcome is unknown, which in rare cases stores the
   * message twice with the same id.
   *
   * @throws BrokerError FULL, TOO_LARGE
   */
  publish(partition: Partition, message: Message, options?: BrokerOptions): Promise<void>;

  /**
   * Yields every message after a position in order, and waits for more until the signal aborts.
   * Position 0 is before the first message. The broker handles lost connections itself.
   */
  read(partition: Partition, after: number, options?: BrokerOptions): AsyncIterable<Stored>;

  /** Allows the broker to delete the messages up to a position. */
  discard(partition: Partition, upTo: number): Promise<void>;
}

export type BrokerErrorCode =
  /** The limit of stored messages is reached. */
  | 'FULL'
  /** The message exceeds the size limit. */
  | 'TOO_LARGE';

export class BrokerError extends Error {
  override readonly name = 'BrokerError';
  readonly code: BrokerErrorCode;

  constructor(code: BrokerErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
