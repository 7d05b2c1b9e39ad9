/**
 * Reads and writes the tokens of DIGEST-MD5: lists such as `realm="a",nc=00000001` (RFC 2831,
 * section 7). A value is a string with one character for each byte, because the hash covers bytes.
 */

/** The length of the longest token (RFC 2831, section 2.1.2). */
export const DIGEST_TOKEN_BYTES_MAX = 4096;

/** The values of each directive, by its name in lower case. */
export type Directives = ReadonlyMap<string, readonly string[]>;

/** @throws Error if the token is not a list of directives. The message does not quote it. */
export function parseDirectives(token: Uint8Array): Directives {
  if (token.length > DIGEST_TOKEN_BYTES_MAX)
    throw new Error(`a token of DIGEST-MD5 may have ${DIGEST_TOKEN_BYTES_MAX} bytes, but this one has ${token.length}`);
  const text = Buffer.from(token).toString('latin1');
  const gap = /[ \t\r\n,]*/y;
  const directive = /([\w-]+)[ \t\r\n]*=[ \t\r\n]*(?:"((?:[^"\\]|\\.)*)"|([^ \t\r\n,"]+))[ \t\r\n]*(?:,|$)/sy;
  const directives = new Map<string, string[]>();
  for (gap.test(text); gap.lastIndex < text.length; gap.test(text)) {
    directive.lastIndex = gap.lastIndex;
    const match = directive.exec(text);
    if (match === null) throw new Error(`the token is not one of DIGEST-MD5: name=value was expected at byte ${gap.lastIndex}`);
    const [, name = '', quotedValue = '', bareValue] = match;
    const values = directives.get(name.toLowerCase()) ?? [];
    values.push(bareValue ?? quotedValue.replace(/\\(.)/gs, '$1'));
    directives.set(name.toLowerCase(), values);
    gap.lastIndex = directive.lastIndex;
  }
  return directives;
}

/** Returns the value of a directive that may occur once. */
export function optional(directives: Directives, name: string): string | undefined {
  const values = directives.get(name) ?? [];
  if (values.length > 1) throw new Error(`the token of DIGEST-MD5 has more than one ${name}`);
  return values[0];
}

/** Returns the value of a directive that must occur once. */
export function required(directives: Directives, name: string): string {
  const value = optional(directives, name);
  if (value === undefined) throw new Error(`the token of DIGEST-MD5 has no ${name}`);
  return value;
}

export function quoted(value: string): string {
  return `"${value.replace(/["\\]/g, '\\$&')}"`;
}

/** Writes a token. The values that need quotes must have them. */
export function formatDirectives(directives: Readonly<Record<string, string | undefined>>): Uint8Array {
  const present = Object.entries(directives).filter(([, value]) => value !== undefined);
  return Buffer.from(present.map(([name, value]) => `${name}=${value}`).join(','), 'latin1');
}
