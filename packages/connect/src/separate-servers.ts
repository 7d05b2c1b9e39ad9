/**
 * Notices a connect string whose servers each run alone, so that each would grant the same lock.
 *
 * A server takes over only a session that it knows. So a session of the standalone server shows
 * whether another address leads there too. That needs no login and no right, and the client's own
 * session sends nothing before its user can log in.
 */

import { endsWithinRunning, RESPONSE_BYTES_MAX } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import { type ConnectResponse, hostPort, NO_ZXID, OpCode, ZooKeeperError } from '@quorate/protocol/internal';
import { askWordAt } from './four-letter-word.js';
import { HostResolver, isLocalhost } from './host-resolver.js';
import { SocketConnection } from './socket-connection.js';
import type { Destination, TcpConnector } from './tcp-connector.js';

/** The longest wait for an address, or for DNS. What is silent proves nothing. */
const ANSWER_MS_MAX = 1_000;

/** The timeout that the trial session asks for. It must outlast the waits. */
const TRIAL_TIMEOUT_MS = 10_000;

/** The checks of this process. Clients share them, since servers limit a host's connections. */
const inFlight = new Map<string, Promise<void>>();

type Session = Pick<ConnectResponse, 'sessionId' | 'passwd'>;

const NEW_SESSION: Session = { sessionId: 0n, passwd: new Uint8Array(16) };

/** @throws ZooKeeperError CONNECTION_LOSS if the server is standalone, and there is another. */
export async function refuseSeparateServers(connector: TcpConnector): Promise<void> {
  const { reached, servers, target } = connector;
  if (reached === undefined || servers < 2 || (target.hosts.length === 1 && isLocalhost(reached.host))) return;
  const key = JSON.stringify([target.hosts, reached]);
  const check = inFlight.get(key) ?? compare(connector, reached).finally(() => inFlight.delete(key));
  inFlight.set(key, check);
  await check;
}

async function compare(connector: TcpConnector, reached: Destination): Promise<void> {
  if (!/^Mode: standalone$/m.test((await inTime(askWordAt(connector, reached, 'srvr'))) ?? '')) return;
  const all = await destinationsOf(connector);
  const session = await greet(connector, reached, NEW_SESSION);
  if (session === undefined) return;
  const answers = await Promise.all(all.map((destination) => greet(connector, destination, session)));
  const other = all.find((_, index) => isRefusal(answers[index]));
  // If the session has ended meanwhile, its own server refuses it too.
  const last = await greet(connector, reached, session, { closes: true });
  if (other === undefined || last === undefined || isRefusal(last)) return;
  const fact = `${nameOf(reached)} is a standalone server, and ${nameOf(other)} is another server, so they are not one ensemble`;
  const step = 'give each the server.N lines of all, or list only one';
  throw new ZooKeeperError('CONNECTION_LOSS', `${fact}: ${step}`);
}

/** Returns each address of the connect string. It omits a name that is not resolved in time. */
async function destinationsOf({ target: { hosts, service } }: TcpConnector): Promise<Destination[]> {
  const resolver = new HostResolver();
  const found = async <T>(lookup: Promise<readonly T[]>): Promise<readonly T[]> => (await inTime(lookup.catch(() => []))) ?? [];
  const servers = service === undefined ? hosts : (await found(resolver.services(service))).map(({ name, port }) => ({ host: name, port }));
  const lists = servers.map(async (server) =>
    (await found(resolver.addresses(server.host))).map(({ address }) => ({ ...server, ip: address })),
  );
  return (await Promise.all(lists)).flat();
}

/** Returns the answer to the first message of a session; undefined if none comes in time. */
async function greet(
  connector: TcpConnector,
  to: Destination,
  session: Session,
  { closes = false } = {},
): Promise<ConnectResponse | undefined> {
  const { sessionId, passwd } = session;
  let answer: ConnectResponse | undefined;
  let onEnd = (): void => {};
  const ended = new Promise<void>((resolve) => (onEnd = resolve));
  const connection: SocketConnection = new SocketConnection(
    {
      onOpen: () =>
        connection.send({
          kind: 'connect',
          protocolVersion: 0,
          lastZxidSeen: NO_ZXID,
          timeOut: TRIAL_TIMEOUT_MS,
          sessionId,
          passwd,
          readOnly: false,
        }),
      onMessage(message) {
        if (message.kind === 'connected') answer = message;
        if (message === answer && closes) connection.send({ kind: 'request', xid: 1, request: { type: OpCode.closeSession } });
        else onEnd();
      },
      onClose: () => onEnd(),
    },
    RESPONSE_BYTES_MAX,
  );
  connector.dial(to, connection);
  await inTime(ended);
  connection.abort();
  return answer;
}

function isRefusal(answer: ConnectResponse | undefined): boolean {
  return answer !== undefined && answer.timeOut <= 0;
}

async function inTime<T>(work: Promise<T>): Promise<T | undefined> {
  return (await endsWithinRunning(realClock, ANSWER_MS_MAX, work)) ? work : undefined;
}

function nameOf({ host, port, ip = host }: Destination): string {
  return ip === host ? hostPort(host, port) : `${hostPort(host, port)} at ${ip}`;
}
