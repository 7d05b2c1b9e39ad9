import type { Codec } from './codec.js';
import type { JuteReader } from './jute-reader.js';
import { JuteWriter } from './jute-writer.js';
import { ProtocolError } from './protocol-error.js';

/** The permission bits of an ACL entry. Combine them with `|` (`ZooDefs.Perms`). */
export const Permission = { READ: 1, WRITE: 2, CREATE: 4, DELETE: 8, ADMIN: 16, ALL: 31 } as const;

/** An identity: a scheme (`world`, `auth`, `digest`, `ip` …) and, within it, an id. */
export interface Id {
  readonly scheme: string;
  readonly id: string;
}

/** One entry of an access control list: what `id` may do. */
export interface Acl {
  /** `Permission`s, combined. */
  readonly perms: number;
  readonly id: Id;
}

/** Everybody may do everything. */
export const OPEN_ACL_UNSAFE: readonly Acl[] = list(Permission.ALL, 'world', 'anyone');

/** The ids authenticated on the creating connection may do everything. */
export const CREATOR_ALL_ACL: readonly Acl[] = list(Permission.ALL, 'auth', '');

/** Everybody may read. */
export const READ_ACL_UNSAFE: readonly Acl[] = list(Permission.READ, 'world', 'anyone');

/** The lengths in bytes of the hashes that Apache's `digestAlg` can choose, MD5 to SHA-512. */
const HASH_BYTES: readonly number[] = [16, 20, 28, 32, 48, 64];

/** Returns true if a digest id is a user name, a colon, and what may be a hash in base64. */
export function hasDigestHash(id: string): boolean {
  const [, digits = '', padding = ''] = /^[^:]*:([A-Za-z\d+/]+)(={0,2})$/.exec(id) ?? [];
  // 64 hexadecimal digits are a common password, and have the length of SHA-384 in base64.
  if (/^[\da-f]{64}$/i.test(digits)) return false;
  return (digits.length + padding.length) % 4 === 0 && HASH_BYTES.includes(Math.floor((digits.length * 3) / 4));
}

/** Returns true if a digest id has a hash of SHA-1, the only one that Quorate's servers compute. */
export function hasSha1Hash(id: string): boolean {
  return /^[^:]*:[A-Za-z\d+/]{27}=$/.test(id);
}

/** The schemes for which ZooKeeper rejects a null id with MARSHALLINGERROR, not INVALIDACL. */
const NEEDS_ID: ReadonlySet<string> = new Set(['world', 'digest', 'ip', 'x509']);

/** Record `Id`. */
export const idCodec: Codec<Id> = {
  read(reader) {
    // kazoo writes an empty string, such as the id of `auth`, as null. A null scheme is read as the
    // empty scheme, which no server knows.
    const scheme = reader.nullableString() ?? '';
    const id = reader.nullableString();
    if (id === null && NEEDS_ID.has(scheme)) throw new ProtocolError('BAD_VALUE', `an id of the scheme ${scheme} is null`);
    return { scheme, id: id ?? '' };
  },
  write(writer, id) {
    writer.string(id.scheme);
    writer.string(id.id);
  },
};

/** Record `ACL`. */
export const aclCodec: Codec<Acl> = {
  read(reader) {
    return { perms: reader.int(), id: idCodec.read(reader) };
  },
  write(writer, acl) {
    writer.int(acl.perms);
    idCodec.write(writer, acl.id);
  },
};

/** Perms and two empty strings. */
const ACL_BYTES_MIN = 12;

/** Reads an ACL. A null list reads as an empty one: ZooKeeper answers both with INVALIDACL. */
export function readAclList(reader: JuteReader): readonly Acl[] {
  // Almost all znodes have the open ACL. Matching its bytes avoids any allocation.
  return reader.skip(OPEN_ACL_BYTES) ? OPEN_ACL_UNSAFE : reader.vector(aclCodec.read, ACL_BYTES_MIN);
}

/** Writes an ACL. */
export function writeAclList(writer: JuteWriter, acl: readonly Acl[]): void {
  if (acl === OPEN_ACL_UNSAFE) writer.raw(OPEN_ACL_BYTES);
  else writer.vector(acl, aclCodec.write);
}

const OPEN_ACL_BYTES = bytesOf(OPEN_ACL_UNSAFE);

function bytesOf(acl: readonly Acl[]): Uint8Array {
  const writer = new JuteWriter();
  writer.vector(acl, aclCodec.write);
  return writer.finish();
}

function list(perms: number, scheme: string, id: string): readonly Acl[] {
  return Object.freeze([Object.freeze({ perms, id: Object.freeze({ scheme, id }) })]);
}
