/**
 * The SASL mechanism GSSAPI in both roles (RFC 4752), without a security layer, as ZooKeeper uses
 * it. Kerberos itself is the system's library.
 *
 * Credentials are looked up for each login. So a ticket that `kinit` has renewed, or a keytab that
 * was replaced, is used from the next login on. Tickets from a keytab are fetched anew after a
 * refusal, because they may be for a key that the other side no longer has.
 */
import { randomUUID } from 'node:crypto';
import { access, constants } from 'node:fs/promises';
import { realClock } from '@quorate/ports';
import { type Conversation, exchangeOf, shown, type VerifiableMechanism } from './conversation.js';
import type { KerberosLogin, KerberosService } from './credentials.js';
import { type ContextStep, type CredentialStore, GssContext, GssError } from './gss-context.js';
import { gssLibrary } from './gss-library.js';
import { destroyMemoryCache } from './kerberos-settings.js';

export interface GssapiInitiatorOptions extends Omit<KerberosLogin, 'mechanism'> {
  /**
   * The principal of the other side. `_HOST` stands for its host in lower case. Without `@REALM`,
   * the realm is that of the principal that logs in.
   */
  readonly serverPrincipal: string;
}

export interface GssapiAcceptorOptions extends Omit<KerberosService, 'mechanism'> {
  /**
   * The service for which a ticket must be, unless `principal` is given. A keytab may also have the
   * keys of other services, which could otherwise pass their users on (RFC 4752, section 3.2).
   */
  readonly service: string;
}

/** The first byte has a bit for each security layer, and three more bytes have a buffer's size. */
const NO_SECURITY_LAYER = 1;
const LAYER_BYTES = 4;

const EMPTY = new Uint8Array(0);

/** The first byte of a first token (RFC 2743, section 3.1). */
const FIRST_TOKEN_TAG = 0x60;

/** The error codes of `krb5.h` that get special treatment. */
const KRB5 = {
  KDC_UNREACH: -1765328228,
  SVC_UNAVAILABLE: -1765328355,
  FCC_NOFILE: -1765328189,
  CC_NOTFOUND: -1765328243,
  BAD_INTEGRITY: -1765328353,
  PREAUTH_FAILED: -1765328360,
  RC_TYPE_NOTFOUND: -1765328223,
} as const;

/** The least time between two attempts to replace refused tickets, in milliseconds. */
const REPLACE_MS_MIN = 1_000;

const unusedCaches = new FinalizationRegistry<string>((name) => void destroyMemoryCache(name).catch(() => {}));

/** Creates the side that logs in. */
export function gssapiInitiator(options: GssapiInitiatorOptions): VerifiableMechanism {
  const tickets = new Tickets(options);
  return {
    name: 'GSSAPI',
    begin: (peerHost) => ({
      ...exchangeOf((_, signal) => initiate(tickets, peerHost, signal)),
      onRefused: () => tickets.onRefused(peerHost),
    }),
    async verify() {
      await gssLibrary();
      if (options.ticketCache === undefined) await checkKeytab(options.keytab);
    },
  };
}

/** Creates the side that checks logins. */
export function gssapiAcceptor(options: GssapiAcceptorOptions): VerifiableMechanism {
  return {
    name: 'GSSAPI',
    begin: () => exchangeOf((first, signal) => accept(options, first, signal)),
    async verify() {
      const library = await gssLibrary();
      const context = new GssContext(library);
      await library.localCalls.run(() => findKey(context, options)).finally(() => context.release());
    },
  };
}

async function* initiate(tickets: Tickets, peerHost: string, signal: AbortSignal): Conversation {
  const library = await gssLibrary();
  const context = new GssContext(library);
  try {
    const { service, token } = await library.remoteCalls.run(() => tickets.present(context, peerHost), signal);
    const locally = <T>(task: () => Promise<T>): Promise<T> =>
      explained(`the server has not proved that it is ${service}`, library.localCalls.run(task, signal));
    let step: ContextStep = { token, isEstablished: false };
    while (!step.isEstablished) {
      const answer = yield step.token;
      if (Buffer.from(answer).includes('algorithm=md5-sess')) throw new Error('the server uses DIGEST-MD5, not Kerberos');
      step = await locally(() => context.initiate(service, answer));
    }
    const wrapped = yield step.token;
    const offer = await locally(() => context.unwrap(wrapped));
    if (offer.length !== LAYER_BYTES || ((offer[0] ?? 0) & NO_SECURITY_LAYER) === 0)
      throw new Error('the server demands a security layer of SASL, which is not supported: use TLS');
    return { token: await locally(() => context.wrap(Uint8Array.of(NO_SECURITY_LAYER, 0, 0, 0))) };
  } finally {
    context.release();
  }
}

async function* accept(options: GssapiAcceptorOptions, first: Uint8Array, signal: AbortSignal): Conversation {
  if (first[0] !== FIRST_TOKEN_TAG) throw new Error('the other side has sent no ticket of Kerberos: it may use DIGEST-MD5');
  const library = await gssLibrary();
  const context = new GssContext(library);
  const refusal = `the Kerberos login at ${options.principal ?? `the service ${options.service}`} is refused`;
  const locally = <T>(task: () => Promise<T>): Promise<T> => explained(refusal, library.localCalls.run(task, signal));
  try {
    await library.localCalls.run(() => findKey(context, options), signal);
    const { token, isEstablished } = await locally(() => context.accept(first));
    // Kerberos needs one token. The library asks for more only after an error.
    if (!isEstablished) throw new Error(`${refusal}: the token is not a ticket for this server`);
    // The token proves the server's identity, if the client has asked for that.
    if (token.length > 0 && (yield token).length > 0) throw new Error(`${refusal}: an empty token was expected`);
    const authenticationId = await locally(() => context.peerName());
    const wrapped = yield await locally(() => context.wrap(Uint8Array.of(NO_SECURITY_LAYER, 0, 0, 0)));
    const choice = await locally(() => context.unwrap(wrapped));
    if (choice.length < LAYER_BYTES || choice[0] !== NO_SECURITY_LAYER)
      throw new Error(`${refusal}: ${shown(authenticationId)} has chosen a security layer that was not offered`);
    return { token: null, authenticationId, authorizationId: Buffer.from(choice.subarray(LAYER_BYTES)).toString() || authenticationId };
  } finally {
    context.release();
  }
}

async function findKey(context: GssContext, { principal, service, keytab }: GssapiAcceptorOptions): Promise<void> {
  await checkKeytab(keytab);
  const rcache = await (await gssLibrary()).replayCache.name();
  try {
    await context.acquire('accept', principal ?? { service }, { keytab, rcache });
  } catch (cause) {
    if (rcache !== undefined && hasStatus(cause, KRB5.RC_TYPE_NOTFOUND))
      throw new Error('a replay cache in memory needs MIT Kerberos 1.18: set KRB5RCACHEDIR to a writable directory', { cause });
    const where = keytab === undefined ? 'the default keytab' : `the keytab ${keytab}`;
    const wanted = principal ?? `${service}/HOST, so name the server's principal`;
    throw new Error(`${where} has no key for ${wanted}: ${(cause as Error).message}`, { cause });
  }
}

/** The first token of a login, and the principal for which it is. */
interface Presented {
  readonly service: string;
  readonly token: Uint8Array;
}

/** A cache for tickets from a keytab. The library renews them after half of their life. */
class MemoryCache {
  readonly name = `MEMORY:${randomUUID()}`;
  /** True if it has tickets, which may have expired. */
  isFilled = false;
}

/** The sources of the tickets of one initiator. */
class Tickets {
  readonly #options: GssapiInitiatorOptions;
  #cache = new MemoryCache();
  /** The hosts for which a ticket was refused, and not replaced since. */
  readonly #refusedHosts = new Set<string>();
  #replacedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: GssapiInitiatorOptions) {
    this.#options = options;
  }

  onRefused(host: string): void {
    this.#refusedHosts.add(host);
  }

  /** Returns the first token for a host. */
  async present(context: GssContext, host: string): Promise<Presented> {
    const { principal, keytab, ticketCache } = this.#options;
    const mayReplace = keytab !== undefined && realClock.now() >= this.#replacedAtMs + REPLACE_MS_MIN;
    if (mayReplace && this.#refusedHosts.has(host)) return this.#presentAnew(keytab, context, host);
    if (keytab === undefined || ticketCache !== undefined) {
      const ccache = ticketCache === true ? undefined : ticketCache;
      const cache = ccache === undefined ? 'the default ticket cache' : `the ticket cache ${ccache}`;
      const noTicket = `${cache} has no valid Kerberos ticket${principal === undefined ? '' : ` of ${principal}`}, so run kinit`;
      try {
        return await this.#presentAs(await explained(noTicket, this.#find(context, { ccache })), context, host);
      } catch (error) {
        if (keytab === undefined) throw error;
      }
    }
    return this.#presentFrom(keytab, this.#cache, context, host);
  }

  /** Uses new tickets. If there are none, the old ones stay for the next login. */
  async #presentAnew(keytab: string, context: GssContext, host: string): Promise<Presented> {
    const cache = new MemoryCache();
    try {
      const presented = await this.#presentFrom(keytab, cache, context, host);
      this.#cache = cache;
      return presented;
    } finally {
      this.#refusedHosts.delete(host);
      this.#replacedAtMs = realClock.now();
    }
  }

  async #presentFrom(keytab: string, cache: MemoryCache, context: GssContext, host: string): Promise<Presented> {
    await checkKeytab(keytab);
    const noTicket = `${this.#options.principal ?? 'the client'} gets no Kerberos ticket with the keytab ${keytab}`;
    const ownName = await explained(noTicket, this.#fetch(context, keytab, cache));
    return this.#presentAs(ownName, context, host).catch((error) => {
      // The KDC refuses its own tickets after it has got a new key.
      if (error.isTemporary !== true) this.onRefused(host);
      throw error;
    });
  }

  /** Makes sure that a cache has valid tickets, and returns their principal. */
  async #fetch(context: GssContext, keytab: string, cache: MemoryCache): Promise<string> {
    try {
      const name = await this.#find(context, { ccache: cache.name, client_keytab: keytab });
      if (!cache.isFilled) unusedCaches.register(cache, cache.name, cache);
      cache.isFilled = true;
      return name;
    } catch (error) {
      await destroyMemoryCache(cache.name);
      if (!cache.isFilled) throw blamingKeytab(error as Error);
      // With expired tickets in its cache, the library does not say why it cannot renew them.
      cache.isFilled = false;
      unusedCaches.unregister(cache);
      return this.#fetch(context, keytab, cache);
    }
  }

  async #find(context: GssContext, store: CredentialStore): Promise<string> {
    context.release();
    await context.acquire('initiate', this.#options.principal, store);
    return context.ownName();
  }

  async #presentAs(ownName: string, context: GssContext, host: string): Promise<Presented> {
    const name = this.#options.serverPrincipal.replaceAll('_HOST', () => host.toLowerCase().replace(/\.$/, ''));
    const service = name.includes('@') ? name : name + ownName.slice(ownName.lastIndexOf('@'));
    const { token } = await explained(`${ownName} gets no ticket for the server's principal ${service}`, context.initiate(service, EMPTY));
    return { service, token };
  }
}

/** Returns the error in clearer words, if those of the library do not point to the keytab. */
function blamingKeytab(cause: Error): Error {
  if (hasStatus(cause, KRB5.FCC_NOFILE, KRB5.CC_NOTFOUND)) return new Error('the file has no key for that principal', { cause });
  const isWrong = hasStatus(cause, KRB5.BAD_INTEGRITY, KRB5.PREAUTH_FAILED);
  return isWrong ? new Error(`its key is wrong or outdated (${cause.message})`, { cause }) : cause;
}

function hasStatus(error: unknown, ...statuses: readonly number[]): boolean {
  return error instanceof GssError && statuses.includes(error.minorStatus);
}

/** Checks the file first, because the library treats a missing keytab as an empty one. */
async function checkKeytab(path: string | undefined): Promise<void> {
  if (path !== undefined) await explained(`the keytab ${path} cannot be read`, access(path.replace(/^(WR)?FILE:/, ''), constants.R_OK));
}

async function explained<T>(what: string, result: Promise<T>): Promise<T> {
  try {
    return await result;
  } catch (cause) {
    const error = new Error(`${what}: ${(cause as Error).message}`, { cause });
    throw hasStatus(cause, KRB5.KDC_UNREACH, KRB5.SVC_UNAVAILABLE) ? Object.assign(error, { isTemporary: true }) : error;
  }
}
