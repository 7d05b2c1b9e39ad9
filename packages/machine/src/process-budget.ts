/** The budget of the real process. */
import { type Clock, memoryLimits, realClock } from '@quorate/ports/internal';
import type { MachineOptions } from './core/machine-options.js';
import { HeapUse, MemoryBudget } from './core/memory-budget.js';
import { MEMORY, type MemoryOptions } from './core/replica/state-memory.js';

/** All replicas of a thread share its heap, whoever has opened them. */
const use = new HeapUse();

/** Returns a budget. Under any other clock it has no limit, so a simulation runs alike anywhere. */
export function budgetOfProcess(clock: Clock, { hasServer = false } = {}): MemoryBudget {
  return clock === realClock ? new MemoryBudget({ ...memoryLimits(), hasServer }, use) : new MemoryBudget();
}

/** Completes what the options of a replica say about its memory. */
export function memoryOptionsOf(
  clock: Clock,
  options: MachineOptions & { readonly [MEMORY]?: MemoryOptions },
): { [MEMORY]: MemoryOptions } {
  return { [MEMORY]: { isLimiting: options.stateBytesMax === undefined, ...(options[MEMORY] ?? { budget: budgetOfProcess(clock) }) } };
}
