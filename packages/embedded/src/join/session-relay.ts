/**
 * Carries the connections of an instance's own clients to its stand-in (core/detour.ts). They are
 * local there as they are here, and prove their sessions and ids themselves.
 */
import type { Connection, Connector } from '@quorate/client';
import { assert, type ClientMessage, type ServerMessage } from '@quorate/protocol';
import type { ClientLink } from '@quorate/server';
import type { LinkPort } from '@quorate/system/internal';

/** The longest wait for a moment at which a connection can end without failing a request. */
const IDLE_WAIT_MS_MAX = 500;

export class SessionRelay implements LinkPort {
  readonly #link: ClientLink;
  readonly #connection: Connection;
  readonly #onEnd: () => void;
  /** The messages that have come while the connection opens. The link is paused meanwhile. */
  #early: ClientMessage[] | undefined = [];
  #unanswered = 0;
  /** Defined once this relay is to end. */
  #deadline: NodeJS.Timeout | undefined;

  constructor(link: ClientLink, connector: Connector, onEnd: () => void) {
    assert(link.isLocal === true, 'a relay gives no client the rights of a local one');
    this.#link = link;
    this.#onEnd = onEnd;
    this.#connection = connector.connect(0, {
      onOpen: () => this.#onOpen(),
      onMessage: (message) => this.#onMessage(message),
      onClose: () => this.close(),
    });
  }

  receive(message: ClientMessage): void {
    if (message.kind === 'malformed') return this.close();
    if (this.#early !== undefined) {
      this.#early.push(message);
      this.#link.pause?.();
      return;
    }
    this.#unanswered++;
    this.#connection.send(message);
  }

  heard(): void {}

  closed(): void {
    clearTimeout(this.#deadline);
    this.#connection.close();
    this.#onEnd();
  }

  /** Ends the connection. The client keeps its session, and connects again. */
  close(): void {
    this.closed();
    this.#link.close();
  }

  closeWhenIdle(): void {
    if (this.#unanswered === 0) this.close();
    else this.#deadline ??= setTimeout(() => this.close(), IDLE_WAIT_MS_MAX);
  }

  #onOpen(): void {
    const early = this.#early ?? [];
    this.#early = undefined;
    for (const message of early) this.receive(message);
    this.#link.resume?.();
  }

  #onMessage(message: ServerMessage): void {
    if (message.kind !== 'event') this.#unanswered--;
    this.#link.send(message);
    if (this.#deadline !== undefined) this.closeWhenIdle();
  }
}
