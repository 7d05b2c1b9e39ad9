import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./dev-only');
const cache = new Map<string, string>();
const cleanup = coordinator.job('cleanup', { everyMs: 600_000 }, () => cache.clear());
await cleanup.pause();
await cleanup.runNow();
console.log(await coordinator.job('cleanup').isPaused()); // → true
await cleanup.resume();
await coordinator.close();

export {};
