/** The options for logins at the client port, and their validation. */
import type { SaslMechanism } from '@quorate/ports/internal';
import { checkBoolean, checkOption, checkOptions, checkString, namesOf } from '@quorate/protocol/internal';
import { parseAuthToLocal } from './auth-to-local.js';

/** How clients log in by SASL, and which ids they get. All servers need the same settings. */
export interface SaslServerOptions {
  /** The server's side of a mechanism. When absent, nobody can log in. */
  readonly mechanism?: SaslMechanism | undefined;
  /** The `sasl` ids that may do everything (`superUser`); none when absent. */
  readonly superUsers?: readonly string[] | undefined;
  /**
   * The rules that shorten a principal (`security.auth_to_local`); `DEFAULT` when absent.
   *
   * The first rule that matches gives the name. Patterns are Java's, so `(?i)` and `\s` know only
   * ASCII. Syntax that JavaScript lacks, such as `a++`, is refused. So are, after `(?i)`, a back
   * reference and a class of letters of only one case.
   */
  readonly authToLocal?: string | undefined;
  /**
   * The realm to which the rule `DEFAULT` applies. `startServer` finds it in krb5.conf.
   *
   * `Ensemble.start` needs this option. A server that needs the realm and has none does not start.
   */
  readonly defaultRealm?: string | undefined;
  /** True if an id lacks the `/host` of a principal that a rule shortens; false when absent. */
  readonly removeHostFromPrincipal?: boolean | undefined;
  /** True if an id lacks the `@REALM` of a principal that a rule shortens; false when absent. */
  readonly removeRealmFromPrincipal?: boolean | undefined;
  /**
   * True if a client stays connected after a failed login (`allowSaslFailedClients`); false when
   * absent. It has no effect if `enforceAuth` lists `sasl`. The client gains no id, and keeps those
   * that it had.
   */
  readonly allowFailedClients?: boolean | undefined;
  /** The `sasl` id in ACLs that every logged-in client matches (`letAnySaslUserDoX`). */
  readonly anyUser?: string | undefined;
  /** False if new ACLs cannot use the scheme `sasl`, as without its provider; true when absent. */
  readonly inAcls?: boolean | undefined;
}

/** A scheme in which a client can have an id. */
export type AuthScheme = 'sasl' | 'x509' | 'digest' | 'ip';

export const AUTH_SCHEMES: readonly AuthScheme[] = ['sasl', 'x509', 'digest', 'ip'];

const RULES: Readonly<Record<keyof SaslServerOptions, (name: string, value: unknown) => void>> = {
  mechanism: checkMechanism,
  superUsers: (name, value) =>
    checkOption(
      isListOf(value, (id) => typeof id === 'string' && id !== ''),
      name,
      'an array of ids',
      value,
    ),
  authToLocal: checkAuthToLocal,
  defaultRealm: checkString,
  removeHostFromPrincipal: checkBoolean,
  removeRealmFromPrincipal: checkBoolean,
  allowFailedClients: checkBoolean,
  anyUser: checkString,
  inAcls: checkBoolean,
};

export const SASL_OPTION_NAMES = namesOf(RULES);

/** @throws TypeError that names an unknown or invalid field. */
export function checkSaslOptions(name: string, options: unknown): void {
  checkOptions(name, options as object, Object.keys(RULES));
  for (const [field, value] of Object.entries(options as object))
    if (value !== undefined) RULES[field as keyof SaslServerOptions](`${name}.${field}`, value);
}

/** @throws TypeError unless the value lists at least one scheme. */
export function checkSchemes(name: string, value: unknown): void {
  const isValid = isListOf(value, (scheme) => AUTH_SCHEMES.includes(scheme as AuthScheme)) && value.length > 0;
  checkOption(isValid, name, `an array with one or more of ${AUTH_SCHEMES.join(', ')}`, value);
}

/** Checks the mechanism without repeating the value, which may be a password by mistake. */
function checkMechanism(name: string, value: unknown): void {
  if (typeof (value as SaslMechanism | null)?.begin !== 'function') throw new TypeError(`${name} must be a SaslMechanism, with begin()`);
}

function checkAuthToLocal(name: string, value: unknown): void {
  checkString(name, value);
  const rules = parseAuthToLocal(value as string);
  if (typeof rules === 'string') throw new TypeError(`${name}: ${rules}`);
}

function isListOf(value: unknown, isItem: (item: unknown) => boolean): value is readonly unknown[] {
  return Array.isArray(value) && value.every(isItem);
}
