/**
 * An identity as the texts of two files (docs/reference/data-formats.md). Every release reads
 * `instance.json`, but nodemon restarts a service if that changes, and each start adds a term. So
 * a change of the terms alone goes to a second file.
 *
 * That file counts only beside the text of `instance.json` that it names. So each change replaces
 * one file, and terms never pass to an identity that was written since.
 */
import { createHash } from 'node:crypto';
import { IDENTITY, type Identity, parseIdentity } from './core/identity.js';
import { isString, parsed } from './core/shape.js';

export const IDENTITY_FILE = 'instance.json';
export const TERMS_FILE = 'instance.terms';

/** The text of each file that exists, by its name. */
export type IdentityTexts = ReadonlyMap<string, string>;

interface LaterTerms extends Pick<Identity, 'terms'> {
  /** The SHA-256 of `instance.json`. */
  readonly follows: string;
}

/** Returns undefined if `instance.json` is damaged. Damaged later terms are left out. */
export function identityIn(texts: IdentityTexts): Identity | undefined {
  const text = texts.get(IDENTITY_FILE) ?? '';
  const identity = parseIdentity(text);
  const later = parsed<LaterTerms>(texts.get(TERMS_FILE) ?? '', { follows: isString, terms: IDENTITY.terms });
  return identity !== undefined && later?.follows === digestOf(text) ? { ...identity, terms: later.terms } : identity;
}

/** Returns the one file to replace, so that the files hold an identity. */
export function changeFor(identity: Identity, texts: IdentityTexts): { readonly name: string; readonly text: string } {
  const text = texts.get(IDENTITY_FILE) ?? '';
  const stored = parseIdentity(text);
  if (stored === undefined || textOf({ ...stored, terms: undefined }) !== textOf({ ...identity, terms: undefined }))
    return { name: IDENTITY_FILE, text: textOf(identity) };
  return { name: TERMS_FILE, text: textOf({ follows: digestOf(text), terms: identity.terms }) };
}

function textOf(value: Identity | LaterTerms): string {
  return `${JSON.stringify(value, undefined, 2)}\n`;
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
