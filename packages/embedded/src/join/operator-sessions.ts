/**
 * ZooKeeper's client protocol at the port of an instance, for `quorate shell` and `ui`, and for the
 * clients of a sick instance. It follows a request, so it needs the secret or certificate of a
 * member. ACLs still apply.
 */
import { Duplex } from 'node:stream';
import { type Connection, type ConnectionHandler, type Connector, RESPONSE_BYTES_MAX, ServerMessageReader } from '@quorate/client/internal';
import { type ClientMessage, encodeClientMessage } from '@quorate/protocol/internal';
import { type Acceptor, newLinks, newListenerShare } from '@quorate/system/internal';
import type { InstanceCall } from './core/call.js';

/** The most bytes of requests that may wait while the server does not read. A call cannot pause. */
const UNREAD_BYTES_MAX = 64 * 1024 * 1024;

/** Makes a call the connection of a client. */
export function serveSession(server: Acceptor, call: InstanceCall): void {
  const stream = new CallStream(call);
  newLinks(server, {}, newListenerShare({}))(stream, { address: '', remotePort: 0, isLocal: true, ids: [], socket: stream });
}

/** Opens a call on which the instance serves a client, and gives its bytes to the handler. */
type OpenCall = (handler: Parameters<InstanceCall['carry']>[0], signal: AbortSignal) => Promise<InstanceCall>;

export function callConnector(open: OpenCall): Connector {
  return { servers: 1, connect: (_index, handler) => new CallConnection(open, handler) };
}

class CallStream extends Duplex {
  readonly #call: InstanceCall;
  #takenBytes = 0;

  constructor(call: InstanceCall) {
    super();
    this.#call = call;
    call.carry({
      onBytes: (bytes) => void (this.readableLength > UNREAD_BYTES_MAX ? this.destroy() : this.push(Buffer.from(bytes))),
      onClose: () => this.destroy(),
    });
  }

  /** The bytes that were given to `write`, as a socket counts them. */
  get bytesWritten(): number {
    return this.#takenBytes + this.writableLength;
  }

  override _read(): void {}

  override _write(chunk: Uint8Array, _encoding: string, done: () => void): void {
    // The writer may use its buffer again after `done`.
    this.#call.send(new Uint8Array(chunk));
    this.#call.awaitRoom(() => {
      this.#takenBytes += chunk.length;
      done();
    });
  }

  override _final(done: () => void): void {
    done();
    this.destroy();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#call.close();
    done(error);
  }
}

class CallConnection implements Connection {
  readonly #handler: ConnectionHandler;
  readonly #reader = new ServerMessageReader(RESPONSE_BYTES_MAX);
  readonly #closed = new AbortController();
  #call: InstanceCall | undefined;

  constructor(open: OpenCall, handler: ConnectionHandler) {
    this.#handler = handler;
    const { signal } = this.#closed;
    open(
      { onBytes: (bytes) => this.#read(bytes), onClose: () => this.#fail(new Error('the instance has closed the connection')) },
      signal,
    ).then(
      (call) => {
        this.#call = call;
        if (signal.aborted) call.close();
        else handler.onOpen();
      },
      (error: Error) => this.#fail(error),
    );
  }

  send(message: ClientMessage): void {
    this.#reader.noteSent(message);
    this.#call?.send(encodeClientMessage(message));
  }

  close(): void {
    this.#closed.abort();
    this.#call?.close();
  }

  #read(bytes: Uint8Array): void {
    try {
      this.#reader.push(bytes);
      while (!this.#closed.signal.aborted) {
        const message = this.#reader.next();
        if (message === undefined) return;
        this.#handler.onMessage(message);
      }
    } catch (error) {
      this.#fail(error as Error);
    }
  }

  #fail(reason: Error): void {
    if (this.#closed.signal.aborted) return;
    this.close();
    this.#handler.onClose(reason);
  }
}
