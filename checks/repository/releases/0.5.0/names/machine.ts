export type { MachineCaller, Pending, PendingEffect, PendingTimer } from '@quorate/machine';
export { openCaller } from '@quorate/machine';
