/**
 * Reads the TLS versions and cipher suites from zoo.cfg (`SSLContextAndOptions`).
 *
 * `enabledProtocols` overrides `protocol`. A version for which `ciphersuites` lists no suite is
 * switched off. Versions before 1.2, and suites that Node lacks or that use DHE, are left out with
 * a note.
 */
import { getCiphers } from 'node:tls';
import type { TlsProtocols } from '@quorate/connect';
import type { Setting, ZooCfgKeys } from './zoo-cfg-keys.js';

/** The versions that are spoken here, the oldest first. */
const VERSIONS = ['TLSv1.2', 'TLSv1.3'] as const;
type Version = (typeof VERSIONS)[number];

type ProtocolLines = Readonly<Record<'protocol' | 'enabled' | 'suites', Setting | undefined>>;

/** Consumes the keys, and returns a function that checks them. An unused setting is not checked. */
export function takeProtocols(keys: ZooCfgKeys, prefix: string): () => TlsProtocols {
  const lines: ProtocolLines = {
    // The metrics provider has no such key.
    protocol: prefix.startsWith('ssl') ? keys.take(`${prefix}.protocol`) : undefined,
    enabled: keys.take(`${prefix}.enabledProtocols`),
    suites: keys.take(`${prefix}.ciphersuites`),
  };
  let protocols: TlsProtocols | undefined;
  return () => {
    protocols ??= protocolsOf(keys, lines);
    return protocols;
  };
}

function protocolsOf(keys: ZooCfgKeys, { protocol, enabled, suites }: ProtocolLines): TlsProtocols {
  const allowed = enabled === undefined ? versionsOf(keys, protocol) : listed(keys, enabled, versionNamed, 'TLSv1.2 or TLSv1.3');
  if (suites === undefined) return rangeOf(allowed);
  const ciphers = listed(keys, suites, opensslName, 'suites such as TLS_AES_256_GCM_SHA384 or TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384');
  // Node would use its default suites for a version that the list has none for.
  const usable = allowed.filter((version) => ciphers.some((cipher) => cipher.startsWith('TLS_') === (version === 'TLSv1.3')));
  if (usable.length === 0 && allowed.length > 0) keys.refuse(suites, `has no suite for ${allowed.join(' or ')}: add one`);
  return { ...rangeOf(usable), ciphers: ciphers.join(':') };
}

/** Returns the versions that `protocol` allows. It names the newest, as in ZooKeeper 3.9. */
function versionsOf(keys: ZooCfgKeys, protocol: Setting | undefined): readonly Version[] {
  if (protocol === undefined || protocol.value.toUpperCase() === 'TLS') return VERSIONS;
  const version = versionNamed(protocol.value);
  if (version === 'TLSv1.2') return [version];
  const enabled = protocol.key.replace(/protocol$/, 'enabledProtocols');
  if (version === undefined) keys.refuse(protocol, 'must be TLSv1.2 or TLSv1.3');
  else keys.notes.push(`${protocol.key}=TLSv1.3 allows TLSv1.2 too: ${enabled}=TLSv1.3 excludes it`);
  return VERSIONS;
}

/** Translates the items of a list. Notes those that are not available, and refuses if all are. */
function listed<T>(keys: ZooCfgKeys, entry: Setting, translate: (item: string) => T | undefined, expected: string): readonly T[] {
  const items = entry.value.split(',').map((item) => item.trim());
  const found = items.flatMap((item) => translate(item) ?? []);
  const others = items.filter((item) => item !== '' && translate(item) === undefined);
  if (found.length === 0) keys.refuse(entry, `must list ${expected}`);
  else if (others.length > 0) keys.notes.push(`${others.join(', ')} in ${entry.key} changes nothing: it is not available here`);
  return found;
}

function rangeOf(versions: readonly Version[]): TlsProtocols {
  const [only, ...others] = new Set(versions);
  return only === undefined || others.length > 0 ? {} : { minVersion: only, maxVersion: only };
}

function versionNamed(name: string): Version | undefined {
  return VERSIONS.find((version) => version.toLowerCase() === name.toLowerCase());
}

/** Returns OpenSSL's name for a suite in IANA's and Java's spelling, if this runtime has it. */
function opensslName(suite: string): string | undefined {
  const [, exchange, cipher] = /^TLS_(ECDHE_ECDSA|ECDHE_RSA|RSA)_WITH_(\w+)$/.exec(suite) ?? [];
  const name =
    cipher === undefined
      ? /^TLS_\w+$/.exec(suite)?.[0]
      : `${exchange}_${cipher}`
          .replace(/^RSA_|_CBC|(?<=POLY1305)_SHA256/g, '')
          .replace('AES_', 'AES')
          .replaceAll('_', '-');
  return name !== undefined && getCiphers().includes(name.toLowerCase()) ? name : undefined;
}
