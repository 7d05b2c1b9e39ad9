/**
 * Parses a `jaas.conf`, the login file of Java (JDK: `javax.security.auth.login.Configuration`
 * has the grammar, and `java.io.StreamTokenizer` the words, strings and comments).
 *
 *     Client {
 *       org.apache.zookeeper.server.auth.DigestLoginModule required username="bob" password="…";
 *     };
 *
 * A misplaced quote turns a password into other tokens. So no error quotes the text of a token.
 */
import { isUndecoded, UNDECODED_LINE } from '@quorate/protocol/internal';

/** One login module of a section. */
export interface JaasEntry {
  /** The name of the module's class. */
  readonly module: string;
  /** The control flag, in lower case. */
  readonly flag: string;
  /** The options, in which `${property}` is not replaced yet. */
  readonly options: ReadonlyMap<string, string>;
}

/** The entries of each section, by its name. */
export type JaasSections = ReadonlyMap<string, readonly JaasEntry[]>;

const FLAGS = ['required', 'requisite', 'sufficient', 'optional'];

/** @throws SyntaxError that names the line, and what was expected there. */
export function parseJaas(text: string): JaasSections {
  const tokens = new Tokens(text);
  const sections = new Map<string, JaasEntry[]>();
  while (tokens.kind !== 'end') {
    const { line } = tokens;
    const name = tokens.take('the name of a section', 'word', 'string', 'single-quoted');
    tokens.take('"{" after the name of a section', '{');
    const entries: JaasEntry[] = [];
    while (!tokens.skip('}')) entries.push(parseEntry(tokens));
    tokens.take('";" after the "}" of a section', ';');
    if (sections.has(name)) throw new SyntaxError(`line ${line}: there is already a section ${JSON.stringify(name)}`);
    sections.set(name, entries);
  }
  return sections;
}

function parseEntry(tokens: Tokens): JaasEntry {
  const module = tokens.take('the class of a login module, or "}" (a ";" belongs only after the last option)', 'word', 'string');
  const { line } = tokens;
  const expected = `one of ${FLAGS.join(', ')} after the class of a login module (a ";" belongs only after the last option)`;
  const flag = tokens.take(expected, 'word', 'string').toLowerCase();
  if (!FLAGS.includes(flag)) throw new SyntaxError(`line ${line}: expected ${expected}`);
  const options = new Map<string, string>();
  while (!tokens.skip(';')) {
    const key = tokens.take('the name of an option, or ";" after the last option', 'word', 'string');
    tokens.take('"=" after the name of an option', '=');
    options.set(key, tokens.take('a value in double quotes', 'word', 'string'));
  }
  return { module, flag, options };
}

const DESCRIPTIONS = {
  word: 'a word',
  string: 'a text in double quotes',
  'single-quoted': 'a text in single quotes',
  number: 'a number',
  '{': '"{"',
  '}': '"}"',
  ';': '";"',
  '=': '"="',
  '#': '"#" (a comment begins with //)',
  sign: 'a sign that needs double quotes around it',
  end: 'the end of the file',
} as const;

type Kind = keyof typeof DESCRIPTIONS;

/** To Java, each character from U+00A0 on is a letter. */
const WORD = /[A-Za-z$_*\u00a0-\uffff][\w$*.\u00a0-\uffff-]*/y;
/** One slash is enough for Java, which skips the next character even if it ends the line. */
const LINE_COMMENT = /\/.?[^\r\n]*/sy;
const ESCAPE = /\\([0-3][0-7]{2}|[0-7]{1,2}|.)/gs;
const CONTROLS: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** The tokens of a text, with one of them in view. */
class Tokens {
  kind: Kind = 'end';
  /** The line on which the token in view begins. */
  line = 1;
  readonly #text: string;
  #value = '';
  #start = 0;
  #end = 0;

  constructor(text: string) {
    this.#text = text;
    this.#advance();
  }

  /** Returns the value of the token in view, which must be of one of the kinds, and moves on. */
  take(expected: string, ...kinds: readonly Kind[]): string {
    if (!kinds.includes(this.kind)) throw new SyntaxError(`line ${this.line}: expected ${expected}, but found ${DESCRIPTIONS[this.kind]}`);
    const value = this.#value;
    this.#advance();
    return value;
  }

  /** Moves on if the token in view is of the kind. Returns true if it was. */
  skip(kind: Kind): boolean {
    if (this.kind !== kind) return false;
    this.#advance();
    return true;
  }

  #advance(): void {
    const start = this.#afterBlanks(this.#end);
    this.line += this.#text.slice(this.#start, start).match(/\r\n?|\n/g)?.length ?? 0;
    this.#start = start;
    this.#end = start + 1;
    this.kind = this.#read(this.#text[start]);
    // The next character counts too, because the zeros of UTF-16 without a mark pass for blanks.
    if (isUndecoded(this.#text.slice(start, this.#end + 1))) throw new SyntaxError(`line ${this.line}: ${UNDECODED_LINE}`);
  }

  #afterBlanks(from: number): number {
    const text = this.#text;
    let at = from;
    while (text.charCodeAt(at) <= 0x20 || text[at] === '/') {
      if (text.startsWith('/*', at)) {
        const close = text.indexOf('*/', at + 2);
        at = close === -1 ? text.length : close + 2;
      } else {
        at += text[at] === '/' ? this.#match(LINE_COMMENT, at).length : 1;
      }
    }
    return at;
  }

  #read(first: string | undefined): Kind {
    if (first === undefined) return 'end';
    if (first === '"' || first === "'") return this.#readString(first);
    if ('{};=#'.includes(first)) return first as Kind;
    this.#value = this.#match(WORD, this.#start);
    if (this.#value === '') return /\d/.test(first) ? 'number' : 'sign';
    this.#end = this.#start + this.#value.length;
    return 'word';
  }

  /** Reads a string. If its closing quote is missing, it ends with its line. */
  #readString(quote: string): Kind {
    const text = this.#text;
    let at = this.#start + 1;
    while (at < text.length && text[at] !== quote && text[at] !== '\n' && text[at] !== '\r') at += text[at] === '\\' ? 2 : 1;
    this.#value = text.slice(this.#start + 1, at).replace(ESCAPE, (_, escaped: string) => unescaped(escaped));
    this.#end = text[at] === quote ? at + 1 : at;
    return quote === '"' ? 'string' : 'single-quoted';
  }

  #match(pattern: RegExp, at: number): string {
    pattern.lastIndex = at;
    return pattern.exec(this.#text)?.[0] ?? '';
  }
}

function unescaped(escaped: string): string {
  return /^[0-7]/.test(escaped) ? String.fromCharCode(Number.parseInt(escaped, 8)) : (CONTROLS[escaped] ?? escaped);
}

/**
 * Replaces each `${name}` in a value by `property(name)`. As in Java, `${{name}}` and a `${` that
 * is never closed stay as they are.
 */
export function expandProperties(value: string, property: (name: string) => string): string {
  let expanded = '';
  let at = 0;
  for (let open = value.indexOf('${'); open !== -1; open = value.indexOf('${', at)) {
    const isKept = value[open + 2] === '{';
    const close = value.indexOf(isKept ? '}}' : '}', open);
    if (close === -1) break;
    const end = close + (isKept ? 2 : 1);
    expanded += isKept ? value.slice(at, end) : value.slice(at, open) + property(value.slice(open + 2, close));
    at = end;
  }
  return expanded + value.slice(at);
}
