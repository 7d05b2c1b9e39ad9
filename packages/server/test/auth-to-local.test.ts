import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseAuthToLocal } from '../src/access/auth-to-local.ts';
import { SaslIds } from '../src/access/sasl-ids.ts';
import type { SaslServerOptions } from '../src/index.ts';

const SHORT = { defaultRealm: 'HOME', removeHostFromPrincipal: true, removeRealmFromPrincipal: true };

const idOf = (name: string, options: SaslServerOptions): string | undefined => new SaslIds(options).of(name)?.[0]?.id;

it.each<[string, SaslServerOptions, string | undefined]>([
  ['hbase/h1@HOME', { defaultRealm: 'HOME' }, 'hbase/h1@HOME'],
  ['hbase/h1@HOME', { defaultRealm: 'HOME', removeHostFromPrincipal: true }, 'hbase@HOME'],
  ['hbase/h1@HOME', { defaultRealm: 'HOME', removeRealmFromPrincipal: true }, 'hbase/h1'],
  ['hbase/h1@HOME', SHORT, 'hbase'],
  ['hbase/h1@AWAY', SHORT, 'hbase/h1@AWAY'],
  ['hbase/h1@HOME', { ...SHORT, defaultRealm: undefined }, 'hbase/h1@HOME'],
  ['hbase/h1', SHORT, 'hbase/h1'],
  ['a/b/c@HOME', SHORT, undefined],
  ['a@b@HOME', SHORT, undefined],
])('%s with %j is %s', (name, options, id) => {
  expect(idOf(name, options)).toBe(id);
});

it('Kerberos needs a default realm only if ids are shortened by the default rule', () => {
  const mechanism = { name: 'GSSAPI' } as SaslServerOptions['mechanism'];
  for (const options of [{ removeRealmFromPrincipal: true }, { removeHostFromPrincipal: true, authToLocal: 'RULE:[2:$1] DEFAULT' }])
    expect(() => new SaslIds({ mechanism, ...options })).toThrow('set default_realm in krb5.conf');
  expect(idOf('ann@HOME', { mechanism })).toBe('ann@HOME');
  expect(idOf('ann@HOME', { mechanism, ...SHORT })).toBe('ann');
  expect(idOf('ann@HOME', { mechanism, removeRealmFromPrincipal: true, authToLocal: 'RULE:[1:$1]' })).toBe('ann');
  expect(idOf('ann', { mechanism: { name: 'DIGEST-MD5' } as typeof mechanism, removeRealmFromPrincipal: true })).toBe('ann');
});

it.each([
  ['RULE:[2:$1@$0](rs@AWAY)s/.*/hbase/ DEFAULT', 'rs/h1@AWAY', 'hbase'],
  ['RULE:[2:$1@$0](rs@AWAY)s/.*/hbase/DEFAULT', 'rs@HOME', 'rs'],
  ['RULE:[1:$1@$0](rs@AWAY)s/.*/hbase/', 'users@AWAY', 'users@AWAY'],
  ['RULE:[1:$1@$0](a@AWAY|b@AWAY)s/@.*//', 'a@AWAYS', 'a@AWAYS'],
  ['RULE:[1:$1@$0](.*\\@\\QA.B\\E)s/@.*//', 'x@A.B', 'x'],
  ['RULE:[1:$1@$0](.*\\@\\QA.B\\E)s/@.*//', 'x@AxB', 'x@AxB'],
  ['RULE:[1:$1]s/a/b/', 'aa@X', 'ba'],
  ['RULE:[1:$1]s/(?i)a/b/g', 'aA@X', 'bb'],
  ['RULE:[1:$1]s/(?i)^svc$/root/', 'SvC@X', 'root'],
  ['RULE:[1:$1]s/(?i)^svc$/root/', '\u017fvc@X', '\u017fvc'],
  ['RULE:[1:$1]s/(?i)[j-l]|\\w/-/g', 'K\u212a\u017f@X', '-\u212a\u017f'],
  ['RULE:[1:$1]s/(?i)[^a]/-/g', 'aAb@X', 'aA-'],
  ['RULE:[1:$1]s/(?i)ä|\\x41|\\Qb\\E/-/g', 'äÄaB@X', '-Ä--'],
  ['RULE:[1:$1]s/\\s//g', 'ro ot\u00a0@X', 'root\u00a0'],
  ['RULE:[1:$1](\\p{Lower}+)s/.+/user/', 'jürgen@X', 'jürgen@X'],
  ['RULE:[1:$1]s/\\ud83d\\ude00/-/', 'a😀@X', 'a-'],
  ['RULE:[2:$2-$1]s/(.*)-(.*)/$2\\$$1/', 'a/b@X', 'a$b'],
  ['RULE:[2:$1$2]', '$2/$&@X', '$2$&'],
  ['RULE:[1:$1@$0]\nDEFAULT', 'a@HOME', 'a@HOME'],
  ['', 'a@HOME', 'a@HOME'],
])('%j makes of %s the id %s', (authToLocal, name, id) => {
  expect(idOf(name, { ...SHORT, authToLocal })).toBe(id);
});

it.each([
  ['default', 'neither DEFAULT nor RULE'],
  ['RULE:[1:$1]s/a/b//L', '"/L" is neither'],
  ['RULE:[1:$2]', 'may use $0 to $1, not $2'],
  ['RULE:[1:$1]([)', 'Invalid regular expression'],
  ['RULE:[1:$1](\\p{Alnum}+)', 'Invalid regular expression'],
  ['RULE:[1:$1]([a-z&&b])', 'intersections'],
  ['RULE:[1:$1]([^]a)', 'needs a backslash'],
  ['RULE:[1:$1]s/(?i)(a)\\1/b/', 'not supported after (?i)'],
  ['RULE:[1:$1]s/(?i:a)/b/', 'is invalid'],
  ['RULE:[1:$1]s/a/$1/', 'may use $0 to $0, not $1'],
])('%s is refused', (rules, fault) => {
  expect(parseAuthToLocal(rules)).toContain(fault);
});

it('any text gives a fault, or rules that give every principal an id', async () => {
  const part = (...pieces: string[]) => fc.array(fc.constantFrom(...pieces), { maxLength: 4 }).map((list) => list.join(''));
  const pattern = part('.*', 'a', '@', '\\', '\\Q', '\\E', '(', ')', '[', ']', '$', '$1', '|', '(?i)', '😀', '/');
  const rule = fc
    .tuple(fc.nat(3), part('$0', '$1', '$2', '$', '@', 'x'), pattern, pattern, pattern)
    .map(([count, format, filter, from, to]) => `RULE:[${count}:${format}](${filter}|.*)s/${from}/${to}/`);
  await fc.assert(
    fc.property(fc.oneof(rule, fc.string()), fc.constantFrom('a@HOME', 'a/b@AWAY', '$1/\\@'), (authToLocal, name) => {
      if (typeof parseAuthToLocal(authToLocal) === 'string') return;
      const id = idOf(name, { ...SHORT, authToLocal });
      expect(id === name || /^[^/@]*$/.test(id as string)).toBe(true);
    }),
    { numRuns: 2_000 },
  );
});
