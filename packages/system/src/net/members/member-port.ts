/** The one port of an instance, and the connections to the ports of others. */

import { lookup } from 'node:dns/promises';
import { type AddressInfo, isIP, type Server, type Socket } from 'node:net';
import { realClock } from '@quorate/ports';
import type { ByteChannel, SocketHandler } from '@quorate/zab/internal';
import { type LoggerOptions, loggerOf } from '../../logging/logger.js';
import { closeServer, listenAt, track } from '../listen-port.js';
import { ownNameKnown, warnIfLoopback } from '../peers/own-name.js';
import { PeerSocket, tuned } from '../peers/peer-socket.js';
import { parseAddress } from './member-address.js';
import { type MemberSockets, memberSockets } from './member-sockets.js';
import type { PortOptions } from './port-options.js';

const CONNECTIONS_MAX = 2_048;
const SAME_PROTECTION = 'is secret or tls the same on all instances?';

export class MemberPort {
  readonly #options: PortOptions & LoggerOptions;
  readonly #factory: MemberSockets;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #bound: readonly AddressInfo[] = [];

  /** @param accept returns the handler of an authenticated connection. */
  constructor(options: PortOptions & LoggerOptions, accept: (channel: ByteChannel) => SocketHandler) {
    this.#options = options;
    this.#factory = memberSockets(options);
    this.#server = this.#factory.createServer((socket) => {
      const channel = new PeerSocket(undefined, loggerOf(options));
      const handler = accept(channel);
      channel.handle({ onBytes: (bytes) => handler.onBytes(bytes), onClose: () => handler.onClose('it closed the connection') });
      channel.carry(tuned(socket));
    });
    this.#server.maxConnections = CONNECTIONS_MAX;
    this.#server.on('connection', (socket) => track(this.#sockets, socket));
    // Node reports a handshake timeout, but leaves the socket open.
    this.#server.on('tlsClientError', (_, socket: Socket) => socket.destroy());
  }

  /** @throws ListenError if the port cannot be bound. */
  async open(): Promise<void> {
    const { host, port } = parseAddress(this.#options.listen);
    const { bindHost = host } = this.#options;
    await ownNameKnown(bindHost, realClock);
    this.#bound = await listenAt(this.#server, bindHost, port);
    warnIfLoopback(this.#bound, bindHost, loggerOf(this.#options), "bindHost: '*'");
  }

  /** Returns the addresses of a name in the first of this port's versions of IP that has any. */
  async lookUp(name: string): Promise<readonly string[]> {
    let failure: unknown;
    for (const family of new Set(this.#bound.map(({ address }) => (address === '::' ? 0 : isIP(address))))) {
      try {
        return (await lookup(name, { all: true, family })).map(({ address }) => address);
      } catch (error) {
        failure ??= error;
      }
    }
    throw failure;
  }

  connect(address: string, handler: SocketHandler): ByteChannel {
    return dial(address, handler, (to, onOpen) => {
      if (!this.#server.listening) throw new Error('the port is closed');
      return track(this.#sockets, this.#factory.connect(to, onOpen));
    });
  }

  close(): Promise<void> {
    return closeServer(this.#server, this.#sockets);
  }
}

/**
 * Connects to an instance. Bytes are held back until the other end is authenticated.
 */
export function dial(address: string, handler: SocketHandler, connect: MemberSockets['connect']): ByteChannel {
  const channel = new PeerSocket();
  let reason: string | undefined;
  /** The socket, until it carries the channel. */
  let connecting: Socket | undefined;
  const noteError = (error: unknown): void => {
    reason = reasonOf(error);
  };
  const onClose = (): void => {
    handler.onClose(reason ?? `it closed the connection: ${SAME_PROTECTION}`);
  };
  channel.handle({ onBytes: (bytes) => handler.onBytes(bytes), onClose });
  try {
    const socket = connect(parseAddress(address), () => {
      connecting = undefined;
      channel.carry(tuned(socket));
    });
    connecting = socket.on('error', noteError).once('close', () => channel.giveUp());
  } catch (error) {
    noteError(error);
    channel.destroy();
  }
  return {
    send: (bytes) => channel.send(bytes),
    awaitRoom: (ready) => channel.awaitRoom(ready),
    close() {
      channel.close();
      connecting?.destroy();
    },
  };
}

/** Describes a failed connection or lookup in a few words. */
export function reasonOf(error: unknown): string {
  const { code, message = String(error) } = Object(error) as Partial<NodeJS.ErrnoException>;
  return /^ERR_SSL|^ECONNRESET/.test(code ?? '') ? `${code}: ${SAME_PROTECTION}` : (code ?? message);
}
