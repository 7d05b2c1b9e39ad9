/** The test kit's arbitraries, for the tests of packages that the test kit itself depends on. */
export {
  bytes,
  int32,
  int64,
  nullableBytes,
  ordinaryZxid,
  requestsOf,
  text,
  zxid,
} from '../../packages/testkit/src/fast-check/client-requests.ts';
export { message, messages, notification, notifications } from '../../packages/testkit/src/fast-check/peer-messages.ts';
export { unicodeText } from '../../packages/testkit/src/fast-check/unicode-text.ts';
