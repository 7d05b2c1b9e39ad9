/** Compares what two calls of `sharedCoordinator` ask for to protect their data. */
import { X509Certificate } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { ConnectorTls } from '@quorate/connect';
import { parseWhere, type Where } from '@quorate/embedded/internal';
import { type Acl, OPEN_ACL_UNSAFE } from '@quorate/protocol';

/** The settings that must agree. They omit what is renewed over time: passwords and keys. */
export type Access = Readonly<Record<'acl' | 'auth' | 'sasl' | 'secret' | 'tls', unknown>>;

interface Secured {
  readonly auth?: string | undefined;
  readonly sasl?: object | undefined;
  readonly secret?: string | undefined;
  readonly tls?: ConnectorTls | undefined;
}

export function accessOf(where: Where, acl: readonly Acl[] | undefined): Access {
  const parsed = parseWhere(where);
  const { auth, sasl, secret, tls }: Secured = 'servers' in parsed ? parsed.servers : 'options' in parsed ? parsed.options : {};
  return { acl, auth: auth?.split(':')[0], sasl: sasl && { ...sasl, password: undefined }, secret: secret && true, tls: tls && tlsOf(tls) };
}

/** @throws TypeError if the later call asks for something else. It may leave a setting out. */
export function refuseOtherAccess(first: Access, later: Access): void {
  const inForce: Record<string, unknown> = { ...first, acl: first.acl ?? OPEN_ACL_UNSAFE };
  const step = 'give every call the same, and restart the process. To keep both, use openCoordinator';
  for (const [name, value] of Object.entries(later))
    if (value !== undefined && !isDeepStrictEqual(value, inForce[name]))
      throw new TypeError(`the shared coordinator is open already with another ${name}, or none: ${step}`);
}

function tlsOf({ ca, cert, current, minVersion, maxVersion, ciphers }: ConnectorTls): unknown {
  const subject = cert ? new X509Certificate(cert).subject : undefined;
  return { subject, ca: current ? 'renewed' : ca && Buffer.from(ca).toString(), minVersion, maxVersion, ciphers };
}
