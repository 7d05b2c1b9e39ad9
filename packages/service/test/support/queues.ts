/** An instance of a `World` that has a queue of strings open. */
import type { Clock } from '@quorate/ports';
import { z } from 'zod';
import type { Queue, QueueOptions, TaskCounts } from '../../src/index.js';
import type { Member, MemberOptions, World } from './world.js';

export const NOTHING: TaskCounts = { waiting: 0, deferred: 0, running: 0, failed: 0, rejected: 0 };

export async function openQueue(
  world: World,
  options: QueueOptions = {},
  memberOptions: MemberOptions = {},
): Promise<{ readonly member: Member; readonly queue: Queue<string> }> {
  const member = await world.join(memberOptions);
  return { member, queue: await world.settled(member.coordinator.queue('q', z.string(), options)) };
}

/** Starts an instance that can block for longer than its lease, and keeps its session. */
export async function startBlockable(world: World, options: MemberOptions = {}) {
  let blockedMs = 0;
  const clock: Clock = {
    now: () => world.clock.now() + blockedMs,
    wallNow: () => world.nowMs,
    setTimer: (delayMs, task) => world.clock.setTimer(delayMs, task),
    defer: (task) => world.clock.defer(task),
  };
  return { ...(await openQueue(world, {}, { ...options, client: { ...options.client, clock } })), block: () => (blockedMs += 3_200) };
}
