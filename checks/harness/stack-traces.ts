/**
 * Makes stack traces in tests name the lines of the sources. Vitest replaces Node's formatter with
 * its own, which does not know the source maps of native modules.
 */
import { findSourceMap } from 'node:module';
import { afterAll } from 'vitest';

// Vitest asks for 100 frames, which slows down the tests that provoke thousands of errors.
Error.stackTraceLimit = 15;

const format = Error.prepareStackTrace;
Error.prepareStackTrace = (error, sites) => format(error, sites).replace(/(file:[^\s(]+\.(?:ts|mjs)):(\d+):(\d+)/g, toSourcePosition);
afterAll(() => {
  Error.prepareStackTrace = format;
});

function toSourcePosition(position: string, url: string, line: string, column: string): string {
  const entry = findSourceMap(url)?.findEntry(Number(line) - 1, Number(column) - 1);
  return entry !== undefined && 'originalLine' in entry
    ? `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
    : position;
}
