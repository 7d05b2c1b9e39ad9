import { decodeUtf8, type Zxid } from '@quorate/protocol/internal';
import { AckQueue, type Delivery, isRecipeError } from '@quorate/recipes';
import { Holders } from '../../scenario/holders.js';
import type { Actor, Scenario, Stage } from '../../scenario/scenario.js';
import { between, chance, millis } from '../../world/random-streams.js';
import { judgeNothingLeft } from './nothing-left.js';

const PATH = '/queues/jobs';

/**
 * Consumers take items and acknowledge them, release them, or die with them. Every item is
 * acknowledged in the end, and no two consumers have an item at the same time.
 */
export const ackQueueScenario: Scenario = {
  name: 'ack-queue',
  async play(stage) {
    const jobs = new Jobs(stage);
    const consumers = between(stage.random, 1, 3);
    await Promise.all([
      stage.spawn('producer', (actor) => produce(stage, actor, jobs)),
      ...Array.from({ length: consumers }, (_, index) => stage.spawn(`consumer-${index}`, (actor) => consume(stage, actor, jobs))),
    ]);
    // The claims of dead consumers disappear when their sessions end.
    await stage.spawn('rest', (actor) => consumeRest(actor, jobs), { unharmed: true });
    jobs.judge();
    await judgeNothingLeft(stage, PATH, ['items', 'takers', 'claims']);
  },
};

async function produce(stage: Stage, actor: Actor, jobs: Jobs): Promise<void> {
  await using queue = new AckQueue(actor.client, PATH);
  for (let number = 0; !actor.finishSignal.aborted; number++) {
    const item = `${actor.id}:${number}`;
    jobs.maybePut.add(item);
    await queue.put(item);
    jobs.put.add(item);
    await actor.pause(millis(actor.random, 0, stage.sessionTimeoutMs / 10), actor.finishSignal);
  }
}

async function consume(stage: Stage, actor: Actor, jobs: Jobs): Promise<void> {
  await using queue = new AckQueue(actor.client, PATH);
  while (!actor.finishSignal.aborted) {
    const timeoutMs = chance(actor.random, 300) ? millis(actor.random, 0, stage.sessionTimeoutMs / 2) : undefined;
    try {
      await jobs.have(actor, await queue.take({ timeoutMs, signal: actor.finishSignal }));
    } catch (error) {
      if (!isRecipeError(error, 'TIMEOUT') && error !== actor.finishSignal.reason) throw error;
    }
  }
}

async function consumeRest(actor: Actor, jobs: Jobs): Promise<void> {
  await using queue = new AckQueue(actor.client, PATH);
  await actor.client.sync();
  while ((await queue.size()) > 0) {
    const delivery = await queue.tryTake();
    if (delivery === undefined) await actor.pause(100);
    else await jobs.acknowledge(actor, delivery);
  }
}

/** The fate of each item. */
class Jobs {
  readonly put = new Set<string>();
  readonly maybePut = new Set<string>();
  readonly #stage: Stage;
  /** The consumers that had each item, and when. */
  readonly #holders = new Map<string, Holders>();
  readonly #attempts = new Map<string, number>();
  readonly #acknowledged = new Set<string>();
  /** The items whose acknowledgement got no reply. */
  readonly #maybeAcknowledged = new Set<string>();

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** Works on an item for a while, and then acknowledges or releases it. */
  async have(actor: Actor, delivery: Delivery): Promise<void> {
    const item = this.#note(actor, delivery);
    const holders = this.#holders.get(item) ?? new Holders(this.#stage);
    this.#holders.set(item, holders);
    const release = async (): Promise<void> => {
      if (chance(actor.random, 250)) await delivery.release();
      else await this.acknowledge(actor, delivery);
    };
    await holders.keep(
      actor,
      {
        get signal() {
          return delivery.signal;
        },
        fencingToken: delivery.attempt as Zxid,
        release,
      },
      { forMs: millis(actor.random, 0, this.#stage.sessionTimeoutMs / 5) },
    );
  }

  async acknowledge({ id }: Actor, delivery: Delivery): Promise<void> {
    const item = decodeUtf8(delivery.data);
    this.#maybeAcknowledged.add(item);
    try {
      await delivery.ack();
    } catch (error) {
      if (!isRecipeError(error, 'LOST')) throw error;
      this.#stage.seen('claim lost');
      return;
    }
    this.#stage.note(`${id} has done ${item}`);
    if (this.#acknowledged.has(item)) this.#stage.fail('DoneOnce', `${id} has acknowledged ${item}, as somebody else had`);
    this.#acknowledged.add(item);
  }

  judge(): void {
    for (const item of this.put)
      if (!this.#acknowledged.has(item) && !this.#maybeAcknowledged.has(item))
        this.#stage.fail('NothingLost', `${item} was never delivered`);
    for (const holders of this.#holders.values()) holders.judgeExclusion();
    if ([...this.#attempts.values()].some((attempt) => attempt > 1)) this.#stage.seen('item delivered again');
  }

  #note({ id, evictedAtMs }: Actor, { data, attempt }: Delivery): string {
    const item = decodeUtf8(data);
    this.#stage.note(`${id} has ${item}, delivered ${attempt} times`);
    if (!this.maybePut.has(item)) this.#stage.fail('NothingInvented', `${id} was given ${item}, which nobody has put`);
    // The session of this consumer was ended from outside, and its claim with it, but the consumer
    // does not know that yet. Other consumers may have had the item since.
    if (evictedAtMs !== undefined) return item;
    if (this.#acknowledged.has(item)) this.#stage.fail('DoneOnce', `${id} was given ${item}, which was acknowledged`);
    if (attempt <= (this.#attempts.get(item) ?? 0))
      this.#stage.fail('FencingOrder', `${id} was given ${item} for the ${attempt}th time again`);
    this.#attempts.set(item, attempt);
    return item;
  }
}
