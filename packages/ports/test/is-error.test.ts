import { expect, test } from 'vitest';
import { asError, reportsFailure } from '../src/is-error.js';

test.each([
  [{ code: 14 }, '14'],
  [{ code: 262, message: 'too slow' }, 'too slow'],
  [{ error: { code: 'EIO' } }, 'EIO'],
  [{ code: 500, message: 'down' }, 'down'],
  [{ error: new Error('full') }, 'full'],
  [{ name: 'QuotaExceededError' }, 'QuotaExceededError'],
])('the reply %j is a failure', (answer, message) => {
  expect(reportsFailure(answer)).toBe(true);
  expect(asError(answer).message).toBe(message);
});

test.each([{ code: 'OK' }, { code: 200, message: 'stored' }, { code: 0, message: 'success' }, { error: null }, { name: 'manifest-a' }])(
  'the reply %j is a success',
  (answer) => expect(reportsFailure(answer)).toBe(false),
);

test.each([
  ['gives a function', () => () => {}],
  ['throws', () => expect.unreachable()],
])('a proxy that %s for an unknown name is a failure only by its data', (_, unknown) => {
  const proxyOf = (target: object) => new Proxy(target, { get: (_target, name) => Reflect.get(target, name) ?? unknown() });
  expect(reportsFailure(proxyOf({}))).toBe(false);
  for (const failure of [{ code: 'EIO' }, { errno: -5 }, { message: 'down' }, new Error('down')])
    expect(reportsFailure(proxyOf(failure))).toBe(true);
});
