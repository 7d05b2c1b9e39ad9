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
  const words: string[] = [];
  /** The pieces of the current word. A string that grew by characters would take 32 bytes each. */
  let pieces: string[] = [];
  /** The beginning of the current piece. */
  let from = 0;
  let quote: string | undefined;
  const leaveOut = (at: number): void => {
    pieces.push(line.slice(from, at));
    from = at + 1;
  };
  const endWord = (at: number): void => {
    if ((pieces.length > 0 || at > from) && words.push(pieces.join('') + line.slice(from, at)) > WORDS_MAX)
      throw new UsageError(`a line must have at most ${WORDS_MAX} words: put data that has blanks in quotes`);
    pieces = [];
    from = at + 1;
  };
  for (let at = 0; at < line.length; at++) {
    const char = line[at] as string;
    if (char === '\\' && quote !== "'" && at + 1 < line.length) leaveOut(at++);
    else if (quote === undefined ? char === '"' || char === "'" : char === quote) {
      quote = quote === undefined ? char : undefined;
      leaveOut(at);
    } else if (quote === undefined && /\s/.test(char)) endWord(at);
  }
  if (quote !== undefined) throw new UsageError(`the quote ${quote} is not closed`);
  endWord(line.length);
  return words;
}
