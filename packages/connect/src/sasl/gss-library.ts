/**
 * Loads MIT Kerberos (`libgssapi_krb5`) through the optional package `koffi`, and declares the
 * functions that are used (RFC 2744, and MIT's `gssapi_ext.h` and `krb5.h`).
 */

import { throwIfAborted } from '@quorate/client/internal';
import { ReplayCache } from './replay-cache.js';

/** An address in the library's memory. */
export type Pointer = bigint | null;

/** A function of the library. `async` runs it in Node's thread pool. */
export interface NativeFunction {
  (...values: unknown[]): number;
  async(...values: [...unknown[], (error: Error | null | undefined, result: number) => void]): void;
}

/** The part of `koffi` that is used. It is declared here so that building needs no `koffi`. */
interface Koffi {
  config(settings: { async_stack_size: number }): unknown;
  load(path: string): { func(name: string, result: string, parameters: readonly unknown[]): NativeFunction };
  struct(members: Record<string, unknown>): unknown;
  pointer(type: unknown): unknown;
  out(type: unknown): unknown;
  inout(type: unknown): unknown;
  decode(pointer: Pointer, type: string, length: number): Uint8Array | string;
}

export type GssLibrary = ReturnType<typeof declare>;

const LIBRARY = 'libgssapi_krb5.so.2';

/** The stack of a call. Kerberos resolves host names, for which koffi's 128 KiB may be too few. */
const STACK_BYTES = 1024 * 1024;

/** The loaded library. All of its users share the lanes, because they share one thread pool. */
const loaded = new WeakMap<Koffi, GssLibrary>();

/** Calls a function in Node's thread pool. */
export function offThread(native: NativeFunction, ...values: unknown[]): Promise<number> {
  return new Promise((resolve, reject) => {
    native.async(...values, (error, result) => {
      // The library reads buffers in place, so they must be reachable until now.
      values.length = 0;
      if (error) reject(error);
      else resolve(result);
    });
  });
}

/** @throws Error that says what to install. */
export async function gssLibrary(): Promise<GssLibrary> {
  let koffi: Koffi;
  try {
    koffi = (await importOptional('koffi')).default;
  } catch (cause) {
    const [reason] = (cause as Error).message.split('\n');
    throw new Error(`Kerberos needs the optional package koffi: run "npm install koffi" (${reason})`, { cause });
  }
  const library = loaded.get(koffi) ?? declare(koffi);
  loaded.set(koffi, library);
  return library;
}

/** Imports a package by a name that bundlers do not follow. */
function importOptional(name: string): Promise<{ default: Koffi }> {
  return import(/* webpackIgnore: true */ /* @vite-ignore */ name);
}

function open(koffi: Koffi): ReturnType<Koffi['load']> {
  try {
    koffi.config({ async_stack_size: STACK_BYTES });
  } catch {
    // The program uses koffi too, and has settled its settings.
  }
  try {
    return koffi.load(LIBRARY);
  } catch (cause) {
    const packages = 'libgssapi-krb5-2 on Debian and Ubuntu, or krb5-libs on Red Hat and Alpine';
    throw new Error(`Kerberos needs Linux and MIT's ${LIBRARY}: install ${packages} (${(cause as Error).message})`, { cause });
  }
}

function declare(koffi: Koffi) {
  const library = open(koffi);
  const [handle, word] = ['void *', 'uint32_t'];
  const buffer = koffi.pointer(koffi.struct({ length: 'size_t', value: handle }));
  const oid = koffi.pointer(koffi.struct({ length: word, elements: handle }));
  const oids = koffi.pointer(koffi.struct({ count: 'size_t', elements: oid }));
  const store = koffi.pointer(koffi.struct({ count: word, elements: koffi.pointer(koffi.struct({ key: 'str', value: 'str' })) }));
  const [newBuffer, newHandle, newWord] = [koffi.out(buffer), koffi.out('void **'), koffi.out('uint32_t *')];
  const [ownHandle, ownWord] = [koffi.inout('void **'), koffi.inout('uint32_t *')];
  // Each function of the GSS-API returns the major status, and writes the minor status first.
  const gss = (name: string, ...parameters: unknown[]): NativeFunction => library.func(`gss_${name}`, word, [newWord, ...parameters]);
  const krb5 = (name: string, ...parameters: unknown[]): NativeFunction => library.func(`krb5_${name}`, 'int32_t', parameters);
  // A parameter that is always null is declared as a handle.
  const unused = handle;
  return {
    /** The calls that may wait for a KDC. */
    remoteCalls: new Lane(),
    /** The calls that read local files at most. */
    localCalls: new Lane(),
    replayCache: new ReplayCache(() => library.func('memfd_create', 'int', ['str', word])),
    bytesAt: (pointer: Pointer, length: number): Uint8Array =>
      length === 0 ? new Uint8Array(0) : (koffi.decode(pointer, 'uint8_t', length) as Uint8Array),
    textAt: (pointer: Pointer): string => koffi.decode(pointer, 'char', -1) as string,
    importName: gss('import_name', buffer, oid, newHandle),
    displayName: gss('display_name', handle, newBuffer, unused),
    acquireCredFrom: gss('acquire_cred_from', handle, word, oids, 'int', store, newHandle, unused, newWord),
    inquireCred: gss('inquire_cred', handle, newHandle, unused, unused, unused),
    initSecContext: gss('init_sec_context', handle, ownHandle, handle, oid, word, word, unused, buffer, unused, newBuffer, unused, unused),
    acceptSecContext: gss('accept_sec_context', ownHandle, handle, buffer, unused, newHandle, unused, newBuffer, newWord, unused, unused),
    wrap: gss('wrap', handle, 'int', word, buffer, unused, newBuffer),
    unwrap: gss('unwrap', handle, buffer, newBuffer, unused, unused),
    displayStatus: gss('display_status', word, 'int', unused, ownWord, newBuffer),
    releaseBuffer: gss('release_buffer', buffer),
    releaseName: gss('release_name', ownHandle),
    releaseCred: gss('release_cred', ownHandle),
    deleteSecContext: gss('delete_sec_context', ownHandle, unused),
    initContext: krb5('init_context', newHandle),
    freeContext: library.func('krb5_free_context', 'void', [handle]),
    getDefaultRealm: krb5('get_default_realm', handle, newHandle),
    freeDefaultRealm: library.func('krb5_free_default_realm', 'void', [handle, handle]),
    ccResolve: krb5('cc_resolve', handle, 'str', newHandle),
    ccDestroy: krb5('cc_destroy', handle, handle),
  };
}

/**
 * Runs tasks one at a time. Files share Node's four threads with Kerberos, so logins that wait for
 * a KDC must not take all of them.
 */
class Lane {
  #last: Promise<unknown> = Promise.resolve();

  /** Runs the task after the earlier ones, unless the signal has aborted by then. */
  run<T>(task: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    const result = this.#last.then(() => {
      throwIfAborted(signal);
      return task();
    });
    this.#last = result.catch(() => {});
    return result;
  }
}
