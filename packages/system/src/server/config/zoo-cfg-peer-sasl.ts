/** Reads SASL between the servers: `quorum.auth.*` in zoo.cfg, and two sections of `jaas.conf`. */
import type { JaasFile } from '@quorate/connect/internal';
import type { ServerConfig } from './server-config.js';
import type { ZooCfgKeys } from './zoo-cfg-keys.js';

export function takePeerSasl(keys: ZooCfgKeys, jaas: JaasFile | undefined, { servers }: ServerConfig): Pick<ServerConfig, 'peerSasl'> {
  const enabled = keys.takeIfOn('quorum.auth.enableSasl');
  const logsIn = keys.takeIfOn('quorum.auth.learnerRequireSasl');
  const required = keys.takeIfOn('quorum.auth.serverRequireSasl');
  const serverSection = keys.take('quorum.auth.server.saslLoginContext')?.value ?? 'QuorumServer';
  const learnerSection = keys.take('quorum.auth.learner.saslLoginContext')?.value ?? 'QuorumLearner';
  const servicePrincipal = keys.take('quorum.auth.kerberos.servicePrincipal')?.value;
  if (logsIn !== undefined && enabled === undefined) keys.refuse(logsIn, 'needs quorum.auth.enableSasl=true');
  if (required !== undefined && logsIn === undefined) keys.refuse(required, 'needs quorum.auth.learnerRequireSasl=true');
  if (enabled === undefined) return {};
  // A server with one `server.N` line may get peers by `join`.
  if (servers === undefined) {
    keys.notes.push('quorum.auth.* changes nothing: this server has no peers');
    return {};
  }
  if (jaas === undefined) {
    const sections = `the sections "${serverSection}" and "${learnerSection}"`;
    keys.refuse(
      enabled,
      `needs a jaas.conf with ${sections}: name it by --jaas, or by -Djava.security.auth.login.config in SERVER_JVMFLAGS`,
    );
    return {};
  }
  const accept = keys.attempt(() => jaas.acceptor(serverSection));
  const login = logsIn && keys.attempt(() => jaas.initiator(learnerSection));
  if (accept?.mechanism === 'DIGEST-MD5' && accept.users.size === 0)
    keys.refuse(enabled, `needs an option user_NAME="password" in the section "${serverSection}" of ${jaas.path}`);
  if (required === undefined) keys.notes.push('any peer is still admitted, until quorum.auth.serverRequireSasl=true');
  return { peerSasl: accept && { accept, login, required: required !== undefined, servicePrincipal } };
}
