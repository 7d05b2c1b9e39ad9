import { expect, test } from 'vitest';
import { asError } from '../src/is-error.js';

test.each([
  [{ code: 14 }, '14'],
  [{ code: 262, message: 'too slow' }, 'too slow'],
  [{ error: { code: 'EIO' } }, 'EIO'],
  [{ code: 500, message: 'down' }, 'down'],
  [{ error: new Error('full') }, 'full'],
  [{ name: 'QuotaExceededError' }, 'QuotaExceededError'],
])('the thrown value %j becomes an error', (answer, message) => {
  expect(asError(answer).message).toBe(message);
});
