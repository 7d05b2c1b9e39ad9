/** A znode that seems to have been written billions of times. */
import type { Client, Operation } from '@quorate/client';
import { nextVersion, type Stat } from '@quorate/protocol/internal';
import { expect } from 'vitest';

/** Lets the version 0 of each znode whose path ends in `end` appear as `first` to a client. */
export function aged(client: Client, end: string, first: number): Client {
  const versions = [first];
  while (versions.length < 9) versions.push(nextVersion(versions.at(-1) as number));
  const { create, exists, getData, multi } = client;
  const shown = (path: string, stat: Stat): Stat => (path.endsWith(end) ? { ...stat, version: versions[stat.version] as number } : stat);
  const real = (one: Operation): Operation => {
    if ((one.op !== 'setData' && one.op !== 'check') || !one.path.endsWith(end)) return one;
    expect(versions).toContain(one.version);
    return { ...one, version: versions.indexOf(one.version as number) };
  };
  client.create = async (...args) => {
    const created = await create.apply(client, args);
    return { ...created, stat: shown(created.path, created.stat) };
  };
  client.exists = async (path, options) => {
    const stat = await exists.call(client, path, options);
    return stat && shown(path, stat);
  };
  client.getData = async (path, options) => {
    const { data, stat } = await getData.call(client, path, options);
    return { data, stat: shown(path, stat) };
  };
  client.multi = (operations, options) => multi.call(client, operations.map(real), options) as never;
  return client;
}
