/**
 * Checks the login on an incoming stream (`SaslQuorumAuthServer`). If a login is required, the
 * transport learns of the stream only after it has succeeded.
 */
import type { Clock, SaslMechanism, SaslStep, Timer } from '@quorate/ports';
import { encodeUtf8, JuteWriter } from '@quorate/protocol/internal';
import type { Sid } from '../../membership/config.js';
import type { ByteQueue } from '../byte-queue.js';
import type { ByteChannelHandler } from '../byte-transport.js';
import { LoginConversation, type LoginRole, NO_BYTES } from './login-conversation.js';
import { encodeLoginPacket, isLoginNext, LoginStatus, MAGIC_BYTES, takeLoginPacket } from './login-packet.js';
import type { AcceptedStream } from './peer-streams.js';
import { type ElectionHello, takeElectionHello, writeElectionHello } from './zookeeper-election.js';

export interface LoginAcceptorOptions {
  readonly mechanism: SaslMechanism;
  readonly isRequired: boolean;
  readonly clock: Clock;
  readonly stream: AcceptedStream;
  /** Returns why a peer that has proved its name is no server of the ensemble, if it is none. */
  readonly refusalOf: (step: SaslStep) => string | undefined;
  /** Returns true if this server's own election stream to a peer has overtaken this one. */
  readonly isOvertaken: (from: Sid) => boolean;
  /** Passes the stream to the transport. */
  readonly accept: (stream: AcceptedStream) => ByteChannelHandler;
  /** Called when the login is over, with the reason if it has failed, and the sid in the hello. */
  readonly onEnd: (failure?: string, claimed?: Sid) => void;
}

/**
 * The silence after a hello from which an optional login is no longer expected. A server that was
 * asked to dial back may have nothing to say until it has heard this one's vote.
 */
export const LOGIN_EXPECTED_MS = 500;

/**
 * - HELLO: an election's hello is due.
 * - UNDECIDED: the next bytes show whether the peer logs in.
 * - EXCHANGING: tokens go back and forth.
 */
type Stage = 'HELLO' | 'UNDECIDED' | 'EXCHANGING';

const NO_LOGIN = 'it does not log in, which is required here: it needs quorum.auth.learnerRequireSasl=true';

export class LoginAcceptor implements ByteChannelHandler, LoginRole {
  readonly #options: LoginAcceptorOptions;
  readonly #conversation: LoginConversation;
  #stage: Stage;
  /** An election's hello, and the verdict on the certificate, which a closed stream cannot give. */
  #hello: (ElectionHello & { readonly mayBe: boolean }) | undefined;
  #silence: Timer | undefined;
  #hasSpoken = false;
  /** The transport's handler, once the stream is admitted and until either end closes it. */
  #handler: ByteChannelHandler | undefined;

  constructor(options: LoginAcceptorOptions) {
    this.#options = options;
    this.#stage = options.stream.purpose === 'ELECTION' ? 'HELLO' : 'UNDECIDED';
    this.#conversation = new LoginConversation(this, options.clock);
    this.#conversation.begin();
  }

  onBytes(bytes: Uint8Array): void {
    if (this.#handler !== undefined) return this.#handler.onBytes(bytes);
    this.#hasSpoken = true;
    this.#conversation.onBytes(bytes);
  }

  onClose(): void {
    if (this.#handler !== undefined) this.#handler.onClose();
    else this.#conversation.onClose();
  }

  /** Ends the login without a word to either side. */
  abandon(): void {
    this.#end(undefined);
  }

  onQueued(queue: ByteQueue): void {
    if (this.#stage === 'HELLO') this.#takeHello(queue);
    if (this.#stage === 'HELLO') return;
    if (this.#stage === 'UNDECIDED') {
      if (queue.length < MAGIC_BYTES) return;
      if (!isLoginNext(queue)) return this.#onNoLogin();
      this.#silence?.cancel();
      this.#stage = 'EXCHANGING';
    }
    const packet = takeLoginPacket(queue);
    if (packet?.status === LoginStatus.ERROR) this.onFailure('it cannot begin, usually because it gets no ticket. Its log has the cause');
    else if (packet !== undefined) this.#conversation.step(this.#options.mechanism, '', packet.token);
  }

  onStep(step: SaslStep): void {
    if (!step.isComplete) return this.#send(LoginStatus.IN_PROGRESS, step.token ?? NO_BYTES);
    const refusal = this.#options.refusalOf(step);
    if (refusal !== undefined) return this.#refuse(refusal, refusal);
    this.#send(LoginStatus.SUCCESS, step.token);
    this.#admit(this.#end(undefined));
  }

  onHangUp(): void {
    if (this.#stage === 'UNDECIDED' && this.#hello !== undefined) this.#onNoLogin();
    else this.onFailure('it has closed the connection during the login. Its log has the cause');
  }

  onFailure(reason: string): void {
    // A stranger must not learn which users and files exist here, so it is not told the reason.
    if (this.#stage === 'EXCHANGING') return this.#refuse(reason, '');
    // Health checks connect without a word.
    this.#end(this.#hasSpoken ? reason : undefined);
    this.#options.stream.close();
  }

  #takeHello(queue: ByteQueue): void {
    const { stream, clock, isRequired } = this.#options;
    const hello = takeElectionHello(queue);
    if (hello === undefined) return;
    this.#hello = { ...hello, mayBe: stream.mayBe(hello.from, hello.address) };
    this.#stage = 'UNDECIDED';
    if (!isRequired) this.#silence = clock.setTimer(LOGIN_EXPECTED_MS, () => this.#onNoLogin());
  }

  #onNoLogin(): void {
    if (this.#options.isRequired) this.#refuse(NO_LOGIN, NO_LOGIN);
    else this.#admit(this.#end(undefined));
  }

  /** Reports a failure to both sides. As in ZooKeeper, an optional login may fail. */
  #refuse(reason: string, told: string): void {
    this.#send(LoginStatus.ERROR, encodeUtf8(told));
    const rest = this.#end(reason);
    if (this.#options.isRequired) this.#options.stream.close();
    else this.#admit(rest);
  }

  #send(status: LoginStatus, token: Uint8Array | null): void {
    this.#options.stream.send(encodeLoginPacket({ status, token }));
  }

  #end(failure: string | undefined): Uint8Array {
    this.#silence?.cancel();
    this.#options.onEnd(failure, this.#hello?.from);
    return this.#conversation.end();
  }

  /** Gives the stream to the transport, as if there had been no login. */
  #admit(rest: Uint8Array): void {
    const { stream, accept, isOvertaken } = this.#options;
    const hello = this.#hello;
    // A slow login delays a request to dial back. It would then close the stream that answers it,
    // which causes the next request, without end.
    if (hello !== undefined && isOvertaken(hello.from)) return stream.close();
    this.#handler = accept({
      purpose: stream.purpose,
      mayBe: (sid, announced) => hello?.mayBe ?? stream.mayBe(sid, announced),
      send: (bytes) => stream.send(bytes),
      awaitRoom: (ready) => stream.awaitRoom(ready),
      close: () => {
        this.#handler = undefined;
        stream.close();
      },
    });
    if (hello !== undefined) this.#handler.onBytes(bytesOf(hello));
    if (rest.length > 0) this.#handler?.onBytes(rest);
    if (this.#conversation.hasHungUp) this.#handler?.onClose();
  }
}

function bytesOf({ from, address }: ElectionHello): Uint8Array {
  const writer = new JuteWriter();
  writeElectionHello(writer, from, address);
  return writer.finish();
}
