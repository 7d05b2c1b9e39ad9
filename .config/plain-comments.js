import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

const root = join(import.meta.dirname, '..');

/**
 * Checks the rules for comments that a program can check: short lines, a first word that is not a
 * pronoun, and no reference to a missing file. A path is relative to the repository's root or to
 * the comment's folder.
 * @type {import('eslint').Rule.RuleModule}
 */
export const plainComments = {
  create: (context) => ({
    Program() {
      const { lines } = context.sourceCode;
      for (const { loc, value } of context.sourceCode.getAllComments()) {
        if (!loc) continue;
        const report = (/** @type {string} */ message) => context.report({ loc, message });
        // A line with a trailing comment may be longer.
        const own = lines.slice(loc.start.line - 1, loc.end.line).filter((line) => /^\s*(\/\/|\/?\*)/.test(line));
        const long = own.find((line) => line.length > 100);
        if (long !== undefined) report(`A line of a comment has at most 100 columns, not ${long.length}.`);
        const [, word] = /^\*\s*(What|Who|Whoever|Whether|Where)\b/.exec(value) ?? [];
        if (word !== undefined) report(`Begin with a verb (Returns, Removes) or a noun (The number of …), not with "${word}".`);
        for (const [name] of value.matchAll(/(?<![\w./:-])[\w./-]+\.(md|ts|js|mjs|txt)\b/g))
          if (![root, dirname(context.filename)].some((folder) => existsSync(join(folder, name))))
            report(`There is no file ${name}: refer to what a reader can open.`);
      }
    },
  }),
};
