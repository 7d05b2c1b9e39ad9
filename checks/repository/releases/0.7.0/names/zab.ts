export type { Medium, MultiplexedOptions } from '@quorate/zab';
export { multiplexed } from '@quorate/zab';
