/** The setup of the workloads of the coordinator. */
import { type Coordinator, openCoordinator } from '@quorate/service';
import { inFolder, type Setup, type Workload } from '../workload.js';

export interface Service extends Setup {
  readonly coordinator: Coordinator;
  /** Opens one more instance. It is closed after the run. */
  readonly open: () => Promise<Coordinator>;
}

/** A schema that takes any JSON for a `T`. */
export const schemaOf = <T>() => ({
  '~standard': {
    version: 1,
    vendor: 'bench',
    validate: (value: unknown) => ({ value: value as T }),
    types: undefined as Types<T>,
  } as const,
});

type Types<T> = { readonly input: T; readonly output: T } | undefined;

export const nothing = (): void => {};

/** Some workloads let tasks fail on purpose. */
const logger = { debug: nothing, info: nothing, warn: nothing, error: nothing };

/** Returns a workload whose coordinators use the server over TCP, or another place. */
export function ofService(title: string, size: number, steps: (service: Service) => Promise<void>, place?: 'memory' | 'file:'): Workload {
  const run = (setup: Setup): Promise<void> =>
    inFolder(async (folder) => {
      const where = place === 'file:' ? place + folder : (place ?? setup.address);
      const opened: Coordinator[] = [];
      const open = async (): Promise<Coordinator> => {
        const coordinator = await openCoordinator(where, { logger, sessionTimeoutMs: 60_000 });
        opened.push(coordinator);
        return coordinator;
      };
      await steps({ ...setup, coordinator: await open(), open });
      await Promise.all(opened.map((coordinator) => coordinator.close()));
    });
  return { title, size, run };
}
