/** The settings that are shown to both servers, and what some of the callers must find. */
import { REALM } from '../harness/kdc.ts';
import { SASL_PROVIDER } from './secured-server.ts';

export interface Scene {
  /** The section of jaas.conf that the server uses; undefined for no jaas.conf. */
  readonly section: 'Server' | 'Passwords' | undefined;
  readonly lines: readonly string[];
  /** System properties, without `-Dzookeeper.`. */
  readonly properties?: readonly string[];
  /** True if the server also has a TLS port. */
  readonly hasTls?: boolean;
  /** True if the short form has the scene. Together, these scenes set every key. */
  readonly isShort?: boolean;
  /** Outcomes that prove that the keys had an effect. All callers are compared in any case. */
  readonly expected: Readonly<Record<string, string>>;
}

const NO_HOST = 'kerberos.removeHostFromPrincipal=true';
const NO_REALM = 'kerberos.removeRealmFromPrincipal=true';
const ENFORCE = 'enforce.auth.enabled=true';

const TURNED_AWAY = 'ping: -124, closed';
const NOBODY = 'is nobody; uses nothing';

export const SCENES: Readonly<Record<string, Scene>> = {
  'Kerberos, short names, rules and superusers': {
    section: 'Server',
    lines: [SASL_PROVIDER, NO_HOST, 'jaasLoginRenew=3600000', 'requireClientAuthScheme=sasl', 'superUser.ops=ops'],
    properties: [NO_REALM, `security.auth_to_local=RULE:[2:$1@$0](rs@${REALM})s/.*/bob/RULE:[2:$1]`, 'superUser=hbase'],
    isShort: true,
    expected: {
      anonymous: NOBODY,
      alice: `is sasl:alice@${REALM}; uses nothing`,
      'rs/h1': 'is sasl:bob; uses bob',
      'hbase/h1': 'is sasl:hbase; uses bob all others',
      'ops/h1': 'is sasl:ops; uses bob all others',
      bob: 'login: -115, closed',
    },
  },
  'passwords, with SASL required': {
    section: 'Passwords',
    lines: [SASL_PROVIDER, 'sessionRequireClientSASLAuth=true', 'allowSaslFailedClients=true', 'letAnySaslUserDoX=all'],
    properties: ['SASLAuthenticationProvider.superPassword=new'],
    isShort: true,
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
    isShort: true,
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
    expected: { 'wrong password': NOBODY, 'super, old': 'is sasl:super; uses bob all' },
  },
  'no provider': { section: 'Passwords', lines: [], expected: { bob: NOBODY, 'wrong password': 'login: -115, closed' } },
  'no jaas.conf': { section: undefined, lines: [SASL_PROVIDER], expected: { bob: NOBODY, alice: NOBODY } },
};
