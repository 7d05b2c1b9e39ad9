/**
 * Connects a client to servers over WebSocket, in browsers and wherever else there is no TCP.
 *
 * The bytes are those of ZooKeeper's client port. On the way to the server each WebSocket message
 * has one frame. On the way back the frames may be cut anywhere.
 */
import { borrowing, type ClientMessage, checkOptions, checkWhole, encodeClientMessage } from '@quorate/protocol/internal';
import type { Connection, ConnectionHandler, Connector } from './connection.js';
import { ServerMessageReader } from './server-message-reader.js';

/**
 * The length of the longest answer that a client accepts, in bytes, if its options do not say
 * otherwise.
 *
 * A list of children can be much longer than any request. This limit allows a list of about two
 * million names. A longer answer fails only its own call, with BAD_ARGUMENTS.
 */
export const RESPONSE_BYTES_MAX = 128 * 1024 * 1024;

/** `Uint8Array<ArrayBuffer>`, which browsers demand, in a form that older compilers can read. */
type UnsharedBytes = ReturnType<Uint8Array['slice']>;

/**
 * The parts of a WebSocket that are used here. The WebSockets of browsers and of the package `ws`
 * have them.
 */
export interface WebSocketLike {
  binaryType: string;
  send(bytes: UnsharedBytes): void;
  close(): void;
  /** Ends the connection at once. Only the package `ws` has it. */
  terminate?(): void;
  addEventListener(type: 'open' | 'message' | 'error' | 'close', listener: (event: object) => void): void;
}

export type WebSocketConstructor = new (url: string) => WebSocketLike;

export interface WebsocketConnectorOptions {
  /**
   * The class of the WebSockets; that of the platform when absent, which Node has from version 22.
   *
   * Without one, pass the class of the package `ws`.
   */
  readonly WebSocket?: WebSocketConstructor | undefined;
  /**
   * The length of the longest answer that the client accepts, in bytes; 128 MiB when absent. A
   * longer one fails its call with BAD_ARGUMENTS.
   */
  readonly responseBytesMax?: number | undefined;
}

/**
 * Returns a connector to servers that accept clients over WebSocket (`listenWebSocket` of
 * `quorate/node`).
 *
 * A browser runs the timers of a hidden page once a second, and after some minutes only once a
 * minute. The session then expires. The timers of a dedicated or shared Worker are not slowed down.
 *
 * @param urls the URL of each server: `['wss://zk1.example', 'wss://zk2.example']`.
 * @throws TypeError if a URL is not a WebSocket URL, or if the platform has no WebSocket.
 *
 * @example
 * const client = await Client.connect({ connector: websocketConnector(['wss://zk1.example']) });
 */
export function websocketConnector(urls: readonly string[], options: WebsocketConnectorOptions = {}): Connector {
  checkOptions('websocketConnector', options, ['WebSocket', 'responseBytesMax']);
  const { WebSocket: Socket = platformWebSocket(), responseBytesMax = RESPONSE_BYTES_MAX } = options;
  if (!Array.isArray(urls) || urls.length === 0) throw new TypeError("urls must be an array that names a server: ['wss://host']");
  checkWhole('responseBytesMax', responseBytesMax, 1, 0x7fff_ffff);
  if (Socket === undefined) throw new TypeError('this platform has no WebSocket: give { WebSocket }, for instance that of the package ws');
  for (const url of urls)
    if (!/^wss?:\/\/[^#]+$/.test(url)) throw new TypeError(`${JSON.stringify(url)} must be a URL that begins with wss:// or ws://`);
  return {
    servers: urls.length,
    connect: (index, handler) => new WebsocketConnection(new Socket(urls[index] as string), handler, responseBytesMax),
  };
}

function platformWebSocket(): WebSocketConstructor | undefined {
  // The DOM's `send` excludes views of shared memory, which the client never sends.
  return typeof WebSocket === 'undefined' ? undefined : (WebSocket as unknown as WebSocketConstructor);
}

class WebsocketConnection implements Connection {
  readonly #socket: WebSocketLike;
  readonly #reader: ServerMessageReader;
  /**
   * The handler of the client; undefined once the client has closed the connection, or has heard of
   * its end.
   */
  #handler: ConnectionHandler | undefined;
  /** The messages that were sent before the socket was open; undefined once it is open. */
  #early: UnsharedBytes[] | undefined = [];
  #reason: Error | undefined;

  constructor(socket: WebSocketLike, handler: ConnectionHandler, responseBytesMax: number) {
    this.#socket = socket;
    this.#handler = handler;
    this.#reader = new ServerMessageReader(responseBytesMax);
    borrowing(this);
    socket.binaryType = 'arraybuffer';
    socket.addEventListener('open', () => this.#onOpen());
    socket.addEventListener('message', (event) => this.#onData(event));
    socket.addEventListener('error', (event) => {
      this.#reason = new Error(('message' in event && String(event.message)) || 'the WebSocket has failed');
    });
    socket.addEventListener('close', (event) => {
      const code = 'code' in event ? ` (${String(event.code)})` : '';
      this.#reportClose(this.#reason ?? new Error(`the server has ended the connection${code}`));
    });
  }

  send(message: ClientMessage): void {
    if (this.#handler === undefined) return;
    this.#reader.noteSent(message);
    const bytes = encodeClientMessage(message) as UnsharedBytes;
    if (this.#early === undefined) this.#socket.send(bytes);
    else this.#early.push(bytes);
  }

  close(): void {
    if (this.#handler === undefined) return;
    this.#handler = undefined;
    this.#socket.close();
  }

  abort(): void {
    if (this.#handler === undefined) return;
    this.#handler = undefined;
    // A WebSocket of a browser waits for the server's part of the close by itself, and keeps no
    // process alive.
    if (this.#socket.terminate === undefined) this.#socket.close();
    else this.#socket.terminate();
  }

  #onOpen(): void {
    const early = this.#early ?? [];
    this.#early = undefined;
    for (const bytes of early) this.#socket.send(bytes);
    this.#handler?.onOpen();
  }

  #onData(event: object): void {
    if (this.#handler === undefined) return;
    try {
      if (!('data' in event && isArrayBuffer(event.data))) throw new TypeError('the server has sent a message that is not binary');
      this.#reader.push(new Uint8Array(event.data));
      while (this.#handler !== undefined) {
        const message = this.#reader.next();
        if (message === undefined) return;
        this.#handler.onMessage(message);
      }
    } catch (error) {
      this.#socket.close();
      this.#reportClose(error as Error);
    }
  }

  #reportClose(reason: Error): void {
    const told = this.#handler;
    this.#handler = undefined;
    told?.onClose(reason);
  }
}

/** Returns true also for a buffer of another realm, such as Node's own in a test's sandbox. */
function isArrayBuffer(value: unknown): value is ArrayBuffer {
  return Object.prototype.toString.call(value) === '[object ArrayBuffer]';
}
