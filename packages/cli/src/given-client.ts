/** Connects to the servers that the arguments of a command name, with the login that they give. */
import type { Connector } from '@quorate/client';
import { tcpConnector, tlsFiles } from '@quorate/node';
import { clientLogin } from './client-login.js';
import { UsageError } from './io.js';
import { jvmProperties, useKrb5Conf } from './jvm-flags.js';

export const LOGIN_HELP = `  --auth USER:PASSWORD  a digest id (default: $QUORATE_AUTH, which other users cannot see)
  --jaas FILE           log in by SASL, with the section Client of a jaas.conf
  --tls-ca FILE         connect by TLS, and trust this authority (PEM)
  --tls-cert FILE, --tls-key FILE
                        the client's certificate and its key (PEM)
`;

export const loginOptions = {
  auth: { type: 'string' },
  jaas: { type: 'string' },
  'tls-ca': { type: 'string' },
  'tls-cert': { type: 'string' },
  'tls-key': { type: 'string' },
} as const;

export type LoginValues = { readonly [Name in keyof typeof loginOptions]?: string | undefined };

export interface GivenServers {
  readonly connector: Connector;
  readonly auth: string | undefined;
  /** True if a client would prove an identity. */
  readonly hasLogin: boolean;
}

export function givenServers(hosts: string, values: LoginValues): GivenServers {
  const { auth = process.env.QUORATE_AUTH || undefined, jaas, 'tls-ca': ca, 'tls-cert': cert, 'tls-key': key } = values;
  if (auth?.includes(':') === false) throw new UsageError('--auth and QUORATE_AUTH must be USER:PASSWORD');
  if ((cert === undefined) !== (key === undefined)) throw new UsageError('--tls-cert and --tls-key need each other');
  const properties = jvmProperties(process.env.CLIENT_JVMFLAGS, process.env.JVMFLAGS);
  useKrb5Conf(properties);
  const sasl = clientLogin(jaas, properties);
  const files = { ...(ca !== undefined && { ca }), ...(cert !== undefined && { cert }), ...(key !== undefined && { key }) };
  const tls = ca === undefined && cert === undefined ? undefined : tlsFiles(files);
  return { connector: tcpConnector(hosts, { tls, sasl }), auth, hasLogin: [auth, sasl, cert].some((login) => login !== undefined) };
}
