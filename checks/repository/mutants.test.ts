import { readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { Mutant } from '../harness/mutant.ts';
import { checkThatAllFit } from '../harness/patch.ts';
import { mutantOf } from '../simulated/mutants/catalogue.ts';
import { MUTANTS_OF_ALL_CHECKS } from '../simulated/mutants/runs.ts';
import { typeErrors } from '../simulated/mutants/stale.ts';

const ROOT = resolve(import.meta.dirname, '../..');

/** Returns the files of mutants below a folder, which it knows by their names. */
function filesOfMutants(folder: string): string[] {
  if (basename(folder) === 'node_modules') return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return filesOfMutants(path);
    return path.endsWith('mutants.ts') ? [path] : [];
  });
}

test('every mutant belongs to a run', async () => {
  const modules = await Promise.all(
    filesOfMutants(join(ROOT, 'checks')).map((file) => import(pathToFileURL(file).href) as Promise<object>),
  );
  const written = modules.flatMap((module) => Object.values(module).filter(Array.isArray).flat() as Mutant[]);
  const idsOf = (mutants: readonly Mutant[]): string[] => mutants.map(({ id }) => id).sort();
  expect(idsOf(MUTANTS_OF_ALL_CHECKS)).toEqual(idsOf(written));
});

test('the find text of every mutant occurs exactly once in its file', () => {
  expect(() => checkThatAllFit(MUTANTS_OF_ALL_CHECKS)).not.toThrow();
});

test('a mutant that uses a name that is gone has a type error', () => {
  const sound = mutantOf('ZK-4646');
  const stale = { ...sound, id: 'stale', edits: sound.edits.map((edit) => ({ ...edit, replace: 'gone();' })) };
  expect(typeErrors([sound, stale])).toEqual(["stale: Cannot find name 'gone'."]);
});

test('mutant ids are unique', () => {
  expect(new Set(MUTANTS_OF_ALL_CHECKS.map(({ id }) => id)).size).toBe(MUTANTS_OF_ALL_CHECKS.length);
});
