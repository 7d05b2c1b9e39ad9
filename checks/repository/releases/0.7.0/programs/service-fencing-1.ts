import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./dev-only', { minFencingToken: 2e15 });
console.log(await coordinator.locks.request('a', ({ fencingToken }) => fencingToken >= 2e15)); // → true
await coordinator.close();

export {};
