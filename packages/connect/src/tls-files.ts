/**
 * Reloads keys and certificates when their files change, so that renewal needs no restart.
 *
 * The files are read before every TLS handshake, which costs far more than the read. This needs no
 * file watcher, and works however the files are replaced.
 */
import { readFileSync } from 'node:fs';
import { isAbsolute, sep } from 'node:path';
import type { SecureContextOptions, Server } from 'node:tls';
import { pemText, refuseUnknown } from '@quorate/protocol/internal';
import { lastUsable, type TlsIdentity, warnOfRenewal } from './usable-identity.js';

/** Keys and certificates that may be replaced. */
export interface RenewableTls {
  /**
   * Returns the current keys and certificates, and is called before every handshake. It must return
   * the same object until they change. Without it they are fixed.
   */
  readonly current?: (() => TlsIdentity) | undefined;
}

/** Paths of PEM files. */
export interface TlsFiles {
  readonly key?: string | undefined;
  readonly cert?: string | undefined;
  readonly ca?: string | undefined;
}

/**
 * Reads keys and certificates from PEM files, for the options `tls` and `peerTls`. Reloads them
 * when the files change. If they cannot be used, as in the middle of a renewal, the previous ones
 * stay in use and the process emits a warning. It warns once for each such change. If the files
 * cannot be used at the start, this call or the one that gets its result throws.
 *
 * @throws any error of the file system.
 *
 * @example
 * const tls = tlsFiles({ ca: '/etc/zk/ca.pem', key: '/etc/zk/key.pem', cert: '/etc/zk/cert.pem' });
 * const client = await connect('zk1:2281', { tls });
 */
export function tlsFiles<Files extends TlsFiles>(files: Files): { readonly [Name in keyof Files & keyof TlsFiles]: string } & RenewableTls {
  refuseUnknown<TlsFiles>('tlsFiles', files, { key: true, cert: true, ca: true });
  const names = (['key', 'cert', 'ca'] as const).filter((name) => files[name] !== undefined);
  const parts = names.map((name) => {
    const path = absolute(files[name] as string);
    return renewed([path], (bytes) => ({ [name]: pemText(bytes, path) }), readFileSync);
  });
  return identityOf(parts, names.map((name) => files[name]).join(', ')) as ReturnType<typeof tlsFiles<Files>>;
}

/** Makes a path absolute, because the working directory may change. A URL is returned as it is. */
function absolute(path: string): string {
  // `resolve` would remove `..` as text, which is wrong after a symbolic link.
  return typeof path === 'string' && !isAbsolute(path) ? process.cwd() + sep + path : path;
}

/** Returns the part of an identity that one file holds now. */
export type TlsPart = () => TlsIdentity;

/**
 * Reads a key or certificate file, and reloads it when it changes. If a reload fails, for example
 * on a half-written file, the previous content stays in use and the process emits a warning.
 *
 * @param paths the file, and any that it depends on, such as that of its password.
 * @throws any error of `read` or `parse` on the first read.
 */
export function renewed<Part>(
  paths: readonly string[],
  parse: (...files: Uint8Array[]) => Part,
  read: (path: string) => Uint8Array,
): () => Part {
  const readAll = (): readonly Uint8Array[] => paths.map((path) => read(path));
  let files = readAll();
  let part = parse(...files);
  let complaint: string | undefined;
  return () => {
    try {
      const now = readAll();
      if (now.some((bytes, index) => Buffer.compare(bytes, files[index] as Uint8Array) !== 0)) {
        files = now;
        part = parse(...now);
      }
      complaint = undefined;
    } catch (error) {
      const { message } = error as Error;
      if (message !== complaint) warnOfRenewal(`${paths[0]}: ${message}`);
      complaint = message;
    }
    return part;
  };
}

/**
 * Merges the parts into one renewable identity, which ignores changes that cannot be used.
 *
 * @param origin the files, for warnings.
 */
export function identityOf(parts: readonly TlsPart[], origin = 'tls'): TlsIdentity & RenewableTls {
  const merged = (): TlsIdentity => Object.assign({}, ...parts.map((part) => part()));
  const first = merged();
  const choose = lastUsable(first, { origin });
  return { ...first, current: () => choose(merged()) };
}

/**
 * Updates the keys and certificates of a TLS server before every handshake.
 *
 * @param contextOf builds the context options from the current keys and certificates.
 */
export function withCurrentTls<S extends Server>(server: S, tls: RenewableTls, contextOf: () => SecureContextOptions): S {
  let used = tls.current?.();
  // This must run before Node's own listener, which picks the context for the connection.
  server.prependListener('connection', () => {
    const current = tls.current?.();
    if (current === used) return;
    used = current;
    try {
      server.setSecureContext(contextOf());
    } catch (error) {
      warnOfRenewal((error as Error).message);
    }
  });
  return server;
}
