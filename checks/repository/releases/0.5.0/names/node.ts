export type { TcpProxy } from '@quorate/node';
export { tcpProxy } from '@quorate/node';
