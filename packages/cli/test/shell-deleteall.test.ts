import { Ensemble } from 'quorate';
import { expect, test, vi } from 'vitest';
import { commands } from '../src/shell-commands.js';

test.each(['gains', 'loses'])('deleteall deletes a subtree that %s a znode after it was listed', async (change) => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  await client.ensurePath('/a/b');
  vi.spyOn(client, 'multi').mockImplementationOnce(async (operations) => {
    await (change === 'gains' ? client.create('/a/c') : client.delete('/a/b'));
    return client.multi(operations);
  });
  await commands.get('deleteall')?.run({ client, values: {}, args: ['/a'], onEvent: () => {} });
  expect(await client.exists('/a')).toBeUndefined();
});
