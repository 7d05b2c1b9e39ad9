/**
 * Restores the `const` that esbuild turns into `var` at the top level of a bundle
 * (https://esbuild.github.io/faq/#top-level-var). V8 compiles the value of a `const` into the code
 * that uses it, but loads and checks a `var` each time. CommonJS needs no help: within a function,
 * V8 sees for itself that a `var` never changes.
 */
import ts from 'typescript';

/** @type {NonNullable<import('tsup').Options['plugins']>[number]} */
export const keepConst = {
  name: 'keep-const',
  renderChunk: (chunk, { path }) => (path.endsWith('.js') ? { code: withConst(chunk) } : undefined),
};

/**
 * Returns the code with `const` for each top-level `var` that gets a value only in its declaration.
 * @param {string} code
 */
export function withConst(code) {
  const file = ts.createSourceFile('bundle.js', code, ts.ScriptTarget.Latest);
  const changing = changingNames(file);
  let result = '';
  let copied = 0;
  for (const { declarationList: list, modifiers } of file.statements.filter(ts.isVariableStatement)) {
    if (modifiers !== undefined || list.flags & ts.NodeFlags.BlockScoped) continue;
    const statements = list.declarations.map(({ name, initializer, pos, end }) => {
      const isConstant = initializer !== undefined && ts.isIdentifier(name) && !changing.has(name.text);
      return `${isConstant ? 'const' : 'var'} ${code.slice(pos, end).replace(/^ /, '')}`;
    });
    result += code.slice(copied, list.getStart(file)) + statements.join(';');
    copied = list.end;
  }
  return result + code.slice(copied);
}

/**
 * Returns the names that are assigned, or declared twice by `var`. It ignores scopes, so it may
 * return too many.
 * @param {ts.SourceFile} file
 */
function changingNames(file) {
  const { FirstAssignment, LastAssignment, PlusPlusToken, MinusMinusToken } = ts.SyntaxKind;
  const declared = new Set();
  const changing = new Set();
  /** @param {ts.Node} target a name, a property, or a pattern of them. */
  const assign = (target) => {
    if (ts.isIdentifier(target)) changing.add(target.text);
    else if (!ts.isPropertyAccessExpression(target) && !ts.isElementAccessExpression(target)) ts.forEachChild(target, assign);
  };
  /** @param {ts.Node} node */
  const visit = (node) => {
    if (ts.isBinaryExpression(node)) {
      if (node.operatorToken.kind >= FirstAssignment && node.operatorToken.kind <= LastAssignment) assign(node.left);
    } else if (ts.isPrefixUnaryExpression(node) || ts.isPostfixUnaryExpression(node)) {
      if (node.operator === PlusPlusToken || node.operator === MinusMinusToken) assign(node.operand);
    } else if (ts.isForInStatement(node) || ts.isForOfStatement(node)) {
      assign(node.initializer);
    } else if (ts.isVariableDeclarationList(node) && !(node.flags & ts.NodeFlags.BlockScoped)) {
      for (const { name } of node.declarations) {
        if (ts.isIdentifier(name) && !declared.has(name.text)) declared.add(name.text);
        else assign(name);
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return changing;
}
