import { format } from 'node:util';
import { expect, test, vi } from 'vitest';
import { type Logger, loggerOf, silent } from '../src/logging/logger.js';
import { safeLogger } from '../src/logging/safe-logger.js';

const TEXT = 'a\nforged\u001b[2J';
const SHOWN = 'a\\nforged\\u001b[2J';

test.each([
  ['a coordinator', safeLogger],
  ['a server', (logger: Logger) => loggerOf({ logger })],
])('%s escapes its messages, and keeps the fields exact', (_, wrap) => {
  const warn = vi.fn();
  wrap({ ...silent, warn }).warn({ task: TEXT }, TEXT);
  expect(warn).toHaveBeenCalledWith({ task: TEXT }, SHOWN);
});

test.each([{ reason: TEXT }, { err: TEXT }, { err: new Error(TEXT) }, { err: new Error('outer', { cause: new Error(TEXT) }) }])(
  'the default log shows no control of a cause (%#)',
  (fields) => {
    using warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    safeLogger().warn(fields, 'failed');
    const printed = format(...(warn.mock.calls[0] ?? []));
    expect(printed).toContain('forged\\u001b[2J');
    expect(printed).not.toContain('\nforged');
  },
);
