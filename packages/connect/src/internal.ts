/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { fileText } from './file-text.js';
export { FrameWriter } from './frame-writer.js';
export * from './index.js';
export { connectBy, unixConnector } from './tcp-connector.js';
export { identityOf, renewed, type TlsPart, withCurrentTls } from './tls-files.js';
export { tlsOptionsOf } from './tls-options.js';
