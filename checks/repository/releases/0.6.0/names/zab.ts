export type { Zxid } from '@quorate/zab';
