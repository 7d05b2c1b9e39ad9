/**
 * Compiles a pattern of `java.util.regex`. Where the same syntax matches other characters in
 * JavaScript, it is rewritten: Java's `(?i)`, `\s` and `\p{Alpha}` know only ASCII. The flag `u`
 * makes an error of most syntax that only Java has.
 */

const LETTERS = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'];

const ESCAPE = String.raw`\\(?:[pP]\{[^}]*\}|u\{[^}]*\}|u[Dd][89ABab]\w\w\\u\w{4}|u\w{4}|x\w\w|c.|k<[^>]*>|.)`;

/** A class, an escape, the start of a group with a name or flags, or one character. */
const PART = new RegExp(String.raw`\[(?:\\.|[^\\\]])*\]|${ESCAPE}|\(\?<\w+>|\(\?[a-z-]+|.`, 'gsu');

/** The escapes that mean other characters in Java, as the ranges of a class. */
const CLASSES: ReadonlyMap<string, string> = new Map([
  ['\\s', String.raw`\t-\r\x20-\x20`],
  ['\\S', String.raw`\x00-\x08\x0e-\x1f!-\u{10ffff}`],
  ['\\v', String.raw`\n-\r\x85\u2028-\u2029`],
  ['\\p{Alpha}', 'A-Za-z'],
  ['\\P{Alpha}', String.raw`\x00-@\[-\x60\{-\u{10ffff}`],
  ['\\p{Lower}', 'a-z'],
  ['\\P{Lower}', String.raw`\x00-\x60\{-\u{10ffff}`],
  ['\\p{Upper}', 'A-Z'],
  ['\\P{Upper}', String.raw`\x00-@\[-\u{10ffff}`],
]);

const NO_LINE_END = String.raw`[^\n\r\x85\u2028\u2029]`;

/** @throws SyntaxError if the pattern is invalid, or would match other names than in Java. */
export function javaPattern(pattern: string, flags: string): RegExp {
  if (pattern.includes('&&')) throw new SyntaxError('intersections of character classes are not supported');
  const ignoresCase = pattern.startsWith('(?i)');
  const source = pattern
    .slice(ignoresCase ? '(?i)'.length : 0)
    .replace(/\\Q(.*?)(?:\\E|$)|\\([^a-zA-Z0-9])/gsu, (_, quoted: string | undefined, escaped: string) => literal(quoted ?? escaped));
  // The message of an error then quotes what the operator has written.
  const checked = new RegExp(source, 'u');
  return new RegExp(
    checked.source.replace(PART, (part) => translated(part, ignoresCase)),
    `u${flags}`,
  );
}

function literal(text: string): string {
  return text.replace(/./gsu, (char) => `\\u{${(char.codePointAt(0) as number).toString(16)}}`);
}

function translated(part: string, ignoresCase: boolean): string {
  if (/^\(\?[a-z-]/.test(part)) throw new SyntaxError('the only flag is (?i), at the start');
  if (/^\[\^?\]$/.test(part)) throw new SyntaxError('a ] in a class needs a backslash');
  if (ignoresCase && /^\\[1-9k]|\\[pP]\{(?:L[ult]|Lower|Upper)\}/.test(part)) throw new SyntaxError(`${part} is not supported after (?i)`);
  if (part === '.') return NO_LINE_END;
  if (!/^(?:\[|[a-zA-Z]|\\[^bBk1-9])/.test(part)) return part;
  const [, negation = '', given = part] = /^\[(\^?)(.*)\]$/s.exec(part) ?? [];
  const members = given.replace(new RegExp(ESCAPE, 'gsu'), (escaped) => CLASSES.get(escaped) ?? escaped);
  const others = ignoresCase ? otherCases(members) : '';
  if (others === '') return `[${negation}${members}]`;
  return negation === '' ? `(?:[${members}]|[${others}])` : `(?:(?![${others}])[^${members}])`;
}

/** Returns the ASCII letters that a class has only in their other case. */
function otherCases(members: string): string {
  const outside = new RegExp(`[^${members}]`, 'u');
  const isMissing = (letter: string): boolean => outside.test(letter);
  return LETTERS.filter((letter) => isMissing(letter) && !(isMissing(letter.toLowerCase()) && isMissing(letter.toUpperCase()))).join('');
}
