/** The budget of the process in which a clock runs. */
import { type Clock, type Runtime, runtimeOf } from '@quorate/ports/internal';
import type { MachineOptions } from './core/machine-options.js';
import { MemoryAccount } from './core/memory-account.js';
import { MemoryBudget, UNLIMITED } from './core/memory-budget.js';
import type { MemoryOptions } from './core/replica/state-memory.js';

/** All replicas of a thread share its heap, whoever has opened them. */
const accounts = new WeakMap<Runtime, MemoryAccount>();

interface BudgetOptions {
  readonly hasServer?: boolean;
  /** The memory that the user has stated. */
  readonly memoryBytes?: number | undefined;
}

/** Returns a budget. Under a clock without a runtime, its only limit is the stated one. */
export function budgetOfProcess(clock: Clock, { hasServer = false, memoryBytes }: BudgetOptions = {}): MemoryBudget {
  const runtime = runtimeOf(clock);
  const memory = { ...(runtime?.memoryLimits() ?? UNLIMITED), statedBytes: memoryBytes, hasServer, measure: runtime?.memoryUsage };
  return new MemoryBudget(memory, runtime && accountOf(runtime));
}

function accountOf(runtime: Runtime): MemoryAccount {
  const account = accounts.get(runtime) ?? new MemoryAccount();
  accounts.set(runtime, account);
  return account;
}

/** Completes what the options of a replica say about its memory. */
export function memoryOptionsOf(clock: Clock, { stateBytesMax }: MachineOptions, given: MemoryOptions | undefined): MemoryOptions {
  return { isLimiting: stateBytesMax === undefined, ...(given ?? { budget: budgetOfProcess(clock) }) };
}
