/** A client's connection over one socket: TCP, TLS or local. */
import type { Duplex } from 'node:stream';
import { type Connection, type ConnectionHandler, type Connector, RESPONSE_BYTES_MAX, ServerMessageReader } from '@quorate/client/internal';
import { borrowing, type ClientMessage, encodeClientMessage, writeClientMessage } from '@quorate/protocol/internal';
import { closeAtEnd } from './close-at-end.js';
import { FrameWriter } from './frame-writer.js';

export class SocketConnection implements Connection {
  host: string | undefined;
  readonly #reader: ServerMessageReader;
  /** Undefined until the server's address is known. */
  #socket: Duplex | undefined;
  #writer: FrameWriter | undefined;
  /** Undefined once the client has closed the connection or has been notified of its end. */
  #handler: ConnectionHandler | undefined;

  constructor(handler: ConnectionHandler, responseBytesMax: number) {
    this.#handler = handler;
    this.#reader = new ServerMessageReader(responseBytesMax);
    borrowing(this);
  }

  get isClosed(): boolean {
    return this.#handler === undefined;
  }

  /**
   * Attaches the socket.
   *
   * @param opened the event after which the socket is writable.
   */
  carry(socket: Duplex, opened: 'connect' | 'secureConnect'): void {
    this.#socket = socket;
    this.#writer = new FrameWriter(socket);
    let reason: Error | undefined;
    socket.on(opened, () => this.#handler?.onOpen());
    socket.on('data', (chunk) => {
      try {
        this.#read(chunk);
      } catch (error) {
        socket.destroy(error as Error);
      }
    });
    socket.on('error', (error) => {
      reason = error;
    });
    socket.on('close', () => this.fail(reason));
    closeAtEnd(socket);
  }

  /** Notifies the client that the connection has closed or could not be opened. */
  fail(reason: Error | undefined): void {
    const handler = this.#handler;
    this.#handler = undefined;
    handler?.onClose(reason);
  }

  send(message: ClientMessage): void {
    if (this.#handler === undefined || this.#writer === undefined) return;
    this.#reader.noteSent(message);
    const { frames } = this.#writer;
    if (message.kind === 'request') writeClientMessage(frames, message);
    else frames.raw(encodeClientMessage(message));
  }

  close(): void {
    this.#handler = undefined;
    this.#writer?.flush();
    this.#socket?.end(() => this.#socket?.destroy());
  }

  /** Closes the connection immediately and drops unsent bytes. */
  abort(): void {
    this.#handler = undefined;
    this.#socket?.destroy();
  }

  #read(chunk: Uint8Array): void {
    this.#reader.push(chunk);
    while (this.#handler !== undefined) {
      const message = this.#reader.next();
      if (message === undefined) return;
      this.#handler.onMessage(message);
    }
  }
}

/** Creates a connector to one server. `open` returns a stream that emits `connect`. */
export function streamConnector(open: () => Duplex): Connector {
  return {
    servers: 1,
    connect(_index, handler) {
      const connection = new SocketConnection(handler, RESPONSE_BYTES_MAX);
      connection.carry(open(), 'connect');
      return connection;
    },
  };
}
