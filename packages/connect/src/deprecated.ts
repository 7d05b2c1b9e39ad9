/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ hostPort } from '@quorate/protocol';
export { /** @deprecated */ fileText } from './file-text.js';
export { /** @deprecated */ FrameWriter, /** @deprecated */ type FrameWriterOptions } from './frame-writer.js';
export { /** @deprecated */ HostAddresses } from './host-addresses.js';
export { /** @deprecated */ connectBy } from './tcp-connector.js';
export {
  /** @deprecated */ identityOf,
  /** @deprecated */ renewed,
  /** @deprecated */ type TlsPart,
  /** @deprecated */ withCurrentTls,
} from './tls-files.js';
