import { type ErrorName, isZooKeeperError } from '@quorate/protocol';

/** Returns the result of a call, or undefined if it fails with that code. */
export function unless<T>(code: Exclude<ErrorName, 'OK'>, call: Promise<T>): Promise<T | undefined> {
  return call.catch((error) => {
    if (!isZooKeeperError(error, code)) throw error;
    return undefined;
  });
}
