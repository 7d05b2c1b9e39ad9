import type { Clock } from '@quorate/ports';

/**
 * Calls a listener of the application.
 *
 * If the listener throws, the client must keep running. The error is rethrown in a separate task,
 * where the platform reports it as an uncaught exception.
 */
export function callListener<T>(clock: Clock, listener: (value: T) => void, value: T): void {
  try {
    listener(value);
  } catch (error) {
    clock.defer(() => {
      throw error;
    });
  }
}
