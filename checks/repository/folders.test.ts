import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folders, packages } from '../../.config/architecture.js';

const root = resolve(import.meta.dirname, '../../packages');

/** The files that each file imports. All paths are relative to `packages`. */
type Imports = ReadonlyMap<string, readonly string[]>;

function readImports(): Imports {
  const files = Object.keys(packages).flatMap((name) =>
    readdirSync(join(root, name, 'src'), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .map((file) => join(root, name, 'src', file)),
  );
  const nameOf = (file: string): string => relative(root, file).replaceAll(sep, '/');
  const importsOf = (file: string): string[] =>
    [...readFileSync(file, 'utf8').matchAll(/(?:\bfrom|\bimport\s*\(?)\s*'(\.[^']+)\.js'/g)]
      .map(([, target]) => resolve(dirname(file), `${target}.ts`))
      .filter((target) => existsSync(target));
  return new Map(files.map((file) => [nameOf(file), importsOf(file).map(nameOf)]));
}

/** Returns the folder of `directory` that holds `file`, if one does. */
function folderOf(file: string, directory: string): string | undefined {
  const [folder, ...rest] = file.slice(directory.length + 1).split('/');
  return file.startsWith(`${directory}/`) && rest.length > 0 ? folder : undefined;
}

/**
 * Lists the imports that lead from a folder of `directory` to one that comes later in `order`.
 * A chain through files outside these folders counts too.
 */
function upwardImports(imports: Imports, directory: string, order: readonly string[]): string[] {
  return order.flatMap((folder, level) => {
    const chains = new Map([...imports.keys()].filter((file) => folderOf(file, directory) === folder).map((file) => [file, file]));
    const upward: string[] = [];
    for (const [file, chain] of chains) {
      for (const target of imports.get(file) ?? []) {
        const targetFolder = folderOf(target, directory);
        if (targetFolder === undefined && !chains.has(target)) chains.set(target, `${chain} → ${target}`);
        if (targetFolder !== undefined && order.indexOf(targetFolder) > level) upward.push(`${chain} → ${target}`);
      }
    }
    return upward;
  });
}

const imports = readImports();

test('the table of folders lists every directory that has several', () => {
  const directories = new Set([...imports.keys()].flatMap((file) => [...file.matchAll(/\//g)].map(({ index }) => file.slice(0, index))));
  const found = [...directories]
    .map((directory) => [directory, [...new Set([...imports.keys()].flatMap((file) => folderOf(file, directory) ?? []))].sort()] as const)
    .filter(([, names]) => names.length > 1);
  const listed = Object.entries(folders).map(([directory, order]) => [directory, order.toSorted()]);
  expect(Object.fromEntries(listed)).toEqual(Object.fromEntries(found));
});

test.each(Object.entries(folders))('a folder of %s imports only those before it in the table', (directory, order) => {
  expect(upwardImports(imports, directory, order)).toEqual([]);
});

describe('an import against the table is found', () => {
  const upward = (graph: Record<string, string[]>): string[] => upwardImports(new Map(Object.entries(graph)), 'src', ['low', 'high']);

  test('from any depth', () => {
    expect(upward({ 'src/high/a': ['src/low/deep/b'], 'src/low/deep/b': ['src/high/c'] })).toEqual(['src/low/deep/b → src/high/c']);
  });

  test('through a file beside the folders', () => {
    expect(upward({ 'src/low/a': ['src/b'], 'src/b': ['src/high/c'] })).toEqual(['src/low/a → src/b → src/high/c']);
  });
});
