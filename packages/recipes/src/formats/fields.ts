/** The parts that several formats of a coordinator have (docs/reference/data-formats.md). */

/** The parent of a coordinator's znodes, unless its option `root` names another. */
export const DEFAULT_ROOT = '/quorate';

/** A process of the service. */
export interface InstanceId {
  readonly host: string;
  readonly pid: number;
}

/** The error of a task, as text. */
export interface Failure {
  readonly error?: string | undefined;
  /** The causes of the error, one in each line. */
  readonly cause?: string | undefined;
  /** The frames of its stack. */
  readonly stack?: string | undefined;
}

/** The fields of stored JSON. Any client may have written them, so each needs a check. */
export type Fields<Format = Record<string, unknown>> = { readonly [Name in keyof Format]?: unknown };

/** Returns the fields of a JSON object, and none for any other text. */
export function fieldsOf(text: string): Fields {
  return Object(parseJson(text));
}

/** Returns the name that a znode spells out. A hash, or a foreign znode, stays as it is. */
export function speltName(znode: string): string {
  try {
    return decodeURIComponent(znode);
  } catch {
    return znode;
  }
}

/** Returns true if a znode has the hash of a name, because it could not spell the name out. */
export function isHash(znode: string): boolean {
  return znode.startsWith('#');
}

/** Returns the name in the data of a lock whose znode is a hash. */
export function storedName(text = ''): string | undefined {
  const name = parseJson(text);
  return typeof name === 'string' ? name : undefined;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
