import { expect, test } from 'vitest';
import { allowManyListeners } from '../src/index.js';

test('allowManyListeners suppresses the warning about a listener leak', async () => {
  const warnings: Error[] = [];
  const note = (warning: Error): number => warnings.push(warning);
  process.on('warning', note);
  const [quiet, plain] = [new AbortController().signal, new AbortController().signal];
  allowManyListeners(quiet);
  for (const signal of [quiet, plain]) for (let count = 0; count < 20; count++) signal.addEventListener('abort', () => {});
  await new Promise((resolve) => setImmediate(resolve));
  process.off('warning', note);
  // The one warning comes from the plain signal, which is the control.
  expect(warnings).toHaveLength(1);
});
