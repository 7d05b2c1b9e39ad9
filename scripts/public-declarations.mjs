/**
 * Cuts declarations down to what some entry points export, and to the types that those name. The
 * files and their comments stay as they are: bundlers of declarations rename types, and drop the
 * `@deprecated` of a re-export.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';

/**
 * Returns the text that is left of each file that is needed.
 * @param {readonly string[]} entries declaration files. Their imports of each other are relative.
 * @returns {Map<string, string>}
 */
export function publicDeclarations(entries) {
  /** @type {Map<string, ts.SourceFile>} */
  const files = new Map();
  /** The statements and specifiers that are needed. @type {Set<ts.Node>} */
  const needed = new Set();

  /** @param {string} path */
  function read(path) {
    const file = files.get(path) ?? ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest, true);
    files.set(path, file);
    return file;
  }

  /**
   * @param {string | undefined} path @param {string} [name] all, if absent.
   * @returns {boolean} false if the file has no such export.
   */
  function needExport(path, name) {
    if (path === undefined) return true;
    let isFound = false;
    for (const statement of read(path).statements) {
      const isStar = ts.isExportDeclaration(statement) && statement.exportClause === undefined;
      const parts = isStar
        ? [statement].filter(() => needExport(targetOf(statement.moduleSpecifier), name))
        : partsOf(statement, name).filter(() => isExport(statement));
      for (const part of parts) needed.add(part);
      isFound ||= parts.length > 0;
    }
    return isFound;
  }

  /** @param {ts.Node} node */
  function needNamesIn(node) {
    if (ts.isImportSpecifier(node) || ts.isExportSpecifier(node)) {
      const { moduleSpecifier } = ts.isImportSpecifier(node) ? node.parent.parent.parent : node.parent.parent;
      if (moduleSpecifier !== undefined) return void needExport(targetOf(moduleSpecifier), (node.propertyName ?? node.name).text);
    }
    if (ts.isImportTypeNode(node)) needExport(targetOf(node.argument.getChildAt(0)), node.qualifier?.getText().split('.')[0]);
    if (ts.isNamespaceImport(node)) needExport(targetOf(node.parent.parent.moduleSpecifier));
    if (ts.isIdentifier(node))
      for (const statement of node.getSourceFile().statements)
        if (!ts.isExportDeclaration(statement)) for (const part of partsOf(statement, node.text)) needed.add(part);
    ts.forEachChild(node, needNamesIn);
  }

  for (const entry of entries) needExport(entry);
  // The iteration also visits what it adds.
  for (const node of needed) needNamesIn(node);
  const texts = [...files].map(([path, file]) => /** @type {const} */ ([path, file.statements.map((it) => rest(it, needed)).join('')]));
  // Without `export {}`, a declaration file exports even what it does not say.
  return new Map(texts.filter(([, text]) => text !== '').map(([path, text]) => [path, `${text.trimStart()}\nexport {};\n`]));
}

/** Returns the file of a relative specifier. @param {ts.Node} [node] */
function targetOf(node) {
  if (node === undefined || !ts.isStringLiteral(node) || !node.text.startsWith('.')) return undefined;
  return join(dirname(node.getSourceFile().fileName), node.text.replace(/\.js$/, '.d.ts'));
}

/** @param {ts.Statement} statement */
function isExport(statement) {
  const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
  return ts.isExportDeclaration(statement) || modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword) === true;
}

/** Returns the braces of an import or an export. @param {ts.Statement} statement */
function listOf(statement) {
  const list = ts.isImportDeclaration(statement)
    ? statement.importClause?.namedBindings
    : ts.isExportDeclaration(statement)
      ? statement.exportClause
      : undefined;
  return list !== undefined && 'elements' in list ? list : undefined;
}

/**
 * Returns the specifiers of a statement that give a name, or else the statement if it does.
 * @param {ts.Statement} statement @param {string | undefined} name any, if undefined.
 * @returns {ts.Node[]}
 */
function partsOf(statement, name) {
  const gives = (/** @type {ts.Node | undefined} */ node) =>
    name === undefined || (node !== undefined && ts.getNameOfDeclaration(/** @type {ts.Declaration} */ (node))?.getText() === name);
  const list = listOf(statement);
  if (list !== undefined) return [...list.elements].filter(gives);
  const clause = ts.isImportDeclaration(statement) ? statement.importClause : undefined;
  const declarations = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations
    : [statement, clause, clause?.namedBindings];
  return [...declarations].some(gives) ? [statement] : [];
}

/**
 * Returns what is needed of a statement.
 * @param {ts.Statement} statement @param {Set<ts.Node>} needed
 */
function rest(statement, needed) {
  const list = listOf(statement);
  if (list === undefined) return needed.has(statement) ? statement.getFullText() : '';
  const kept = [...list.elements].filter((specifier) => needed.has(specifier)).map((specifier) => specifier.getFullText());
  const { text } = statement.getSourceFile();
  return kept.length === 0 ? '' : `${text.slice(statement.pos, list.elements.pos)}${kept} }${text.slice(list.end, statement.end)}`;
}
