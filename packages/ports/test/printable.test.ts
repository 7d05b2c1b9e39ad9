import { expect, test } from 'vitest';
import { printable } from '../src/printable.js';

test('controls are escaped', () => {
  expect(printable('\n\r\t\0\u001b\u007f\u009b\u2028\u202e')).toBe('\\n\\r\\t\\u0000\\u001b\\u007f\\u009b\\u2028\\u202e');
});

test('other text stays', () => {
  const text = 'C:\\new "é" שלום 👩‍💻';
  expect(printable(text)).toBe(text);
});

test('JSON keeps its value', () => {
  const text = String.fromCharCode(...new Array(0x2100).keys());
  expect(JSON.parse(printable(JSON.stringify(text)))).toBe(text);
});
