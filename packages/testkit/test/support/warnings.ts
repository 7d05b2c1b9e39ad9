import { onTestFinished, vi } from 'vitest';

/** Returns the list to which the warnings of this test go. */
export function recordWarnings(): readonly string[] {
  const warnings: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void warnings.push(String(warning)));
  onTestFinished(() => spy.mockRestore());
  return warnings;
}
