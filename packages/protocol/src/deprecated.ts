/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated */ aclCodec,
  /** @deprecated */ idCodec,
  /** @deprecated */ readAclList,
  /** @deprecated */ writeAclList,
} from './acl.js';
export { /** @deprecated */ isApacheTxn, /** @deprecated */ isReconfigTxn, /** @deprecated */ markApacheTxn } from './apache-txn.js';
export { /** @deprecated */ maybe, /** @deprecated */ unreachable } from './assert.js';
export { /** @deprecated */ readClientMessage, /** @deprecated */ writeClientMessage } from './client-messages.js';
export type { /** @deprecated */ Codec } from './codec.js';
export { /** @deprecated */ concatBytes } from './concat-bytes.js';
export {
  /** @deprecated */ type ConnectOptions,
  /** @deprecated */ type DecodedConnectRequest,
  /** @deprecated */ decodeConnectRequest,
  /** @deprecated */ decodeConnectResponse,
  /** @deprecated */ encodeConnectRequest,
  /** @deprecated */ encodeConnectResponse,
} from './connect.js';
export {
  /** @deprecated */ CRC32_START,
  /** @deprecated */ crc32,
  /** @deprecated */ crc32Of,
  /** @deprecated */ crc32OfBytes,
  /** @deprecated */ crc32OfInt,
  /** @deprecated */ crc32OfInts,
  /** @deprecated */ crc32OfText,
} from './crc32.js';
export { /** @deprecated */ createModeFromFlag, /** @deprecated */ hasTtl } from './create-mode.js';
export {
  /** @deprecated */ CONFIG_LENGTH_MAX,
  /** @deprecated */ CONFIG_PATH,
  /** @deprecated */ formatConfig,
  /** @deprecated */ membersOf,
  /** @deprecated */ parseConfig,
  /** @deprecated */ SID_MAX,
} from './ensemble-config.js';
export {
  /** @deprecated */ CONTAINER_OWNER,
  /** @deprecated */ isTtl,
  /** @deprecated */ sessionOf,
  /** @deprecated */ TTL_MS_MAX,
  /** @deprecated */ ttlOf,
  /** @deprecated */ ttlOwner,
} from './ephemeral-owner.js';
export { /** @deprecated */ errorName } from './errors.js';
export { /** @deprecated */ FRAME_BYTES_MAX, /** @deprecated */ FrameSplitter, /** @deprecated */ type SkippedFrame } from './frame.js';
export { /** @deprecated */ Xid } from './messages.js';
export { /** @deprecated */ opCodeName } from './opcode.js';
export { /** @deprecated */ validatePath } from './path.js';
export { /** @deprecated */ decodeRequestBody, /** @deprecated */ writeRequest } from './request-codec.js';
export { /** @deprecated */ AddWatchMode } from './requests.js';
export {
  /** @deprecated */ formatServerLine,
  /** @deprecated */ hostPort,
  /** @deprecated */ parseServerLine,
  /** @deprecated */ type ServerLine,
} from './server-line.js';
export { /** @deprecated */ writeServerMessage } from './server-messages.js';
export { /** @deprecated */ STAT_BYTES, /** @deprecated */ statCodec } from './stat.js';
export {
  /** @deprecated */ decodeApacheTxn,
} from './txn-codec.js';
export { /** @deprecated */ decodeUtf8, /** @deprecated */ encodeUtf8, /** @deprecated */ UTF8_BYTES_PER_UNIT_MAX } from './utf8.js';
export {
  /** @deprecated */ COUNTER_MAX,
  /** @deprecated */ EPOCH_MAX,
  /** @deprecated */ zxidFromBigInt,
  /** @deprecated */ zxidToBigInt,
} from './zxid.js';
