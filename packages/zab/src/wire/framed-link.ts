/**
 * One end of a framed byte channel. It performs the handshake, and then delivers whole bodies in
 * order.
 *
 * The first fault closes the channel and is reported once. The owner sees an ordinary close.
 */
import type { Clock, Random, Timer } from '@quorate/ports';
import { assert, isProtocolError } from '@quorate/protocol';
import type { Sid } from '../membership/config.js';
import type { ByteChannel, ByteChannelHandler, ByteTransport } from './byte-transport.js';
import { checkFits, drawNonce, FRAME_BODY_BYTES_MAX, FrameReader, FrameWriter, type Nonce } from './frame.js';
import { decodeHello, encodeHello, faultOf, HELLO_BYTES_MAX, type LinkPurpose } from './hello.js';
import type { WireFault, WireViolation } from './violation.js';

/** The owner of a link. It gets no calls after `onClose`, or after it has closed the link. */
export interface LinkHandler {
  /** Reports that the handshake is complete. Called only on the end that opened the link. */
  onOpen?(): void;
  onBody(body: Uint8Array): void;
  /** Reports bytes that complete no body. */
  onProgress?(): void;
  /** @param reason undefined if the other end has closed the link, or if none is known. */
  onClose?(reason?: string): void;
}

/** The state that all links of a server share. */
export interface LinkContext {
  readonly sid: Sid;
  /** The id of this server's ensemble; empty if unknown. */
  readonly ensembleId: string;
  readonly clock: Clock;
  readonly random: Random;
  /** The timeout for a handshake. */
  readonly answerTimeoutMs: number;
  readonly isForClients: boolean;
  /** The links that are not closed. */
  readonly links?: Set<FramedLink>;
  /** Reports an incoming link after its handshake. The callee must call `link.handle`. */
  onAccepted?(link: FramedLink): void;
  onViolation?(violation: WireViolation): void;
}

/** In HELLO a link awaits the peer's hello; in READY, the proof that this hello is no replay. */
type Stage = 'HELLO' | 'READY' | 'OPEN' | 'CLOSED';

/** The last frame of a handshake, and the acknowledgement of a notification. */
export const EMPTY = new Uint8Array(0);

/** The largest body between a client and a server. Their messages are cut to this size. */
export const CLIENT_BODY_BYTES_MAX = 16 * 1024;

export class FramedLink implements ByteChannelHandler {
  readonly #context: LinkContext;
  readonly #isOpener: boolean;
  /** The nonce that incoming frames must carry. */
  readonly #nonce: Nonce;
  readonly #reader = new FrameReader(HELLO_BYTES_MAX);
  readonly #writer = new FrameWriter();
  #stage: Stage = 'HELLO';
  #peer: Sid | undefined;
  #purpose: LinkPurpose | undefined;
  #handler: LinkHandler | undefined;
  #channel: ByteChannel | undefined;
  /** The bodies and the `awaitRoom` callbacks queued during the handshake. */
  #waiting: Uint8Array[] = [];
  #waitingForRoom: (() => void)[] = [];
  readonly #timer: Timer;
  /** True once a violation has been reported. A link reports at most one. */
  #reported = false;

  private constructor(context: LinkContext, asked?: { readonly peer: Sid; readonly purpose: LinkPurpose }) {
    this.#context = context;
    this.#isOpener = asked !== undefined;
    this.#peer = asked?.peer;
    this.#purpose = asked?.purpose;
    this.#nonce = drawNonce(context.random);
    if (this.#isOpener) this.#reader.expect(this.#nonce, HELLO_BYTES_MAX);
    // A timeout is not a violation, because a network partition looks the same.
    this.#timer = context.clock.setTimer(context.answerTimeoutMs, () => this.giveUp(`no handshake within ${context.answerTimeoutMs} ms`));
    context.links?.add(this);
  }

  /** Opens a link, which can be used at once. No callback runs before this method returns. */
  static open(
    context: LinkContext,
    transport: Pick<ByteTransport, 'open'>,
    asked: { readonly peer: Sid; readonly purpose: LinkPurpose },
  ): FramedLink {
    const link = new FramedLink(context, asked);
    link.#channel = transport.open(asked.peer, link);
    link.#sendHello(asked.peer, asked.purpose);
    return link;
  }

  /** Accepts an incoming channel. Calls `LinkContext.onAccepted` after the handshake. */
  static accept(context: LinkContext, channel: ByteChannel): FramedLink {
    const link = new FramedLink(context);
    link.#channel = channel;
    return link;
  }

  /** Sets the owner. */
  handle(handler: LinkHandler): void {
    this.#handler = handler;
  }

  /** The server at the other end. Known once the handshake is done. */
  get peer(): Sid {
    assert(this.#peer !== undefined, 'the handshake has named the peer');
    return this.#peer;
  }

  get purpose(): LinkPurpose {
    assert(this.#purpose !== undefined, 'the handshake has named the purpose');
    return this.#purpose;
  }

  get isClosed(): boolean {
    return this.#stage === 'CLOSED';
  }

  /** @throws RangeError if the body is larger than `FRAME_BODY_BYTES_MAX`. */
  send(body: Uint8Array): void {
    if (this.#stage === 'CLOSED') return;
    // Check now and not after the handshake, so that the caller gets the error.
    checkFits(body);
    if (this.#stage === 'OPEN') this.#channel?.send(this.#writer.frame(body));
    else this.#waiting.push(body);
  }

  /** Works like `Channel.awaitRoom`. There is no room until the handshake is complete. */
  awaitRoom(ready: () => void): void {
    if (this.#stage === 'CLOSED') return;
    if (this.#stage !== 'OPEN') this.#waitingForRoom.push(ready);
    else
      this.#channel?.awaitRoom(() => {
        if (this.#stage === 'OPEN') ready();
      });
  }

  close(): void {
    if (this.#stage === 'CLOSED') return;
    this.#markClosed();
    this.#channel?.close();
  }

  /** Closes the link and notifies its owner. */
  giveUp(reason?: string): void {
    if (this.#stage === 'CLOSED') return;
    this.close();
    this.#handler?.onClose?.(reason);
  }

  /** Drops the link silently. Used when the byte transport is about to close all channels. */
  abandon(): void {
    if (this.#stage !== 'CLOSED') this.#markClosed();
  }

  /** Reports a violation, closes the link and notifies its owner. */
  fail(fault: WireFault): void {
    if (this.#stage === 'CLOSED') return;
    this.#report(fault);
    // The callback may have stopped the server. In that case this call does nothing.
    this.giveUp(`the transport broke its contract: ${fault.message}`);
  }

  /** Decodes a body. If it is malformed, fails the link and returns undefined. */
  decode<T>(body: Uint8Array, decode: (body: Uint8Array) => T): T | undefined {
    try {
      return decode(body);
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      this.fail({ rule: 'BAD_MESSAGE', message: error.message });
      return undefined;
    }
  }

  // From the byte channel

  onBytes(bytes: Uint8Array): void {
    if (this.#stage === 'CLOSED') {
      this.#report({ rule: 'BYTES_AFTER_CLOSE', message: `${bytes.length} bytes arrived after the close` });
      return;
    }
    this.#reader.push(bytes);
    const first = this.#reader.next();
    for (let body = first; body !== undefined; body = this.#reader.next()) {
      this.#dispatchBody(body);
      if (this.isClosed) return;
    }
    if (this.#reader.fault !== undefined) this.fail(this.#reader.fault);
    else if (first === undefined) this.#handler?.onProgress?.();
  }

  /** Handles a close. A partial frame was never delivered, so dropping it is not a fault. */
  onClose(reason?: unknown): void {
    if (this.#stage === 'CLOSED') return;
    this.#markClosed();
    this.#handler?.onClose?.(typeof reason === 'string' ? reason : (reason as Partial<Error> | undefined)?.message);
  }

  #dispatchBody(body: Uint8Array): void {
    if (this.#stage === 'OPEN') this.#handler?.onBody(body);
    else if (this.#stage === 'HELLO') this.#onHello(body);
    else this.#onReady(body);
  }

  #onHello(body: Uint8Array): void {
    const hello = decodeHello(body);
    if ('rule' in hello) {
      this.fail(hello);
      return;
    }
    const { sid, ensembleId, isForClients } = this.#context;
    const fault = faultOf(hello, { sid, ensembleId, isForClients, peer: this.#peer, purpose: this.#purpose });
    this.#peer ??= hello.from;
    this.#purpose ??= hello.purpose;
    if (fault !== undefined) {
      this.fail(fault);
      return;
    }
    this.#writer.address(hello.nonce);
    this.#reader.expect(this.#nonce, isForClients ? CLIENT_BODY_BYTES_MAX : FRAME_BODY_BYTES_MAX);
    if (!this.#isOpener) {
      this.#stage = 'READY';
      this.#sendHello(hello.from, hello.purpose);
      return;
    }
    this.#becomeOpen();
    this.#handler?.onOpen?.();
  }

  #onReady(body: Uint8Array): void {
    if (body.length > 0) {
      this.fail({ rule: 'BAD_HELLO', message: `the last frame of the handshake must be empty, but has ${body.length} bytes` });
      return;
    }
    this.#becomeOpen();
    this.#context.onAccepted?.(this);
  }

  #becomeOpen(): void {
    this.#stage = 'OPEN';
    this.#timer.cancel();
    const waiting = this.#waiting.splice(0);
    const waitingForRoom = this.#waitingForRoom.splice(0);
    if (this.#isOpener) this.send(EMPTY);
    for (const body of waiting) this.send(body);
    for (const ready of waitingForRoom) this.awaitRoom(ready);
  }

  #sendHello(to: Sid, purpose: LinkPurpose): void {
    const { sid, ensembleId } = this.#context;
    this.#channel?.send(this.#writer.frame(encodeHello({ purpose, from: sid, to, ensembleId, nonce: this.#nonce })));
  }

  #report(fault: WireFault): void {
    if (this.#reported) return;
    this.#reported = true;
    this.#context.onViolation?.({ ...fault, peer: this.#peer, purpose: this.#purpose === 'CLIENT' ? undefined : this.#purpose });
  }

  #markClosed(): void {
    this.#stage = 'CLOSED';
    this.#timer.cancel();
    this.#waiting = [];
    this.#waitingForRoom = [];
    this.#context.links?.delete(this);
  }
}
