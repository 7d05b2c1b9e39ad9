/** JSON as text. `JSON.parse` would round large numbers, move some keys and drop repeated ones. */

const STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/.source;

/** The depth beyond which JSON is not taken apart, so that the work stays proportional. */
export const DEPTH_MAX = 20;

/** Returns the reason why a text is no JSON; undefined if it is. */
export function jsonFault(text: string): string | undefined {
  try {
    JSON.parse(text.trim());
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Returns JSON with indentation; undefined if the text is no object or array in JSON. */
export function asJson(text: string): string | undefined {
  if (!/^\s*[[{]/.test(text) || jsonFault(text) !== undefined) return undefined;
  let depth = 0;
  const newLine = (): string => `\n${'  '.repeat(Math.min(depth, DEPTH_MAX))}`;
  return compact(text).replace(new RegExp(`${STRING}|[[{][\\]}]|[[\\]{},:]`, 'g'), (token) => {
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
    if (token === '{' || token === '[' || token === ',') return token + newLine();
    if (token === '}' || token === ']') return newLine() + token;
    return token === ':' ? ': ' : token;
  });
}

export function compact(json: string): string {
  return json.replace(new RegExp(`(${STRING})|\\s+`, 'g'), '$1');
}

/** A field or an element. `head` is the text before its value. */
export interface Member {
  readonly head: string;
  readonly value: string;
}

/** Returns the members of an object or an array by key or index; undefined if a key is repeated. */
export function membersOf(json: string): Map<string, Member> | undefined {
  const members = new Map<string, Member>();
  const member = new RegExp(`^(\\s*(?:(${STRING})\\s*:\\s*)?)(.*)$`, 's');
  let [depth, from] = [0, 1];
  for (const { 0: token, index } of json.matchAll(new RegExp(`${STRING}|[[\\]{},]`, 'g'))) {
    if (depth === 1 && ',]}'.includes(token)) {
      const [, head = '', quoted, value] = member.exec(json.slice(from, index).trimEnd()) ?? [];
      const key = quoted === undefined ? String(members.size) : JSON.parse(quoted);
      if (members.has(key)) return undefined;
      if (value) members.set(key, { head, value });
      from = index + 1;
    }
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
  }
  return members;
}
