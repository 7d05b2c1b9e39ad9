/** Turns an authenticated name into ids (`SaslServerCallbackHandler`, `processSasl`). */
import type { Id } from '@quorate/protocol';
import { ANY_SASL_SCHEME, type AuthIds, SUPER_SCHEME } from '../messages/auth-ids.js';
import { type AuthToLocal, needsDefaultRealm, parseAuthToLocal, shortName } from './auth-to-local.js';
import { parsePrincipal } from './principal.js';
import type { SaslServerOptions } from './sasl-options.js';

const NO_REALM =
  'removeRealmFromPrincipal and removeHostFromPrincipal apply to the default realm, but none is known: ' +
  'set default_realm in krb5.conf, below a line [libdefaults] that is not indented. ' +
  'Or give sasl.defaultRealm, which Ensemble.start always needs, or -Djava.security.krb5.realm in SERVER_JVMFLAGS';

export class SaslIds {
  readonly #options: SaslServerOptions;
  readonly #rules: AuthToLocal;

  /** @throws TypeError if `authToLocal` is invalid, or ids cannot be shortened as asked. */
  constructor(options: SaslServerOptions) {
    const rules = parseAuthToLocal(options.authToLocal ?? 'DEFAULT');
    if (typeof rules === 'string') throw new TypeError(`sasl.authToLocal: ${rules}`);
    const { mechanism, defaultRealm, removeHostFromPrincipal, removeRealmFromPrincipal } = options;
    const shortens = removeHostFromPrincipal === true || removeRealmFromPrincipal === true;
    if (mechanism?.name === 'GSSAPI' && shortens && needsDefaultRealm(rules) && !defaultRealm) throw new TypeError(NO_REALM);
    this.#options = options;
    this.#rules = rules;
  }

  /** Returns the ids that a login adds, or undefined if the name is no principal. */
  of(name: string): AuthIds | undefined {
    const id = this.#idOf(name);
    if (id === undefined) return undefined;
    const { superUsers = [], anyUser } = this.#options;
    const ids: Id[] = [{ scheme: 'sasl', id }];
    if (superUsers.includes(id)) ids.push({ scheme: SUPER_SCHEME, id: '' });
    if (anyUser !== undefined) ids.push({ scheme: ANY_SASL_SCHEME, id: anyUser });
    return ids;
  }

  #idOf(name: string): string | undefined {
    const principal = parsePrincipal(name);
    if (principal === undefined) return undefined;
    const { defaultRealm, removeHostFromPrincipal = false, removeRealmFromPrincipal = false } = this.#options;
    const short = shortName(this.#rules, principal, defaultRealm);
    // The name stays whole, so that `alice` of a foreign realm never becomes the local `alice`.
    if (short === undefined) return name;
    const host = principal.host === undefined || removeHostFromPrincipal ? '' : `/${principal.host}`;
    const realm = principal.realm === undefined || removeRealmFromPrincipal ? '' : `@${principal.realm}`;
    return short + host + realm;
  }
}
