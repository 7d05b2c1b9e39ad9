/** The settings that are shown to both servers, and what some of the callers must find. */
import { REALM } from '../../harness/kdc.ts';
import { SASL_PROVIDER } from './secured-server.ts';

export interface Scene {
  /** The section of jaas.conf that the server uses; undefined for no jaas.conf. */
  readonly section: 'Server' | 'Unbound' | 'Passwords' | undefined;
  readonly lines: readonly string[];
  /** System properties, without `-Dzookeeper.`. */
  readonly properties?: readonly string[];
  /** True if the server also has a TLS port. */
  readonly hasTls?: boolean;
  /** Outcomes that prove that the keys had an effect. All callers are compared in any case. */
  readonly expected: Readonly<Record<string, string>>;
  /** The outcomes at Apache's server that are known to differ. */
  readonly atApache?: Readonly<Record<string, string>>;
  /** Lines that our server must print. */
  readonly notes?: readonly RegExp[];
}

const NO_HOST = 'kerberos.removeHostFromPrincipal=true';
const NO_REALM = 'kerberos.removeRealmFromPrincipal=true';
const ENFORCE = 'enforce.auth.enabled=true';

const TURNED_AWAY = 'ping: -124, closed';
const REFUSED = 'login: -115, closed';
const NOBODY = 'is nobody; uses nothing';

const all = (outcome: string, callers: readonly string[]) => Object.fromEntries(callers.map((name) => [name, outcome]));

export const SCENES: Readonly<Record<string, Scene>> = {
  'Kerberos, short names, rules and superusers': {
    section: 'Server',
    lines: [SASL_PROVIDER, NO_HOST, 'jaasLoginRenew=3600000', 'requireClientAuthScheme=sasl', 'superUser.ops=ops'],
    properties: [NO_REALM, `security.auth_to_local=RULE:[2:$1@$0](rs@${REALM})s/.*/bob/RULE:[2:$1]`, 'superUser=hbase'],
    expected: {
      anonymous: NOBODY,
      alice: `is sasl:alice@${REALM}; uses nothing`,
      'rs/h1': 'is sasl:bob; uses bob',
      'hbase/h1': 'is sasl:hbase; uses bob all others',
      'ops/h1': 'is sasl:ops; uses bob all others',
      bob: REFUSED,
      'a ticket for HTTP': REFUSED,
      'alice, then hbase/h1': REFUSED,
    },
  },
  'passwords, with SASL required': {
    section: 'Passwords',
    lines: [SASL_PROVIDER, 'sessionRequireClientSASLAuth=true', 'allowSaslFailedClients=true', 'letAnySaslUserDoX=all'],
    properties: ['SASLAuthenticationProvider.superPassword=new'],
    expected: {
      anonymous: TURNED_AWAY,
      addauth: TURNED_AWAY,
      bob: 'is sasl:bob; uses bob all',
      'wrong password': 'login: -124, closed',
      'super, old': 'login: -124, closed',
      'super, new': 'is sasl:super; uses bob all',
    },
  },
  'certificates or digests required, and failed clients allowed': {
    section: 'Passwords',
    lines: [SASL_PROVIDER, ENFORCE, 'enforce.auth.schemes=x509,digest', 'allowSaslFailedClients=true'],
    properties: ['X509AuthenticationProvider.superUser=CN=root'],
    hasTls: true,
    expected: {
      bob: TURNED_AWAY,
      'wrong password': TURNED_AWAY,
      addauth: 'is digest:dora; uses nothing',
      'CN=root': 'is x509:CN=root; uses bob all others',
      'CN=carl': 'is x509:CN=carl; uses nothing',
    },
  },
  'Kerberos alone': { section: 'Server', lines: [SASL_PROVIDER], expected: { 'hbase/h1': `is sasl:hbase/h1@${REALM}; uses nothing` } },
  'no host': { section: 'Server', lines: [SASL_PROVIDER, NO_HOST], expected: { 'hbase/h1': `is sasl:hbase@${REALM}; uses nothing` } },
  'no realm': { section: 'Server', lines: [SASL_PROVIDER, NO_REALM], expected: { 'hbase/h1': 'is sasl:hbase/h1; uses nothing' } },
  'TRUE is not true': {
    section: 'Server',
    lines: [SASL_PROVIDER, NO_HOST, 'kerberos.removeRealmFromPrincipal=TRUE'],
    expected: { 'hbase/h1': `is sasl:hbase@${REALM}; uses nothing` },
  },
  'zoo.cfg overrides a property': {
    section: 'Server',
    lines: [SASL_PROVIDER, NO_HOST, NO_REALM, 'superUser=alice'],
    properties: ['superUser=hbase'],
    expected: { alice: 'is sasl:alice; uses bob all others', 'hbase/h1': 'is sasl:hbase; uses nothing' },
  },
  'Kerberos or digests required': {
    section: 'Server',
    lines: [SASL_PROVIDER, ENFORCE, 'enforce.auth.schemes=digest,sasl'],
    expected: { anonymous: TURNED_AWAY, bob: 'login: -124, closed', alice: `is sasl:alice@${REALM}; uses nothing` },
  },
  'failed clients allowed': {
    section: 'Passwords',
    lines: [SASL_PROVIDER, 'allowSaslFailedClients=true'],
    expected: {
      'wrong password': NOBODY,
      'super, old': 'is sasl:super; uses bob all',
      'bob, then a wrong password': 'is sasl:bob; uses bob',
      'bob, then super': 'is sasl:bob; uses bob',
      'a wrong password, then bob': NOBODY,
    },
  },
  'no principal, and a keytab with the key of another service': {
    section: 'Unbound',
    lines: [SASL_PROVIDER],
    expected: { alice: `is sasl:alice@${REALM}; uses nothing`, 'a ticket for HTTP': REFUSED },
    // Without a principal, Apache's server takes the section for one of DIGEST-MD5.
    atApache: all('gives up: the server uses DIGEST-MD5, not Kerberos', [
      'alice',
      'hbase/h1',
      'rs/h1',
      'ops/h1',
      'alice, then hbase/h1',
      'a ticket for HTTP',
    ]),
  },
  'no provider': { section: 'Passwords', lines: [], expected: { bob: NOBODY, 'wrong password': REFUSED } },
  'no jaas.conf': { section: undefined, lines: [SASL_PROVIDER], expected: { bob: NOBODY, alice: NOBODY } },
};
