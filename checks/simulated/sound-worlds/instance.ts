/** One process of a service, with its own event loop and memory. */

import type { Server } from '@quorate/server';
import { type Coordinator, openCoordinator } from '@quorate/service';
import { VirtualLoop } from '../../harness/virtual-loop.ts';
import { type ClientPlan, connect } from './clients.ts';
import { Heap } from './heap.ts';
import type { World } from './world.ts';

export const MIB = 2 ** 20;

export interface InstancePlan extends Omit<ClientPlan, 'loop'> {
  readonly name: string;
  readonly heapBytes?: number;
  readonly containerBytes?: number;
  /** The memory of the application: on the heap, and beside it. */
  readonly cacheBytes?: number;
  readonly bufferBytes?: number;
  /** The option of that name. */
  readonly memoryBytes?: number;
}

export interface Instance {
  readonly loop: VirtualLoop;
  readonly coordinator: Coordinator;
}

export async function startInstance(world: World, server: Server, plan: InstancePlan): Promise<Instance> {
  const { name, heapBytes = 4_096 * MIB, containerBytes = 65_536 * MIB, cacheBytes = 0, bufferBytes = 0, memoryBytes } = plan;
  const heap = new Heap();
  const memoryUsage = () => {
    const { bytes } = heap;
    const freeBytes = Math.min(heapBytes, containerBytes - bufferBytes) - cacheBytes;
    if (bytes > freeBytes) world.fail('WithinMemory', `${name} holds ${bytes} bytes of states, and has only ${freeBytes}`);
    return { heapBytes: cacheBytes + bytes, residentBytes: cacheBytes + bufferBytes + bytes };
  };
  if (plan.heapBytes !== undefined)
    heap.onChange = () => world.measure(`memory of ${name}, kB`, (memoryUsage().heapBytes - cacheBytes) / 1_000, 500);
  const loop = new VirtualLoop(world.clock, { memoryLimits: () => ({ heapBytes, containerBytes }), memoryUsage });
  loop.onTask = () => (Heap.current = heap);
  const log = (_: object, message: string): void => world.note(`${name}: ${message}`);
  const options = { logger: { info: log, warn: log, error: log }, ...(memoryBytes !== undefined && { memoryBytes }) };
  return { loop, coordinator: await openCoordinator({ connect: () => connect(world, server, { ...plan, loop }) }, options) };
}
