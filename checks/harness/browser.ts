/** Starts Chromium for the checks of web pages. */
import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';

export const CHROMIUM = process.env['CHROMIUM'] ?? '/usr/bin/chromium';

/** The time that one step in the browser may take on a busy machine. */
export const STEP_TIMEOUT_MS = 90_000;

/** Starts the browser. @throws RangeError if it is not installed. */
export function launchBrowser({
  executablePath = CHROMIUM,
  args = [],
}: {
  executablePath?: string;
  args?: string[];
} = {}): Promise<Browser> {
  if (!existsSync(executablePath)) throw new RangeError(`there is no ${executablePath}: install Debian's chromium, or set CHROMIUM=PATH`);
  return chromium.launch({ executablePath, args });
}
