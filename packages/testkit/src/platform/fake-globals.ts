/** Replaces the platform's time and random numbers for the length of a call. */

export interface FakeGlobals {
  /** The time that `Date` shows, in milliseconds since the Unix epoch. */
  readonly nowMs: number;
  readonly random: () => number;
  /** Called with the code, such as `Date.now()`, whenever the task uses one of them. */
  readonly onUse: (code: string) => void;
}

/** Runs a synchronous task. Globals that are frozen stay as they are. */
export function withFakeGlobals<Result>({ nowMs, random, onUse }: FakeGlobals, task: () => Result): Result {
  const real = { Date, now: Date.now, random: Math.random };
  const used = (code: string, value: number): number => {
    onUse(code);
    return value;
  };
  const construct = (target: DateConstructor, args: unknown[], subclass: NewableFunction): object =>
    Reflect.construct(target, args.length === 0 ? [used('new Date()', nowMs)] : args, subclass);
  Reflect.set(Math, 'random', () => used('Math.random()', random()));
  Reflect.set(Date, 'now', () => used('Date.now()', nowMs));
  Reflect.set(globalThis, 'Date', new Proxy(Date, { construct, apply: (target) => new target(used('Date()', nowMs)).toString() }));
  try {
    return task();
  } finally {
    Reflect.set(globalThis, 'Date', real.Date);
    Reflect.set(Date, 'now', real.now);
    Reflect.set(Math, 'random', real.random);
  }
}
