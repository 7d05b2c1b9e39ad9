/** Follows the advice of a coordinator that has found open znodes. */
import { listen } from '@quorate/node';
import { openCoordinator } from '@quorate/service';
import { CREATOR_ALL_ACL, Ensemble } from 'quorate';
import { expect, test } from 'vitest';
import { wordsOf } from '../../../packages/cli/src/shell-words.ts';
import { run } from './command.ts';

const ANY = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } as const;
const logger = { info() {}, warn() {}, error() {} };

test.each([
  ['/quorate', CREATOR_ALL_ACL],
  ["/ann's shop", [...CREATOR_ALL_ACL, { perms: 1, id: { scheme: 'x509', id: 'CN=audit, O=shop' } }]],
])('the command that a coordinator advises protects all below %s', async (root, acl) => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  await using port = await listen(ensemble, { port: 0, host: '127.0.0.1' });
  const earlier = await openCoordinator(ensemble, { root, logger });
  await earlier.value('token', ANY, { initial: 'secret' });
  await (await earlier.queue('mails')).add(1);
  await earlier.close();
  const open = () => openCoordinator({ connect: port.address, auth: 'shop:pw' }, { root, acl, logger });
  const [, command = ''] = /npx quorate (.*)$/.exec(await open().then(String, String)) ?? [];
  const words = wordsOf(command.replace('PLACE', port.address).replace('USER:PASSWORD', 'shop:pw'));
  expect(await run(...words)).toEqual({ code: 0, text: '' });

  await using later = await open();
  expect((await later.value('token', ANY)).current).toBe('secret');
  const mails = await later.queue('mails');
  expect(await new Promise((resolve) => mails.work(({ data }) => resolve(data)))).toBe(1);
  const stranger = await ensemble.connect();
  for (const path of ['', '/values/token', '/queues/mails'])
    await expect(stranger.getData(root + path)).rejects.toMatchObject({ code: 'NO_AUTH' });
});
