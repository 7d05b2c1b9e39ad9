// A deprecation names its replacement in backticks, with the module if that is another one.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { afterAll, describe, expect, test } from 'vitest';
import { ROOT } from '../../scripts/workspace.mjs';
import { Editor, ENTRIES } from './editor.ts';

const NO_EFFECT = 'Remove it: it has no effect.';
const MODULE = /^(quorate$|quorate\/|node:)/;

const folder = mkdtempSync(join(tmpdir(), 'quorate-types-'));
afterAll(() => rmSync(folder, { recursive: true }));
const editor = new Editor(folder);

const codeIn = (advice: string): string[] => Array.from(advice.matchAll(/`([^`]+)`/g), ([, code = '']) => code);

describe.each(ENTRIES)('$entry', ({ entry, source, current, deprecated }) => {
  test.each(deprecated)('an editor shows what replaces $name, and that exists', async ({ name, advice = '' }) => {
    expect(editor.adviceOn(entry, name)).toBe(advice);
    if (advice === NO_EFFECT) return;
    const modules = [entry, ...codeIn(advice).filter((code) => MODULE.test(code))];
    const replacements = codeIn(advice).filter((code) => !MODULE.test(code));
    expect(replacements).not.toEqual([]);
    const names = replacements.flatMap((code) => /^[a-z][\w.]*/i.exec(code) ?? []);
    expect(names.filter((each) => !modules.some((module) => editor.offers(module, each)))).toEqual([]);
    const [, literal] = /^Use `([-\d'][^`]*)`/.exec(advice) ?? [];
    if (literal !== undefined) expect(runInNewContext(literal)).toBe((await import(join(ROOT, source)))[name]);
  });

  test('an editor shows no other name as deprecated', () => {
    expect(current.filter(({ name }) => editor.adviceOn(entry, name) !== undefined)).toEqual([]);
  });

  test('a deprecated member names another member', () => {
    const members = current.flatMap(({ name }) => editor.deprecatedMembers(entry, name).map((each) => ({ name, ...each })));
    expect(members.filter(({ name, advice }) => advice !== NO_EFFECT && !editor.offers(entry, `${name}.${codeIn(advice)[0]}`))).toEqual([]);
  });
});
