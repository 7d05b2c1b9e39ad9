import { acceptDigestMd5, startServer } from '@quorate/node';
import { expect, onTestFinished, test } from 'vitest';
import { openCoordinator } from '../../src/index.js';

test('a coordinator logs in, also to create its chroot', async () => {
  const secured = { sasl: { mechanism: acceptDigestMd5({ shop: 'secret' }) }, enforceAuth: ['sasl'] } as const;
  const server = await startServer({ memory: true, client: { host: '127.0.0.1', port: 0 }, ...secured });
  onTestFinished(() => server.close());
  await server.ready();
  const open = (password: string) =>
    openCoordinator({ connect: `${server.clientAddress}/shop`, sasl: { mechanism: 'DIGEST-MD5', username: 'shop', password } });
  await expect(open('wrong')).rejects.toThrow('the name or the password is wrong');
  await expect(open('secret').then((coordinator) => coordinator.close())).resolves.toBeUndefined();
});
