/** The messages of the most frequent calls. Each takes 1 ms, so a time counts one-way trips. */
import { expect, test } from 'vitest';
import { joinByWire, type WiredMember } from './support/wire.js';
import { World } from './support/world.js';

/** Returns the arrival of each message that a call causes, and the end of the call. */
async function transcriptOf(world: World, members: Record<string, WiredMember>, call: () => Promise<unknown>): Promise<string> {
  const lines: string[] = [];
  const beganAtMs = world.clock.now();
  const note = (text: string): void => void lines.push(`${Math.round(world.clock.now() - beganAtMs)} ${text}`);
  for (const [who, { wire }] of Object.entries(members)) {
    wire.requests.delay(1, (name) => note(`${who} > ${shortened(name)}`));
    wire.answers.delay(1, (name) => note(`${who} < ${name.split(' ')[0]}`));
  }
  await world.settled(call().then(() => note('done')));
  await world.pass(20);
  return lines.join('\n');
}

/** Leaves out the common beginning of paths, and the names that differ between runs. */
function shortened(request: string): string {
  return request.replace(/\/quorate\/(?:queues\/q|locks)\/(\w+)(\/[^,]*)?/g, (_, folder, rest) => (rest ? `${folder}/*` : folder));
}

/** Starts an idle worker, and an instance without one that has added a task before. */
async function startQueue() {
  const world = await World.start();
  const [worker, producer] = [await joinByWire(world), await joinByWire(world)];
  (await world.settled(worker.coordinator.queue('q'))).work(() => {});
  await world.pass(100);
  const queue = await world.settled(producer.coordinator.queue('q'));
  await world.settled(queue.add(0));
  await world.pass(10);
  return { world, worker, producer, queue };
}

test('add beside an idle worker takes four round trips, and waits for two writes', async () => {
  const { world, worker, producer, queue } = await startQueue();
  expect(await transcriptOf(world, { worker, producer }, () => queue.add(1))).toMatchInlineSnapshot(`
    "1 producer > multi check head, create log/*
    2 worker < event
    2 producer < multi
    3 worker > getData log/*
    4 worker < getData
    5 worker > setData callers/*
    5 worker > multi check head, create log/*
    5 worker > getData log/*
    6 producer < event
    6 worker < setData
    6 worker < event
    6 worker < multi
    6 worker < getData
    7 producer > getData callers/*
    8 producer < getData
    8 done"
  `);
});

test('add resolves in the turn in which its answer arrives', async () => {
  const { world, producer, queue } = await startQueue();
  let turnsSinceMessage = 0;
  producer.wire.answers.delay(1, () => {
    turnsSinceMessage = 0;
    world.clock.defer(() => turnsSinceMessage++);
  });
  expect(await world.settled(queue.add(1).then(() => turnsSinceMessage))).toBe(0);
});

test('a free lock takes one round trip', async () => {
  const world = await World.start();
  const caller = await joinByWire(world);
  expect(await transcriptOf(world, { caller }, () => caller.coordinator.locks.request('x', () => {}))).toMatchInlineSnapshot(`
    "1 caller > multi createContainer x, create x/*
    2 caller < multi
    2 done
    3 caller > multi delete x/*
    3 caller > multi delete x
    4 caller < multi
    4 caller < multi"
  `);
});
