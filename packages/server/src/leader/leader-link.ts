/**
 * Carries requests and session messages between a server and its leader, which may be the same
 * server (`Learner`, `LearnerHandler`).
 */
import { JuteWriter } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import type { Broadcast } from '../broadcast.js';
import { encodeForwardedRequest, type ForwardedRequest } from '../messages/forwarded-request.js';
import { encodeSessionMessage, type HeldSession, type SessionMessage } from '../messages/session-messages.js';
import type { Leadership } from './leadership.js';

export interface LeaderLinkOptions {
  readonly sid: Sid;
  readonly broadcast: Broadcast;
  /** Called with each session message from the leader. */
  readonly onMessage: (message: SessionMessage) => void;
}

export class LeaderLink {
  readonly #options: LeaderLinkOptions;
  /** Defined while this server serves as the leader, and during its pauses. */
  leadership: Leadership | undefined;
  /** A reusable buffer for forwarded requests. */
  readonly #writer = new JuteWriter();

  constructor(options: LeaderLinkOptions) {
    this.#options = options;
  }

  forward(forwarded: ForwardedRequest): void {
    if (this.leadership !== undefined) this.leadership.take(this.#options.sid, forwarded);
    else this.#options.broadcast.request(encodeForwardedRequest(forwarded, this.#writer));
  }

  /** Asks the leader to move the session to this server. */
  renew(session: bigint, timeOut: number): void {
    if (this.leadership !== undefined) this.leadership.renew(this.#options.sid, session, timeOut);
    else this.#options.broadcast.revalidate(encodeSessionMessage({ type: 'renew', session, timeOut }));
  }

  /** Tells a new leader which sessions are still connected to this server. */
  hold(sessions: readonly HeldSession[]): void {
    if (this.leadership !== undefined) this.leadership.hold(this.#options.sid, sessions);
    else if (sessions.length > 0) this.#options.broadcast.revalidate(encodeSessionMessage({ type: 'hold', sessions }));
  }

  /** Sends a session message from this leader to a server, which may be the leader itself. */
  tell(to: Sid, message: SessionMessage): void {
    if (to === this.#options.sid) this.#options.onMessage(message);
    else this.#options.broadcast.answerRevalidate(to, encodeSessionMessage(message));
  }

  /** Handles a session message from another server. */
  onMessage(from: Sid, message: SessionMessage): void {
    if (message.type === 'renew') this.leadership?.renew(from, message.session, message.timeOut);
    else if (message.type === 'hold') this.leadership?.hold(from, message.sessions);
    else if (this.leadership === undefined) this.#options.onMessage(message);
  }
}
