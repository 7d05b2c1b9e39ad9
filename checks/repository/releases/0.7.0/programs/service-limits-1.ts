import { setTimeout } from 'node:timers/promises';
import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./dev-only');
const payments = coordinator.limiter('payments', { atOnce: 5, rate: { count: 20, perMs: 1_000 } });

const charged = payments.run(({ signal }) => setTimeout(10, 'charged', { signal }), { key: 'tenant/7' });
console.log(await charged); // → charged
await coordinator.close();

export {};
