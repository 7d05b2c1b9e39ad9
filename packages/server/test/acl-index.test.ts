import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { permits } from '../src/access/acl.ts';
import { grantedBy } from '../src/access/acl-index.ts';

const idsOf = (...texts: string[]) =>
  fc.constantFrom(...texts.map((text) => ({ scheme: text.split(' ')[0] as string, id: text.split(' ')[1] ?? '' })));
const COMMON = ['digest a:1', 'digest b:1', 'x509 a:1', 'sasl ann', 'sasl super', 'ip fe80::1%eth0'];
const ADDRESSES = ['10.0.0.1', '10.0.0.129', '10.1.0.1', '::ffff:10.0.0.1', '::1', 'a00:1::'].map((address) => `ip ${address}`);
const NETWORKS = ADDRESSES.flatMap((address) => [0, 15, 16, 25, 32, 127].map((bits) => `${address}/${bits}`));

test('the index of an ACL grants what a comparison of each entry with each id does', async () => {
  const id = fc.oneof(idsOf('world anyone', 'world nobody', ...COMMON), idsOf(...ADDRESSES, ...NETWORKS));
  const acls = fc.array(fc.record({ perms: fc.nat(31), id }), { minLength: 1, maxLength: 4 });
  const ids = fc.array(idsOf('super', 'any-sasl ann', ...COMMON, ...ADDRESSES), { maxLength: 7 });
  const property = fc.property(acls, fc.constantFrom(0, 10, 100), ids, ids, (entries, padding, one, other) => {
    const acl = [...entries, ...Array.from({ length: padding }, (_, n) => ({ perms: 31, id: { scheme: 'digest', id: `${n}:x` } }))];
    for (const own of [one, one, other, one]) {
      const isGranted = (bit: number) => permits(entries, bit, []) || own.some((each) => permits(entries, bit, [each]));
      expect(grantedBy(acl, own) & 31).toBe([1, 2, 4, 8, 16].reduce((all, bit) => (isGranted(bit) ? all | bit : all), 0));
    }
  });
  await fc.assert(property, { numRuns: 2_000 });
});
