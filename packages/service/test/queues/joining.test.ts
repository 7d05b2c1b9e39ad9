/** The first worker of a queue reads the ceiling of the tokens before it joins. */
import { ZooKeeperError } from '@quorate/protocol';
import { expect, test, vi } from 'vitest';
import { openQueue } from '../support/queues.js';
import { type Member, World } from '../support/world.js';

/** Runs a task with a worker whose first read of the ceiling meets a fault. Returns the log. */
async function logAfter(fault: (member: Member) => void): Promise<string[]> {
  const world = await World.start();
  const { member, queue } = await openQueue(world);
  const client = member.client();
  const getData = client.getData.bind(client);
  let hasStruck = false;
  vi.spyOn(client, 'getData').mockImplementation(async (path, options) => {
    if (path === '/quorate/task-tokens' && !hasStruck) {
      hasStruck = true;
      fault(member);
    }
    return getData(path, options);
  });
  queue.work(() => 'sent');
  await world.pass(5_000);
  expect([hasStruck, await world.settled(queue.run('a'))]).toEqual([true, 'sent']);
  return member.log;
}

test('a worker whose session expires while it joins uses the next one, and reports no failure', async () => {
  expect(await logAfter((member) => member.expire())).toEqual([]);
});

test('a worker that is refused while it joins reports that, and tries again', async () => {
  const log = await logAfter(() => {
    throw new ZooKeeperError('NO_AUTH', 'not for you');
  });
  expect(log).toEqual([expect.stringMatching(/cannot work .* not for you/)]);
});
