/**
 * The SASL mechanism DIGEST-MD5 in both roles (RFC 2831), without a security layer, as ZooKeeper
 * uses it. RFC 6331 has made it obsolete: a recorded login lets an attacker try passwords offline.
 */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { type Conversation, exchangeOf, shown, type VerifiableMechanism } from './conversation.js';
import { type Directives, formatDirectives, optional, parseDirectives, quoted, required } from './digest-directives.js';

/** The names that both sides must agree on. The server's name is also the realm. */
export interface DigestNames {
  readonly service: string;
  readonly serverName: string;
}

export interface DigestInitiatorOptions extends DigestNames {
  readonly username: string;
  readonly password: string;
}

export interface DigestAcceptorOptions extends DigestNames {
  /** The password of each user. */
  readonly users: ReadonlyMap<string, string>;
}

/** Each nonce is used for one login. */
const NONCE_COUNT = '00000001';

/** Creates the side that logs in. */
export function digestMd5Initiator(options: DigestInitiatorOptions, newNonce = randomNonce): VerifiableMechanism {
  return { name: 'DIGEST-MD5', begin: () => exchangeOf(() => initiate(options, newNonce())), verify: async () => {} };
}

/** Creates the side that checks logins. */
export function digestMd5Acceptor(options: DigestAcceptorOptions, newNonce = randomNonce): VerifiableMechanism {
  return { name: 'DIGEST-MD5', begin: () => exchangeOf((first) => accept(options, newNonce(), first)), verify: async () => {} };
}

async function* initiate({ username, password, service, serverName }: DigestInitiatorOptions, cnonce: string): Conversation {
  const challenge = parseDirectives(yield new Uint8Array(0));
  expect(challenge, 'algorithm', 'md5-sess');
  const protections = optional(challenge, 'qop') ?? 'auth';
  if (!protections.split(',').some((qop) => qop.trim().toLowerCase() === 'auth'))
    throw new Error(`the server offers qop ${shown(protections)}, but only "auth" is supported`);
  const isUtf8 = optional(challenge, 'charset')?.toLowerCase() === 'utf-8';
  if (!isUtf8 && !isLatin1(username + password)) throw new Error('the server accepts only names and passwords in ISO 8859-1');
  const realm = challenge.get('realm')?.[0];
  const nonce = required(challenge, 'nonce');
  const uri = `${service}/${serverName}`;
  const terms = { username, password, realm: realm ?? '', nonce, cnonce, uri, authzid: undefined };
  const answer = yield formatDirectives({
    charset: isUtf8 ? 'utf-8' : undefined,
    username: quoted(isUtf8 ? utf8Bytes(username) : username),
    realm: realm === undefined ? undefined : quoted(realm),
    nonce: quoted(nonce),
    nc: NONCE_COUNT,
    cnonce: quoted(cnonce),
    'digest-uri': quoted(uri),
    response: proof('AUTHENTICATE', terms),
    qop: 'auth',
  });
  if (!isSame(required(parseDirectives(answer), 'rspauth'), proof('', terms)))
    throw new Error('the server has not proved that it knows the password');
  return { token: null };
}

async function* accept({ users, service, serverName }: DigestAcceptorOptions, nonce: string, first: Uint8Array): Conversation {
  if (first.length > 0) throw new Error('the other side does not use DIGEST-MD5, which begins with an empty token: it may use Kerberos');
  const realm = serverName;
  const response = parseDirectives(
    yield formatDirectives({ realm: quoted(realm), nonce: quoted(nonce), charset: 'utf-8', algorithm: 'md5-sess' }),
  );
  if (required(response, 'nonce') !== nonce) throw new Error('the response of DIGEST-MD5 answers the challenge of another login');
  expect(response, 'realm', realm);
  expect(response, 'nc', NONCE_COUNT);
  if (response.has('qop')) expect(response, 'qop', 'auth');
  if (response.has('charset')) expect(response, 'charset', 'utf-8');
  const uri = expect(response, 'digest-uri', `${service}/${serverName}`);
  // Like the JDK, this reads UTF-8 even if the response does not name its charset.
  const username = utf8Text(required(response, 'username'));
  const authzid = optional(response, 'authzid');
  const password = users.get(username);
  const terms = { username, password: password ?? '', realm, nonce, cnonce: required(response, 'cnonce'), uri, authzid };
  // The hash comes first, so that the time does not tell which users exist.
  const isProved = isSame(required(response, 'response'), proof('AUTHENTICATE', terms));
  if (password === undefined) throw new Error(`the user ${shown(username)} is unknown`);
  if (!isProved) throw new Error(`the password of the user ${shown(username)} is wrong`);
  return {
    token: formatDirectives({ rspauth: proof('', terms) }),
    authenticationId: username,
    authorizationId: authzid === undefined ? username : utf8Text(authzid),
  };
}

/** Returns the value of a directive, which must be the expected one in any case of letters. */
function expect(directives: Directives, name: string, expected: string): string {
  const value = required(directives, name);
  if (value.toLowerCase() !== expected.toLowerCase())
    throw new Error(`the ${name} of DIGEST-MD5 must be ${shown(expected)}, not ${shown(value)}`);
  return value;
}

/** The inputs of a proof. The user's name and password are text, and the rest are bytes. */
interface Terms {
  readonly username: string;
  readonly password: string;
  readonly realm: string;
  readonly nonce: string;
  readonly cnonce: string;
  readonly uri: string;
  readonly authzid: string | undefined;
}

/** Computes `response`, or `rspauth` if the method is empty (RFC 2831, section 2.1.2.1). */
function proof(method: 'AUTHENTICATE' | '', { username, password, realm, nonce, cnonce, uri, authzid }: Terms): string {
  const secret = md5([hashedForm(username), realm, hashedForm(password)]).toString('latin1');
  const a1 = md5([secret, nonce, cnonce, ...(authzid === undefined ? [] : [authzid])]).toString('hex');
  const a2 = md5([method, uri]).toString('hex');
  return md5([a1, nonce, NONCE_COUNT, cnonce, 'auth', a2]).toString('hex');
}

function md5(parts: readonly string[]): Buffer {
  return createHash('md5').update(parts.join(':'), 'latin1').digest();
}

/** Returns the bytes of a text in ISO 8859-1 if it fits, as the RFC demands, or else in UTF-8. */
function hashedForm(text: string): string {
  return isLatin1(text) ? text : utf8Bytes(text);
}

function isLatin1(text: string): boolean {
  return !/[\u0100-\uffff]/.test(text);
}

function utf8Bytes(text: string): string {
  return Buffer.from(text, 'utf8').toString('latin1');
}

function utf8Text(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString('utf8');
}

function isSame(given: string, expected: string): boolean {
  return given.length === expected.length && timingSafeEqual(Buffer.from(given, 'latin1'), Buffer.from(expected, 'latin1'));
}

function randomNonce(): string {
  return randomBytes(30).toString('base64');
}
