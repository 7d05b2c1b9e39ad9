/** Runs contract suites without a test runner. */
import { ContractError, type SuiteOptions, type TransportSuiteWorld, transportSuite } from '@quorate/testkit';

export type RunOptions = Omit<SuiteOptions<never>, 'world'>;

/** A suite, applied to one implementation. */
export type Suite = (options: RunOptions) => void;

/** The suite of a transport, with its world. */
export type SampleTransport = Suite & { readonly world: () => TransportSuiteWorld };

export function sampleTransport(world: SampleTransport['world']): SampleTransport {
  return Object.assign((options: RunOptions) => transportSuite({ ...options, world }), { world });
}

/** An implementation with a bug, and the message that its suite must fail with. */
export type Broken<Sample = Suite> = readonly [suite: Sample, message: RegExp];

/** Runs the tests in order, and returns the first failure. */
export async function firstFailure(suite: Suite, options: Omit<RunOptions, 'test'> = {}): Promise<ContractError | undefined> {
  const bodies: ((context: { skip(): void }) => Promise<void>)[] = [];
  suite({ ...options, test: (_, body) => bodies.push(body) });
  try {
    for (const body of bodies) await body({ skip() {} });
    return undefined;
  } catch (error) {
    if (error instanceof ContractError) return error;
    throw error;
  }
}

/** Returns a `test` that leaves out the tests for which a world needs optional members. */
export function unconditional(test: RunOptions['test']): RunOptions['test'] {
  return (name, ...rest) => {
    if (!name.startsWith('if the ')) test(name, ...rest);
  };
}

/** Returns a view of an object in which some methods are replaced. */
export function override<T extends object>(target: T, methods: Partial<NoInfer<T>>): T {
  return new Proxy(target, {
    get(_, key) {
      const inner: unknown = Reflect.get(target, key);
      return Reflect.get(methods, key) ?? (typeof inner === 'function' ? inner.bind(target) : inner);
    },
  });
}

/** Returns a suite with only the tests whose names match. */
export function only(pattern: string | RegExp, suite: Suite): Suite {
  return (options) => suite({ ...options, test: (name, body) => name.match(pattern) && options.test(name, body) });
}

/** Clones plain data and detaches its first arrays, as `postMessage` with a transfer does. */
export function transferred<T>(data: T): T {
  const buffersOf = (value: unknown): ArrayBuffer[] => {
    if (ArrayBuffer.isView(value)) return [value.buffer as ArrayBuffer];
    return typeof value === 'object' ? Object.values(value ?? {}).flatMap(buffersOf) : [];
  };
  return structuredClone(data, { transfer: buffersOf(data).slice(0, 10) });
}
