/** The memory that this process may use, and that it uses. */
import { cgroupLimit } from './cgroup.js';
import { platform } from './platform.js';

const MIB = 1024 * 1024;
/** The largest young generation that Node chooses by itself. Lasting data cannot use it. */
const YOUNG_BYTES_MAX = 192 * MIB;
/** The same as a share of the container. */
const YOUNG_SHARE_MAX = 3 / 64;
const SEMI_SPACES = 3;
const OLD_SPACE_FLAG = /--max[-_]old[-_]space[-_]size=(\d+)/g;
const SEMI_SPACE_FLAG = /--max[-_]semi[-_]space[-_]size=(\d+)/g;

/** A limit that the runtime does not show is `Infinity`. */
export interface MemoryLimits {
  /** The size of the heap for lasting data, as `--max-old-space-size` sets it. */
  readonly heapBytes: number;
  /** The limit of the container, or else the memory of the computer. */
  readonly containerBytes: number;
}

/** The sizes in use include garbage. One that the runtime does not show is `Infinity`. */
export interface MemoryUsage {
  readonly heapBytes: number;
  readonly residentBytes: number;
  /**
   * The unused bytes in the pages of the old generation. V8's limit counts whole pages, and long
   * strings can leave half of each empty. `heapBytes` does not include them.
   */
  readonly gapBytes?: number | undefined;
  /** The part of `heapBytes` that is in the young generation. */
  readonly youngBytes?: number | undefined;
}

interface Modules {
  'node:fs': { readFileSync(path: string, encoding: 'utf8'): string };
  'node:os': { totalmem(): number };
  'node:v8': {
    getHeapStatistics(): { heap_size_limit: number };
    getHeapSpaceStatistics(): { space_name: string; space_size: number; space_used_size: number }[];
  };
  'node:worker_threads': { resourceLimits: { maxOldGenerationSizeMb?: number; maxYoungGenerationSizeMb?: number } };
  'node:process': {
    execArgv: string[];
    env: { NODE_OPTIONS?: string };
    versions: { bun?: string };
    constrainedMemory(): number | undefined;
    memoryUsage(): { heapUsed: number; rss: number };
  };
}

export function memoryLimits(): MemoryLimits {
  // A cgroup without a limit shows as 0, or as a number beyond any computer.
  const constrained = ask('node:process', (it) => it.constrainedMemory()) || Infinity;
  const total = ask('node:os', (os) => os.totalmem()) || Infinity;
  const limit = cgroupLimit(constrained, (path) => ask('node:fs', (fs) => fs.readFileSync(path, 'utf8')));
  // Node has sized the heap by its own figure of the container.
  return { heapBytes: heapLimit(Math.min(constrained, total)), containerBytes: Math.min(limit, total) };
}

/** Returns true if a flag sizes the young generations of all threads. */
export function hasSemiSpaceFlag(): boolean {
  return flagBytes(SEMI_SPACE_FLAG) > 0;
}

export function memoryUsage(): MemoryUsage {
  const { heapUsed = Infinity, rss = Infinity } = ask('node:process', (it) => it.memoryUsage()) ?? {};
  return { heapBytes: heapUsed, residentBytes: rss, ...generations() };
}

/** Returns nothing if V8 has renamed its spaces, whose names Node does not promise. */
function generations(): Pick<MemoryUsage, 'gapBytes' | 'youngBytes'> {
  const spaces = ask('node:v8', (v8) => v8.getHeapSpaceStatistics());
  const [old, young] = ['old_space', 'new_space'].map((name) => spaces?.find(({ space_name }) => space_name === name));
  if (!old?.space_used_size || young === undefined) return {};
  const bytes = old.space_size - old.space_used_size;
  // The next collection may move all young objects at once, and they will leave such gaps too.
  return { gapBytes: bytes + young.space_used_size * Math.min(1, bytes / old.space_used_size), youngBytes: young.space_used_size };
}

/** Returns the size of V8's old generation. V8 shows only the sum of both generations. */
function heapLimit(containerBytes: number): number {
  // The heap of Bun has no limit. The figure that it shows grows with the memory in use.
  if (ask('node:process', (it) => it.versions.bun) !== undefined) return Infinity;
  const whole = ask('node:v8', (v8) => v8.getHeapStatistics().heap_size_limit) || Infinity;
  const { maxOldGenerationSizeMb = 0, maxYoungGenerationSizeMb = 0 } = ask('node:worker_threads', (it) => it.resourceLimits) ?? {};
  const young = SEMI_SPACES * flagBytes(SEMI_SPACE_FLAG) || MIB * maxYoungGenerationSizeMb;
  const guess = whole - (young > 0 && young < whole ? young : Math.min(YOUNG_BYTES_MAX, YOUNG_SHARE_MAX * containerBytes, whole / 2));
  // A setting counts only if V8 has obeyed it. NODE_OPTIONS may be meant for child processes.
  // V8 rounds the young generation up, to less than twice its setting.
  const least = Math.max(1, whole - Math.max(YOUNG_BYTES_MAX, 2 * young));
  const chosen = [flagBytes(OLD_SPACE_FLAG), MIB * maxOldGenerationSizeMb].find((bytes) => bytes >= least && bytes < whole);
  if (chosen !== undefined || whole === Infinity) return chosen ?? whole;
  // By default, Node gives the old generation half of a small container.
  return containerBytes / 2 < whole ? Math.max(guess, containerBytes / 2) : guess;
}

/** Returns the size that the last flag of a kind gives; 0 if there is none. */
function flagBytes(flag: RegExp): number {
  const flags = ask('node:process', ({ env, execArgv }) => [env.NODE_OPTIONS, ...execArgv].join(' ')) ?? '';
  return MIB * Number([...flags.matchAll(flag)].at(-1)?.[1] ?? 0);
}

function ask<Name extends keyof Modules, T>(name: Name, read: (module: Modules[Name]) => T): T | undefined {
  try {
    return read(platform.process?.getBuiltinModule?.(name) as Modules[Name]);
  } catch {
    // Browsers lack the module, and other runtimes may lack the function or the permission.
    return undefined;
  }
}
