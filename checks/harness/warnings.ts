import { format } from 'node:util';
import { expect, onTestFinished, vi } from 'vitest';

type Pattern = string | RegExp;

/** Returns the list to which the warnings of this test go. */
export function recordWarnings(): readonly string[] {
  const warnings: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void warnings.push(String(warning)));
  onTestFinished(() => spy.mockRestore());
  return warnings;
}

/**
 * Catches the warnings that match a pattern, from the process and from the console, until this test
 * ends. The test fails unless each pattern has matched. Other warnings are still printed.
 */
export function expectWarnings(...patterns: readonly Pattern[]): void {
  const { missing, stop } = catchWarnings(...patterns);
  onTestFinished(() => {
    stop();
    expect([...missing], 'the expected warnings that did not come').toEqual([]);
  });
}

/**
 * Catches the warnings that match a pattern, until `stop` is called. Use it directly only for a
 * warning that the set-up of a whole file causes in some of its tests.
 */
export function catchWarnings(...patterns: readonly Pattern[]): { readonly missing: ReadonlySet<Pattern>; readonly stop: () => void } {
  const missing = new Set(patterns);
  const catching =
    (print: (...parts: never[]) => void) =>
    (...parts: unknown[]): void => {
      const text = format(...parts);
      const matching = patterns.filter((pattern) => (typeof pattern === 'string' ? text.includes(pattern) : pattern.test(text)));
      for (const pattern of matching) missing.delete(pattern);
      if (matching.length === 0) print(...(parts as never[]));
    };
  const { emitWarning } = process;
  const { warn, error } = console;
  process.emitWarning = catching(emitWarning);
  Object.assign(console, { warn: catching(warn), error: catching(error) });
  const stop = (): void => {
    process.emitWarning = emitWarning;
    Object.assign(console, { warn, error });
  };
  return { missing, stop };
}
