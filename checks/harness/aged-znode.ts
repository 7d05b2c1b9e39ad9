/** A znode that seems to have been written billions of times. */
import type { Client, Operation } from '@quorate/client';
import { nextVersion } from '@quorate/protocol/internal';
import { expect } from 'vitest';

/** Lets the version 0 of a znode appear as `first` to a client's `getData` and `multi`. */
export function aged(client: Client, path: string, first: number): Client {
  const versions = [first];
  while (versions.length < 9) versions.push(nextVersion(versions.at(-1) as number));
  const [getData, multi] = [client.getData.bind(client), client.multi.bind(client)];
  const real = (one: Operation): Operation => {
    if (one.op !== 'setData' || one.path !== path) return one;
    expect(versions).toContain(one.version);
    return { ...one, version: versions.indexOf(one.version as number) };
  };
  client.getData = async (at, options) => {
    const { data, stat } = await getData(at, options);
    return { data, stat: at === path ? { ...stat, version: versions[stat.version] as number } : stat };
  };
  client.multi = (operations, options) => multi(operations.map(real), options) as never;
  return client;
}
