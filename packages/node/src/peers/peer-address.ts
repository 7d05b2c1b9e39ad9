/**
 * Peer addresses in ZooKeeper's format: `server.N=host:quorumPort:electionPort`, with IPv6
 * addresses in brackets.
 */
import { hostPort } from '@quorate/connect';
import type { Config, Sid } from '@quorate/server';

export interface PeerAddress {
  /** A host name or IP address. With TLS, the server's certificate must name it. */
  readonly host: string;
  /** The port on which a leader accepts learners, usually 2888. */
  readonly quorumPort: number;
  /** The port for elections, usually 3888. */
  readonly electionPort: number;
}

/** Returns true if only this machine can reach the host. Does not resolve names. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127(?:\.\d{1,3}){3}$/.test(host);
}

/** Formats the config of an ensemble as ZooKeeper does (`QuorumMaj.toString`). */
export function configText({ version, voters, observers = [] }: Config, servers: ReadonlyMap<Sid, PeerAddress>): string {
  const line = (sid: Sid, role: string): string => {
    const address = servers.get(sid);
    if (address === undefined) throw new TypeError(`server ${sid} has no address: name it in servers`);
    return `server.${sid}=${hostPort(address.host, address.quorumPort)}:${address.electionPort}:${role}`;
  };
  const lines = [...voters.map((sid) => line(sid, 'participant')), ...observers.map((sid) => line(sid, 'observer'))];
  return [...lines, `version=${version.toString(16)}`].join('\n');
}
