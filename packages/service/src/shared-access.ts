/**
 * Compares what two calls of `sharedCoordinator` ask for to protect their data. What is renewed
 * over time may differ, because a refusal would strike at its renewal: passwords and certificates.
 */
import { X509Certificate } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { ConnectorTls } from '@quorate/connect';
import { parseWhere, type Where } from '@quorate/embedded/internal';
import { type Acl, OPEN_ACL_UNSAFE } from '@quorate/protocol';

export interface Access {
  readonly acl?: readonly Acl[] | undefined;
  readonly auth?: string | undefined;
  readonly sasl?: object | undefined;
  readonly secret?: string | undefined;
  readonly tls?: ConnectorTls | undefined;
}

export function accessOf(where: Where, acl: readonly Acl[] | undefined): Access {
  const parsed = parseWhere(where);
  const { auth, sasl, secret, tls }: Access = 'servers' in parsed ? parsed.servers : 'options' in parsed ? parsed.options : {};
  return { acl, auth, sasl, secret, tls };
}

/** @throws TypeError if the later call asks for something else. It may leave a setting out. */
export function refuseOtherAccess(first: Access, { acl, auth, sasl, secret, tls }: Access): void {
  if (acl && !isDeepStrictEqual(acl, first.acl ?? OPEN_ACL_UNSAFE)) refuse('acl');
  if (auth && auth.split(':')[0] !== first.auth?.split(':')[0]) refuse('auth');
  if (sasl && !isDeepStrictEqual({ ...sasl, password: '' }, { ...first.sasl, password: '' })) refuse('sasl');
  if (secret && !first.secret) refuse('secret');
  if (tls && !(first.tls && isRenewal({ ...first.tls, ...first.tls.current?.() }, { ...tls, ...tls.current?.() }))) refuse('tls');
}

function refuse(option: keyof Access): never {
  const step = 'give every call the same, and restart the process. To keep both, use openCoordinator';
  throw new TypeError(`the shared coordinator is open already with another ${option}, or none: ${step}`);
}

/** Returns true for the same protocols and subject, with an authority in common. */
function isRenewal(first: ConnectorTls, later: ConnectorTls): boolean {
  if ((['minVersion', 'maxVersion', 'ciphers'] as const).some((name) => first[name] !== later[name])) return false;
  if (!isDeepStrictEqual(first.cert, later.cert) && subjectOf(first) !== subjectOf(later)) return false;
  const authorities = new Set(authoritiesOf(first));
  return authoritiesOf(later).some((authority) => authorities.has(authority));
}

function subjectOf({ cert }: ConnectorTls): string | undefined {
  return cert ? new X509Certificate(cert).subject : undefined;
}

function authoritiesOf({ ca }: ConnectorTls): string[] {
  return (
    (ca &&
      Buffer.from(ca)
        .toString()
        .match(/BEGIN CERTIFICATE-+[^-]+/g)) || ['those of the system']
  );
}
