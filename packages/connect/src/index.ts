export { hostPort } from '@quorate/protocol';
export { CertificateError, type CertificateErrorCode } from './certificate-error.js';
export { fileText } from './file-text.js';
export { FrameWriter, type FrameWriterOptions } from './frame-writer.js';
export { HostAddresses } from './host-addresses.js';
export { HostResolver, type HostResolverOptions } from './host-resolver.js';
export { type ConnectorTls, connect, connectBy, type TcpConnectorOptions, tcpConnector, unixConnector } from './tcp-connector.js';
export {
  identityOf,
  type RenewableTls,
  renewed,
  type TlsFiles,
  type TlsPart,
  tlsFiles,
  withCurrentTls,
} from './tls-files.js';
export { type TlsProtocols, tlsOptionsOf } from './tls-options.js';
export type { TlsIdentity } from './usable-identity.js';
