/** Retries with the backoff that all recipes share. */
import { backOff, type CallOptions, type Client, isTransient, unless } from '@quorate/client/internal';
import { isRecipeError } from './recipe-error.js';

/** Repeats a call for as long as the connection is lost or the server is too busy. */
export function persevere<T>(client: Client, call: () => Promise<T>, options?: CallOptions): Promise<T> {
  return retry(client, call, isTransient, options);
}

/**
 * Retries a call that waits in line whenever its znode is deleted by another client.
 *
 * @throws any error of the call other than RecipeError LOST.
 * @throws the signal's reason.
 */
export function standAgain<T>(client: Client, call: () => Promise<T>, options?: CallOptions): Promise<T> {
  return retry(client, call, (error) => isRecipeError(error, 'LOST'), options);
}

/**
 * Repeats a call for as long as it fails with a transient error. The pauses between the attempts
 * grow.
 *
 * @param client the client whose clock and randomness the pauses use.
 * @param mayPass returns true for an error after which the call is retried.
 * @throws any other error of the call.
 * @throws the signal's reason.
 */
export async function retry<T>(
  client: Client,
  call: () => Promise<T>,
  mayPass: (error: unknown) => boolean,
  options: CallOptions | undefined,
): Promise<T> {
  for (let attempt = 0; ; attempt++) {
    try {
      // A refusal would only be retried, and this may be the call that releases a lock.
      return await client.asOwn(call);
    } catch (error) {
      if (!mayPass(error)) throw error;
    }
    await backOff(client, attempt, options);
  }
}

/**
 * Reads a znode that another client may have written just now. A server that lags behind answers
 * NO_NODE. So after that answer the server is made to catch up, and is asked again.
 *
 * @throws the error of the read.
 * @throws the signal's reason.
 */
export async function readNewest(client: Client, path: string, options?: CallOptions): ReturnType<Client['getData']> {
  const read = (): ReturnType<Client['getData']> => persevere(client, () => client.getData(path, options), options);
  return (await unless('NO_NODE', read())) ?? catchUp(client, path, options).then(read);
}

/** Makes the server of a client learn of everything that was done before the call. */
export function catchUp(client: Client, path: string, options?: CallOptions): Promise<void> {
  return persevere(client, () => client.sync(path, options), options);
}
