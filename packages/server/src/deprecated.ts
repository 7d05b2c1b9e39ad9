/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ checkOption } from '@quorate/protocol/internal';
export type { /** @deprecated Use `NoLeaderReasons`. */ NoLeaderReasons as Hindrance } from '@quorate/zab';
export { /** @deprecated */ checkConfig, /** @deprecated */ hasSameQuorums } from '@quorate/zab';
export { /** @deprecated */ maskDigests } from './access/acl.js';
export { /** @deprecated */ zookeeperPayloads } from './apache/apache-payloads.js';
export { /** @deprecated */ apacheState } from './apache/apache-state.js';
export { /** @deprecated */ type ClientWrite, /** @deprecated */ isWrite } from './messages/forwarded-request.js';
export { /** @deprecated */ serverMessageBytes } from './messages/message-bytes.js';
export { /** @deprecated */ quantileMs } from './monitoring/latency-counts.js';
export {
  /** @deprecated */ checkChosenOption,
  /** @deprecated */ checkWholeOption,
  /** @deprecated */ chosenOptions,
} from './options/option-rules.js';
export { /** @deprecated */ configReader } from './state/config-reader.js';
