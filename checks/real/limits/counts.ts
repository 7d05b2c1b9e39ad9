/** The things of which a coordinator takes a limited number. */
import { defineMachine } from '@quorate/machine';
import type { Coordinator } from '@quorate/service';

interface Counted {
  /** True if a call waits until the gate opens. Otherwise it resolves when its thing is open. */
  readonly waits?: true;
  make(coordinator: Coordinator, name: string, gate: Promise<void>): unknown;
}

export const ANY = { '~standard': { version: 1, vendor: 'check', validate: (value: unknown) => ({ value }) } } as const;

export const COUNTS = {
  jobs: { make: (coordinator, name) => coordinator.job(name, '0 3 29 2 *', () => {}) },
  values: { make: (coordinator, name) => coordinator.value(name, ANY, { initial: name }) },
  sessions: { make: (coordinator) => coordinator.forEachSession(() => {}).current() },
  queues: { make: async (coordinator, name) => (await coordinator.queue(name)).add(name) },
  limiters: { make: (coordinator, name) => coordinator.limiter(name, { atOnce: 1 }).run(() => {}) },
  machines: { make: (coordinator, name) => coordinator.machine(defineMachine({ name, initial: () => ({}), commands: {} })) },
  locks: { waits: true, make: ({ locks }, name, gate) => locks.request(name.slice(-2), () => gate) },
  permits: { waits: true, make: (coordinator, _, gate) => coordinator.limiter('calls', { atOnce: 1_000 }).run(() => gate) },
} satisfies Record<string, Counted>;

export type CountName = keyof typeof COUNTS;
