/**
 * Peer addresses in ZooKeeper's format: `server.N=host:quorumPort:electionPort`, with IPv6
 * addresses in brackets.
 */
import { formatConfig, membersOf } from '@quorate/protocol/internal';
import type { Config, Sid } from '@quorate/server';

export interface PeerAddress {
  /** A host name or IP address. With TLS, the server's certificate must name it. */
  readonly host: string;
  /** The port on which a leader accepts learners, usually 2888. */
  readonly quorumPort: number;
  /** The port for elections, usually 3888. */
  readonly electionPort: number;
}

/** Returns true for a host that stands for all addresses of a computer, and cannot be dialled. */
export function isWildcard(host: string): boolean {
  return host === '*' || /^[0.:]+$/.test(host);
}

/** A host and one of its ports. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** Parses `host:port`. Returns undefined if the text is anything else. */
export function parseEndpoint(text: string): Endpoint | undefined {
  const [, v6, name, digits] = /^(?:\[([\w:.%]+)\]|([\w.-]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = v6 ?? name;
  const port = Number(digits);
  return host !== undefined && port >= 1 && port <= 65_535 ? { host, port } : undefined;
}

/** Formats the config of an ensemble as ZooKeeper does (`QuorumMaj.toString`). */
export function configText(config: Config, addresses: ReadonlyMap<Sid, PeerAddress>): string {
  for (const sid of membersOf(config)) if (!addresses.has(sid)) throw new TypeError(`server ${sid} has no address: name it in servers`);
  return formatConfig({ ...config, addresses });
}
