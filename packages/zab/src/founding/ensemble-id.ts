/**
 * An ensemble id is a name plus a founding id, which the first leader appends: shop#5f0a61c2d3e4.
 * Either part may be missing.
 *
 * The leader proposes txns only after a quorum has stored the founding id. A server without txns
 * adopts that of the leader which it follows.
 */
import { crc32, encodeUtf8 } from '@quorate/protocol/internal';

const FOUNDING = /#[0-9a-f]{12}$/;

/** Returns the ensemble's name without the founding id. */
export function nameOf(ensembleId: string): string {
  return ensembleId.replace(FOUNDING, '');
}

function foundingOf(ensembleId: string): string {
  return FOUNDING.exec(ensembleId)?.[0] ?? '';
}

/** Returns true if the id has a founding id. */
export function isFounded(ensembleId: string): boolean {
  return FOUNDING.test(ensembleId);
}

/** Appends a founding id. One of another form is hashed, or it would count as part of the name. */
export function foundedName(name: string, id: string): string {
  const founding = `#${id}`;
  return foundingOf(founding) === founding ? name + founding : `${name}#${crc32(encodeUtf8(founding)).toString(16).padStart(12, '0')}`;
}

/** Returns true if two ids differ in name or founding id (rule 29). A missing part matches all. */
export function isForeign(a: string, b: string): boolean {
  return differ(nameOf(a), nameOf(b)) || differ(foundingOf(a), foundingOf(b));
}

/** Returns the reason for rejecting a message from another ensemble. */
export function foreignReason(message: { readonly type: string; readonly ensembleId: string }, ownId: string): string {
  return `${message.type} comes from ensemble "${message.ensembleId}", but this server belongs to "${ownId}"`;
}

function differ(a: string, b: string): boolean {
  return a !== '' && b !== '' && a !== b;
}
