/** The option `compatibleWith`, which keeps queues and limiters in the form of release 0.4. */
import { isMachineError, type Machine, type OpenMachineOptions } from '@quorate/machine/internal';
import type { Context } from './context.js';

/**
 * Opens the version of a machine that release 0.4 has. If the newer one has begun, it opens that:
 * the way back is gone by then, and a refusal would only stop this instance's work.
 */
export async function openCompatible<State, C, Replica>(
  logger: Context['logger'],
  { machine, path, subject }: { readonly machine: Machine<State, C>; readonly path: string; readonly subject: string },
  open: (machine: Machine<State, C>, options?: OpenMachineOptions) => Promise<Replica>,
): Promise<Replica> {
  const withoutRefusal: Context['logger'] = {
    info: (fields, message) => logger.info(fields, message),
    warn: (fields, message) => logger.warn(fields, message),
    error: (fields, message) => ('err' in fields && isMachineError(fields.err, 'WRONG_VERSION')) || logger.error(fields, message),
  };
  try {
    return await open((machine.previous ?? machine) as typeof machine, { formatMax: 2, logger: withoutRefusal });
  } catch (error) {
    if (!isMachineError(error, 'WRONG_VERSION')) throw error;
    logger.warn({ path }, `Quorate 0.4 can no longer open ${subject}: an instance without the option compatibleWith has converted it`);
    return open(machine);
  }
}

/** Reports that a queue or a limiter has just left the form of release 0.4. */
export function warnOfConversion(logger: Context['logger'], { path, subject }: { readonly path: string; readonly subject: string }): void {
  const step = "do not roll back to that release. To keep other queues and limiters in its form, set compatibleWith: '0.4'";
  logger.warn({ path }, `${subject} has been converted with all its data, and Quorate 0.4 can no longer open it: ${step}`);
}
