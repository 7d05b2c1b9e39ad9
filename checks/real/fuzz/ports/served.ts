/**
 * A child process with every kind of port. It runs three ensembles of three servers, whose peers
 * use TCP, UDP and WebSocket. It sends its ports to the parent, and its memory use on request.
 */
import { type RunningServer, type ServerConfig, startServer, udpPeers, websocketPeers } from '@quorate/node';
import { realClock, realRandom } from '@quorate/ports';
import { MemoryStorage } from '@quorate/server';
import { type ByteTransport, framed, type Sid } from '@quorate/zab';
import { Authority } from '../../../harness/certificates.ts';
import { freePorts } from '../../../harness/free-ports.ts';
import { liveBytes } from '../../../harness/garbage.ts';

export type PortKind = 'client' | 'http' | 'client by WebSocket' | 'quorum' | 'election' | 'peer by UDP' | 'peer by WebSocket';

export interface ServedPort {
  readonly kind: PortKind;
  readonly port: number;
}

export interface Served {
  readonly ports: readonly ServedPort[];
  /** The servers of each ensemble, as a connect string. */
  readonly ensembles: readonly string[];
}

const SIDS: readonly Sid[] = [1, 2, 3];
const HOST = '127.0.0.1';
const ENSEMBLE = 'shop';

async function startTrio(servers: ServerConfig['servers'], own: (sid: Sid) => Promise<Partial<ServerConfig>>): Promise<RunningServer[]> {
  const trio = await Promise.all(
    SIDS.map(async (sid) =>
      startServer({
        ...{ sid, servers, tickTimeMs: 200, maxSessionTimeoutMs: 60_000, client: { port: 0 } },
        storage: () => new MemoryStorage({ clock: realClock }).format({ ensembleId: ENSEMBLE }),
        ...(await own(sid)),
      }),
    ),
  );
  await Promise.all(trio.map((server) => server.ready()));
  return trio;
}

/** Starts an ensemble over a byte transport, with the given peer ports. */
async function startOver(numbers: readonly number[], open: (sid: Sid) => Promise<ByteTransport>): Promise<RunningServer[]> {
  const servers = SIDS.map((sid, i) => ({ sid, host: HOST, quorumPort: numbers[i] as number, electionPort: numbers[i] as number }));
  return startTrio(servers, async (sid) => {
    const transport = framed(await open(sid), { sid, ensembleId: ENSEMBLE, clock: realClock, random: realRandom });
    return { transport: () => transport };
  });
}

async function serve(): Promise<Served> {
  const peerPorts = await freePorts(12);
  const [quorum, election, udp, webSocket] = [0, 3, 6, 9].map((from) => peerPorts.slice(from, from + 3)) as [
    number[],
    number[],
    number[],
    number[],
  ];
  const tls = { ...(await (await Authority.found('clients')).issue(HOST)), clientCertificates: 'NONE' as const };
  const byTcp = await startTrio(
    SIDS.map((sid, i) => ({ sid, host: HOST, quorumPort: quorum[i] as number, electionPort: election[i] as number })),
    async () => ({
      ...{ secureClient: { port: 0, tls }, webSocket: { port: 0 }, admin: { port: 0, unrestricted: true }, metrics: { port: 0 } },
      words: ['*'],
    }),
  );
  const byUdp = await startOver(udp, (sid) => {
    const servers = new Map(SIDS.map((each, i) => [each, { host: HOST, port: udp[i] as number }]));
    return udpPeers({ sid, servers, clock: realClock, random: realRandom });
  });
  const byWebSocket = await startOver(webSocket, (sid) =>
    websocketPeers({ sid, servers: new Map(SIDS.map((each, i) => [each, `ws://${HOST}:${webSocket[i]}/`])) }),
  );
  const portsOf = (kind: PortKind, ...ports: readonly (number | string | undefined)[]): ServedPort[] =>
    ports.map((port) => ({ kind, port: Number(String(port).split(':').at(-1)) }));
  return {
    ports: [
      ...byTcp.flatMap((server) => [
        ...portsOf('client', server.clientAddress, server.secureClientAddress),
        ...portsOf('http', server.adminAddress, server.metricsAddress),
        ...portsOf('client by WebSocket', server.webSocketAddress),
      ]),
      ...portsOf('quorum', ...quorum),
      ...portsOf('election', ...election),
      ...portsOf('peer by UDP', ...udp),
      ...portsOf('peer by WebSocket', ...webSocket),
    ],
    ensembles: [byTcp, byUdp, byWebSocket].map((trio) => trio.map(({ clientAddress }) => clientAddress).join()),
  };
}

process.on('message', () => process.send?.(liveBytes()));
process.send?.(await serve());
