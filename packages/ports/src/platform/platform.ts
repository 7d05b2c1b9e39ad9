/** The platform APIs that the real ports use. Every supported runtime has them. */
interface Platform {
  readonly performance: { now(): number };
  readonly Date: { now(): number };
  readonly crypto: { getRandomValues<T extends Uint32Array>(array: T): T };
  readonly console: { warn(message: string): void };
  setTimeout(task: () => void, delayMs: number): unknown;
  clearTimeout(timer: unknown): void;
  queueMicrotask(task: () => void): void;
  /** Exists in Node, Bun and Deno, not in browsers. */
  setImmediate?(task: () => void): unknown;
  /** Exists in Node, Bun and Deno, not in browsers. */
  readonly process?: {
    readonly platform?: string;
    readonly versions?: { readonly bun?: string; readonly deno?: string };
    getBuiltinModule?(name: string): unknown;
    emitWarning?(message: string): void;
    readonly nextTick?: unknown;
  };
  /** Exists in Node, Bun and Deno, not in browsers. */
  readonly Buffer?: {
    readonly poolSize: number;
    allocUnsafe(size: number): Uint8Array;
    from(buffer: ArrayBuffer, byteOffset?: number, length?: number): Uint8Array;
  };
  /** Older browsers lack it. */
  readonly Float16Array?: Float32ArrayConstructor;
}

/**
 * The platform, seen through the interface above. A core may be compiled together with this file.
 * Since the names are not declared globally, the core still cannot write `performance` or
 * `setTimeout`.
 */
export const platform = globalThis as unknown as Platform;

/** True on the runtimes that imitate Node's modules, and differ from it in details. */
export const isBunOrDeno = (platform.process?.versions?.bun ?? platform.process?.versions?.deno) !== undefined;

/**
 * The clock and timer functions, captured when this module loads.
 *
 * Test runners replace the global ones with fakes. A running server or client would then wait
 * forever for a fake timer, even after the real functions are restored.
 */
export const time = {
  monotonicNow: unfaked('performance').now.bind(unfaked('performance')),
  wallNow: unfaked('Date').now,
  setTimeout: unfaked('setTimeout').bind(platform),
  clearTimeout: unfaked('clearTimeout').bind(platform),
  queueMicrotask: unfaked('queueMicrotask').bind(platform),
  // Jest's jsdom hides this global, and a timer in its place takes a millisecond each time.
  setImmediate:
    unfaked('setImmediate')?.bind(platform) ?? (platform.process?.getBuiltinModule?.('node:timers') as Platform | undefined)?.setImmediate,
} as const;

/**
 * Returns the real global even if it was faked before this module loaded. Jest, Vitest and Sinon
 * all use @sinonjs/fake-timers, which keeps the original of `name` in `fake.clock._name`.
 */
export function unfakedIn<Owner, Name extends keyof Owner & string>(owner: Owner, name: Name): Owner[Name] {
  const fake = owner[name] as { clock?: Record<string, Owner[Name]> } | undefined;
  return fake?.clock?.[`_${name}`] ?? owner[name];
}

function unfaked<Name extends keyof Platform>(name: Name): Platform[Name] {
  return unfakedIn(platform, name);
}
