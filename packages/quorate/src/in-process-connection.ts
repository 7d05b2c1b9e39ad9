/**
 * A connection within the process. Messages are passed by reference, in order, in a later turn.
 *
 * The later turn keeps clients and servers from running inside each other's calls. All messages of
 * one turn travel together, so the turn costs little per message.
 *
 * Data and child names are copied here on their way to the client. The client copies its requests
 * itself.
 *
 * As on a socket, the server stops reading from a client that has many unread replies. If there are
 * too many, the client is disconnected, but keeps its session. Unread requests count against the
 * client's own limit of pending calls.
 */
import type { Connection, ConnectionHandler } from '@quorate/client';
import type { Clock } from '@quorate/ports';
import {
  borrowing,
  type ClientMessage,
  type GetChildren2Response,
  type GetChildrenResponse,
  type GetDataResponse,
  OpCode,
  type ServerMessage,
} from '@quorate/protocol/internal';
import { type ClientLink, type ClientPort, serverMessageBytes } from '@quorate/server/internal';
import type { ProcessHold } from './process-hold.js';

/** The size of unread replies and events at which the server stops reading from a client. */
const OUTBOX_PAUSE_BYTES = 1024 * 1024;

/** The size of unread replies and events above which a client is disconnected. */
export const OUTBOX_BYTES_MAX = 64 * 1024 * 1024;

type ServerEnd = Pick<ClientPort, 'receive' | 'closed'>;

export class InProcessConnection implements Connection {
  readonly #clock: Pick<Clock, 'defer'>;
  readonly #handler: ConnectionHandler;
  readonly #hold: ProcessHold | undefined;
  /** Requests that the server has not answered. */
  #unanswered = 0;
  #port: ServerEnd | undefined;
  /** True once the client has closed the connection, or was told of its end. */
  #closed = false;
  /** True once the server has closed the connection, or was told of its end. */
  #closedByServer = false;
  #paused = false;
  #opened = false;
  #refusal: Error | undefined;
  /** True once the unread replies have exceeded `OUTBOX_BYTES_MAX`. */
  #overflown = false;

  #requests: ClientMessage[] = [];
  /** How many of the requests the server has taken. */
  #taken = 0;
  #replies: ServerMessage[] = [];
  #replyBytes = 0;
  #requestTurn = false;
  #replyTurn = false;

  /** @param hold keeps the process alive while a request is unanswered. */
  constructor(clock: Pick<Clock, 'defer'>, handler: ConnectionHandler, hold?: ProcessHold) {
    this.#clock = clock;
    this.#handler = handler;
    this.#hold = hold;
    borrowing(this);
  }

  /** Connects to the server to which `accept` belongs. */
  open(accept: (link: ClientLink) => ServerEnd): void {
    const link: ClientLink = {
      isLocal: true,
      send: (message) => this.#sendToClient(message),
      close: () => this.#closeByServer(),
      pause: () => {
        this.#paused = true;
      },
      resume: () => {
        this.#paused = false;
        this.#scheduleRequests();
      },
    };
    this.#port = accept(borrowing(link));
    this.#scheduleReplies();
  }

  /** Fails the connection, because the server is down or out of reach. */
  refuse(reason: Error): void {
    this.#refusal = reason;
    this.#closeByServer();
  }

  send(message: ClientMessage): void {
    if (this.#closed || this.#closedByServer) return;
    this.#requests.push(message);
    if (message.kind === 'request') {
      this.#unanswered++;
      this.#hold?.noteRequest();
    }
    this.#scheduleRequests();
  }

  close(): void {
    if (this.#closed) return;
    this.#end();
    this.#scheduleRequests();
  }

  #end(): void {
    this.#closed = true;
    this.#hold?.noteAnswers(this.#unanswered);
    this.#unanswered = 0;
  }

  #sendToClient(message: ServerMessage): void {
    if (this.#closed || this.#closedByServer || this.#overflown) return;
    this.#replies.push(message);
    if (message.kind === 'reply' && this.#unanswered > 0) {
      this.#unanswered--;
      this.#hold?.noteAnswers(1);
    }
    this.#replyBytes += serverMessageBytes(message);
    if (this.#replyBytes > OUTBOX_BYTES_MAX) this.#overflow();
    this.#scheduleReplies();
  }

  /**
   * Drops all unread replies, so that the client never sees a gap. The server learns of the close
   * in a later turn, as with any connection.
   */
  #overflow(): void {
    this.#overflown = true;
    this.#replies = [];
    this.#replyBytes = 0;
    this.#refusal = new Error(`more than ${OUTBOX_BYTES_MAX} bytes of answers and events waited for this client`);
    this.#scheduleRequests();
  }

  #closeByServer(): void {
    this.#closedByServer = true;
    this.#scheduleReplies();
  }

  #scheduleRequests(): void {
    if (this.#requestTurn) return;
    this.#requestTurn = true;
    this.#clock.defer(this.#deliverRequests);
  }

  #scheduleReplies(): void {
    if (this.#replyTurn) return;
    this.#replyTurn = true;
    this.#clock.defer(this.#deliverReplies);
  }

  readonly #deliverRequests = (): void => {
    const port = this.#port;
    while (
      this.#taken < this.#requests.length &&
      !this.#paused &&
      this.#replyBytes < OUTBOX_PAUSE_BYTES &&
      !this.#closedByServer &&
      !this.#overflown
    ) {
      port?.receive(this.#requests[this.#taken++] as ClientMessage);
    }
    this.#requestTurn = false;
    this.#dropTaken();
    if (!(this.#closed || this.#overflown) || this.#closedByServer) return;
    // Requests that a paused server has not read yet are dropped.
    this.#closedByServer = true;
    port?.closed();
  };

  /** Frees the consumed requests once they fill half of the array, which takes linear time. */
  #dropTaken(): void {
    if (this.#taken * 2 < this.#requests.length) return;
    this.#requests = this.#taken === this.#requests.length ? [] : this.#requests.slice(this.#taken);
    this.#taken = 0;
  }

  readonly #deliverReplies = (): void => {
    if (!this.#opened && this.#refusal === undefined && !this.#closed) {
      this.#opened = true;
      this.#handler.onOpen();
    }
    const replies = this.#replies;
    this.#replies = [];
    this.#replyBytes = 0;
    for (let index = 0; index < replies.length && !this.#closed; index++)
      this.#handler.onMessage(withOwnData(replies[index] as ServerMessage));
    this.#replyTurn = false;
    // Resume reading, if the unread replies had stopped it.
    if (this.#taken < this.#requests.length) this.#scheduleRequests();
    if (this.#closed) return;
    if (this.#replies.length > 0) return this.#scheduleReplies();
    if (!this.#closedByServer && !this.#overflown) return;
    this.#end();
    this.#handler.onClose(this.#refusal ?? new Error('the server has ended the connection'));
  };
}

/** Copies the data and names that belong to the tree, because the receiver may change them. */
function withOwnData(message: ServerMessage): ServerMessage {
  if (message.kind !== 'reply') return message;
  const { kind, xid, zxid, err, response } = message;
  switch (response?.type) {
    case OpCode.getData:
      // The most frequent reply is copied field by field, which is quicker than a spread.
      return {
        kind,
        xid,
        zxid,
        err,
        response: { type: response.type, data: response.data && new Uint8Array(response.data), stat: response.stat },
      };
    case OpCode.getChildren:
    case OpCode.getChildren2:
      return { ...message, response: copied(response) };
    case OpCode.multiRead:
      return {
        ...message,
        response: { ...response, results: response.results.map((result) => (result.type === OpCode.error ? result : copied(result))) },
      };
    default:
      return message;
  }
}

function copied<R extends GetDataResponse | GetChildrenResponse | GetChildren2Response>(response: R): R {
  if (response.type === OpCode.getData) return { ...response, data: response.data === null ? null : response.data.slice() };
  return { ...response, children: response.children.slice() };
}
