/** Reads the repository. All paths are relative to its root, and have forward slashes. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ROOT } from '../workspace.mjs';

const LEFT_OUT = /^(\..*|node_modules|dist|coverage)$/;

export function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}

export function isFolder(path: string): boolean {
  return statSync(join(ROOT, path), { throwIfNoEntry: false })?.isDirectory() === true;
}

export function isPage(path: string): boolean {
  return path.endsWith('.md');
}

export function isImage(path: string): boolean {
  return /\.(png|jpe?g|gif|svg|webp)$/.test(path);
}

/** Lists a folder, without what is hidden, installed or built. */
export function entriesOf(folder: string): string[] {
  const names = readdirSync(join(ROOT, folder)).filter((name) => !LEFT_OUT.test(name));
  return names.sort().map((name) => posix.join(folder, name));
}

export function filesBelow(folder: string): string[] {
  return entriesOf(folder).flatMap((path) => (isFolder(path) ? filesBelow(path) : [path]));
}
