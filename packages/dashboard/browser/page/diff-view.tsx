/** The difference between two texts: the lines that have changed, and the words within them. */
import { Fragment, type JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { differences, type Stretch } from './differences.js';

/** The unchanged lines that are shown around a change. */
const CONTEXT_LINES = 2;

/** The time for comparing the words of all changed lines. */
const WORDS_MS_MAX = 100;

export function Diff({ label, before, after }: { readonly label: string; readonly before: string; readonly after: string }): JSX.Element {
  const shown = useMemo(() => {
    const stretches = differences(before.split('\n'), after.split('\n'));
    return stretches.map(({ same, removed, added }, index) => {
      const words = differences(wordsOf(removed), wordsOf(added), WORDS_MS_MAX / stretches.length);
      const context = same.length > 2 * CONTEXT_LINES + 1 ? same.toSpliced(CONTEXT_LINES, same.length - 2 * CONTEXT_LINES, '…') : same;
      return (
        <Fragment key={index}>
          {context.map((line) => `  ${line}\n`).join('')}
          {removed.length > 0 && <del>{marked(words, 'removed', '−')}</del>}
          {added.length > 0 && <ins>{marked(words, 'added', '+')}</ins>}
        </Fragment>
      );
    });
  }, [before, after]);
  return (
    <pre class="data" role="region" aria-label={label} tabIndex={0}>
      {shown}
    </pre>
  );
}

function wordsOf(lines: readonly string[]): string[] {
  return lines.join('\n').match(/[\p{L}\p{M}\p{N}]+|./gsu) ?? [];
}

function marked(words: readonly Stretch[], side: 'removed' | 'added', sign: string): JSX.Element {
  const signed = (some: readonly string[]): string => some.join('').replaceAll('\n', `\n${sign} `);
  return (
    <>
      {sign}{' '}
      {words.map((stretch, index) => (
        <Fragment key={index}>
          {signed(stretch.same)}
          {stretch[side].length > 0 && <mark>{signed(stretch[side])}</mark>}
        </Fragment>
      ))}
      {'\n'}
    </>
  );
}
