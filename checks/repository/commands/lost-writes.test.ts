/** Instances come back on old copies of their directories. The tests follow the manual. */
import { cpSync, lstatSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { Service } from '../../harness/joined-service.ts';
import { run } from './command.ts';

async function childrenAt(service: Service, host: number): Promise<readonly string[]> {
  const { client } = service.at(host);
  await client.sync('/');
  return (await client.getChildren('/')).children.filter((name) => name !== 'zookeeper').toSorted();
}

function keptAt(service: Service, host: number): string[] {
  return readdirSync(service.dataDir(host)).filter((name) => /^(?:lost-writes|outdated-store)-/.test(name));
}

test.each([
  { fate: 'is still a member', others: [1, 2], folder: /^lost-writes-/ },
  { fate: 'was replaced', others: [1, 2, 4], folder: /^outdated-store-/ },
])('an instance that $fate keeps the last copy of a write, which can be restored', async ({ others, folder }) => {
  await using service = await Service.create({ replaceAfterMs: others.includes(4) ? 3_000 : 60_000 });
  await service.start([1, 2, 3]);
  await service.at(1).client.create('/old');
  for (const host of [1, 2]) await childrenAt(service, host);
  const filter = (path: string) => !lstatSync(path).isSocket();
  for (const host of [1, 2]) cpSync(service.dataDir(host), service.dataDir(10 + host), { recursive: true, filter });
  await service.at(3).client.create('/lost');
  await Promise.all([1, 2, 3].map((host) => service.crash(host)));
  for (const host of [1, 2]) {
    rmSync(service.dataDir(host), { recursive: true });
    renameSync(service.dataDir(10 + host), service.dataDir(host));
  }
  await service.start(others);
  if (others.includes(4)) await service.hasMembers(others, []);

  await service.start([3]);
  expect([await childrenAt(service, 3), keptAt(service, 3)]).toEqual([['old'], [expect.stringMatching(folder)]]);
  const kept = keptAt(service, 3)[0] as string;
  expect(service.logged(new RegExp(`^3: .*${kept}.*If a leader has lost writes`))).toHaveLength(1);
  const file = join(service.dataDir(0), '../lost.backup');
  const folderPath = join(service.dataDir(3), kept);
  const { text } = await run('doctor', relative('.', folderPath));
  expect(text).toContain('was set aside');
  expect(text).toContain(`quorate shell ${folderPath}`);
  expect((await run('shell', join(service.dataDir(3), kept), 'ls', '/')).text).toContain('lost');
  expect((await run('backup', join(service.dataDir(3), kept), file)).code).toBe(0);

  await Promise.all([...others, 3].map((host) => service.crash(host)));
  expect((await run('restore', file, service.dataDir(5), '--name', 'shop')).code).toBe(0);
  await service.start([5, 6, 7]);
  expect(await childrenAt(service, 6)).toEqual(['lost', 'old']);
});

test('an instance that was removed keeps nothing if nothing is lost', async () => {
  await using service = await Service.create({ replaceAfterMs: 1_000, votersMax: 3 });
  await service.start([1, 2, 3]);
  await service.start([4]);
  await service.at(4).client.create('/data');
  await service.crash(4);
  await service.hasMembers([1, 2, 3], []);
  await service.start([4]);
  expect([await childrenAt(service, 4), keptAt(service, 4)]).toEqual([['data'], []]);
  expect(service.logged(/^4: this instance was removed/)).toHaveLength(1);
});
