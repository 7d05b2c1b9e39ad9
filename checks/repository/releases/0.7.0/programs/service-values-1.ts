import { openCoordinator } from 'quorate/service';
import { z } from 'zod';

const coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./dev-only');
const limits = await coordinator.value('limits', z.object({ perSecond: z.number() }), { initial: { perSecond: 50 } });

limits.onChange(({ perSecond }) => console.log(perSecond));
await limits.update((old) => ({ ...old, perSecond: old.perSecond * 2 })); // → 100
console.log(limits.current.perSecond); // → 100
await coordinator.close();

export {};
