import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import ts from 'typescript';
import { describe, expect, test } from 'vitest';
import { npmName, packages } from '../../.config/architecture.js';
import { publicFolders } from '../../scripts/workspace.mjs';

const root = resolve(import.meta.dirname, '../..');
const folders = Object.keys(packages);

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, unknown>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
}

function manifestOf(folder: string): Manifest {
  return JSON.parse(readFileSync(join(root, 'packages', folder, 'package.json'), 'utf8')) as Manifest;
}

function rulesOf(folder: string): (typeof packages)[string] {
  const rules = packages[folder];
  if (rules === undefined) throw new Error(`.config/architecture.js has no package ${folder}`);
  return rules;
}

/** Returns the rows of the package table in ARCHITECTURE.md. */
function tableOfArchitecture(): { folder: string; name: string; imports: string[]; kind: string }[] {
  const rows = readFileSync(join(root, 'ARCHITECTURE.md'), 'utf8').match(/^\| `[a-z]+` +\| `.*$/gm) ?? [];
  return rows.map((row) => {
    const [, folder = '', name = '', , imports = '', kind = ''] = row.split('|').map((cell) => cell.trim());
    const names = imports === '–' ? [] : imports.split(', ');
    return { folder: folder.replaceAll('`', ''), name: name.replaceAll('`', ''), imports: names, kind };
  });
}

/** Lists the TypeScript sources and tests of a package. */
function filesOf(folder: string): string[] {
  return ['src', 'test'].flatMap((part) => {
    const base = join(root, 'packages', folder, part);
    if (!existsSync(base)) return [];
    return readdirSync(base, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => join(base, name));
  });
}

function importsOf(file: string): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    const specifier = specifierOf(node);
    if (specifier !== undefined && ts.isStringLiteral(specifier)) found.push(specifier.text);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest));
  return found;
}

function specifierOf(node: ts.Node): ts.Node | undefined {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return node.moduleSpecifier;
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) return node.argument.literal;
  return ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword ? node.arguments[0] : undefined;
}

describe('ARCHITECTURE.md, .config/architecture.js and packages/ agree', () => {
  test('on the list of packages', () => {
    expect(
      readdirSync(join(root, 'packages'), { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map((entry) => entry.name)
        .sort(),
    ).toEqual(folders.toSorted());
  });

  test('on names, imports and kinds', () => {
    expect(tableOfArchitecture()).toEqual(
      folders.map((folder) => ({ folder, name: npmName(folder), imports: rulesOf(folder).imports, kind: rulesOf(folder).kind })),
    );
  });

  test.each(folders)('on the manifest and compiler settings of %s', (folder) => {
    const { name, dependencies = {}, peerDependencies = {} } = manifestOf(folder);
    const { imports, libraries = [], kind } = rulesOf(folder);
    expect(name).toBe(npmName(folder));
    const allowed = [...imports.map(npmName), ...libraries];
    expect(Object.keys({ ...dependencies, ...peerDependencies }).filter((dependency) => !allowed.includes(dependency))).toEqual([]);
    expect(readFileSync(join(root, 'packages', folder, 'tsconfig.json'), 'utf8')).toContain(`"../../.config/tsconfig.${kind}.json"`);
  });

  test('on an order: a package imports only those above it in the table, so there is no cycle', () => {
    for (const [index, folder] of folders.entries()) {
      expect(folders.slice(0, index), folder).toEqual(expect.arrayContaining([...rulesOf(folder).imports]));
    }
  });
});

describe.each(folders)('files of %s', (folder) => {
  const files = filesOf(folder);

  test('reach other packages by name, never by path', () => {
    const home = join(root, 'packages', folder);
    const imports = new Map(files.map((file) => [file, importsOf(file)]));
    const strays = [...imports].flatMap(([file, targets]) =>
      targets
        .filter((target) => target.startsWith('.') && relative(home, resolve(file, '..', target)).startsWith('..'))
        // The tests of a package may use the harness. For its sources, the linter forbids that.
        .filter((target) => !target.includes('/checks/harness/'))
        .map((target) => `${relative(root, file)} imports ${target}`),
    );
    expect(strays).toEqual([]);
    expect(
      files.filter((file) => imports.get(file)?.some((target) => /^(@quorate\/[^/]+\/(?!internal$|fast-check$)|quorate\/)/.test(target))),
    ).toEqual([]);
  });

  test('are named for their one idea', () => {
    const misnamed = files.filter((file) => {
      const name = basename(file).replace(/(\.test|\.d)?\.ts$/, '');
      return !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name) || /^(utils?|helpers?|common|misc|types)$/.test(name);
    });
    expect(misnamed, 'kebab-case, and not utils, helpers, common, misc or types').toEqual([]);
  });

  test('switch no check off', () => {
    const switches = /(biome|eslint)-(ignore|disable)|@ts-(ignore|nocheck|expect-error)/;
    expect(files.filter((file) => switches.test(readFileSync(file, 'utf8')))).toEqual([]);
  });
});

test('the root package exports every public package and depends on all their libraries', () => {
  const { dependencies, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const libraries = folders.flatMap((folder) =>
    Object.entries(manifestOf(folder).dependencies ?? {}).filter(([, version]) => !version.startsWith('workspace:')),
  );
  expect(dependencies).toEqual(Object.fromEntries(libraries));
  const entries = publicFolders.flatMap((folder) =>
    Object.keys(manifestOf(folder).exports).map((entry) => (folder === 'quorate' ? entry : `./${folder}${entry.slice(1)}`)),
  );
  expect(Object.keys(exports).sort()).toEqual([...entries.filter((entry) => !entry.endsWith('/internal')), './package.json'].sort());
});
