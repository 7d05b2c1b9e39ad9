/** Runs contract suites without a test runner. */
import { ContractError, type SuiteOptions } from '@quorate/testkit';

export type RunOptions = Omit<SuiteOptions<never>, 'world'>;

/** A suite, applied to one implementation. */
export type Suite = (options: RunOptions) => void;

/** An implementation with a bug, and the message that its suite must fail with. */
export type Broken = readonly [suite: Suite, message: RegExp];

/** Runs the tests in order, and returns the first failure. */
export async function firstFailure(suite: Suite, options: Omit<RunOptions, 'test'> = {}): Promise<ContractError | undefined> {
  const bodies: (() => Promise<void>)[] = [];
  suite({ ...options, test: (_, body) => bodies.push(body) });
  try {
    for (const body of bodies) await body();
    return undefined;
  } catch (error) {
    if (error instanceof ContractError) return error;
    throw error;
  }
}

/** Returns a view of an object in which some methods are replaced. */
export function override<T extends object>(target: T, methods: Partial<NoInfer<T>>): T {
  return new Proxy(target, {
    get: (_, key) => Reflect.get(methods, key) ?? (Reflect.get(target, key) as (() => void) | undefined)?.bind(target),
  });
}
