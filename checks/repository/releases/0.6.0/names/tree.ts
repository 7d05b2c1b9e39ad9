export type { Zxid } from '@quorate/tree';
