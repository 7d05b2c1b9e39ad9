/**
 * An unknown option is refused by name, because ignoring a typo would change a program's intent.
 */

import { SeededRandom, VirtualClock } from '@quorate/ports';
import { NO_ZXID } from '@quorate/protocol';
import { describe, expect, test } from 'vitest';
import { Client, SubtreeCache, websocketConnector } from '../src/index.js';
import { FakeEnsemble } from './fake-ensemble.js';

const clock = new VirtualClock();
const client = new Client({ connector: new FakeEnsemble(clock), clock, random: new SeededRandom(1) });
const misspelt = { expectedVersion: 7 } as never;
const schema = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } as const;

/** Each call that takes options, with one that it does not have. */
const calls: Record<string, () => unknown> = {
  create: () => client.create('/a', '', misspelt),
  ensurePath: () => client.ensurePath('/a', misspelt),
  deleteSubtree: () => client.deleteSubtree('/a', misspelt),
  delete: () => client.delete('/a', misspelt),
  exists: () => client.exists('/a', misspelt),
  getData: () => client.getData('/a', misspelt),
  setData: () => client.setData('/a', '', misspelt),
  getDataOrNull: () => client.getDataOrNull('/a', misspelt),
  createNull: () => client.createNull('/a', misspelt),
  setNull: () => client.setNull('/a', misspelt),
  getChildren: () => client.getChildren('/a', misspelt),
  getACL: () => client.getACL('/a', misspelt),
  setACL: () => client.setACL('/a', [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }], misspelt),
  addWatch: () => client.addWatch('/a', misspelt),
  removeWatches: () => client.removeWatches('/a', misspelt),
  checkWatches: () => client.checkWatches('/a', misspelt),
  multi: () => client.multi([], misspelt),
  transaction: () => client.transaction().commit(misspelt),
  changes: () => client.changes('/a', misspelt),
  watchData: () => client.watchData('/a', misspelt),
  watchChildren: () => client.watchChildren('/a', misspelt),
  watchExists: () => client.watchExists('/a', misspelt),
  value: () => client.value('/a', schema).set(1, misspelt),
  multiRead: () => client.multiRead([], misspelt),
  getEphemerals: () => client.getEphemerals('/', misspelt),
  getAllChildrenNumber: () => client.getAllChildrenNumber('/', misspelt),
  childrenPage: () => client.childrenPage('/', { after: '', czxid: NO_ZXID }, misspelt),
  childrenPages: () => client.childrenPages('/', misspelt).next(),
  config: () => client.config(misspelt),
  reconfig: () => client.reconfig({ leaving: [1] }, misspelt),
  quotaRoom: () => client.quotaRoom('/a', misspelt),
  whoAmI: () => client.whoAmI(misspelt),
  sync: () => client.sync('/', misspelt),
  addAuth: () => client.addAuth('digest', 'a:b', misspelt),
  connected: () => client.connected(misspelt),
  close: () => client.close(misspelt),
};

describe('an option that does not exist', () => {
  test('every method of a client is in the table of this test', () => {
    const own = ['constructor', 'onState', 'unwatch', 'asOwn', 'keepAsOwn'];
    const methods = [Client.prototype, Object.getPrototypeOf(Client.prototype) as object].flatMap((prototype) =>
      Object.entries(Object.getOwnPropertyDescriptors(prototype)).flatMap(([name, { value }]) =>
        typeof value === 'function' ? [name] : [],
      ),
    );
    expect(methods.filter((name) => !own.includes(name)).sort()).toEqual(Object.keys(calls).sort());
  });

  // A close goes on, so that its session does not stay.
  test.each(Object.entries(calls).filter(([name]) => name !== 'close'))('is refused by %s', async (_name, call) => {
    await expect((async () => call())()).rejects.toThrow(/^expectedVersion is not an option of .+: these are .*signal/);
  });

  test.each([
    { op: 'create', path: '/a', ephemeral: true },
    { op: 'delete', path: '/a', Version: 0 },
    { op: 'setData', path: '/a', data: '', expectedVersion: 0 },
    { op: 'check', path: '/a', versions: 0 },
  ] as const)('is refused in the operation %o of a multi', async (operation) => {
    const name = Object.keys(operation).at(-1);
    await expect(client.multi([operation])).rejects.toThrow(`operation 0: ${name} is not an option of the operation ${operation.op}`);
  });

  test('is refused by every constructor', async () => {
    await expect(client.multiRead([{ op: 'getData', path: '/a', watch: true } as never])).rejects.toThrow(/watch is not an option/);
    expect(() => new Client({ connector: new FakeEnsemble(clock), timeout: 1 } as never)).toThrow(/timeout is not an option of a client/);
    expect(() => websocketConnector(['ws://a'], { tls: {} } as never)).toThrow(/tls is not an option/);
    await expect(SubtreeCache.open(client, '/a', { max: 1 } as never)).rejects.toThrow(/max is not an option/);
  });
});
