/**
 * Decides if keys and certificates can be used, and keeps the last ones that could.
 *
 * Node accepts much that is useless or dangerous. It skips a truncated certificate, takes a key of
 * another type than its certificate, and reads an empty `ca` as "trust the platform's authorities".
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';

/** The key, certificate and trusted authorities of one end of a connection, as PEM. */
export interface TlsIdentity {
  readonly key?: string | undefined;
  readonly cert?: string | undefined;
  readonly ca?: string | undefined;
}

const PEM_BLOCK = /-----BEGIN ([A-Z\d ]+)-----[^-]*(?:-(?!----)[^-]*)*-----END \1-----/g;

/**
 * Returns the certificates in a text, each as PEM.
 *
 * @throws Error if there is none, or one is incomplete.
 */
export function certificatesIn(name: 'ca' | 'cert', text: string): readonly string[] {
  const certificates = blocksIn(name, text, 'CERTIFICATE');
  try {
    for (const certificate of certificates) void new X509Certificate(certificate);
  } catch (cause) {
    throw new Error(`${name} holds a damaged certificate`, { cause });
  }
  return certificates;
}

function blocksIn(name: string, text: string, label: string): readonly string[] {
  const blocks = [...text.matchAll(PEM_BLOCK)];
  if (blocks.length < text.split('-----BEGIN').length - 1) throw new Error(`${name} is incomplete`);
  const found = blocks.filter(([, own = '']) => own.endsWith(label)).map(([block]) => block);
  if (found.length === 0) throw new Error(`${name} holds no ${label.toLowerCase()}`);
  return found;
}

/**
 * Checks a key and its certificate, as far as they are given. An encrypted key is compared with the
 * certificate only if there is a passphrase.
 *
 * @throws Error that says what is wrong, without any key material.
 */
export function checkPair({ key, cert }: TlsIdentity, passphrase?: string): void {
  const [leaf] = cert === undefined ? [] : certificatesIn('cert', cert);
  const [block] = key === undefined ? [] : blocksIn('key', key, 'PRIVATE KEY');
  if (leaf === undefined || block === undefined || (passphrase === undefined && block.includes('ENCRYPTED'))) return;
  if (!new X509Certificate(leaf).checkPrivateKey(createPrivateKey({ key: block, passphrase })))
    throw new Error('key does not belong to the first certificate in cert');
  // OpenSSL has further rules, such as a minimum size of keys.
  createSecureContext({ key, cert, passphrase });
}

interface LastUsableOptions {
  /** The files or the option, for warnings. */
  readonly origin: string;
  readonly passphrase?: string | undefined;
}

/**
 * Returns a function that takes the newest identity and returns the one to use: the same object
 * until a usable change arrives. The pair and the authorities are judged apart, so that a broken
 * key does not delay the removal of an authority.
 */
export function lastUsable(first: TlsIdentity, { origin, passphrase }: LastUsableOptions): (newest: TlsIdentity) => TlsIdentity {
  let seen = first;
  let usable = first;
  const adopt = (change: TlsIdentity, check: () => unknown): void => {
    try {
      for (const name of ['key', 'cert'] as const)
        if (name in change && change[name] === undefined && usable[name] !== undefined) throw new Error(`${name} is missing`);
      check();
      usable = { ...usable, ...Object.fromEntries(Object.entries(change).filter(([, text]) => text !== undefined)) };
    } catch (error) {
      warnOfRenewal(`${origin}: ${(error as Error).message}`);
    }
  };
  return (newest) => {
    const { key, cert, ca } = newest;
    if (ca !== seen.ca) adopt({ ca }, () => certificatesIn('ca', ca ?? ''));
    if (key !== seen.key || cert !== seen.cert) adopt({ key, cert }, () => checkPair(newest, passphrase));
    seen = newest;
    return usable;
  };
}

export function warnOfRenewal(reason: string): void {
  process.emitWarning(`a changed key or certificate cannot be used, so the previous one stays in use: ${reason}`);
}
