/**
 * A member of a consumer group. `Partitioner` assigns the partitions so that few of them move when
 * a member joins or leaves. Each partition has its own lock, so two members never work on the same
 * one, even if they disagree about the membership.
 */

import { type Client, joinPath } from 'quorate';
import { type Joined, Membership, type OwnedPartition, Partitioner, pause } from 'quorate/recipes';
import { askMembers, type Ballot, NotAdmittedError, VOTE_MS, type Vote, voteAlways } from './admission.ts';
import type { Broker, Message } from './broker.ts';
import { Discarding } from './discarding.ts';
import { type Handler, work } from './partition-worker.ts';
import { deadLettersOf, type LiveTopic, openGroup, Topics } from './topics.ts';

const HEARTBEAT_MS = 1_000;

export interface ConsumerOptions {
  readonly client: Client;
  readonly broker: Broker;
  readonly topic: string;
  readonly group: string;
  /** A name that no other running consumer has. */
  readonly name: string;
  readonly handler: Handler;
  /** Returns this consumer's vote on a candidate. Default: yes. */
  readonly decide?: ((candidate: string) => Vote) | undefined;
  /** The time that the other members have to vote on this consumer. Default: 5,000. */
  readonly voteMs?: number | undefined;
}

/** The status that a consumer publishes every second, so that a stuck consumer can be spotted. */
export interface Heartbeat {
  readonly partitions: readonly number[];
  /** The number of messages handled since the consumer joined. */
  readonly handled: number;
}

/** Returns the membership of a group. The data of each member is its `Heartbeat`. */
export function consumersOf(client: Client, groupPath: string): Membership {
  return new Membership(client, joinPath(groupPath, 'consumers'));
}

export class Consumer implements AsyncDisposable {
  /**
   * Resolves when the consumer has left on request. Rejects with ZooKeeperError SESSION_EXPIRED, or
   * any other error of `Partitioner.run`.
   */
  readonly ended: Promise<void>;
  readonly #options: ConsumerOptions;
  readonly #topic: LiveTopic;
  readonly #path: string;
  readonly #joined: Joined;
  readonly #partitioner: Partitioner;
  readonly #discarding: Discarding;
  readonly #closing = new AbortController();
  #handled = 0;

  private constructor(options: ConsumerOptions, topic: LiveTopic, path: string, joined: Joined) {
    const { client, broker, name } = options;
    this.#options = options;
    this.#topic = topic;
    this.#path = path;
    this.#joined = joined;
    this.#discarding = new Discarding(client, broker, topic.name);
    this.#partitioner = new Partitioner(client, joinPath(path, 'division'), {
      id: name,
      partitions: Array.from({ length: topic.settings.partitions }, (_, index) => String(index)),
      stopOnError: true,
      work: (owned) => this.#work(owned),
    });
    this.ended = this.#run();
    // A caller that does not await `ended` learns of the failure from the client.
    this.ended.catch(() => {});
  }

  /** Asks the members to vote, and joins. @throws NotAdmittedError if there is no majority. */
  static async join(options: ConsumerOptions): Promise<{ readonly consumer: Consumer; readonly ballot: Ballot }> {
    const { client, broker, name, voteMs = VOTE_MS } = options;
    const topic = await new Topics(client, broker).follow(options.topic);
    const path = await openGroup(client, topic.name, topic.settings, options.group);
    const consumers = consumersOf(client, path);
    await using view = await consumers.view();
    const members = view.members.map(({ id }) => id);
    const ballot = await askMembers(client, joinPath(path, 'votings'), { members, candidate: name, voteMs });
    if (!ballot.admitted) throw new NotAdmittedError(name, ballot.votes);
    const joined = await consumers.join(name, { data: JSON.stringify({ partitions: [], handled: 0 } satisfies Heartbeat) });
    return { consumer: new Consumer(options, topic, path, joined), ballot };
  }

  /** The indexes of the partitions that this consumer owns. */
  get partitions(): readonly number[] {
    return this.#partitioner.owned.map(({ partition }) => Number(partition)).sort((a, b) => a - b);
  }

  /** Finishes the current work, saves the progress, and leaves the group. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new Error('the consumer leaves'));
    await this.ended.catch(() => {});
    await this.#joined.release();
  }

  async #run(): Promise<void> {
    const { client, name, decide = () => 'yes' as const } = this.#options;
    const stop = new AbortController();
    const signal = AbortSignal.any([this.#closing.signal, stop.signal]);
    const tasks = [
      this.#partitioner.run({ signal }),
      voteAlways(client, joinPath(this.#path, 'votings'), name, decide, signal),
      this.#sendHeartbeats(signal),
    ];
    try {
      await Promise.race(tasks);
    } catch (error) {
      // When the consumer leaves, any of the tasks may reject first with the abort reason.
      if (error !== this.#closing.signal.reason) throw error;
    } finally {
      stop.abort(new Error('the consumer has ended'));
      await Promise.allSettled(tasks);
    }
  }

  async #work(owned: OwnedPartition): Promise<void> {
    const { client, broker, handler } = this.#options;
    const index = Number(owned.partition);
    const partition = { topic: this.#topic.name, index };
    try {
      await work({
        client,
        broker,
        partition,
        progressPath: joinPath(this.#path, `progress/${index}`),
        get signal() {
          return owned.signal;
        },
        fencingToken: owned.fencingToken,
        handler: async (message, delivery) => {
          await handler(message, delivery);
          this.#handled++;
        },
        tries: () => this.#topic.settings,
        gate: (stop) => this.#topic.running(stop),
        bury: (message, reason) => this.#publishDeadLetter(message, reason),
        onNoted: () => this.#discarding.discardHandled(partition),
      });
    } catch (error) {
      // If the partition was lost, its next owner redoes the failed work.
      if (!owned.signal.aborted) throw error;
    }
  }

  #publishDeadLetter({ id, key, body }: Message, reason: string): Promise<void> {
    const { group } = this.#options;
    // Prefix the id with the group, so that a deduplicating broker keeps one letter per group.
    const letter: Message = { id: `${group}/${id}`, key, body: JSON.stringify({ group, reason, body }) };
    return this.#options.broker.publish({ topic: deadLettersOf(this.#topic.name), index: 0 }, letter);
  }

  async #sendHeartbeats(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#joined.update(JSON.stringify({ partitions: this.partitions, handled: this.#handled } satisfies Heartbeat));
      await pause(this.#options.client.clock, HEARTBEAT_MS, { signal }).catch(() => {});
    }
  }
}
