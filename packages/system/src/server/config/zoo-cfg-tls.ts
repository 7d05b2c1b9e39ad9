/** Reads the TLS settings from zoo.cfg, for clients (`ssl.`) and for peers (`ssl.quorum.`). */

import { statSync } from 'node:fs';
import { identityOf, renewed, type TlsIdentity, type TlsPart, tlsOptionsOf } from '@quorate/connect/internal';
import { realClock } from '@quorate/ports';
import { fileText } from '@quorate/protocol/internal';
import { ignoringErrors } from '../../ignoring-errors.js';
import type { PeerTls, QuorumTls } from '../../net/peers/peer-tls.js';
import type { ClientTls } from '../../net/tls/client-tls.js';
import { readKeyStore, readTrustStore } from './key-store.js';
import type { Setting, ZooCfgKeys } from './zoo-cfg-keys.js';
import { takeProtocols } from './zoo-cfg-protocols.js';

const CLIENT_AUTH = new Map<string, ClientTls['clientCertificates']>([
  ['need', 'REQUIRED'],
  ['want', 'OPTIONAL'],
  ['none', 'NONE'],
]);

/**
 * Returns the TLS settings for clients, or undefined if there is no usable key store.
 *
 * @param needed the line that opens a port for TLS, if there is one.
 */
export function takeClientTls(keys: ZooCfgKeys, needed: Setting | undefined): ClientTls | undefined {
  const stores = takeTlsKeys(keys, 'ssl');
  const auth = keys.take('ssl.clientAuth');
  const clientCertificates = CLIENT_AUTH.get(auth?.value.toLowerCase() || 'need');
  if (clientCertificates === undefined) keys.refuse(auth as Setting, 'must be need, want or none');
  const verifyClientAddress = takeClientVerification(keys);
  if (!stores.hasKeyStore && needed !== undefined)
    keys.refuse(needed, 'needs ssl.keyStore.location, a file with a key and its certificates: PEM, PKCS12 or JKS');
  const identity = stores.read({ withProtocols: needed !== undefined });
  return identity && { ...identity, clientCertificates, ...(verifyClientAddress && { verifyClientAddress }) };
}

/** Returns true if clients must come from a host that their certificate names. */
function takeClientVerification(keys: ZooCfgKeys): boolean {
  const isAllowed = keys.flag('ssl.hostnameVerification') !== false;
  const isAsked = keys.flag('ssl.clientHostnameVerification') === true;
  const reverse = keys.takeIfOn('ssl.allowReverseDnsLookup');
  if (isAsked && !isAllowed) keys.notes.push('ssl.clientHostnameVerification changes nothing: ssl.hostnameVerification is false');
  if (reverse !== undefined && isAsked && isAllowed)
    keys.refuse(reverse, 'addresses are never looked up: leave this out, and list the IP address of each client in its certificate');
  return isAsked && isAllowed;
}

/** Returns the TLS settings for peers, or undefined if they do not use TLS. */
export function takePeerTls(keys: ZooCfgKeys, stores: TlsKeys): QuorumTls | undefined {
  const enabled = keys.takeIfOn('sslQuorum');
  const dialsTls = enabled !== undefined;
  const alsoPlain = keys.flag('portUnification') === true;
  const verification = takePeerVerification(keys);
  if (!dialsTls && !alsoPlain) return undefined;
  if (!stores.hasKeyStore || !stores.hasTrustStore) {
    const needs = 'needs ssl.quorum.keyStore.location and ssl.quorum.trustStore.location';
    if (dialsTls) keys.refuse(enabled, needs);
    else keys.notes.push(`portUnification changes nothing: it ${needs}`);
    return undefined;
  }
  const identity = stores.read();
  return identity && { ...identity, ...verification, ...(alsoPlain && { alsoPlain, dialPlain: !dialsTls }) };
}

function takePeerVerification(keys: ZooCfgKeys): Pick<QuorumTls, 'verifyHosts'> {
  const ofDialled = keys.flag('ssl.quorum.hostnameVerification');
  const ofCallers = keys.flag('ssl.quorum.clientHostnameVerification');
  if (ofDialled === false) return { verifyHosts: 'NONE' };
  return ofCallers === false ? { verifyHosts: 'DIALLED' } : {};
}

/** The stores and protocols under one prefix, such as `ssl.quorum`. Ports may share them. */
export interface TlsKeys {
  readonly hasKeyStore: boolean;
  readonly hasTrustStore: boolean;
  /** Reads the files. If one is unusable, records an error and returns undefined. */
  read(options?: { readonly withProtocols: boolean }): PeerTls | undefined;
}

export function takeTlsKeys(keys: ZooCfgKeys, prefix: string): TlsKeys {
  const keyStore = takeStore(keys, `${prefix}.keyStore`);
  const trustStore = takeStore(keys, `${prefix}.trustStore`);
  const takenProtocols = takeProtocols(keys, prefix);
  return {
    hasKeyStore: keyStore !== undefined,
    hasTrustStore: trustStore !== undefined,
    read({ withProtocols } = { withProtocols: true }) {
      const protocols = withProtocols ? takenProtocols() : {};
      const identity = keyStore && readIdentity(keys, keyStore, trustStore);
      return identity && { ...identity, ...protocols };
    },
  };
}

/** A file of keys or certificates. */
interface Store {
  readonly location: Setting;
  readonly password: string | undefined;
  /** The file with the password. It overrides `password`. */
  readonly passwordFile: PasswordFile | undefined;
}

interface PasswordFile {
  readonly path: string;
  read(): Uint8Array;
}

type ParseStore<Content> = (bytes: Uint8Array, password: string | undefined) => Content;

function takeStore(keys: ZooCfgKeys, name: string): Store | undefined {
  const location = keys.take(`${name}.location`);
  // The type is detected from the content.
  keys.take(`${name}.type`);
  const password = keys.take(`${name}.password`)?.value || undefined;
  const passwordPath = keys.take(`${name}.passwordPath`);
  if (location === undefined) return undefined;
  const file = passwordPath && keys.bytes(passwordPath.value, passwordPath);
  const isReadable = passwordPath && file && keys.attempt(() => fileText(file, passwordPath.value)) !== undefined;
  return { location, password, passwordFile: isReadable ? passwordFileOf(keys, passwordPath.value, file) : undefined };
}

/** The file may be a pipe, or be removed after the start. Renewals then use its last content. */
function passwordFileOf(keys: ZooCfgKeys, path: string, first: Uint8Array): PasswordFile {
  const isPipe = ignoringErrors(() => statSync(path).isFIFO()) === true;
  let last = first;
  return {
    path,
    read() {
      if (!isPipe) last = ignoringErrors(() => keys.bytesNow(path)) ?? last;
      return last;
    },
  };
}

/** Reads both stores. If one is unusable, records an error and returns undefined. */
function readIdentity(keys: ZooCfgKeys, keyStore: Store, trustStore: Store | undefined): PeerTls | undefined {
  const parts = [
    readPart(keys, keyStore, readKeyStore, (choose) => choose(realClock.wallNow())),
    ...(trustStore ? [readPart(keys, trustStore, readTrustStore, (ca) => ({ ca }))] : []),
  ];
  if (!parts.every((part) => part !== undefined)) return undefined;
  const files = [keyStore, trustStore].flatMap((store) => store?.location.value ?? []);
  return identityOf(parts, files.join(', ')) as PeerTls;
}

function readPart<Content>(
  keys: ZooCfgKeys,
  { location, password, passwordFile }: Store,
  parse: ParseStore<Content>,
  partOf: (content: Content) => TlsIdentity,
): TlsPart | undefined {
  const parseByFile = withPasswordFile(parse);
  try {
    const content = renewed(
      [location.value, passwordFile?.path].filter((path) => path !== undefined),
      (bytes, secret?) => (secret ? parseByFile(bytes, fileText(secret, passwordFile?.path as string)) : parse(bytes, password)),
      (path) => (path === passwordFile?.path ? passwordFile.read() : keys.bytesNow(path)),
    );
    const part = (): TlsIdentity => partOf(content());
    tlsOptionsOf(part());
    return part;
  } catch (error) {
    // The cause lacks the advice about the option `tls`, which zoo.cfg does not have.
    const { message } = (error instanceof TypeError ? (error.cause ?? error) : error) as Error;
    keys.refuse(location, `${location.value} cannot be used: ${message}`);
    return undefined;
  }
}

/**
 * Returns a function that opens a store by the text of its password file. Blanks around a password
 * are usually a slip, but ZooKeeper removes only the last line end. The first and the last password
 * that worked are tried too, because the file may have been emptied, or be ahead of the store.
 */
function withPasswordFile<Content>(parse: ParseStore<Content>): (bytes: Uint8Array, text: string) => Content {
  let worked: readonly string[] = [];
  return (bytes, text) => {
    const errors: unknown[] = [];
    for (const password of new Set([text.trim(), text.replace(/\r?\n$/, ''), ...worked])) {
      try {
        const content = parse(bytes, password || undefined);
        worked = [worked[0] ?? password, password];
        return content;
      } catch (error) {
        errors.push(error);
      }
    }
    throw errors[0];
  };
}
