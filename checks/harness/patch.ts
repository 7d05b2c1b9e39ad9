/** Applies the edits of a mutant to the source. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Edit, Mutant } from './mutant.ts';

const ROOT = resolve(import.meta.dirname, '../..');

/** Thrown if mutants no longer match the source and must be updated. */
export class StaleMutants extends Error {}

/** Returns the patched text of each file that the mutant edits, by absolute path. */
export function patchedFiles(mutant: Mutant): Map<string, string> {
  const files = new Map<string, string>();
  for (const edit of mutant.edits) {
    const path = resolve(ROOT, edit.file);
    files.set(path, replaceOnce(files.get(path) ?? readFileSync(path, 'utf8'), edit, mutant.id));
  }
  return files;
}

/** @throws StaleMutants if any mutant does not match the source. */
export function checkThatAllFit(mutants: readonly Mutant[]): void {
  const faults: string[] = [];
  for (const mutant of mutants) {
    try {
      patchedFiles(mutant);
    } catch (error) {
      faults.push((error as Error).message);
    }
  }
  if (faults.length > 0) throw new StaleMutants(faults.join('\n'));
}

function replaceOnce(text: string, { file, find, replace }: Edit, id: string): string {
  const times = text.split(find).length - 1;
  if (times !== 1)
    throw new StaleMutants(
      `Update the \`find\` text of the mutant '${id}' under checks/. It must occur once in ${file}, but occurs ${times} times:\n${find}\n`,
    );
  // Pass a function, because `$` is special in a replacement string.
  return text.replace(find, () => replace);
}
