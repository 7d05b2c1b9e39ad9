export type { CheckTransportOptions, TransportStep, VersionCounts } from '@quorate/testkit/fast-check';
export { checkTransport } from '@quorate/testkit/fast-check';
