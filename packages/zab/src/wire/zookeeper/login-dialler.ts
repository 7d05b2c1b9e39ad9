/**
 * A stream on which this server logs in before it speaks (`SaslQuorumAuthLearner`). Only an
 * election's hello precedes the login. Nothing else passes in either direction until the acceptor
 * has reported success and the mechanism has verified the acceptor.
 */
import type { Clock, SaslMechanism, SaslStep } from '@quorate/ports';
import type { ByteQueue } from '../byte-queue.js';
import type { ByteChannel, ByteChannelHandler } from '../byte-transport.js';
import type { ChannelPurpose } from '../violation.js';
import { YOUNG_MS } from './election-peer.js';
import { LoginConversation, type LoginRole, NO_BYTES } from './login-conversation.js';
import { encodeLoginPacket, LoginStatus, takeLoginPacket } from './login-packet.js';

export interface LoginDiallerOptions {
  readonly mechanism: SaslMechanism;
  readonly peerHost: string;
  readonly purpose: ChannelPurpose;
  readonly clock: Clock;
  readonly open: (handler: ByteChannelHandler) => ByteChannel;
  readonly handler: ByteChannelHandler;
  /** Called when the login is over, with the reason if it has failed. It may be called again. */
  readonly onEnd: (failure?: string) => void;
}

/**
 * - DIALLING: the stream is not connected yet.
 * - EXCHANGING: tokens go back and forth.
 * - COMPLETE: the mechanism is content, and the acceptor's verdict is due.
 * - VERIFYING: the acceptor is content, and the mechanism checks its last token.
 * - OPEN: bytes pass.
 */
type Stage = 'DIALLING' | 'EXCHANGING' | 'COMPLETE' | 'VERIFYING' | 'OPEN';

const REASON_LENGTH_MAX = 300;

export class LoginDialler implements ByteChannel, LoginRole {
  readonly #options: LoginDiallerOptions;
  readonly #conversation: LoginConversation;
  readonly #stream: ByteChannel;
  #stage: Stage = 'DIALLING';
  /** The bytes that the owner has sent during the login. The time limit bounds them. */
  readonly #held: Uint8Array[] = [];
  readonly #waitingForRoom: (() => void)[] = [];
  #hasSpoken = false;
  #isClosed = false;
  #openedAtMs = Number.POSITIVE_INFINITY;

  constructor(options: LoginDiallerOptions) {
    const { open, clock, handler } = options;
    this.#options = options;
    this.#conversation = new LoginConversation(this, clock);
    this.#stream = open({
      onBytes: (bytes) => (this.#stage === 'OPEN' ? handler.onBytes(bytes) : this.#conversation.onBytes(bytes)),
      onClose: () => (this.#stage === 'OPEN' ? this.#reportClose() : this.#conversation.onClose()),
    });
    // A stream has room once it is connected. A peer that is down thus costs no request to a KDC.
    this.#stream.awaitRoom(() => this.#onConnected());
  }

  send(bytes: Uint8Array): void {
    if (this.#stage === 'OPEN') this.#stream.send(bytes);
    else if (!this.#isClosed) this.#held.push(bytes);
  }

  awaitRoom(ready: () => void): void {
    if (this.#stage === 'OPEN') this.#stream.awaitRoom(ready);
    else this.#waitingForRoom.push(ready);
  }

  close(): void {
    this.#isClosed = true;
    // A request to dial back closes after its hello, but counts only once the login is complete.
    if (this.#stage !== 'OPEN' && this.#options.purpose === 'ELECTION') return;
    this.abandon();
    this.#stream.close();
  }

  /** Returns true if this stream makes needless a request to dial back that began at a time. */
  answersRequestOf(sinceMs: number): boolean {
    return !this.#isClosed && this.#stage !== 'DIALLING' && sinceMs - this.#openedAtMs < YOUNG_MS;
  }

  /** Ends the login without a word to either side. */
  abandon(): void {
    this.#conversation.end();
    this.#options.onEnd();
  }

  onQueued(queue: ByteQueue): void {
    if (this.#stage === 'DIALLING') return;
    const packet = takeLoginPacket(queue);
    if (packet === undefined) return;
    const { status, token } = packet;
    if (status === LoginStatus.ERROR) return this.#onRefusal(token);
    if (this.#stage === 'COMPLETE')
      return status === LoginStatus.SUCCESS ? this.#becomeOpen() : this.onFailure('it asks for more after the last token');
    if (status === LoginStatus.SUCCESS) this.#stage = 'VERIFYING';
    this.#step(token);
  }

  onStep({ token, isComplete }: SaslStep): void {
    if (this.#stage === 'VERIFYING')
      return isComplete && !token?.length ? this.#becomeOpen() : this.onFailure('it reports success before it has proved its identity');
    if (isComplete) this.#stage = 'COMPLETE';
    this.#sendPacket(LoginStatus.IN_PROGRESS, token ?? NO_BYTES);
  }

  onHangUp(): void {
    // Whoever dials reports a peer that cannot be reached.
    if (this.#stage === 'DIALLING') return this.#giveUp(undefined);
    this.onFailure('it has closed the connection: it may lack quorum.auth.enableSasl=true, or be stopping');
  }

  onFailure(reason: string): void {
    // Without a word, the acceptor would take this server for a health check and log nothing.
    if (!this.#hasSpoken) this.#sendPacket(LoginStatus.ERROR, NO_BYTES);
    this.#giveUp(reason);
  }

  #onRefusal(token: Uint8Array | null): void {
    // A later refusal is about the name that this server has proved.
    if (this.#stage === 'EXCHANGING') this.#conversation.noteRefusal();
    this.onFailure(refusalIn(token));
  }

  #onConnected(): void {
    if (this.#conversation.hasEnded) return;
    this.#stage = 'EXCHANGING';
    this.#conversation.begin();
    this.#step(NO_BYTES);
  }

  #step(token: Uint8Array | null): void {
    this.#conversation.step(this.#options.mechanism, this.#options.peerHost, token);
  }

  #sendPacket(status: LoginStatus, token: Uint8Array): void {
    // The hello has waited for the first token, so that the acceptor sees at once what follows it.
    if (!this.#hasSpoken && this.#options.purpose === 'ELECTION') this.#stream.send(this.#held.shift() ?? NO_BYTES);
    this.#hasSpoken = true;
    this.#stream.send(encodeLoginPacket({ status, token }));
  }

  #giveUp(reason: string | undefined): void {
    this.#conversation.end();
    this.#options.onEnd(reason);
    this.#stream.close();
    this.#reportClose();
  }

  #reportClose(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#options.handler.onClose();
  }

  #becomeOpen(): void {
    const { handler, onEnd, clock } = this.#options;
    const rest = this.#conversation.end();
    this.#stage = 'OPEN';
    this.#openedAtMs = clock.now();
    onEnd();
    for (const bytes of this.#held.splice(0)) this.#stream.send(bytes);
    if (this.#isClosed) return this.#stream.close();
    for (const ready of this.#waitingForRoom.splice(0)) this.#stream.awaitRoom(ready);
    if (rest.length > 0) handler.onBytes(rest);
    if (this.#conversation.hasHungUp) this.#reportClose();
  }
}

/** Describes a refusal. The text of the peer is cut down to what is safe in a log. */
function refusalIn(token: Uint8Array | null): string {
  const printable = token?.subarray(0, REASON_LENGTH_MAX).filter((byte) => byte >= 0x20 && byte < 0x7f) ?? NO_BYTES;
  if (printable.length > 0) return `it refuses: ${String.fromCharCode(...printable)}`;
  return 'it refuses the login, usually for a wrong password, an unknown user or principal, or another mechanism. Its log has the cause';
}
