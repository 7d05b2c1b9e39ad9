/** Released names that are not part of the documented API. They keep working. */

export {
  /**
   * @deprecated Write `'host:port'`, with the host in brackets if `isIPv6` of `node:net` is true.
   */
  hostPort,
} from '@quorate/protocol';
export {
  /** @deprecated Use `TextDecoder` of `node:util`, with the file's encoding. */
  fileText,
} from './file-text.js';
export {
  /** @deprecated Use `Socket.cork` and `Socket.uncork` of `node:net` to join writes. */
  FrameWriter,
  /** @deprecated Use the callback of `Socket.write` of `node:net`. */
  type FrameWriterOptions,
} from './frame-writer.js';
export {
  /** @deprecated Use `HostResolver.addresses`. */
  HostAddresses,
} from './host-addresses.js';
export {
  /** @deprecated Use `connect`, or `Client.connect` of `quorate/client` for your own connector. */
  connectBy,
} from './tcp-connector.js';
export {
  /** @deprecated Use `tlsFiles`, which makes one identity from several files. */
  identityOf,
  /** @deprecated Use `tlsFiles`, which reloads the files when they change. */
  renewed,
  /** @deprecated Use `RenewableTls`. */
  type TlsPart,
  /**
   * @deprecated Pass the result of `RenewableTls.current` to `Server.setSecureContext` of
   * `node:tls`.
   */
  withCurrentTls,
} from './tls-files.js';
