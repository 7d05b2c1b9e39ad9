/** Connects to the server of this computer, whichever process runs it. */
import type { Connection, ConnectionHandler, Connector } from '@quorate/client';
import { streamConnector } from '@quorate/connect/internal';
import { realClock, type Timer } from '@quorate/ports';
import { borrowing } from '@quorate/protocol/internal';
import type { Outlook } from '@quorate/server/internal';
import { connectLocal } from '@quorate/system/internal';
import { SocketDirectory, type SocketOptions } from '../directory/socket-directory.js';
import { marked } from './local-greeting.js';

/** The pause between two dials. The client's own pauses would make a take-over slower. */
const REDIAL_MS = 5;
const DIALS_MAX = 200;

/** One in this many dials is made while no server is known to run. Many would slow its start. */
const BLIND_DIAL_EVERY = 20;

/** @param outlook returns what this process knows of the server, if it follows its reports. */
export function localConnector(directory: string, outlook?: () => Outlook, options?: SocketOptions): Connector {
  return { servers: 1, connect: (_index, handler) => borrowing(new RedialingConnection(directory, handler, options, outlook)), outlook };
}

/** A connection that waits briefly for a server that is starting. */
class RedialingConnection implements Connection {
  readonly #directory: string;
  readonly #options: SocketOptions | undefined;
  readonly #outlook: (() => Outlook) | undefined;
  readonly #handler: ConnectionHandler;
  #connection: Connection | undefined;
  /** The directory, while a dial is under way. Deno hands its path to the system only later. */
  #sockets: SocketDirectory | undefined;
  #timer: Timer | undefined;
  #dialsLeft = DIALS_MAX;

  constructor(directory: string, handler: ConnectionHandler, options: SocketOptions | undefined, outlook?: () => Outlook) {
    this.#directory = directory;
    this.#options = options;
    this.#outlook = outlook;
    this.#handler = handler;
    this.#dial();
  }

  send(message: Parameters<Connection['send']>[0]): void {
    this.#connection?.send(marked(message));
  }

  close(): void {
    this.#timer?.cancel();
    this.#connection?.close();
    this.#sockets?.close();
  }

  abort(): void {
    this.#timer?.cancel();
    this.#connection?.abort?.();
    this.#sockets?.close();
  }

  #redial(): void {
    if (this.#dialsLeft % BLIND_DIAL_EVERY === 0 || this.#outlook?.().isRunning !== false) return this.#dial();
    this.#dialsLeft--;
    this.#timer = realClock.setTimer(REDIAL_MS, () => this.#redial());
  }

  #dial(): void {
    try {
      const sockets = new SocketDirectory(this.#directory, this.#options);
      this.#sockets = sockets;
      this.#connection = streamConnector(() => connectLocal(sockets.clients)).connect(0, {
        onOpen: () => {
          sockets.close();
          this.#dialsLeft = 0;
          this.#handler.onOpen();
        },
        onMessage: (message) => this.#handler.onMessage(message),
        onClose: (reason) => {
          sockets.close();
          if (this.#dialsLeft-- > 0) this.#timer = realClock.setTimer(REDIAL_MS, () => this.#redial());
          // Without a reason, the client would suspect a limit that this socket does not have.
          else this.#handler.onClose(reason ?? new Error(`the server in ${this.#directory} has closed the connection`));
        },
      });
    } catch (error) {
      this.#sockets?.close();
      this.#timer = realClock.setTimer(0, () => this.#handler.onClose(error as Error));
    }
  }
}
