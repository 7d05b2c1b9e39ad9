import { expect, test } from 'vitest';
import { pemText } from '../src/internal.js';

test('PEM may have Latin-1 beside its blocks, but may not be UTF-16 without a mark', () => {
  const block = '-----BEGIN CERTIFICATE-----\n';
  expect(pemText(Buffer.from(`friendlyName: Jörg\n${block}`, 'latin1'), 'ca.pem')).toContain(`\n${block}`);
  expect(pemText(Buffer.from(`\ufeff${block}`, 'utf16le'), 'ca.pem')).toBe(block);
  expect(() => pemText(Buffer.from(block, 'utf16le'), 'ca.pem')).toThrow('ca.pem, line 1: this line is not UTF-8');
});
