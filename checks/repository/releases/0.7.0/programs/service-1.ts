import { homedir } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator(process.env.QUORATE ?? `file:${homedir()}/.shop`);

coordinator.job('report', '0 3 * * *', ({ scheduledAt }) => console.log('the report of', scheduledAt));
coordinator.lead('compactor', async ({ signal }) => {
  for (;;) {
    await setTimeout(60_000, undefined, { signal });
    console.log('one instance compacts');
  }
});
console.log(await coordinator.locks.request('customer/7', ({ name }) => `I hold ${name}`)); // → I hold customer/7

await coordinator.close();

export {};
