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

/** `head` is the text before the value: the key, with its blanks. */
export interface Field {
  readonly head: string;
  readonly value: string;
}

/** Returns the fields of an object by their keys; undefined if a key is repeated. */
export function fieldsOf(json: string): Map<string, Field> | undefined {
  const fields = new Map<string, Field>();
  const field = new RegExp(`^(\\s*(${STRING})\\s*:\\s*)(.*)$`, 's');
  let [depth, from] = [0, 1];
  for (const { 0: token, index } of json.matchAll(new RegExp(`${STRING}|[[\\]{},]`, 'g'))) {
    if (depth === 1 && (token === ',' || token === '}')) {
      const [, head = '', quoted = '""', value] = field.exec(json.slice(from, index).trimEnd()) ?? [];
      const key: string = JSON.parse(quoted);
      if (fields.has(key)) return undefined;
      if (value !== undefined) fields.set(key, { head, value });
      from = index + 1;
    }
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
  }
  return fields;
}
