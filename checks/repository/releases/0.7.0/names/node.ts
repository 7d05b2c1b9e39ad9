export type { FramedListener, FramedListenOptions } from '@quorate/node';
export { listenFramed } from '@quorate/node';
