import { CREATOR_ALL_ACL, CreateMode } from '@quorate/protocol';
import type { RunningServer } from '@quorate/system';
import { expect, test, vi } from 'vitest';
import { hangingStores } from '../../../checks/harness/hanging-stores.ts';
import { Service } from '../../../checks/harness/joined-service.ts';
import { ask } from '../src/join/operator-requests.js';

const SECRET = '0123456789abcdef'.repeat(2);

test.each(['leader', 'follower'])('the client of a %s whose disk hangs keeps its session at another instance', async (role) => {
  using stores = hangingStores();
  await using service = await Service.create({ founders: 1, secret: SECRET });
  for (const host of [1, 2, 3]) await service.start([host]);
  const leader = await service.leader();
  const host = role === 'leader' ? leader : (leader % 3) + 1;
  const [{ client, member }, sound] = [service.at(host), service.at((host % 3) + 1)];
  const { sessionId } = client;
  await client.create('/held', '', { mode: CreateMode.EPHEMERAL });
  for (const [owner, name] of [
    [client, 'own'],
    [sound.client, 'foreign'],
  ] as const) {
    await owner.addAuth('digest', `${name}:password`);
    await owner.create(`/${name}`, name, { acl: CREATOR_ALL_ACL });
  }

  stores.hang(host - 1);
  await sound.client.create('/later');
  await service.logs(new RegExp(`^${host}: the clients of this instance use the server at`));
  await client.sync('/');
  expect(await client.exists('/later')).toBeTruthy();
  await client.setData('/own', 'changed');
  await expect(client.getData('/foreign')).rejects.toMatchObject({ code: 'NO_AUTH' });
  expect(member.isReady).toBe(false);
  const { problem, report } = member.outlook;
  expect(problem).toContain(`the disk of ${service.dataDir(host)} is slow or hangs`);
  expect(report?.instances?.[report.sid]?.problem).toBe('its disk is slow or hangs');
  await service.logs(new RegExp(`^${host}: waiting: the disk of `));
  await sound.member.ready();

  const accept = vi.spyOn(member.server as RunningServer, 'accept');
  stores.heal();
  await member.ready();
  await service.until(() => accept.mock.calls.length > 0 && client.state === 'CONNECTED');
  expect((await client.exists('/held'))?.ephemeralOwner).toBe(sessionId);
});

test('a sick instance ends its sessions when it closes', async () => {
  using stores = hangingStores();
  await using service = await Service.create({ founders: 1 });
  for (const host of [1, 2, 3]) await service.start([host]);
  const { client } = service.at(1);
  stores.hang(2);
  await client.create('/later');
  await service.logs(/^3: waiting: the disk of /);
  await (await service.at(3).member.connect()).create('/held', '', { mode: CreateMode.EPHEMERAL });
  await service.stop(3);
  await client.sync('/');
  expect(await client.exists('/held')).toBeFalsy();
  expect(service.logged(/others may need this instance/)).toEqual([]);
});

test('an instance takes no session that is meant for the former owner of its address', async () => {
  await using service = await Service.create({ founders: 1 });
  await service.start([1]);
  const call = ask({ name: 'shop', address: service.address(1), id: '0123456789abcdef' }, 'session');
  await expect(call).rejects.toThrow('another instance has its address');
});
