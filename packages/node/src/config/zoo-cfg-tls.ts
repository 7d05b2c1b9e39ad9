/** Reads the TLS settings from zoo.cfg, for clients (`ssl.`) and for peers (`ssl.quorum.`). */

import { fileText, identityOf, type RenewableTls, renewed, type TlsIdentity, type TlsPart } from '@quorate/connect';
import type { ClientTls } from '../clients/client-tls.js';
import type { PeerTls } from '../peers/peer-tls.js';
import { readKeyStore, readTrustStore } from './key-store.js';
import type { Entry, ZooCfgKeys } from './zoo-cfg-keys.js';

const CLIENT_AUTH = { need: 'REQUIRED', want: 'OPTIONAL', none: 'NONE' } as const;

/** Returns the TLS settings for clients, or undefined if there is no key store. */
export function takeClientTls(keys: ZooCfgKeys): ClientTls | undefined {
  const { keyStore, trustStore } = takeStores(keys, 'ssl');
  const auth = keys.take('ssl.clientAuth');
  const clientCertificates = auth === undefined ? 'REQUIRED' : CLIENT_AUTH[auth.value.toLowerCase() as keyof typeof CLIENT_AUTH];
  if (clientCertificates === undefined) keys.refuse(auth as Entry, 'must be need, want or none');
  if (keyStore === undefined) return undefined;
  const identity = readIdentity(keys, keyStore, trustStore);
  return identity && { ...(identity as ClientTls), clientCertificates };
}

/** Returns the TLS settings for peers, or undefined if they do not use TLS. */
export function takePeerTls(keys: ZooCfgKeys): PeerTls | undefined {
  const enabled = keys.take('sslQuorum');
  const { keyStore, trustStore } = takeStores(keys, 'ssl.quorum');
  if (enabled === undefined || keys.flagIn(enabled) !== true) return undefined;
  if (keyStore !== undefined && trustStore !== undefined) return readIdentity(keys, keyStore, trustStore) as PeerTls | undefined;
  keys.refuse(enabled, 'needs ssl.quorum.keyStore.location and ssl.quorum.trustStore.location');
  return undefined;
}

/** A file of keys or certificates. */
interface Store {
  readonly location: Entry;
  readonly password: string | undefined;
}

function takeStores(keys: ZooCfgKeys, prefix: string): { readonly keyStore: Store | undefined; readonly trustStore: Store | undefined } {
  return { keyStore: takeStore(keys, `${prefix}.keyStore`), trustStore: takeStore(keys, `${prefix}.trustStore`) };
}

function takeStore(keys: ZooCfgKeys, name: string): Store | undefined {
  const location = keys.take(`${name}.location`);
  // The type is detected from the content.
  keys.take(`${name}.type`);
  const password = keys.take(`${name}.password`)?.value;
  const passwordPath = keys.take(`${name}.passwordPath`);
  if (location === undefined) return undefined;
  const file = passwordPath && keys.bytes(passwordPath.value, passwordPath);
  return { location, password: (file === undefined ? password : fileText(file).trim()) || undefined };
}

/** Reads both stores. If one is unusable, records an error and returns undefined. */
function readIdentity(keys: ZooCfgKeys, keyStore: Store, trustStore: Store | undefined): (TlsIdentity & RenewableTls) | undefined {
  const parts = [
    readPart(keys, keyStore, (bytes) => readKeyStore(bytes, keyStore.password)),
    trustStore && readPart(keys, trustStore, (bytes) => ({ ca: readTrustStore(bytes, trustStore.password) })),
  ];
  const readable = parts.filter((part) => part !== undefined);
  return readable.length < (trustStore === undefined ? 1 : 2) ? undefined : identityOf(readable);
}

function readPart(keys: ZooCfgKeys, { location }: Store, parse: (bytes: Uint8Array) => TlsIdentity): TlsPart | undefined {
  try {
    return renewed(location.value, parse, (path) => keys.bytesNow(path));
  } catch (error) {
    keys.refuse(location, `${location.value} cannot be used: ${(error as Error).message}`);
    return undefined;
  }
}
