/**
 * Checks a long ACL, or many ids, without comparing each entry with each id. A client chooses both
 * numbers, and one multi repeats the check thousands of times.
 */
import type { Acl, Id } from '@quorate/protocol';
import { ANY_SASL_SCHEME, type AuthIds, SUPER_SCHEME } from '../messages/auth-ids.js';
import { networkKey, networkKeysOf } from './ip-auth.js';

/** Caches that change no result, because ACLs and lists of ids are immutable. */
const INDEXES = new WeakMap<readonly Acl[], AclIndex>();
const CANDIDATES = new WeakMap<AuthIds, (id: string) => AuthIds>();

const EVERY_PERMISSION = -1;

/** Returns all permissions that an ACL gives to these ids. */
export function grantedBy(acl: readonly Acl[], ids: AuthIds): number {
  let index = INDEXES.get(acl);
  if (index === undefined) INDEXES.set(acl, (index = new AclIndex(acl)));
  return index.granted(ids);
}

/** Returns a function that gives the ids that may match an entry, by the text of its id. */
export function candidatesOf(ids: AuthIds): (id: string) => AuthIds {
  const known = CANDIDATES.get(ids);
  if (known !== undefined) return known;
  const wide = ids.filter(({ scheme, id }) => scheme === 'ip' || scheme === SUPER_SCHEME || (scheme === 'sasl' && id === 'super'));
  const byText = new Map<string, AuthIds>();
  for (const own of ids) byText.set(own.id, [...(byText.get(own.id) ?? wide), own]);
  const candidates = (id: string): AuthIds => byText.get(id) ?? wide;
  CANDIDATES.set(ids, candidates);
  return candidates;
}

class AclIndex {
  /** The permissions by scheme and id. */
  readonly #schemes = new Map<string, Map<string, number>>();
  readonly #granted = new WeakMap<AuthIds, number>();
  #ofAnySasl = 0;

  constructor(acl: readonly Acl[]) {
    for (const { perms, id } of acl) {
      const ids = this.#schemes.get(id.scheme) ?? new Map<string, number>();
      const key = id.scheme === 'ip' ? networkKey(id.id) : id.id;
      this.#schemes.set(id.scheme, ids.set(key, (ids.get(key) ?? 0) | perms));
      if (id.scheme === 'sasl') this.#ofAnySasl |= perms;
    }
  }

  granted(ids: AuthIds): number {
    let perms = this.#granted.get(ids);
    if (perms !== undefined) return perms;
    perms = ids.reduce((all, own) => all | this.#grantedTo(own), this.#at('world', 'anyone'));
    this.#granted.set(ids, perms);
    return perms;
  }

  #grantedTo({ scheme, id }: Id): number {
    if (scheme === SUPER_SCHEME) return EVERY_PERMISSION;
    if (scheme === 'sasl' && id === 'super') return this.#ofAnySasl;
    if (scheme === 'ip' && this.#schemes.has(scheme)) return networkKeysOf(id).reduce((all, key) => all | this.#at(scheme, key), 0);
    return this.#at(scheme === ANY_SASL_SCHEME ? 'sasl' : scheme, id);
  }

  #at(scheme: string, id: string): number {
    return this.#schemes.get(scheme)?.get(id) ?? 0;
  }
}
