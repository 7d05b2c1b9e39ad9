import {
  type ClientMessage,
  decodeConnectResponse,
  decodeServerMessage,
  ErrorCode,
  FrameSplitter,
  JuteReader,
  ProtocolError,
  type ReplyMessage,
  type ServerMessage,
  type SkippedFrame,
} from '@quorate/protocol/internal';

/** The length of the header of a reply: xid, zxid and error. */
const REPLY_HEADER_BYTES = 16;

/** A reply that was longer than the client accepts. */
export interface SkippedReply extends ReplyMessage {
  readonly skipped: { readonly bytes: number; readonly bytesMax: number };
}

/**
 * Cuts the bytes from a server, in chunks of any size, into messages. Use it to implement a
 * `Connection` over a stream of bytes.
 */
export class ServerMessageReader {
  readonly #splitter: FrameSplitter;
  #begun = false;
  #connected = false;
  /**
   * The types of the requests that have no answer yet, by their xid. An answer is decoded by the
   * type of its request.
   */
  readonly #types = new Map<number, number>();

  /** @param responseBytesMax the length of the longest frame that is accepted, in bytes. */
  constructor(responseBytesMax: number) {
    this.#splitter = new FrameSplitter(responseBytesMax);
  }

  /** Notes a message to the server. Call this for every message, before it is sent. */
  noteSent(message: ClientMessage): void {
    if (message.kind === 'request' && message.xid > 0) this.#types.set(message.xid, message.request.type);
  }

  /**
   * Takes the next bytes of the stream, and copies them.
   *
   * @throws Error if the stream begins as another protocol does.
   */
  push(chunk: Uint8Array): void {
    if (!this.#begun) checkProtocol(chunk);
    this.#begun = true;
    this.#splitter.push(chunk);
  }

  /**
   * Returns the next message, or undefined if it is not complete yet.
   *
   * @throws ProtocolError if the stream cannot be understood from here on.
   */
  next(): ServerMessage | undefined {
    const long = this.#connected ? this.#splitter.skipTooLong(REPLY_HEADER_BYTES) : undefined;
    if (long === 'incomplete') return undefined;
    if (long !== undefined) return this.#replyToSkipped(long);
    const body = this.#splitter.next();
    if (body === undefined) return undefined;
    if (!this.#connected) {
      this.#connected = true;
      return decodeConnectResponse(body);
    }
    const message = decodeServerMessage(body, (xid) => this.#types.get(xid));
    if (message.kind === 'reply') this.#types.delete(message.xid);
    return message;
  }

  /**
   * Makes a reply from the head of a frame that was too long. Only the call of that reply fails:
   * the connection and all other calls go on.
   */
  #replyToSkipped({ length, head }: SkippedFrame): SkippedReply {
    const header = new JuteReader(head);
    const xid = header.int();
    const { bytesMax } = this.#splitter;
    // The frame answers no request, so the stream cannot be trusted any more.
    if (!this.#types.delete(xid)) throw new ProtocolError('FRAME_TOO_LONG', `a frame has ${length} bytes; ${bytesMax} are allowed`);
    return {
      kind: 'reply',
      xid,
      zxid: header.zxid(),
      err: ErrorCode.BAD_ARGUMENTS,
      response: undefined,
      skipped: { bytes: length, bytesMax },
    };
  }
}

/**
 * Recognises servers of other protocols, to which people connect by mistake.
 *
 * @throws Error that names the other protocol.
 */
function checkProtocol([first, second, third, fourth]: Uint8Array): void {
  const other = "the server does not speak ZooKeeper's protocol";
  // 'HTTP'
  if (first === 0x48 && second === 0x54 && third === 0x54 && fourth === 0x50) throw new Error(`${other}: it answers like a web server`);
  // An alert or a handshake of TLS
  if ((first === 21 || first === 22) && second === 3) throw new Error(`${other}, but speaks TLS: connect with the option tls`);
}
