/** The queues: what was put is taken or still there, and what was taken is gone. */
import type { Client } from '@quorate/client';
import { randomBelow } from '@quorate/ports';
import { decodeUtf8 } from '@quorate/protocol/internal';
import { AckQueue, DelayQueue, PriorityQueue, Queue } from '@quorate/recipes';
import type { Actor, Scenario, Stage } from '@quorate/testkit';
import { Calls, isSure, repeat, workThenJudge } from './effects.ts';
import { slowly } from './value-scenarios.ts';

interface TakingQueue {
  put(token: string): Promise<void>;
  tryTake(): Promise<Uint8Array | undefined>;
}

/** Puts more than it takes, so that the queue has items when the store goes back. */
function putAndTake(actor: Actor, put: () => Promise<void>, take: () => Promise<void>): Promise<unknown> {
  return Promise.all([repeat(actor, put), repeat(actor, () => (randomBelow(actor.random, 4) > 0 ? take() : put()))]);
}

async function taking(stage: Stage, open: (client: Client) => TakingQueue): Promise<void> {
  const puts = new Calls(stage);
  const taken: { readonly token: string; readonly beganAtMs: number }[] = [];
  /** The number of takes without an outcome, each of which may have removed an item. */
  let unknown = 0;
  const take = async (queue: TakingQueue): Promise<boolean> => {
    const beganAtMs = stage.now();
    unknown++;
    const item = await queue.tryTake();
    unknown--;
    if (item !== undefined) taken.push({ token: decodeUtf8(item), beganAtMs });
    return item !== undefined;
  };
  const work = async (actor: Actor): Promise<void> => {
    const queue = open(actor.client);
    await putAndTake(
      actor,
      () => puts.make((token) => queue.put(token)),
      async () => void (await take(queue)),
    );
  };
  await workThenJudge(stage, work, async ({ client }) => {
    const queue = open(client);
    while (await take(queue));
  });
  const missing = puts.sure.filter((token) => !taken.some((item) => item.token === token));
  if (missing.length > unknown) stage.fail('Effect', `${missing} were put and never taken, and only ${unknown} takes have no outcome`);
  const sure = taken.filter(({ beganAtMs }) => isSure(stage, beganAtMs)).map(({ token }) => token);
  if (new Set(sure).size < sure.length) stage.fail('Effect', `an item was taken twice: ${sure}`);
}

async function acknowledging(stage: Stage): Promise<void> {
  const [puts, acks] = [new Calls(stage), new Calls(stage)];
  const left: string[] = [];
  const work = async (actor: Actor): Promise<void> => {
    const queue = new AckQueue(actor.client, '/queue');
    const take = async (): Promise<void> => {
      await using delivery = await slowly(actor, await queue.take({ timeoutMs: 300 }));
      if (randomBelow(actor.random, 5) > 0) await acks.make(() => delivery.ack(), decodeUtf8(delivery.data));
    };
    await putAndTake(actor, () => puts.make((token) => queue.put(token)), take);
  };
  await workThenJudge(stage, work, async ({ client }) => {
    const queue = new AckQueue(client, '/queue');
    for (let size = await queue.size(); size > 0; size--) left.push(decodeUtf8((await queue.take()).data));
  });
  puts.judge([...left, ...new Set(acks.all.filter((token) => !left.includes(token)))]);
  const { sure } = acks;
  if (new Set([...sure, ...left]).size < sure.length + left.length) stage.fail('Effect', `${sure} were acknowledged, and ${left} are left`);
}

function ranked(client: Client): TakingQueue {
  const queue = new PriorityQueue(client, '/queue');
  return { put: (token) => queue.put(token, { priority: randomBelow(client.random, 3) }), tryTake: () => queue.tryTake() };
}

function delayed(client: Client): TakingQueue {
  const queue = new DelayQueue(client, '/queue');
  return { put: (token) => queue.put(token, { delayMs: 0 }), tryTake: () => queue.tryTake() };
}

export const queueScenarios: readonly Scenario[] = [
  { name: 'queue', play: (stage) => taking(stage, (client) => new Queue(client, '/queue')) },
  { name: 'priority-queue', play: (stage) => taking(stage, ranked) },
  { name: 'delay-queue', play: (stage) => taking(stage, delayed) },
  { name: 'ack-queue', play: acknowledging },
];
