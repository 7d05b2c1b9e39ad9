/** Prepares a server for the logins of its clients, and logs those that fail. */
import { defaultRealm, type VerifiableMechanism } from '@quorate/connect/internal';
import { formatSessionId } from '@quorate/protocol/internal';
import type { AuthFailure } from '@quorate/server';
import type { Logger } from '../logging/logger.js';
import { withoutRepeats } from '../logging/without-repeats.js';
import type { ServerConfig } from './config/server-config.js';

/**
 * Returns the options with Kerberos's default realm.
 *
 * @throws Error if the mechanism lacks its library, keytab or key. Every login would fail.
 * @throws TypeError if no client could meet `enforceAuth`.
 */
export async function withLogins(config: ServerConfig): Promise<ServerConfig> {
  const { sasl, enforceAuth } = config;
  if (sasl?.mechanism === undefined) {
    if (enforceAuth?.every((scheme) => scheme === 'sasl')) throw new TypeError('enforceAuth demands sasl, which needs sasl.mechanism');
    return config;
  }
  await (sasl.mechanism as Partial<VerifiableMechanism>).verify?.();
  if (sasl.mechanism.name !== 'GSSAPI' || sasl.defaultRealm !== undefined) return config;
  return { ...config, sasl: { ...sasl, defaultRealm: await defaultRealm() } };
}

/** Returns the callback that logs a failure, at most once a minute for each address and cause. */
export function authFailureLog({ sid = 1, onAuthFailure }: ServerConfig, log: Logger): (failure: AuthFailure) => void {
  const limited = withoutRepeats(log, { keyOf: (fields, message) => `${(fields as AuthFailure).address} ${message}` });
  return (failure) => {
    const { address, session, reason } = failure;
    limited.warn({ sid, address, session: formatSessionId(session) }, `authentication has failed: ${reason}`);
    onAuthFailure?.(failure);
  };
}
