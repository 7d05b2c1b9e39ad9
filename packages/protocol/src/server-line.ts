/**
 * The value of `server.N` in a configuration (`QuorumPeer.QuorumServer`):
 * `host:quorumPort:electionPort[:role][;[[host:]clientPort][;[host:]secureClientPort]]`, with IPv6
 * addresses in brackets. The secure port is there since ZooKeeper 3.10.
 */

/** The addresses of a member of an ensemble. */
export interface MemberAddress {
  readonly host: string;
  /** The port on which a leader accepts learners, usually 2888. */
  readonly quorumPort: number;
  /** The port for elections, usually 3888. */
  readonly electionPort: number;
  /** The address for clients, if known. Without a host, the server listens on all addresses. */
  readonly client?: { readonly host?: string | undefined; readonly port: number } | undefined;
  /** The address for TLS clients, if known. */
  readonly secureClient?: MemberAddress['client'];
}

export interface ServerLine extends MemberAddress {
  readonly observer: boolean;
}

const HOST = String.raw`(?:\[(?<v6>[^[\]|\s,=]+)\]|(?<name>[^:[\];|\s,=]+))`;
const PEER = new RegExp(String.raw`^${HOST}:(?<quorum>\d{1,5}):(?<election>\d{1,5})(?::(?<role>\w+))?$`);
const CLIENT = new RegExp(String.raw`^(?:${HOST}:)?(?<port>\d{1,5})$`);

/**
 * Parses the value, or returns an error message. If `|` separates several addresses, only the first
 * is used.
 */
export function parseServerLine(text: string): ServerLine | string {
  const [peerText = '', clientText, secureText, ...more] = text.split(';').map((part) => part.trim());
  const addresses = peerText.split('|').map((address) => PEER.exec(address.trim())?.groups);
  const peer = addresses.includes(undefined) ? undefined : addresses[0];
  const [client, secure] = [clientText, secureText].map((part) => CLIENT.exec(part ?? '')?.groups);
  const isClientValid = clientText === undefined || client !== undefined || (clientText === '' && secure !== undefined);
  if (peer === undefined || more.length > 0 || !isClientValid || (secureText !== undefined && secure === undefined))
    return `must be host:quorumPort:electionPort, optionally followed by :observer, ;clientPort and ;secureClientPort, not ${JSON.stringify(text)}`;
  const role = addresses.find((address) => address?.role !== undefined)?.role ?? 'participant';
  if (!/^(?:participant|observer)$/i.test(role)) return `the role of a server is participant or observer, not ${role}`;
  const ports = [peer.quorum, peer.election, client?.port, secure?.port].map(Number);
  if (ports.some((port) => port < 1 || port > 65_535)) return 'a port is a number from 1 to 65535';
  const [quorumPort, electionPort, clientPort, securePort] = ports as [number, number, number, number];
  return {
    host: (peer.v6 ?? peer.name) as string,
    quorumPort,
    electionPort,
    observer: role.toLowerCase() === 'observer',
    client: client === undefined ? undefined : { host: client.v6 ?? client.name, port: clientPort },
    ...(secure !== undefined && { secureClient: { host: secure.v6 ?? secure.name, port: securePort } }),
  };
}

/** Formats the value as ZooKeeper does. */
export function formatServerLine({ host, quorumPort, electionPort, observer, client, secureClient }: ServerLine): string {
  const peer = `${hostPort(host, quorumPort)}:${electionPort}:${observer ? 'observer' : 'participant'}`;
  const ports = [client, secureClient].map((at) => (at === undefined ? '' : hostPort(at.host ?? '0.0.0.0', at.port)));
  return [peer, ...ports].join(';').replace(/;{1,2}$/, '');
}

/** Formats a host and a port as in a URL, with an IPv6 address in brackets. */
export function hostPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
