/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Throw a `TypeError` if the condition is false. */
  checkOption,
} from '@quorate/protocol/internal';
export type {
  /** @deprecated Use `NoLeaderReasons`. */
  Hindrance,
} from '@quorate/zab';
export {
  /** @deprecated Pass the config to `Replica` of `quorate/zab`, which checks it. */
  checkConfig,
  /** @deprecated Compare `Config.voters` and `Config.groups` of the two. */
  hasSameQuorums,
} from '@quorate/zab';
export {
  /** @deprecated Use `Client.getACL` of `quorate`: without ADMIN, the server hides the hashes. */
  maskDigests,
} from './access/acl.js';
export {
  /** @deprecated Use `startServer` of `quorate/node` to run a server beside Apache's. */
  zookeeperPayloads,
} from './apache/apache-payloads.js';
export {
  /**
   * @deprecated Use `exportApache` of `quorate/node`, which writes Apache's snapshot of a store.
   */
  apacheState,
} from './apache/apache-state.js';
export {
  /** @deprecated Use `Request` of `quorate/protocol`, narrowed by its type. */
  type ClientWrite,
  /**
   * @deprecated Use `ServerOptions.onWrite`, or compare the request's type with `OpCode` of
   * `quorate/protocol`.
   */
  isWrite,
} from './messages/forwarded-request.js';
export {
  /** @deprecated Use `encodeServerMessage(message).length` of `quorate/protocol`. */
  serverMessageBytes,
} from './messages/message-bytes.js';
export {
  /** @deprecated Set `ServerConfig.metrics` of `quorate/node`, which exports the quantiles. */
  quantileMs,
} from './monitoring/latency-counts.js';
export {
  /** @deprecated Pass the option to `Ensemble.start` of `quorate`, which checks it. */
  checkChosenOption,
  /** @deprecated Use `Number.isInteger`, and compare the value with its bounds. */
  checkWholeOption,
  /** @deprecated Pass the options to `Server`, and set `ConnectionThrottle.random` yourself. */
  chosenOptions,
} from './options/option-rules.js';
export {
  /**
   * @deprecated Read `Server.config`, or write a `ConfigReader` of `quorate/zab` for your own txns.
   */
  configReader,
} from './state/config-reader.js';
