/** The connections that listeners bring to an ensemble, as the targets of `cutOff`. */
import type { Clock } from '@quorate/ports';
import type { ClientLink, ClientPort, Server } from '@quorate/server';

type LinkPort = Pick<ClientPort, 'receive' | 'heard' | 'closed'> & { mayDecode?(bytes: number): boolean };

/**
 * A client outside the ensemble is known only by its session. A cut ends its connection at the
 * server alone, so nothing has to be buffered, and the client hears nothing until `heal`.
 */
export class AcceptedLinks {
  readonly #clock: Clock;
  readonly #links = new WeakMap<ClientPort, ClientLink>();
  readonly #cutSessions = new Set<bigint>();
  /** The links that are open only at the client's end. */
  readonly #silent = new Set<ClientLink>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Gives a link to a server, or closes it if there is none. */
  accept(link: ClientLink, server: Server | undefined): LinkPort {
    if (server === undefined) {
      this.#clock.defer(() => link.close());
      return { receive() {}, heard() {}, closed() {} };
    }
    const port = server.accept(link);
    this.#links.set(port, link);
    return {
      receive: (message) => {
        const isCut = this.#cutSessions.size > 0 && this.#cutSessions.has(message.kind === 'connect' ? message.sessionId : port.sessionId);
        if (isCut && !port.isClosed) port.close();
        else port.receive(message);
      },
      mayDecode: (bytes) => port.mayDecode(bytes),
      heard: () => port.heard(),
      closed: () => {
        this.#silent.delete(link);
        port.closed();
      },
    };
  }

  /** Returns false if the session is neither connected through a listener, nor cut off already. */
  cut(session: bigint, servers: readonly Server[]): boolean {
    // Connections have the session 0 during their handshake.
    if (session === 0n) return false;
    for (const port of servers.flatMap((server) => server.portsOf(session))) {
      const link = this.#links.get(port);
      if (link === undefined) continue;
      this.#cutSessions.add(session);
      this.#silent.add(link);
      port.closed();
    }
    return this.#cutSessions.has(session);
  }

  /** Closes the silent links, so that their clients reconnect. Returns false if none was cut. */
  heal(): boolean {
    const wasCut = this.#cutSessions.size > 0;
    this.#cutSessions.clear();
    for (const link of this.#silent) link.close();
    this.#silent.clear();
    return wasCut;
  }
}
