import { openCoordinator } from 'quorate/service';
import { z } from 'zod';

const coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./dev-only');
const mails = await coordinator.queue('mails', z.object({ to: z.string() }));

mails.work(async ({ data }) => `sent to ${data.to}`, { concurrency: 10 });

await mails.add({ to: 'ann@example.com' }, { id: 'reminder/ann', delayMs: 86_400_000 });
// Unlike add, run waits for the result.
console.log(await mails.run({ to: 'ann@example.com' })); // → sent to ann@example.com
await coordinator.close();

export {};
