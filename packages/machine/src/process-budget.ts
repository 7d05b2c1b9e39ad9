/** The budget of the process in which a clock runs. */
import { type Clock, type Runtime, runtimeOf } from '@quorate/ports/internal';
import type { MachineOptions } from './core/machine-options.js';
import { HeapUse, MemoryBudget, UNLIMITED } from './core/memory-budget.js';
import type { MemoryOptions } from './core/replica/state-memory.js';

/** All replicas of a thread share its heap, whoever has opened them. */
const uses = new WeakMap<Runtime, HeapUse>();

interface BudgetOptions {
  readonly hasServer?: boolean;
  /** The memory that the user has stated. It replaces the limit of the container. */
  readonly memoryBytes?: number | undefined;
}

/** Returns a budget. Under a clock without a runtime, its only limit is the stated one. */
export function budgetOfProcess(clock: Clock, { hasServer = false, memoryBytes }: BudgetOptions = {}): MemoryBudget {
  const runtime = runtimeOf(clock);
  const { heapBytes, containerBytes } = runtime?.memoryLimits() ?? UNLIMITED;
  const memory = { heapBytes, containerBytes: memoryBytes ?? containerBytes, hasServer, measure: runtime?.memoryUsage };
  return new MemoryBudget(memory, runtime && useOf(runtime));
}

function useOf(runtime: Runtime): HeapUse {
  const use = uses.get(runtime) ?? new HeapUse();
  uses.set(runtime, use);
  return use;
}

/** Completes what the options of a replica say about its memory. */
export function memoryOptionsOf(clock: Clock, { stateBytesMax }: MachineOptions, given: MemoryOptions | undefined): MemoryOptions {
  return { isLimiting: stateBytesMax === undefined, ...(given ?? { budget: budgetOfProcess(clock) }) };
}
