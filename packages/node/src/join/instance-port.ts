/**
 * The one port of an instance. The caller sends its greeting, and the other end replies with its
 * own. A greeting is a 32-bit length followed by JSON. The connection then ends, or carries Zab.
 */
import type { AddressInfo, Server, Socket } from 'node:net';
import { realClock } from '@quorate/ports';
import { PEER_CONNECT_TIMEOUT_MS } from '../clients/limits.js';
import { ownNameKnown } from '../peers/own-name.js';
import { tuned } from '../peers/peer-socket.js';
import { listenAt } from '../sockets/listen-port.js';
import { type Greeting, parseGreeting } from './identity.js';
import { parseAddress } from './instance-address.js';
import { type InstanceSockets, instanceSockets } from './instance-sockets.js';
import type { JoinOptions } from './join-options.js';

const GREETING_BYTES_MAX = 256 * 1024;
const CONNECTIONS_MAX = 2_048;

/** A connection after the greetings. */
export interface Call {
  readonly socket: Socket;
  readonly greeting: Greeting;
}

interface PortHandler {
  /** Returns this instance's current greeting. */
  greeting(): Greeting;
  /** Receives an incoming call. Returns true if it keeps the socket. */
  onCall(call: Call): boolean;
}

export class InstancePort {
  readonly #options: JoinOptions;
  readonly #handler: PortHandler;
  readonly #factory: InstanceSockets;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  constructor(options: JoinOptions, handler: PortHandler) {
    this.#options = options;
    this.#handler = handler;
    this.#factory = instanceSockets(options);
    this.#server = this.#factory.createServer((socket) => void this.#answer(socket).catch(() => socket.destroy()));
    this.#server.maxConnections = CONNECTIONS_MAX;
    this.#server.on('connection', (socket) => this.#track(socket));
    // Node reports a handshake timeout, but leaves the socket open.
    this.#server.on('tlsClientError', (_, socket: Socket) => socket.destroy());
  }

  /** @throws ListenError if the port cannot be bound. */
  async open(): Promise<void> {
    const { host, port } = parseAddress(this.#options.listen);
    const { bindHost = host } = this.#options;
    await ownNameKnown(bindHost, realClock);
    await listenAt(this.#server, bindHost, port);
  }

  /** The IP version on which this port listens; 0 for both. */
  get family(): number {
    const { address, family } = this.#server.address() as AddressInfo;
    if (address === '::') return 0;
    return family === 'IPv6' ? 6 : 4;
  }

  /** Exchanges greetings with the instance at an address. The caller must close the socket. */
  async call(address: string, opensChannel: boolean): Promise<Call> {
    if (!this.#server.listening) throw new Error('the port is closed');
    const socket = this.#factory.connect(parseAddress(address), () => send(socket, { ...this.#handler.greeting(), opensChannel }));
    this.#track(socket);
    const greeting = await receive(socket);
    if (greeting.name === this.#options.name) return { socket, greeting };
    socket.destroy();
    throw new Error(`it belongs to the service "${greeting.name}"`);
  }

  close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }

  async #answer(socket: Socket): Promise<void> {
    const greeting = await receive(socket);
    send(socket, this.#handler.greeting());
    if (greeting.name !== this.#options.name || !this.#handler.onCall({ socket, greeting })) socket.destroySoon();
  }

  #track(socket: Socket): void {
    this.#sockets.add(socket);
    socket.once('close', () => this.#sockets.delete(socket));
  }
}

function send(socket: Socket, greeting: Greeting): void {
  const frame = Buffer.from(`\0\0\0\0${JSON.stringify(greeting)}`);
  frame.writeUInt32BE(frame.length - 4);
  tuned(socket).write(frame);
}

/** Reads a greeting, and leaves any later bytes unread. Destroys the socket if that fails. */
function receive(socket: Socket): Promise<Greeting> {
  const timer = setTimeout(() => socket.destroy(new Error('timeout')), PEER_CONNECT_TIMEOUT_MS);
  const refuse = (): void => void socket.destroy(new Error('the reply is not a greeting'));
  return new Promise<Greeting>((resolve, reject) => {
    let length: number | undefined;
    const onReadable = (): void => {
      if (length === undefined) {
        const header: Buffer | null = socket.read(4);
        if (header?.length !== 4) return;
        length = header.readUInt32BE();
      }
      if (length === 0 || length > GREETING_BYTES_MAX) return refuse();
      const body: Buffer | null = socket.read(length);
      if (body === null) return;
      const greeting = parseGreeting(body.toString());
      if (greeting === undefined) return refuse();
      socket.off('readable', onReadable);
      resolve(greeting);
    };
    socket.on('readable', onReadable).on('error', reject);
    socket.once('close', () => reject(new Error('it closed the connection: is secret or tls the same on all instances?')));
  }).finally(() => clearTimeout(timer));
}
