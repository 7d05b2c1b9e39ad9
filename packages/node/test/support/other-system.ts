/** Runs the branches of another system. The test file needs a process of its own. */
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/**
 * Pretends until the end of the test, and returns a new folder. That is the working directory too,
 * because on Unix the name of a pipe is a relative path.
 */
export function pretendSystem(platform: NodeJS.Platform): string {
  const real = { platform: process.platform, cwd: process.cwd() };
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  Object.defineProperty(process, 'platform', { value: platform });
  process.chdir(folder);
  onTestFinished(async () => {
    Object.defineProperty(process, 'platform', { value: real.platform });
    process.chdir(real.cwd);
    await rm(folder, { recursive: true });
  });
  return folder;
}
