/**
 * Copies stores without the trailing zeros of their files. A log reserves 64 MiB, and most of that
 * is never written.
 */
import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const LENGTHS = 'lengths.json';

export function shrinkStore(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  const lengths: Record<string, number> = {};
  for (const name of readdirSync(from).sort()) {
    const stat = statSync(join(from, name));
    if (stat.isDirectory()) shrinkStore(join(from, name), join(to, name));
    if (!stat.isFile()) continue;
    const bytes = readFileSync(join(from, name));
    lengths[name] = bytes.length;
    let end = bytes.length;
    while (end > 0 && bytes[end - 1] === 0) end--;
    writeFileSync(join(to, name), bytes.subarray(0, end));
  }
  writeFileSync(join(to, LENGTHS), `${JSON.stringify(lengths, undefined, 2)}\n`);
}

/** Restores the original store. The files are sparse, so the zeros take no disk space. */
export function restoreStore(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  for (const entry of readdirSync(from, { withFileTypes: true }))
    if (entry.isDirectory()) restoreStore(join(from, entry.name), join(to, entry.name));
  for (const [name, length] of Object.entries(JSON.parse(readFileSync(join(from, LENGTHS), 'utf8')) as Record<string, number>)) {
    closeSync(openSync(join(to, name), 'w'));
    writeFileSync(join(to, name), readFileSync(join(from, name)));
    truncateSync(join(to, name), length);
  }
}
