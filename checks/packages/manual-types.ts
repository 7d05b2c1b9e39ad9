/**
 * Type-checks the blocks of the manual strictly. JavaScript may leave out annotations.
 *
 * A block may use a name that it does not declare. The first rule that fits gives it a type:
 * 1. A block higher on the page declares or imports it.
 * 2. Quorate exports it. Then the import is missing, and that is an error.
 * 3. It is one of `USUAL_NAMES`.
 * 4. It stands for the reader's own code, like `sendReport`, and has the type `any`.
 *
 * A relative import is the file that the page has saved under that name, or else the reader's own.
 */
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import ts from 'typescript';
import { publicSpecifiers } from '../../scripts/workspace.mjs';
import type { Block } from './code-blocks.ts';

const USUAL_NAMES = new Map([
  ['client', "import('quorate').Client"],
  ['ensemble', "import('quorate').Ensemble"],
  ['coordinator', "import('quorate/service').Coordinator"],
  ['signal', 'AbortSignal'],
]);

/** The compiler's codes for "cannot find name", in its various forms. */
const UNDECLARED = new Set([2304, 2552, 2582, 2593, 18004]);

/** Its codes for a missing annotation, which only TypeScript can have. */
const UNANNOTATED = new Set([7005, 7006, 7019, 7031, 7034, 7053, 18046]);

/** Its code for "cannot find module". */
const NO_MODULE = 2307;

const OPTIONS: ts.CompilerOptions = {
  strict: true,
  checkJs: true,
  noEmit: true,
  experimentalDecorators: true,
  allowImportingTsExtensions: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.Node16,
  moduleDetection: ts.ModuleDetectionKind.Force,
  lib: ['lib.es2023.d.ts'],
  types: ['node'],
};

/**
 * Returns the errors, each with its page and line.
 * @param files the blocks, by the paths at which they are saved within `project`.
 */
export function typeErrors(project: string, files: ReadonlyMap<string, Block>): readonly { block: Block; text: string }[] {
  const entries = join(project, 'entries.mts');
  const reexports = publicSpecifiers.map((name) => `export * from '${name}';`);
  writeFileSync(entries, reexports.join('\n'));
  const compile = () => ts.createProgram([entries, ...files.keys()], { ...OPTIONS, typeRoots: [join(project, 'node_modules/@types')] });
  declareFreeNames(compile(), files, entries);
  const program = compile();
  return [...files].flatMap(([path, block]) => {
    const source = program.getSourceFile(path) as ts.SourceFile;
    return [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)]
      .filter(({ code }) => isTypeScript(path) || !UNANNOTATED.has(code))
      .filter(({ code, start = 0 }) => code !== NO_MODULE || !source.text.startsWith('./', start + 1))
      .map(({ start = 0, messageText }) => {
        const at = block.line + source.getLineAndCharacterOfPosition(start).line + 1;
        return { block, text: `${block.page}:${at}: ${ts.flattenDiagnosticMessageText(messageText, '\n')}` };
      });
  });
}

/** Applies the four rules. It adds declarations to each first line, so line numbers stay right. */
function declareFreeNames(program: ts.Program, files: ReadonlyMap<string, Block>, entries: string): void {
  const checker = program.getTypeChecker();
  const sourceOf = (path: string) => program.getSourceFile(path) as ts.SourceFile;
  const ours = new Set(checker.getExportsOfModule(checker.getSymbolAtLocation(sourceOf(entries)) as ts.Symbol).map(({ name }) => name));
  const texts = new Map([...files].map(([path, { code }]) => [path, code]));
  const earlier: { path: string; page: string; names: readonly string[] }[] = [];
  for (const [path, { page }] of files) {
    const source = sourceOf(path);
    for (const name of freeNames(program, source)) {
      const origin = earlier.findLast((block) => block.page === page && block.names.includes(name));
      let declaration = ours.has(name) ? '' : declarationOf(name, path);
      if (origin !== undefined) {
        const alias = `${name}_${earlier.length}`;
        texts.set(origin.path, `${texts.get(origin.path)}\nexport { ${name} as ${alias} };`);
        declaration = `import { ${alias} as ${name} } from './${basename(origin.path)}';`;
      }
      texts.set(path, `${declaration} ${texts.get(path)}`);
    }
    const declared = checker
      .getSymbolsInScope(source, ts.SymbolFlags.Value | ts.SymbolFlags.Type | ts.SymbolFlags.Alias)
      .filter(({ declarations }) => declarations?.[0]?.getSourceFile() === source);
    earlier.push({ path, page, names: declared.map(({ name }) => name) });
  }
  for (const [path, text] of texts) writeFileSync(path, text);
}

function freeNames(program: ts.Program, source: ts.SourceFile): ReadonlySet<string> {
  const undeclared = program.getSemanticDiagnostics(source).filter(({ code }) => UNDECLARED.has(code));
  return new Set(undeclared.map(({ start = 0, length = 0 }) => source.text.slice(start, start + length)));
}

function declarationOf(name: string, path: string): string {
  const type = USUAL_NAMES.get(name) ?? 'any';
  if (isTypeScript(path)) return `declare const ${name}: ${type}; type ${name} = ${type};`;
  return `const ${name} = /** @type {${type}} */ (/** @type {unknown} */ (0));`;
}

function isTypeScript(path: string): boolean {
  return path.endsWith('ts');
}
