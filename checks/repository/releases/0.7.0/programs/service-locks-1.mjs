import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./dev-only');
const { locks } = coordinator;

await locks.request('customer/7', async ({ signal, fencingToken }) => {
  console.log(await locks.request('customer/7', { ifAvailable: true }, (lock) => lock)); // → null
  await locks.request('customer/7', { timeoutMs: 1_000 }, () => {}).catch(({ code }) => console.log(code)); // → TIMEOUT
  const { held } = await locks.query();
  console.log(held[0].name, held[0].pid === process.pid); // → customer/7 true
});
await coordinator.close();
