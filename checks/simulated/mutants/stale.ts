/**
 * Finds mutants that the source has outgrown. One that uses a name that is gone fails every run,
 * and would count as caught.
 */
import { resolve } from 'node:path';
import ts from 'typescript';
import type { Mutant } from '../../harness/mutant.ts';
import { patchedFiles } from '../../harness/patch.ts';

const ROOT = resolve(import.meta.dirname, '../../..');
/** A mutant often leaves code behind that nothing uses or reaches. */
const LENIENT: ts.CompilerOptions = { noUnusedLocals: false, noUnusedParameters: false, allowUnreachableCode: true };

/** The patched files that are compiled together, by path, each with its mutant's id. */
type Round = Map<string, { readonly id: string; readonly text: string }>;

/** Returns a line for each type error in the files that the mutants edit. */
export function typeErrors(mutants: readonly Mutant[]): string[] {
  const { config } = ts.readConfigFile(resolve(ROOT, 'tsconfig.json'), ts.sys.readFile);
  const options = { ...ts.parseJsonConfigFileContent(config, ts.sys, ROOT).options, ...LENIENT };
  let patched = { version: 0, files: new Map() as Round };
  const service = ts.createLanguageService({
    fileExists: ts.sys.fileExists,
    readFile: ts.sys.readFile,
    realpath: (path) => ts.sys.realpath?.(path) ?? path,
    getCompilationSettings: () => options,
    getCurrentDirectory: () => ROOT,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    getScriptFileNames: () => [...patched.files.keys()],
    getScriptVersion: (path) => (patched.files.has(path) ? String(patched.version) : ''),
    getScriptSnapshot(path) {
      const text = patched.files.get(path)?.text ?? ts.sys.readFile(path);
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
    },
  });
  return roundsOf(mutants).flatMap((files) => {
    patched = { version: patched.version + 1, files };
    return [...files].flatMap(([path, { id }]) =>
      [...service.getSyntacticDiagnostics(path), ...service.getSemanticDiagnostics(path)].map(
        ({ messageText }) => `${id}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`,
      ),
    );
  });
}

/** Groups mutants that edit different files, because each new program costs the compiler much. */
function roundsOf(mutants: readonly Mutant[]): Round[] {
  const rounds: Round[] = [];
  for (const mutant of mutants) {
    const texts = [...patchedFiles(mutant)];
    const round: Round = rounds.find((files) => texts.every(([path]) => !files.has(path))) ?? new Map();
    if (round.size === 0) rounds.push(round);
    for (const [path, text] of texts) round.set(path, { id: mutant.id, text });
  }
  return rounds;
}
