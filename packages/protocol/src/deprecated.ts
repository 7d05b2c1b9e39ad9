/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Use `JuteReader` and `JuteWriter`: an `Acl` is an int and two strings. */
  aclCodec,
  /** @deprecated Use `JuteReader` and `JuteWriter`: an `Id` is two strings. */
  idCodec,
  /** @deprecated Use `JuteReader.vector`, or `decodeClientMessage` for a whole request. */
  readAclList,
  /** @deprecated Use `JuteWriter.vector`, or `encodeClientMessage` for a whole request. */
  writeAclList,
} from './acl.js';
export {
  /** @deprecated Use `decodeTxn`, which reads a txn with or without the mark. */
  isApacheTxn,
  /** @deprecated Use `decodeTxn`, and compare `TxnHeader.type` with `OpCode.reconfig`. */
  isReconfigTxn,
  /** @deprecated Use `importApache` of `quorate/node` to bring Apache's data into a store. */
  markApacheTxn,
} from './apache-txn.js';
export {
  /** @deprecated Remove it: it has no effect. */
  maybe,
  /** @deprecated Use `assert(false, message)`, after "value satisfies never". */
  unreachable,
} from './assert.js';
export {
  /** @deprecated Use `decodeClientMessage`. */
  readClientMessage,
  /** @deprecated Use `encodeClientMessage`, and append its result with `JuteWriter.raw`. */
  writeClientMessage,
} from './client-messages.js';
export type {
  /** @deprecated Write functions that take a `JuteReader` or a `JuteWriter`. */
  Codec,
} from './codec.js';
export {
  /** @deprecated Use `Buffer.concat`, or `Uint8Array.set` in a browser. */
  concatBytes,
} from './concat-bytes.js';
export {
  /** @deprecated Use `encodeClientMessage` or `encodeServerMessage`, which always send readOnly. */
  type ConnectOptions,
  /** @deprecated Use `ConnectRequest`. */
  type DecodedConnectRequest,
  /**
   * @deprecated Use `listen` or `listenFramed` of `quorate/node`, which perform the handshake, or
   * read the fields of a `ConnectRequest` with `JuteReader`.
   */
  decodeConnectRequest,
  /**
   * @deprecated Use `tcpConnector` of `quorate/connect`, which decodes the handshake, or read the
   * fields of a `ConnectResponse` with `JuteReader`.
   */
  decodeConnectResponse,
  /** @deprecated Use `encodeClientMessage`, which always sends readOnly. */
  encodeConnectRequest,
  /** @deprecated Use `encodeServerMessage`, which always sends readOnly. */
  encodeConnectResponse,
} from './connect.js';
export {
  /** @deprecated Use `crc32` of `node:zlib`, which needs no initial value. */
  CRC32_START,
  /** @deprecated Use `crc32` of `node:zlib`, on a subarray for a range. */
  crc32,
  /** @deprecated Use `crc32` of `node:zlib`, which returns the finished checksum. */
  crc32Of,
  /** @deprecated Use `crc32(bytes, checksum)` of `node:zlib`, which continues a checksum. */
  crc32OfBytes,
  /** @deprecated Use `crc32` of `node:zlib` on the four bytes, big-endian. */
  crc32OfInt,
  /** @deprecated Use `crc32` of `node:zlib` on the eight bytes, big-endian. */
  crc32OfInts,
  /** @deprecated Use `crc32(text, checksum)` of `node:zlib`, which continues a checksum. */
  crc32OfText,
} from './crc32.js';
export {
  /** @deprecated Use `CreateMode`, whose values are the flags. */
  createModeFromFlag,
  /**
   * @deprecated Compare the mode with `CreateMode.PERSISTENT_WITH_TTL` and
   * `CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL`.
   */
  hasTtl,
} from './create-mode.js';
export {
  /** @deprecated Use `65_536`. */
  CONFIG_LENGTH_MAX,
  /** @deprecated Use `'/zookeeper/config'`, or `Client.config` of `quorate/client`. */
  CONFIG_PATH,
  /** @deprecated Read `StoredConfig.text`, which `Client.config` of `quorate/client` returns. */
  formatConfig,
  /** @deprecated Combine `EnsembleConfig.voters` and `EnsembleConfig.observers`. */
  membersOf,
  /**
   * @deprecated Use `Client.config` of `quorate/client`, which returns the parsed configuration.
   */
  parseConfig,
  /** @deprecated Use `254`. */
  SID_MAX,
} from './ensemble-config.js';
export {
  /** @deprecated Use `-(2n ** 63n)`. A client makes a container with `CreateMode.CONTAINER`. */
  CONTAINER_OWNER,
  /** @deprecated Test for a whole number from 1 to `2 ** 40 - 1`. */
  isTtl,
  /** @deprecated Use `DataTree.sessionOf` of `quorate/tree`. */
  sessionOf,
  /** @deprecated Use `2 ** 40 - 1`. */
  TTL_MS_MAX,
  /** @deprecated Read `CreateTtlTxn.ttl`, or the low 40 bits of the owner of a TTL znode. */
  ttlOf,
  /**
   * @deprecated Pass a `CreateTtlTxn` to `DataTree.apply` of `quorate/tree`, which sets the owner.
   */
  ttlOwner,
} from './ephemeral-owner.js';
export {
  /**
   * @deprecated Read `ZooKeeperError.code`, or find the number among the entries of `ErrorCode`.
   */
  errorName,
} from './errors.js';
export {
  /** @deprecated Use `0xfffff`, or omit `ClientOptions.requestBytesMax` of `quorate/client`. */
  FRAME_BYTES_MAX,
  /**
   * @deprecated Use `framedConnector` of `quorate` and `listenFramed` of `quorate/node` on your own
   * streams, or read the length before each frame with `JuteReader.int`.
   */
  FrameSplitter,
  /** @deprecated Read the length before a frame with `JuteReader.int`, and skip that many bytes. */
  type SkippedFrame,
} from './frame.js';
export {
  /**
   * @deprecated Write `-1` for a notification, `-2` for ping, `-4` for auth, `-8` for setWatches.
   */
  Xid,
} from './messages.js';
export {
  /** @deprecated Find the number among the entries of `OpCode`. */
  opCodeName,
} from './opcode.js';
export {
  /** @deprecated Use `pathFault`, which returns the broken rule instead of throwing. */
  validatePath,
} from './path.js';
export {
  /** @deprecated Use `decodeClientMessage`, which takes the xid and the type before the body. */
  decodeRequestBody,
  /** @deprecated Use `encodeClientMessage`, which also writes the length, the xid and the type. */
  writeRequest,
} from './request-codec.js';
export {
  /** @deprecated Set `AddWatchRequest.mode` to 0, or to 1 for a recursive watch. */
  AddWatchMode,
} from './requests.js';
export {
  /**
   * @deprecated Write a line such as `'server.4=zk4:2888:3888:participant;2181'` for
   * `Client.reconfig` of `quorate/client`.
   */
  formatServerLine,
  /**
   * @deprecated Write `'host:port'`, with the host in brackets if `isIPv6` of `node:net` is true.
   */
  hostPort,
  /** @deprecated Use `readZooCfg` of `quorate/node`, or `Client.config` of `quorate/client`. */
  parseServerLine,
  /** @deprecated Use `MemberAddress`, and `EnsembleConfig.observers` for the role. */
  type ServerLine,
} from './server-line.js';
export {
  /** @deprecated Use `encodeServerMessage`, and append its result with `JuteWriter.raw`. */
  writeServerMessage,
} from './server-messages.js';
export {
  /** @deprecated Use `68`. */
  STAT_BYTES,
  /** @deprecated Use `encodeServerMessage` and `decodeServerMessage` for a reply with a `Stat`. */
  statCodec,
} from './stat.js';
export {
  /**
   * @deprecated Use `importApache` or `examineDataDirectory` of `quorate/node` for the logs of
   * Apache, and `decodeTxn` for the txns of a store.
   */
  decodeApacheTxn,
} from './txn-codec.js';
export {
  /** @deprecated Use `TextDecoder`. Its option "fatal" rejects invalid bytes. */
  decodeUtf8,
  /** @deprecated Use `TextEncoder`. */
  encodeUtf8,
  /** @deprecated Use `3`, or `Buffer.byteLength` for an exact size. */
  UTF8_BYTES_PER_UNIT_MAX,
} from './utf8.js';
export {
  /** @deprecated Use `2 ** 32 - 1`. */
  COUNTER_MAX,
  /** @deprecated Use `2 ** 21 - 1`. */
  EPOCH_MAX,
  /** @deprecated Use `makeZxid(Number(value >> 32n), Number(value & 0xffff_ffffn))`. */
  zxidFromBigInt,
  /** @deprecated Use `BigInt(zxid)`. */
  zxidToBigInt,
} from './zxid.js';
