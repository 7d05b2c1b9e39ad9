/** The memory that this process may use. */
import { platform } from './platform.js';

const MIB = 1024 * 1024;
/** The largest young generation that Node chooses by itself. Lasting data cannot use it. */
const YOUNG_BYTES_MAX = 192 * MIB;
const OLD_SPACE_FLAG = /--max[-_]old[-_]space[-_]size=(\d+)/g;

/** A limit that the runtime does not show is `Infinity`. */
export interface MemoryLimits {
  /** The size of the heap for lasting data, as `--max-old-space-size` sets it. */
  readonly heapBytes: number;
  /** The limit of the container, or else the memory of the computer. */
  readonly containerBytes: number;
}

interface Modules {
  'node:os': { totalmem(): number };
  'node:v8': { getHeapStatistics(): { heap_size_limit: number } };
  'node:worker_threads': { resourceLimits: { maxOldGenerationSizeMb?: number } };
  'node:process': { execArgv: string[]; env: { NODE_OPTIONS?: string }; constrainedMemory(): number | undefined };
}

export function memoryLimits(): MemoryLimits {
  const wholeHeap = ask('node:v8', (v8) => v8.getHeapStatistics().heap_size_limit);
  const flag = ask('node:process', ({ env, execArgv }) =>
    Number([...[env.NODE_OPTIONS, ...execArgv].join(' ').matchAll(OLD_SPACE_FLAG)].at(-1)?.[1]),
  );
  // The flag overrides the limit of a worker.
  const chosenMib = Number.isFinite(flag) ? flag : ask('node:worker_threads', (it) => it.resourceLimits.maxOldGenerationSizeMb);
  const constrained = ask('node:process', (it) => it.constrainedMemory());
  const total = ask('node:os', (os) => os.totalmem());
  return {
    heapBytes: chosenMib * MIB < wholeHeap ? chosenMib * MIB : wholeHeap - Math.min(YOUNG_BYTES_MAX, wholeHeap / 8),
    containerBytes: Math.min(constrained, total),
  };
}

function ask<Name extends keyof Modules>(name: Name, read: (module: Modules[Name]) => number | undefined): number {
  try {
    return read(platform.process?.getBuiltinModule?.(name) as Modules[Name]) || Number.POSITIVE_INFINITY;
  } catch {
    // Browsers lack the module, and other runtimes may lack the function or the permission.
    return Number.POSITIVE_INFINITY;
  }
}
