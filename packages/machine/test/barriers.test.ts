import { expect, test } from 'vitest';
import { bank, ONE } from './support/bank.js';
import { three } from './support/memory-log.js';

test('a read that waits through a reconnection waits for a new sync', async () => {
  const { log, a, b, run } = three(bank);
  await run(b.ready());
  log.cutOff('b');
  await run(a.submit('deposit', ONE));
  const read = b.read((accounts) => accounts.get('ann'));
  // Each connection leads to a server that lags, and loses the sync of the connection before.
  for (let connection = 0; connection < 2; connection++) {
    await log.pass(10);
    log.handlerOf('b').onDisconnected();
    log.handlerOf('b').onConnected();
  }
  await log.pass(10);
  log.reconnect('b');
  expect(await run(read)).toBe(1);
});

test.each([
  [1_024, [1_024]],
  [1_025, [1_024, 1]],
])('%i reads that share a sync are served in turns of %j', async (count, turns) => {
  const { log, a, run } = three(bank);
  await run(a.ready());
  const reads = Promise.all(Array.from({ length: count }, () => a.read(() => served++)));
  let served = 0;
  const seen: number[] = [];
  for (let left = count; left > 0; left -= served, served = 0) {
    log.clock.step();
    await new Promise((resolve) => setImmediate(resolve));
    if (served > 0) seen.push(served);
  }
  expect(seen).toEqual(turns);
  await run(reads);
});
