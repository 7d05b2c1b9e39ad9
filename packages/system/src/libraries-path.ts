import { isAbsolute } from 'node:path';
import { filename } from './libraries.cjs';

/** Returns the path from which another thread can load the libraries; undefined in a bundle. */
export function librariesPath(): string | undefined {
  return typeof filename === 'string' && isAbsolute(filename) ? filename : undefined;
}
