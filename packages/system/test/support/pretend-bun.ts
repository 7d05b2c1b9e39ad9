import { onTestFinished } from 'vitest';

/** Runs the branches for a version of Bun, until the end of the test. */
export function pretendBun(version: string): void {
  Object.assign(process.versions, { bun: version });
  onTestFinished(() => void Reflect.deleteProperty(process.versions, 'bun'));
}
