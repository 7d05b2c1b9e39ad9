export type { FramedConnectorOptions } from 'quorate';
export { framedConnector } from 'quorate';
