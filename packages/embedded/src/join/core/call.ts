/**
 * A connection to the port of an instance. Each end first sends one message: a 32-bit length
 * followed by JSON. The connection then ends, or carries other bytes, such as a channel of Zab.
 */
import type { Clock, Timer } from '@quorate/ports';
import { concatBytes, decodeUtf8, encodeUtf8, frame, isProtocolError } from '@quorate/protocol/internal';
import type { ByteChannel, ByteChannelHandler } from '@quorate/zab';
import type { SocketHandler } from '@quorate/zab/internal';

const LENGTH_BYTES = 4;
const MESSAGE_BYTES_MAX = 256 * 1024;

/** The time for connecting and for the first message, like ZooKeeper's `cnxTimeout`. */
export const CALL_TIMEOUT_MS = 5_000;

export const NO_GREETING = 'the reply is no greeting of a supported release: upgrade or stop that instance, or correct members';

interface CallOptions {
  readonly clock: Clock;
  readonly timeoutMs?: number;
  /** Returns the connection, which reports to the given handler. */
  open(handler: SocketHandler): ByteChannel;
  /** Receives the other end's message. Later bytes are dropped unless it calls `carry`. */
  onMessage(text: string, call: InstanceCall): void;
  /** Called if the connection ends before that message. */
  onFailure(reason: string): void;
}

export class InstanceCall implements ByteChannel, SocketHandler {
  readonly #options: CallOptions;
  readonly #socket: ByteChannel;
  readonly #timer: Timer;
  /** The bytes of the first message so far; undefined once it is complete. */
  #chunks: Uint8Array[] | undefined = [];
  #bytesReceived = 0;
  #bytesExpected = LENGTH_BYTES;
  /** The uses of the channel that wait for `carry`. */
  #held: (() => void)[] = [];
  #handler: ByteChannelHandler | undefined;
  #isClosed = false;

  constructor(options: CallOptions) {
    this.#options = options;
    this.#socket = options.open(this);
    this.#timer = options.clock.setTimer(options.timeoutMs ?? CALL_TIMEOUT_MS, () => this.fail('timeout'));
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Sends this end's first message. */
  say(message: object): void {
    this.#socket.send(frame(encodeUtf8(JSON.stringify(message))));
  }

  /** Turns the connection into a channel of bytes. */
  carry(handler: ByteChannelHandler): void {
    this.#handler = handler;
    for (const use of this.#held.splice(0)) use();
  }

  send(bytes: Uint8Array): void {
    if (this.#handler === undefined) this.#held.push(() => this.#socket.send(bytes));
    else this.#socket.send(bytes);
  }

  awaitRoom(ready: () => void): void {
    if (this.#handler === undefined) this.#held.push(() => this.#socket.awaitRoom(ready));
    else this.#socket.awaitRoom(ready);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#timer.cancel();
    this.#socket.close();
  }

  /** Closes the connection, and reports that as if the other end had closed it. */
  fail(reason: string): void {
    if (this.#isClosed) return;
    this.close();
    if (this.#handler === undefined) this.#options.onFailure(reason);
    else this.#handler.onClose();
  }

  onClose(reason: string): void {
    this.fail(reason);
  }

  onBytes(bytes: Uint8Array): void {
    if (this.#chunks === undefined) return this.#handler?.onBytes(bytes);
    this.#chunks.push(new Uint8Array(bytes));
    this.#bytesReceived += bytes.length;
    if (this.#bytesReceived < this.#bytesExpected) return;
    const received = concatBytes(this.#chunks);
    const length = new DataView(received.buffer, received.byteOffset).getUint32(0);
    if (length > MESSAGE_BYTES_MAX) return this.fail(NO_GREETING);
    const end = LENGTH_BYTES + length;
    this.#bytesExpected = end;
    if (received.length < end) return;
    const text = textOf(received.subarray(LENGTH_BYTES, end));
    if (text === undefined) return this.fail(NO_GREETING);
    this.#chunks = undefined;
    this.#timer.cancel();
    this.#options.onMessage(text, this);
    if (received.length > end && !this.#isClosed) this.#handler?.onBytes(received.subarray(end));
  }
}

function textOf(bytes: Uint8Array): string | undefined {
  try {
    return decodeUtf8(bytes);
  } catch (error) {
    if (isProtocolError(error)) return undefined;
    throw error;
  }
}
