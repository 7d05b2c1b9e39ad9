/** Errors that a caller expects, and does not pass on. */
import { type ErrorName, isZooKeeperError } from '@quorate/protocol';

/** Returns the result of a call, or undefined if it fails with that code. */
export function unless<T>(code: Exclude<ErrorName, 'OK'>, call: Promise<T>): Promise<T | undefined> {
  return call.catch((error) => {
    if (!isZooKeeperError(error, code)) throw error;
    return undefined;
  });
}

/** Runs a call. Each time that it fails with NO_NODE, makes the parent and runs the call again. */
export async function retryAfterNoNode<T>(call: () => Promise<T>, makeParent: () => Promise<void>): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE')) throw error;
    }
    await makeParent();
  }
}

/**
 * Returns true if the connection was lost, the server was too busy, or the error has one of the
 * other codes. The next attempt may succeed. The failed call may have been performed or not.
 */
export function isTransient(error: unknown, ...others: readonly ErrorName[]): boolean {
  return isZooKeeperError(error) && (error.code === 'CONNECTION_LOSS' || error.code === 'THROTTLED_OP' || others.includes(error.code));
}
