/**
 * Copies the advice of each deprecated export to its declaration in the built types. An editor
 * strikes out a deprecated re-export, but shows only the comment of the declaration. The sources
 * cannot have the tag there, because the packages themselves still use most of these names.
 */
import assert from 'node:assert/strict';
import ts from 'typescript';

/**
 * @param {ts.Program} program
 * @param {(source: ts.SourceFile, change: (text: string) => string) => void} edit changes the
 * declaration file of a source.
 */
export function markDeprecated(program, edit) {
  const checker = program.getTypeChecker();
  for (const list of program.getSourceFiles().filter(({ fileName }) => fileName.endsWith('/src/deprecated.ts'))) {
    for (const alias of checker.getExportsOfModule(checker.getSymbolAtLocation(list) ?? assert.fail(list.fileName))) {
      const advice = ts.displayPartsToString(alias.getJsDocTags(checker)[0]?.text).replace(/\s+/g, ' ');
      const { name, declarations } = checker.getAliasedSymbol(alias);
      const source = declarations?.[0]?.getSourceFile() ?? assert.fail(`${alias.name} of ${list.fileName} has no declaration`);
      edit(source, (text) => withAdvice(text, { name, exported: alias.name, advice }));
      if (name !== alias.name) edit(list, (text) => text.replace(`${name} as ${alias.name}`, alias.name));
    }
  }
}

/**
 * Adds the tag to a declaration. A former name gets a copy, so that the current one has no tag.
 * @param {string} text @param {{ name: string, exported: string, advice: string }} deprecation
 */
function withAdvice(text, { name, exported, advice }) {
  const { statements } = ts.createSourceFile('types.d.ts', text, ts.ScriptTarget.Latest, true);
  /** @param {string} wanted */
  const find = (wanted) => statements.find((each) => /^export (?:declare )?(?:abstract )?\w+ (\w+)/.exec(each.getText())?.[1] === wanted);
  const own = find(exported);
  if (own === undefined) {
    const current = find(name);
    assert(current !== undefined && !ts.isClassDeclaration(current), `${exported} must be the former name of a function or a type`);
    return `${text}/** @deprecated ${advice} */\n${current.getText().replace(` ${name}`, ` ${exported}`)}\n`;
  }
  const comment = text.slice(own.pos, own.getStart());
  // Several entries may export one declaration.
  if (comment.includes('@deprecated')) return text;
  const opening = comment.endsWith('*/\n') ? comment.replace(/\s*\*\/\n$/, '') : `${comment}/**`;
  return `${text.slice(0, own.pos)}${opening}\n * @deprecated ${advice}\n */\n${text.slice(own.getStart())}`;
}
