/** A connector by which a test acts between two requests of a client. */
import type { Connection, ConnectionHandler, Connector } from '@quorate/client';
import { type ClientMessage, OpCode, type Request } from '@quorate/protocol';

const NAMES = new Map<number, string>(Object.entries(OpCode).map(([name, type]) => [type, name.replace(/2$/, '')]));

export class TappedConnector implements Connector {
  readonly servers = 1;
  /** The requests with a path on the newest connection, like `check /a, create /b` for a multi. */
  requests: string[] = [];
  /** True while new connections fail. */
  isAway = false;
  /** Ends the connection, and loses the requests that wait. */
  cut = (): void => {};
  readonly #inner: Connector;
  #trap: { readonly pattern: Pick<RegExp, 'test'>; spring(): Promise<unknown> } | undefined;
  #refusal: { readonly pattern: RegExp; readonly err: number } | undefined;

  constructor(inner: Connector) {
    this.#inner = inner;
  }

  /** Holds back the next request that matches, and all behind it, until an action has ended. */
  before(pattern: Pick<RegExp, 'test'>, action: () => unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#trap = { pattern, spring: () => Promise.resolve().then(action).then(resolve, reject) };
    });
  }

  /** Replaces the reply to the next request that matches with an error. */
  refuse(pattern: RegExp, err: number): void {
    this.#refusal = { pattern, err };
  }

  count(pattern: RegExp): number {
    return this.requests.filter((request) => pattern.test(request)).length;
  }

  connect(index: number, handler: ConnectionHandler): Connection {
    const errors = new Map<number, number>();
    const connection = this.#inner.connect(this.isAway ? this.#inner.servers : index, {
      onOpen: () => handler.onOpen(),
      onClose: (reason) => handler.onClose(reason),
      onMessage(message) {
        if (message.kind !== 'reply' || !errors.has(message.xid)) handler.onMessage(message);
        else handler.onMessage({ ...message, err: errors.get(message.xid) as number, response: undefined });
      },
    });
    const requests: string[] = [];
    const held: ClientMessage[] = [];
    const send = (message: ClientMessage): void => {
      if (held.length > 0) return void held.push(message);
      const text = message.kind === 'request' ? textOf(message.request) : '';
      if (message.kind !== 'request' || text === '') return connection.send(message);
      if (this.#trap?.pattern.test(text) === true) {
        held.push(message);
        void this.#trap.spring().then(() => held.splice(0).map(send));
        this.#trap = undefined;
        return;
      }
      if (this.#refusal?.pattern.test(text) === true) {
        errors.set(message.xid, this.#refusal.err);
        this.#refusal = undefined;
      }
      requests.push(text);
      connection.send(message);
    };
    this.requests = requests;
    this.cut = () => {
      connection.close();
      handler.onClose();
    };
    return { send, close: () => connection.close() };
  }
}

function textOf(request: Request): string {
  if (request.type === OpCode.multi) return request.ops.map(textOf).join(', ');
  return 'path' in request ? `${NAMES.get(request.type)} ${request.path}` : '';
}
