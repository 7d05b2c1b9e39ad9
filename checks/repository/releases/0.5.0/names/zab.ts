export type { DiskTrouble } from '@quorate/zab';
