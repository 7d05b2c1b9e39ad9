/** The connections between the clients of one process and the servers, with their faults. */
import type { Connection, ConnectionHandler, Connector } from '@quorate/client';
import { type ClientMessage, OpCode, type ServerMessage } from '@quorate/protocol';
import type { ActorProcess } from './actor-process.js';
import type { MessageBatches } from './message-batches.js';

/** The fate of a request. */
export type Fate =
  /** The request is sent. */
  | 'pass'
  /** The connection ends, and the request is not sent. */
  | 'lose request'
  /** The request is performed, and the connection ends before the reply. */
  | 'lose reply';

export interface ActorConnectorOptions {
  /** The connector to the servers. */
  readonly inner: Connector;
  readonly process: ActorProcess;
  /** Batches the incoming messages; absent if each one is delivered alone. */
  readonly batches?: MessageBatches | undefined;
  /** Returns the fate of the next request. Called for each request with a positive xid. */
  readonly fateOf: () => Fate;
  /** Called when a request or a reply is lost, and its connection with it. */
  readonly onLoss: () => void;
}

export class ActorConnector implements Connector {
  readonly servers: number;
  readonly options: ActorConnectorOptions;
  readonly open = new Set<ActorConnection>();
  /** The messages that are held up, as tasks that deliver them; undefined while nothing is. */
  #heldUp: (() => void)[] | undefined;

  constructor(options: ActorConnectorOptions) {
    this.servers = options.inner.servers;
    this.options = options;
  }

  get isHeldUp(): boolean {
    return this.#heldUp !== undefined;
  }

  connect(index: number, handler: ConnectionHandler): Connection {
    return new ActorConnection(this, index, handler);
  }

  /** Ends all connections, as a network failure would. */
  cutAll(): void {
    for (const connection of [...this.open]) connection.cut();
  }

  /** Holds up everything in both directions from now on. Neither side is told. */
  holdUp(): void {
    this.#heldUp ??= [];
  }

  /** Delivers everything that was held up, in order. */
  deliver(): void {
    const heldUp = this.#heldUp ?? [];
    this.#heldUp = undefined;
    for (const task of heldUp) task();
  }

  /** Runs a task when the network delivers the corresponding message. */
  transmit(task: () => void): void {
    if (this.#heldUp === undefined) task();
    else this.#heldUp.push(task);
  }

  /** Closes all connections, because the process is gone. */
  closeAll(): void {
    for (const connection of [...this.open]) connection.close();
  }
}

class ActorConnection implements Connection {
  readonly #connector: ActorConnector;
  readonly #handler: ConnectionHandler;
  #inner: Connection | undefined;
  #ended = false;
  /** The xid of the request whose reply will be lost. */
  #lostReplyXid: number | undefined;

  constructor(connector: ActorConnector, index: number, handler: ConnectionHandler) {
    this.#connector = connector;
    this.#handler = handler;
    connector.open.add(this);
    const { inner, process, batches } = this.#connector.options;
    const receive = (task: () => void): void => {
      const delivery = (): void => process.enter(() => this.#ifOpen(task));
      this.#connector.transmit(() => (batches === undefined ? delivery() : batches.deliver(delivery)));
    };
    this.#connector.transmit(() => {
      this.#inner = inner.connect(index, {
        onOpen: () => receive(() => this.#handler.onOpen()),
        onMessage: (message) => receive(() => this.#onMessage(message)),
        onClose: (reason) => receive(() => this.#onClose(reason)),
      });
    });
  }

  send(message: ClientMessage): void {
    if (this.#ended) return;
    if (message.kind === 'request' && (message.xid > 0 || message.request.type === OpCode.sync)) {
      const fate = this.#connector.options.fateOf();
      if (fate === 'lose request') return this.#lose();
      if (fate === 'lose reply') this.#lostReplyXid = message.xid;
    }
    this.#connector.transmit(() => this.#inner?.send(message));
  }

  cut(): void {
    if (this.#ended) return;
    this.#inner?.close();
    this.#connector.options.process.enter(() => this.#ifOpen(() => this.#onClose(new Error('the network has ended the connection'))));
  }

  #onMessage(message: ServerMessage): void {
    if (message.kind === 'reply' && message.xid === this.#lostReplyXid) return this.#lose();
    this.#handler.onMessage(message);
  }

  /** Loses a message, and the connection with it. */
  #lose(): void {
    this.#connector.options.onLoss();
    this.#inner?.close();
    // The client hears of it later, not within its call of `send`.
    this.#connector.options.process.defer(() => this.#ifOpen(() => this.#onClose(new Error('the connection ended at this request'))));
  }

  #onClose(reason: Error | undefined): void {
    this.close();
    this.#handler.onClose(reason);
  }

  #ifOpen(task: () => void): void {
    if (!this.#ended) task();
  }

  close(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#connector.open.delete(this);
    this.#connector.transmit(() => this.#inner?.close());
  }
}
