import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator('memory');
const provider = coordinator.limiter('provider', {
  rate: { count: 2, perMs: 1_000 },
  total: { rate: { count: 100, perMs: 60_000 } },
});

console.log(await provider.run(() => 'sent', { key: 'account/7' })); // → sent
await coordinator.close();

export {};
