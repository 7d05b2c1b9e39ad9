/** An editor on a project that imports every name from the types of the installed package. */
import assert from 'node:assert/strict';
import { join, posix } from 'node:path';
import ts from 'typescript';
import { declarationOf, writeDeclarations } from '../../scripts/declarations.mjs';
import { exportedNames } from '../../scripts/exported-names.ts';
import { writeFile } from '../../scripts/package-folder.mjs';
import { publicEntries, ROOT } from '../../scripts/workspace.mjs';

export const ENTRIES = publicEntries.map(({ folder, subpath, source }) => ({
  entry: posix.join('quorate', folder === 'quorate' ? '' : folder, subpath),
  types: `./cjs/types/${declarationOf(source)}`,
  current: exportedNames(posix.join(folder, 'src', subpath, 'index.ts')),
  deprecated: exportedNames(posix.join(folder, 'src', subpath, 'deprecated.ts')),
  source,
}));

export class Editor {
  readonly #folder: string;
  readonly #service: ts.LanguageService;
  readonly #program: ts.Program;
  readonly #checker: ts.TypeChecker;

  /** Writes the types and the project into a folder. */
  constructor(folder: string) {
    this.#folder = folder;
    writeDeclarations(publicEntries, folder);
    for (const { entry, current, deprecated } of ENTRIES)
      writeFile(this.#pathOf(entry), `import {${[...current, ...deprecated].map(({ name }) => ` ${name},`).join('')} } from '${entry}';`);
    const paths = Object.fromEntries(ENTRIES.map(({ entry, types }) => [entry, [join(folder, types)]]));
    this.#service = ts.createLanguageService({
      getCompilationSettings: () => ({ module: ts.ModuleKind.Preserve, lib: ['lib.es2022.d.ts'], types: ['node'], paths }),
      getScriptFileNames: () => ENTRIES.map(({ entry }) => this.#pathOf(entry)),
      getProjectVersion: () => '1',
      getScriptVersion: () => '',
      getScriptSnapshot: (path) => ts.ScriptSnapshot.fromString(ts.sys.readFile(path) ?? ''),
      getCurrentDirectory: () => ROOT,
      getDefaultLibFileName: ts.getDefaultLibFilePath,
      fileExists: ts.sys.fileExists,
      readFile: ts.sys.readFile,
    });
    this.#program = this.#service.getProgram() ?? assert.fail('the project has no program');
    this.#checker = this.#program.getTypeChecker();
  }

  /** Returns the deprecation that the editor shows with the pointer on an imported name. */
  adviceOn(entry: string, name: string): string | undefined {
    const { fileName, text } = this.#fileOf(entry);
    return adviceIn(this.#service.getQuickInfoAtPosition(fileName, text.indexOf(` ${name},`) + 1)?.tags);
  }

  /** Returns the deprecated members of an export. */
  deprecatedMembers(entry: string, name: string): { member: string; advice: string }[] {
    return this.#membersOf(this.#find(entry, name)).flatMap((member) => {
      const isOurs = member.declarations?.some((each) => !each.getSourceFile().fileName.includes('/node_modules/'));
      const advice = adviceIn(member.getJsDocTags(this.#checker));
      return advice === undefined || !isOurs ? [] : [{ member: member.name, advice }];
    });
  }

  /** Returns true if `NAME` or `NAME.MEMBER` is in a module or global, and is meant for use. */
  offers(module: string, path: string): boolean {
    const [name = '', member] = path.split('.');
    const owner = this.#find(module, name);
    const symbols = member === undefined ? [owner] : [owner, this.#membersOf(owner).find((each) => each.name === member)];
    return symbols.every((symbol) => symbol?.getJsDocTags(this.#checker).every((tag) => !['deprecated', 'internal'].includes(tag.name)));
  }

  #find(module: string, name: string): ts.Symbol | undefined {
    const checker = this.#checker;
    const exporter = module.startsWith('node:')
      ? checker.getAmbientModules().find((each) => each.name === `"${module}"`)
      : checker.getSymbolAtLocation((this.#fileOf(module).statements[0] as ts.ImportDeclaration).moduleSpecifier);
    const symbol = checker.tryGetMemberInModuleExports(name, exporter ?? assert.fail(`there is no module ${module}`));
    if (symbol === undefined) return checker.resolveName(name, undefined, ts.SymbolFlags.Value | ts.SymbolFlags.Type, false);
    return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  }

  #membersOf(owner: ts.Symbol | undefined): ts.Symbol[] {
    if (owner === undefined) return [];
    return [this.#checker.getTypeOfSymbol(owner), this.#checker.getDeclaredTypeOfSymbol(owner)].flatMap((type) => type.getProperties());
  }

  #fileOf(entry: string): ts.SourceFile {
    return this.#program.getSourceFile(this.#pathOf(entry)) ?? assert.fail(`there is no entry ${entry}`);
  }

  #pathOf(entry: string): string {
    return join(this.#folder, 'project', `${entry}.ts`);
  }
}

function adviceIn(tags: readonly ts.JSDocTagInfo[] = []): string | undefined {
  const tag = tags.find(({ name }) => name === 'deprecated');
  return tag && ts.displayPartsToString(tag.text);
}
