export { hostPort } from '@quorate/protocol';
export { CertificateError, type CertificateErrorCode } from './certificate-error.js';
export { fileText } from './file-text.js';
export { FrameWriter, type FrameWriterOptions } from './frame-writer.js';
export { HostAddresses } from './host-addresses.js';
export { HostResolver, type HostResolverOptions } from './host-resolver.js';
export { type ConnectorTls, connect, connectBy, type TcpConnectorOptions, tcpConnector } from './tcp-connector.js';
export {
  identityOf,
  type RenewableTls,
  renewed,
  type TlsFiles,
  type TlsIdentity,
  type TlsPart,
  tlsFiles,
  withCurrentTls,
} from './tls-files.js';
