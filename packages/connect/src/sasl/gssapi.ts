/**
 * The SASL mechanism GSSAPI in both roles (RFC 4752), without a security layer, as ZooKeeper uses
 * it. Kerberos itself is the system's library.
 *
 * Credentials are looked up for each login. So a ticket that `kinit` has renewed, or a keytab that
 * was replaced, is used from the next login on.
 */
import { randomUUID } from 'node:crypto';
import { access, constants } from 'node:fs/promises';
import { type Conversation, exchangeOf, shown, type VerifiableMechanism } from './conversation.js';
import type { KerberosLogin, KerberosService } from './credentials.js';
import { type ContextStep, type CredentialStore, GssContext, GssError } from './gss-context.js';
import { type GssLibrary, gssLibrary } from './gss-library.js';
import { destroyMemoryCache } from './kerberos-settings.js';

export interface GssapiInitiatorOptions extends Omit<KerberosLogin, 'mechanism'> {
  /**
   * The principal of the other side. `_HOST` stands for its host in lower case. Without `@REALM`,
   * the realm is that of the principal that logs in.
   */
  readonly serverPrincipal: string;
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
} as const;

const unusedCaches = new FinalizationRegistry<() => Promise<void>>((destroy) => void destroy().catch(() => {}));

/** Creates the side that logs in. */
export function gssapiInitiator(options: GssapiInitiatorOptions): VerifiableMechanism {
  const tickets = new Tickets(options);
  return {
    name: 'GSSAPI',
    begin: (peerHost) => exchangeOf((_, signal) => initiate(tickets, peerHost, signal)),
    async verify() {
      await gssLibrary();
      if (options.ticketCache === undefined) await checkKeytab(options.keytab);
    },
  };
}

/** Creates the side that checks logins. */
export function gssapiAcceptor(options: Omit<KerberosService, 'mechanism'>): VerifiableMechanism {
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
    const { service, token } = await library.remoteCalls.run(() => tickets.present(library, context, peerHost), signal);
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

async function* accept(options: Omit<KerberosService, 'mechanism'>, first: Uint8Array, signal: AbortSignal): Conversation {
  if (first[0] !== FIRST_TOKEN_TAG) throw new Error('the other side has sent no ticket of Kerberos: it may use DIGEST-MD5');
  const library = await gssLibrary();
  const context = new GssContext(library);
  const refusal = `the Kerberos login at ${options.principal ?? 'this server'} is refused`;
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

async function findKey(context: GssContext, { principal, keytab }: Omit<KerberosService, 'mechanism'>): Promise<void> {
  await checkKeytab(keytab);
  const where = keytab === undefined ? 'the default keytab' : `the keytab ${keytab}`;
  await explained(`${where} has no key for ${principal ?? 'any principal'}`, context.acquire('accept', principal, { keytab }));
}

/** The sources of the tickets of one initiator. */
class Tickets {
  readonly #options: GssapiInitiatorOptions;
  /** The cache for tickets from the keytab. The library renews them after half of their life. */
  readonly #memoryCache = `MEMORY:${randomUUID()}`;
  #isRegistered = false;

  constructor(options: GssapiInitiatorOptions) {
    this.#options = options;
  }

  /** Returns the first token for a host. It asks the KDC only if no valid ticket is at hand. */
  async present(library: GssLibrary, context: GssContext, host: string): Promise<{ service: string; token: Uint8Array }> {
    const { keytab, ticketCache } = this.#options;
    if (keytab === undefined || ticketCache !== undefined) {
      const ccache = ticketCache === true ? undefined : ticketCache;
      try {
        return await this.#presentFrom(context, host, { ccache });
      } catch (error) {
        if (keytab === undefined) throw error;
        context.release();
      }
    }
    await checkKeytab(keytab);
    const destroy = destroyMemoryCache.bind(undefined, library, this.#memoryCache);
    if (!this.#isRegistered) unusedCaches.register(this, destroy);
    this.#isRegistered = true;
    return this.#presentFrom(context, host, { ccache: this.#memoryCache, client_keytab: keytab }, destroy);
  }

  async #presentFrom(
    context: GssContext,
    host: string,
    store: CredentialStore,
    forget?: () => Promise<void>,
  ): Promise<{ service: string; token: Uint8Array }> {
    const { principal, serverPrincipal } = this.#options;
    const findTickets = async (): Promise<string> => {
      context.release();
      await context.acquire('initiate', principal, store);
      return context.ownName();
    };
    // With expired tickets in the cache, the library hides why it cannot renew them, and does not
    // try again for 30 seconds.
    const found = forget === undefined ? findTickets() : findTickets().catch(() => forget().then(findTickets));
    const ownName = await explained(noTicket(principal, store), forget === undefined ? found : found.catch(blameKeytab));
    const name = serverPrincipal.replaceAll('_HOST', () => host.toLowerCase());
    const service = name.includes('@') ? name : name + ownName.slice(ownName.lastIndexOf('@'));
    const { token } = await explained(`${ownName} gets no ticket for the server's principal ${service}`, context.initiate(service, EMPTY));
    return { service, token };
  }
}

function noTicket(principal: string | undefined, { ccache, client_keytab: keytab }: CredentialStore): string {
  if (keytab !== undefined) return `${principal ?? 'the client'} gets no Kerberos ticket with the keytab ${keytab}`;
  const cache = ccache === undefined ? 'the default ticket cache' : `the ticket cache ${ccache}`;
  return `${cache} has no valid Kerberos ticket${principal === undefined ? '' : ` of ${principal}`}, so run kinit`;
}

/** Throws the error, in clearer words if the library's do not point to the keytab. */
function blameKeytab(cause: Error): never {
  if (hasStatus(cause, KRB5.FCC_NOFILE, KRB5.CC_NOTFOUND)) throw new Error('the file has no key for that principal', { cause });
  if (hasStatus(cause, KRB5.BAD_INTEGRITY, KRB5.PREAUTH_FAILED))
    throw new Error(`its key is wrong or outdated (${cause.message})`, { cause });
  throw cause;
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
