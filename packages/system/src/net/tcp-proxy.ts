/**
 * A TCP proxy on the loopback that a test can break.
 *
 * It keeps TCP's promise: a direction of a connection that has lost anything never delivers again.
 */
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { checkOption, checkWhole } from '@quorate/protocol/internal';
import { closeServer, listenAt, track } from './listen-port.js';

/** A medium for `checkTransport` and `transportSuite`. Its members can be spread into a world. */
export interface TcpProxy {
  /** The ports to connect to, one for each of the given ports, in their order. */
  readonly ports: readonly number[];
  /** The arguments that `breakMedium` takes. */
  readonly breaks: readonly string[];
  /**
   * Breaks all connections, old and new, until `mendMedium`.
   *
   * @param how `'cut'`, the default, closes them. `'silence'` loses all bytes and closes.
   * `'loseRequests'` loses only those of the side that has connected, `'loseReplies'` the others.
   */
  breakMedium(how?: string): void;
  /**
   * Ends the break, and closes the connections that have lost something. After `'silence'` they
   * are closed only when a side next sends bytes, as behind a firewall that has forgotten them.
   */
  mendMedium(): void;
  /** Closes the ports and all connections. */
  close(): Promise<void>;
}

const LOOPBACK = '127.0.0.1';
const BREAKS: readonly string[] = ['cut', 'silence', 'loseRequests', 'loseReplies'];
/** Each direction ends by itself, and small writes are not held back. */
const SOCKET_OPTIONS = { allowHalfOpen: true, noDelay: true };

/**
 * Starts a proxy before each of these ports of 127.0.0.1. Nothing need listen on them yet.
 *
 * @throws TypeError for an invalid port; ListenError if no port is free.
 *
 * @example
 * const proxy = await tcpProxy([2181]);
 * const client = await connect(`127.0.0.1:${proxy.ports[0]}`);
 * proxy.breakMedium('loseReplies');
 */
export async function tcpProxy(ports: readonly number[]): Promise<TcpProxy> {
  checkOption(Array.isArray(ports), 'ports', 'an array of ports', ports);
  for (const port of ports) checkWhole('each of ports', port, 1, 65_535);
  const medium = new Medium();
  const servers = ports.map((port) => createServer(SOCKET_OPTIONS, (near) => medium.accept(near, port)));
  const close = async (): Promise<void> => void (await Promise.all(servers.map((server) => closeServer(server, medium.sockets))));
  const portOf = (server: (typeof servers)[number]): number => (server.address() as AddressInfo).port;
  try {
    for (const server of servers) {
      await listenAt(server, LOOPBACK, 0);
      // The system may choose a port on which a target is yet to listen.
      while (ports.includes(portOf(server))) await closeServer(server).then(() => listenAt(server, LOOPBACK, 0));
    }
  } catch (error) {
    await close();
    throw error;
  }
  return {
    ports: servers.map(portOf),
    breaks: [...BREAKS],
    breakMedium: (how = 'cut') => medium.break(how),
    mendMedium: () => medium.mend(),
    close,
  };
}

class Medium {
  readonly sockets = new Set<Socket>();
  /** The sockets that have missed something and get nothing more, each with its other side. */
  readonly #deaf = new WeakMap<Socket, Socket>();
  #broken: string | undefined;

  accept(near: Socket, port: number): void {
    if (this.#broken === 'cut') return void near.destroy();
    const far = connect({ host: LOOPBACK, port, ...SOCKET_OPTIONS });
    this.#forward(near, far, 'loseRequests');
    this.#forward(far, near, 'loseReplies');
  }

  break(how: string): void {
    checkOption(BREAKS.includes(how), 'how', `one of ${BREAKS.join(', ')}`, how);
    this.#broken = how;
    if (how === 'cut') for (const socket of this.sockets) socket.destroy();
  }

  mend(): void {
    const closed = this.#broken === 'silence' ? [] : [...this.sockets].filter((socket) => this.#deaf.has(socket));
    for (const socket of closed) {
      this.#deaf.get(socket)?.destroy();
      socket.destroy();
    }
    this.#broken = undefined;
  }

  /** Forwards one direction of a connection. */
  #forward(from: Socket, to: Socket, lostIn: string): void {
    // Only bytes end a dead connection. A server's idle timeout would hide that a client has none.
    const pass = (deliver: () => unknown, reset = [from]): void => {
      if (this.#broken === 'silence' || this.#broken === lostIn) this.#deaf.set(to, from);
      const isDead = this.#broken === undefined && (this.#deaf.has(from) || this.#deaf.has(to));
      if (isDead) for (const socket of reset) socket.destroy();
      else if (!this.#deaf.has(to)) deliver();
    };
    track(this.sockets, from);
    from.on('data', (chunk) => pass(() => !to.writable || to.write(chunk) || from.pause(), [from, to]));
    for (const event of ['drain', 'close']) to.on(event, () => from.resume());
    from.on('end', () => pass(() => to.end()));
    // A 'close' follows each error.
    from.on('error', () => {});
    from.on('close', () => pass(() => to.destroySoon()));
  }
}
