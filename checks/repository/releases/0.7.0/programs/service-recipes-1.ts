import { Membership, Semaphore } from 'quorate';
import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./dev-only');

const shop = coordinator.forEachSession(async ({ client, pathOf, acl }) => {
  await new Membership(client, pathOf('web'), { acl }).join(`web-${process.pid}`);
  return { printers: new Semaphore(client, pathOf('printers'), { permits: 2, acl }) };
});

const { printers } = await shop.current();
console.log(await printers.run(({ signal }) => signal.aborted)); // → false

await coordinator.close();

export {};
