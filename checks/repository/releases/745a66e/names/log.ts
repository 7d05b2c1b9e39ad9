export type { Damage, Inspection, LogStorageOptions, Notice } from '@quorate/log';
export { describeDamage, inspect, LogStorage } from '@quorate/log';
