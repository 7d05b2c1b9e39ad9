/** The reason why a certificate was rejected. The names are stable. */
export type CertificateErrorCode =
  /** The server's certificate is not signed by an authority in `tls.ca`. */
  | 'UNKNOWN_AUTHORITY'
  /** The certificate of the server does not name its host. */
  | 'WRONG_HOST'
  | 'EXPIRED'
  /** The server rejected the client's certificate, or requires one and got none. */
  | 'REFUSED';

/** Every server failed a certificate check. Retrying helps only after a certificate is replaced. */
export class CertificateError extends Error {
  override readonly name = 'CertificateError';
  readonly code: CertificateErrorCode;
  /** The address of the last server tried, such as `zk1:2281`. */
  readonly server: string;

  constructor(code: CertificateErrorCode, server: string, cause: Error) {
    super(`${server}: ${REASONS[code]} (${cause.message})`, { cause });
    this.code = code;
    this.server = server;
  }
}

const REASONS: Readonly<Record<CertificateErrorCode, string>> = {
  UNKNOWN_AUTHORITY: 'no authority in tls.ca has signed the certificate of this server',
  WRONG_HOST: 'the certificate of this server does not name its host',
  EXPIRED: 'the certificate of this server has expired',
  REFUSED: 'this server requires a trusted client certificate in tls.cert',
};

/** Our code for each error code of OpenSSL and Node. */
const CODES: ReadonlyMap<string, CertificateErrorCode> = new Map([
  ['DEPTH_ZERO_SELF_SIGNED_CERT', 'UNKNOWN_AUTHORITY'],
  ['SELF_SIGNED_CERT_IN_CHAIN', 'UNKNOWN_AUTHORITY'],
  ['UNABLE_TO_GET_ISSUER_CERT', 'UNKNOWN_AUTHORITY'],
  ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'UNKNOWN_AUTHORITY'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'UNKNOWN_AUTHORITY'],
  ['CERT_SIGNATURE_FAILURE', 'UNKNOWN_AUTHORITY'],
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'WRONG_HOST'],
  ['CERT_HAS_EXPIRED', 'EXPIRED'],
]);

/** The TLS alerts with which a server rejects the client's certificate. */
const REFUSED = /ALERT_(?:.*CERTIFICATE|UNKNOWN_CA|ACCESS_DENIED)/;

/** Converts a socket error to a CertificateError. Returns undefined if it has another cause. */
export function certificateError(server: string, cause: NodeJS.ErrnoException): CertificateError | undefined {
  const { code = '' } = cause;
  const known = CODES.get(code) ?? (REFUSED.test(code) ? 'REFUSED' : undefined);
  return known === undefined ? undefined : new CertificateError(known, server, cause);
}

/**
 * Returns the error for a server that closed the connection right after the TLS handshake. A Node
 * server rejects an untrusted certificate this way, without an alert. A server without a leader
 * looks the same, so this is not a CertificateError and the client keeps trying.
 */
export function closedAfterHandshake(server: string, cause: Error | undefined): Error {
  return new Error(
    `${server} closed the connection after the TLS handshake: it may not trust the certificate in tls.cert (see its log), or it has no leader or is overloaded`,
    cause && { cause },
  );
}
