/**
 * Matches a long ACL, or many ids, without comparing each entry with each id. A client chooses both
 * numbers, and one multi repeats the check thousands of times.
 */
import type { Acl, Id } from '@quorate/protocol';
import { ANY_SASL_SCHEME, type AuthIds, SUPER_SCHEME } from '../messages/auth-ids.js';
import { isInNetwork, networkKey, networkKeysOf } from './ip-auth.js';

/** Up to this many entries, an ACL is scanned. An index would take more memory than the ACL. */
const UNINDEXED_ENTRIES_MAX = 64;

const EVERY_PERMISSION = -1;

/** The last check of an ACL. Its size does not depend on the number of connections. */
interface LastCheck {
  idsToken: symbol | undefined;
  perms: number;
  readonly index: AclIndex | undefined;
}

/** Caches that change no result, because ACLs and lists of ids are immutable. */
const LAST_CHECKS = new WeakMap<readonly Acl[], LastCheck>();
const ID_INDEXES = new WeakMap<AuthIds, IdIndex>();

/** Returns all permissions that an ACL gives to these ids. */
export function grantedBy(acl: readonly Acl[], ids: AuthIds): number {
  let own = ID_INDEXES.get(ids);
  if (own === undefined) ID_INDEXES.set(ids, (own = new IdIndex(ids)));
  if (own.isSuper) return EVERY_PERMISSION;
  let last = LAST_CHECKS.get(acl);
  if (last === undefined)
    LAST_CHECKS.set(
      acl,
      (last = { idsToken: undefined, perms: 0, index: acl.length > UNINDEXED_ENTRIES_MAX ? new AclIndex(acl) : undefined }),
    );
  if (last.idsToken !== own.token) {
    last.idsToken = own.token;
    last.perms =
      last.index?.granted(own) ?? acl.reduce((all, { perms, id }) => ((perms & ~all) !== 0 && own.has(id) ? all | perms : all), 0);
  }
  return last.perms;
}

/** Returns true if an id of a connection matches the id of an entry. */
export function matches(own: Id, scheme: string, id: string): boolean {
  if (own.scheme !== scheme) return own.scheme === ANY_SASL_SCHEME && scheme === 'sasl' && own.id === id;
  return own.id === id || (scheme === 'ip' && isInNetwork(own.id, id)) || (scheme === 'sasl' && own.id === 'super');
}

class IdIndex {
  /** A name for these ids that does not keep them in memory. */
  readonly token = Symbol();
  readonly ids: AuthIds;
  readonly isSuper: boolean;
  /** The ids that may match an entry with another text. */
  readonly #wildcards: AuthIds;
  readonly #byText = new Map<string, AuthIds>();
  #networks: readonly string[] | undefined;

  constructor(ids: AuthIds) {
    this.ids = ids;
    this.isSuper = ids.some(({ scheme }) => scheme === SUPER_SCHEME);
    this.#wildcards = ids.filter(({ scheme, id }) => scheme === 'ip' || (scheme === 'sasl' && id === 'super'));
    for (const own of ids) this.#byText.set(own.id, [...(this.#byText.get(own.id) ?? this.#wildcards), own]);
  }

  has({ scheme, id }: Id): boolean {
    return (scheme === 'world' && id === 'anyone') || (this.#byText.get(id) ?? this.#wildcards).some((own) => matches(own, scheme, id));
  }

  /** The keys of all networks in which one of the addresses lies. */
  get networks(): readonly string[] {
    this.#networks ??= this.#wildcards.flatMap(({ scheme, id }) => (scheme === 'ip' ? networkKeysOf(id) : []));
    return this.#networks;
  }
}

class AclIndex {
  /** The permissions by scheme and id. */
  readonly #schemes = new Map<string, Map<string, number>>();
  #ofAnySasl = 0;

  constructor(acl: readonly Acl[]) {
    for (const { perms, id } of acl) {
      const ids = this.#schemes.get(id.scheme) ?? new Map<string, number>();
      const key = id.scheme === 'ip' ? networkKey(id.id) : id.id;
      this.#schemes.set(id.scheme, ids.set(key, (ids.get(key) ?? 0) | perms));
      if (id.scheme === 'sasl') this.#ofAnySasl |= perms;
    }
  }

  granted(own: IdIndex): number {
    let perms = this.#at('world', 'anyone');
    for (const { scheme, id } of own.ids) {
      if (scheme === 'sasl' && id === 'super') perms |= this.#ofAnySasl;
      else if (scheme !== 'ip') perms |= this.#at(scheme === ANY_SASL_SCHEME ? 'sasl' : scheme, id);
    }
    if (this.#schemes.has('ip')) for (const key of own.networks) perms |= this.#at('ip', key);
    return perms;
  }

  #at(scheme: string, id: string): number {
    return this.#schemes.get(scheme)?.get(id) ?? 0;
  }
}
