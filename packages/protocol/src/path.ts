/** Validates, splits and joins znode paths (`PathUtils`). */
import { ZooKeeperError } from './errors.js';

/** Options for validating a path. */
export interface PathOptions {
  /** True if a sequence number is appended. `/a/` is then legal: it becomes `/a/0000000000`. */
  readonly sequential?: boolean | undefined;
}

const SLASH = 0x2f;
const DOT = 0x2e;

/** Describes the rule that a path breaks. Returns undefined for a valid path. */
export function pathFault(path: string, options?: PathOptions): string | undefined {
  if (path.length === 0) return 'a path must not be empty';
  if (path.charCodeAt(0) !== SLASH) return 'a path must start with /';
  if (path.length === 1) return undefined;
  const sequential = options?.sequential === true;
  if (!sequential && path.charCodeAt(path.length - 1) === SLASH) return 'a path must not end with /';
  let start = 1;
  for (let index = 1; index < path.length; index++) {
    const unit = path.charCodeAt(index);
    if (unit === SLASH) {
      const fault = componentFault(path, start, index);
      if (fault !== undefined) return fault;
      start = index + 1;
    } else if (isForbidden(unit)) {
      return `the character U+${unit.toString(16).toUpperCase().padStart(4, '0')} at index ${index} is not allowed in a path`;
    }
  }
  // The sequence number makes any last component valid, even "", "." and "..".
  return sequential ? undefined : componentFault(path, start, path.length);
}

/**
 * Checks a path by ZooKeeper's rules.
 *
 * @throws ZooKeeperError BAD_ARGUMENTS, whose message names the rule that the path breaks.
 */
export function validatePath(path: string, options?: PathOptions): void {
  const fault = pathFault(path, options);
  if (fault !== undefined) throw new ZooKeeperError('BAD_ARGUMENTS', `${JSON.stringify(path)}: ${fault}`, { path });
}

/** Returns the parent: `/a` for `/a/b`, and `/` for `/a` or `/`. Does not validate the path. */
export function parentOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash <= 0 ? '/' : path.slice(0, slash);
}

/** Returns the last component of a path: `b` for `/a/b`, empty for the root. */
export function baseNameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns the path of the child `name` of `parent`. */
export function joinPath(parent: string, name: string): string {
  return parent === '/' ? `/${name}` : `${parent}/${name}`;
}

/** Returns true if `path` is `root`, or is below it. `/app2` is not below `/app`. */
export function isWithin(root: string, path: string): boolean {
  return path.startsWith(root) && (path.length === root.length || path.charCodeAt(root.length) === SLASH || root === '/');
}

function componentFault(path: string, start: number, end: number): string | undefined {
  if (end === start) return `the component at index ${start} must not be empty`;
  const dots = path.charCodeAt(start) === DOT && (end - start === 1 || (end - start === 2 && path.charCodeAt(start + 1) === DOT));
  return dots ? `the component at index ${start} must not be . or ..` : undefined;
}

/**
 * Returns true for controls, surrogates, the private use area and the specials. It tests code
 * units, because ZooKeeper tests Java chars.
 */
function isForbidden(unit: number): boolean {
  return unit <= 0x1f || (unit >= 0x7f && unit <= 0x9f) || (unit >= 0xd800 && unit <= 0xf8ff) || unit >= 0xfff0;
}
