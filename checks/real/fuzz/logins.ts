/** Fuzz targets for SASL: the tokens of DIGEST-MD5, and `jaas.conf`. */
import { parseDirectives } from '../../../packages/connect/src/sasl/digest-directives.ts';
import { JaasFile } from '../../../packages/connect/src/sasl/jaas-file.ts';
import type { FuzzTarget } from './target.ts';

const TOKENS = [
  'realm="zk-sasl-md5",nonce="OA6MG9tEQGm2hh",qop="auth, auth-int",charset=utf-8,algorithm=md5-sess',
  'charset=utf-8, username = "a\\"b",,nc=00000001,digest-uri="zookeeper/zk-sasl-md5",response=d388dad90d4bbd760a152321f2143af7',
];

const JAAS_FILES = [
  '/* a */ S {\r\n a.DigestLoginModule required // b\n username=bob password="\\"\\101" "user_a"="b"; };\nT {};',
  `S { a.Krb5LoginModule optional useKeyTab=true keyTab="\${user.home}\${/}k\${{x}}" principal="a/b@C" useTicketCache=true; };`,
];

export function loginTargets(): readonly FuzzTarget[] {
  const encoded = (text: string): Uint8Array => new TextEncoder().encode(text);
  return [
    {
      name: 'login: token of DIGEST-MD5',
      corpus: TOKENS.map(encoded),
      read: parseDirectives,
      typed: (error) => error instanceof Error && /^(?:a|the) token .*DIGEST-MD5/.test(error.message),
    },
    {
      name: 'login: jaas.conf',
      corpus: JAAS_FILES.map(encoded),
      read(bytes) {
        const file = new JaasFile(new TextDecoder().decode(bytes), { path: 'jaas.conf' });
        return [file.acceptor('S'), file.initiator('S')];
      },
      typed: (error) => error instanceof Error && /^jaas\.conf(?:, line \d+: | has no section |: the section )/.test(error.message),
    },
  ];
}
