export type { Zxid } from '@quorate/session';
