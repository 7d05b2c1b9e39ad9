/** Chooses the mechanism that fits some credentials. */
import type { VerifiableMechanism } from './conversation.js';
import type { AcceptorCredentials, InitiatorCredentials } from './credentials.js';
import { type DigestNames, digestMd5Acceptor, digestMd5Initiator } from './digest-md5.js';
import { gssapiAcceptor, gssapiInitiator } from './gssapi.js';

/** The names by which the side that logs in knows the other side. */
export interface ServiceNames extends DigestNames {
  /** The principal for Kerberos, in which `_HOST` stands for the host. */
  readonly serverPrincipal: string;
}

/** The names of the client port (ZooKeeper: class `ZooKeeperSaslClient`). */
export const CLIENT_PORT_NAMES: ServiceNames = { service: 'zookeeper', serverName: 'zk-sasl-md5', serverPrincipal: 'zookeeper/_HOST' };

export function saslInitiator(credentials: InitiatorCredentials, names: ServiceNames): VerifiableMechanism {
  return credentials.mechanism === 'GSSAPI'
    ? gssapiInitiator({ ...credentials, serverPrincipal: names.serverPrincipal })
    : digestMd5Initiator({ ...credentials, ...names });
}

export function saslAcceptor(credentials: AcceptorCredentials, names: ServiceNames): VerifiableMechanism {
  return credentials.mechanism === 'GSSAPI'
    ? gssapiAcceptor({ ...credentials, service: names.serverPrincipal.replace(/[/@].*/s, '') })
    : digestMd5Acceptor({ ...credentials, ...names });
}
