import { pathFault } from '@quorate/protocol';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { acls, faultSchedules, paths, requests } from '../src/fast-check/index.ts';
import { virtualEnsemble } from '../src/index.ts';
import { checkSchedule } from '../src/schedules/check-schedule.ts';

const sample = <T>(arbitrary: fc.Arbitrary<T>): Promise<T[]> => fc.sample(arbitrary, { seed: 1, numRuns: 100 });

test('schedules are valid, have every type of fault, and keep to their options', async () => {
  const faults = (await sample(faultSchedules({ servers: 5 }))).flat();
  checkSchedule(faults, 5);
  expect(new Set(faults.map(({ type }) => type)).size).toBe(15);
  const few = await sample(faultSchedules({ only: ['heal', 'cut'], except: ['cut'], faultsMax: 1, withinMs: 0 }));
  for (const schedule of few) expect(schedule).toBeOneOf([[], [{ atMs: 0, type: 'heal' }]]);
});

test('paths are valid, also in requests', async () => {
  const requested = (await sample(requests())).flatMap((request) => ('path' in request ? [request.path] : []));
  for (const path of [...(await sample(paths())), ...requested]) expect(pathFault(path)).toBeUndefined();
});

test('a server accepts the ACLs', async () => {
  const ensemble = await virtualEnsemble({ servers: 1 });
  const client = await ensemble.connect();
  await Promise.all((await sample(acls())).map((acl, index) => client.create(`/${index}`, '', { acl })));
  expect(await client.exists('/')).toMatchObject({ numChildren: 101 });
  await ensemble.close();
});

test('a virtual ensemble changes its members', async () => {
  await using ensemble = await virtualEnsemble({ servers: 1 });
  const client = await ensemble.connect();
  await ensemble.settle(ensemble.add().then(() => ensemble.remove(1)));
  expect((await client.config()).voters).toEqual([2]);
});
