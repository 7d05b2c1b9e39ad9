import { UsageError } from './io.js';
import { LINE_LENGTH_MAX } from './shell-lines.js';

/** No command takes nearly as many, and `parseArgs` needs quadratic time. */
export const WORDS_MAX = 1_000;

/**
 * Splits a line into words at whitespace. Single or double quotes keep words together, and a
 * backslash escapes the next character.
 */
export function wordsOf(line: string): string[] {
  if (line.length > LINE_LENGTH_MAX)
    throw new UsageError(`a line must have at most ${LINE_LENGTH_MAX} characters: store less, because a znode holds less than 1 MiB`);
  // A string that grows by single characters would take 32 bytes for each.
  const word = Buffer.allocUnsafe(2 * line.length);
  const words: string[] = [];
  /** The bytes of the current word; undefined between words. */
  let bytes: number | undefined;
  let quote: string | undefined;
  const take = (at: number): void => {
    bytes = word.writeUInt16LE(line.charCodeAt(at), bytes);
  };
  const endWord = (): void => {
    if (bytes !== undefined && words.push(word.toString('utf16le', 0, bytes)) > WORDS_MAX)
      throw new UsageError(`a line must have at most ${WORDS_MAX} words: put data that has blanks in quotes`);
    bytes = undefined;
  };
  for (let at = 0; at < line.length; at++) {
    const char = line[at] as string;
    if (char === '\\' && quote !== "'" && at + 1 < line.length) take(++at);
    else if (quote !== undefined) {
      if (char === quote) quote = undefined;
      else take(at);
    } else if (char === '"' || char === "'") {
      quote = char;
      bytes ??= 0;
    } else if (/\s/.test(char)) endWord();
    else take(at);
  }
  if (quote !== undefined) throw new UsageError(`the quote ${quote} is not closed`);
  endWord();
  return words;
}
