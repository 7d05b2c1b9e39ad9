/**
 * One security context of the GSS-API (RFC 2743), with the memory that the library holds for it.
 * Every call that may read a file or the network runs in Node's thread pool.
 */
import { type GssLibrary, type NativeFunction, offThread, type Pointer } from './gss-library.js';

/** The place of keys or tickets, by the keys of MIT's credential store. */
export type CredentialStore = Readonly<Partial<Record<'ccache' | 'client_keytab' | 'keytab' | 'rcache', string | undefined>>>;

/** A principal, or those of one service on any host. */
export type Name = string | { readonly service: string };

/** A token for the other side, which may be empty. */
export interface ContextStep {
  readonly token: Uint8Array;
  readonly isEstablished: boolean;
}

/** A parameter through which the library returns a handle. */
type Handle = [Pointer];

interface NativeBuffer {
  length: number;
  value: Pointer;
}

/** The object identifiers of Kerberos 5 and of two kinds of names (RFC 1964, section 2.1). */
const KERBEROS = { length: 9, elements: Buffer.from('2a864886f712010202', 'hex') };
const PRINCIPAL_NAME = { length: 10, elements: Buffer.from('2a864886f71201020201', 'hex') };
const SERVICE_NAME = { length: 10, elements: Buffer.from('2a864886f71201020104', 'hex') };

const USAGES = { initiate: 1, accept: 2 } as const;
const FLAGS = { mutual: 2, sequence: 8, integrity: 32, anonymous: 64 } as const;
const STATUS_KINDS = { major: 1, minor: 2 } as const;
const CONTINUE_NEEDED = 1;
/** The major statuses that leave the explanation to the minor status: NO_CRED and FAILURE. */
const VAGUE_STATUSES = [7 << 16, 13 << 16];

/** A failure of the library, in its own words. */
export class GssError extends Error {
  /** The error code of Kerberos (`krb5.h`), or 0. */
  readonly minorStatus: number;

  constructor(message: string, minorStatus: number) {
    super(message);
    this.minorStatus = minorStatus;
  }
}

export class GssContext {
  readonly #library: GssLibrary;
  readonly #credential: Handle = [null];
  readonly #context: Handle = [null];
  readonly #names: Handle[] = [];
  #peer: Handle = [null];

  constructor(library: GssLibrary) {
    this.#library = library;
  }

  /** Finds the keys or tickets of a name, or of the store's default principal. */
  async acquire(usage: keyof typeof USAGES, owner: Name | undefined, store: CredentialStore): Promise<void> {
    const [name] = owner === undefined ? [null] : await this.#importName(owner);
    const elements = Object.entries(store).flatMap(([key, value]) => (value === undefined ? [] : [{ key, value }]));
    const from = elements.length === 0 ? null : { count: elements.length, elements };
    const mechanisms = { count: 1, elements: KERBEROS };
    // Asking for the lifetime makes the library look for tickets now.
    await this.#call(this.#library.acquireCredFrom, name, 0, mechanisms, USAGES[usage], from, this.#credential, null, [0]);
  }

  /** Returns the principal of the acquired tickets. */
  async ownName(): Promise<string> {
    const name = this.#newName();
    await this.#call(this.#library.inquireCred, this.#credential[0], name, null, null, null);
    return this.#displayName(name);
  }

  /** Returns the principal that `accept` has established. */
  peerName(): Promise<string> {
    return this.#displayName(this.#peer);
  }

  /** Takes a step towards a service, which must prove its identity too. */
  async initiate(service: string, input: Uint8Array): Promise<ContextStep> {
    if (this.#peer[0] === null) this.#peer = await this.#importName(service);
    const output = newBuffer();
    const flags = FLAGS.mutual | FLAGS.sequence | FLAGS.integrity;
    const parties = [this.#credential[0], this.#context, this.#peer[0], KERBEROS];
    const call = this.#call(this.#library.initSecContext, ...parties, flags, 0, null, bufferOf(input), null, output, null, null);
    return { token: await this.#bytesOf(output, call), isEstablished: await call };
  }

  /** Takes a step with the token of a client. */
  async accept(input: Uint8Array): Promise<ContextStep> {
    this.#peer = this.#newName();
    const output = newBuffer();
    const flags: [number] = [0];
    const given = [this.#context, this.#credential[0], bufferOf(input), null];
    const call = this.#call(this.#library.acceptSecContext, ...given, this.#peer, null, output, flags, null, null);
    const token = await this.#bytesOf(output, call);
    if ((flags[0] & FLAGS.anonymous) !== 0) throw new Error('the ticket is anonymous');
    return { token, isEstablished: await call };
  }

  /** Signs a message, without encrypting it. */
  wrap(message: Uint8Array): Promise<Uint8Array> {
    const output = newBuffer();
    return this.#bytesOf(output, this.#call(this.#library.wrap, this.#context[0], 0, 0, bufferOf(message), null, output));
  }

  unwrap(token: Uint8Array): Promise<Uint8Array> {
    const output = newBuffer();
    return this.#bytesOf(output, this.#call(this.#library.unwrap, this.#context[0], bufferOf(token), output, null, null));
  }

  /** Frees the library's memory. No call may be running. The context can then be used anew. */
  release(): void {
    if (this.#context[0] !== null) this.#library.deleteSecContext([0], this.#context, null);
    if (this.#credential[0] !== null) this.#library.releaseCred([0], this.#credential);
    for (const name of this.#names.splice(0)) if (name[0] !== null) this.#library.releaseName([0], name);
  }

  #newName(): Handle {
    const name: Handle = [null];
    this.#names.push(name);
    return name;
  }

  async #importName(given: Name): Promise<Handle> {
    const name = this.#newName();
    const [text, kind] = typeof given === 'string' ? [given, PRINCIPAL_NAME] : [given.service, SERVICE_NAME];
    await this.#call(this.#library.importName, bufferOf(Buffer.from(text)), kind, name);
    return name;
  }

  async #displayName([name]: Handle): Promise<string> {
    const output = newBuffer();
    return Buffer.from(await this.#bytesOf(output, this.#call(this.#library.displayName, name, output, null))).toString();
  }

  /** Resolves to false if the function needs another token. Rejects in the library's words. */
  async #call(native: NativeFunction, ...values: unknown[]): Promise<boolean> {
    const minor: [number] = [0];
    const major = await offThread(native, minor, ...values);
    if (major !== 0 && major !== CONTINUE_NEEDED) throw new GssError(this.#explain(major, minor[0]), minor[0] | 0);
    return major === 0;
  }

  #explain(major: number, minor: number): string {
    const detail = minor === 0 ? '' : this.#statusText(minor, 'minor');
    // The library has a number of its own for "no minor status", whose text is that of errno 0.
    const hasDetail = !/^(|Success|Unknown error|No error information)$/.test(detail);
    if (hasDetail && VAGUE_STATUSES.includes(major)) return detail;
    return this.#statusText(major, 'major') + (hasDetail ? ` (${detail})` : '');
  }

  #statusText(status: number, kind: keyof typeof STATUS_KINDS): string {
    const output = newBuffer();
    this.#library.displayStatus([0], status, STATUS_KINDS[kind], null, [0], output);
    return Buffer.from(this.#take(output)).toString();
  }

  /** Returns the output of a call. A call that fails may have an output too, which is freed. */
  async #bytesOf(output: NativeBuffer, call: Promise<unknown>): Promise<Uint8Array> {
    await call.catch(() => {});
    const bytes = this.#take(output);
    await call;
    return bytes;
  }

  #take(buffer: NativeBuffer): Uint8Array {
    const bytes = this.#library.bytesAt(buffer.value, buffer.length);
    this.#library.releaseBuffer([0], buffer);
    return bytes;
  }
}

function newBuffer(): NativeBuffer {
  return { length: 0, value: null };
}

function bufferOf(bytes: Uint8Array): object {
  // The garbage collector may move a small array, but not the memory of a buffer of its own.
  const value = Buffer.allocUnsafeSlow(bytes.length);
  value.set(bytes);
  return { length: bytes.length, value };
}
