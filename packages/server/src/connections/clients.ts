/**
 * Tracks the connections and sessions of one server (`ServerCnxnFactory`, `LearnerSessionTracker`).
 *
 * The server must not be interrupted between `begin` and `end`. Client messages wait until `end`,
 * even if a link delivers them from inside `send`.
 */
import type { Clock } from '@quorate/ports';
import { assert, Fifo } from '@quorate/protocol/internal';
import type { ClientPort } from './client-port.js';
import type { ConnectedSession } from './connected-session.js';

export class Clients {
  readonly #clock: Clock;
  readonly #onActivity: (() => void) | undefined;
  readonly #ports = new Set<ClientPort>();
  /** Ports without a session, and the time at which each connected. */
  readonly #joining = new Map<ClientPort, number>();
  readonly #sessions = new Map<bigint, ConnectedSession>();
  /** Sessions that were active since the last `takeTouched`. */
  #touched: ConnectedSession[] = [];
  /** Ports that have paused their links. */
  readonly #paused = new Set<ClientPort>();
  /** Ports that may have buffered messages to process. */
  readonly #later = new Set<ClientPort>();
  #busy = false;

  constructor(clock: Clock, onActivity?: () => void) {
    this.#clock = clock;
    this.#onActivity = onActivity;
  }

  get size(): number {
    return this.#ports.size;
  }

  /** A copy of the list of ports, so it is safe to close them while iterating. */
  get ports(): readonly ClientPort[] {
    return [...this.#ports];
  }

  /** True if no handshake is under way, no link is paused, and no session was active. */
  get isQuiet(): boolean {
    return this.#joining.size === 0 && this.#paused.size === 0 && this.#touched.length === 0;
  }

  get busy(): boolean {
    return this.#busy;
  }

  /** A copy of the list of connected sessions, so it is safe to close them while iterating. */
  get sessions(): readonly ConnectedSession[] {
    return [...this.#sessions.values()];
  }

  session(id: bigint): ConnectedSession | undefined {
    return this.#sessions.get(id);
  }

  add(port: ClientPort): void {
    this.#ports.add(port);
    this.#joining.set(port, this.#clock.now());
    this.#onActivity?.();
  }

  /** Attaches a session to a port, which then processes its buffered messages. */
  open(port: ClientPort, { id, timeOut, scope, stamp }: Pick<ConnectedSession, 'id' | 'timeOut' | 'scope' | 'stamp'>): void {
    assert(!this.#sessions.has(id), 'a session has one connection at a server');
    const session: ConnectedSession = { id, timeOut, port, scope, stamp, forwarded: new Fifo(), touched: scope === 'ENSEMBLE' };
    this.#sessions.set(id, session);
    this.#joining.delete(port);
    if (session.touched) this.#touched.push(session);
    port.joined(session);
  }

  /** Forgets a closed port and its session. */
  remove(port: ClientPort): void {
    this.#ports.delete(port);
    this.#joining.delete(port);
    this.#later.delete(port);
    this.#paused.delete(port);
    const { session } = port;
    if (session !== undefined && this.#sessions.get(session.id) === session) this.#sessions.delete(session.id);
  }

  /** Closes the session's connection to this server, if it has one. */
  disconnect(id: bigint): void {
    this.#sessions.get(id)?.port.close();
  }

  /** Ends every connection that has begun its handshake. */
  closeBegun(): void {
    for (const port of this.ports) if (!port.isFresh) port.close();
  }

  /** Closes every connection whose client has sent a message, even one that is still buffered. */
  closeSpoken(): void {
    for (const port of this.ports) if (!port.isFresh || port.firstHeld !== undefined) port.close();
  }

  closeAll(): void {
    for (const port of this.ports) port.close();
  }

  touch(session: ConnectedSession): void {
    if (session.touched) return;
    session.touched = true;
    this.#touched.push(session);
    this.#onActivity?.();
  }

  setPaused(port: ClientPort, paused: boolean): void {
    if (paused) this.#paused.add(port);
    else this.#paused.delete(port);
  }

  /** Keeps the sessions of paused links alive, because their pings may be waiting unread. */
  hearPaused(): void {
    for (const port of this.#paused) port.heard();
  }

  /** Returns the sessions that were active since the last call. */
  takeTouched(): readonly ConnectedSession[] {
    this.hearPaused();
    const touched = this.#touched;
    this.#touched = [];
    for (const session of touched) session.touched = false;
    return touched;
  }

  /** Closes connections whose handshake has timed out, and returns their number. */
  endHandshakes(timeoutMsOf: (port: ClientPort) => number): number {
    const now = this.#clock.now();
    const over = [...this.#joining].filter(([port, since]) => now - since > timeoutMsOf(port));
    for (const [port] of over) port.close();
    return over.length;
  }

  begin(): void {
    assert(!this.#busy, 'callbacks from Zab do not nest');
    this.#busy = true;
  }

  end(): void {
    this.#busy = false;
    this.#runLater();
  }

  /** Runs a port as soon as the server is not busy. */
  later(port: ClientPort): void {
    this.#later.add(port);
    this.#runLater();
  }

  /** Schedules every port to run in `end`. */
  allLater(): void {
    assert(this.#busy, 'allLater is called between begin and end');
    for (const port of this.#ports) this.#later.add(port);
  }

  #runLater(): void {
    while (this.#later.size > 0 && !this.#busy) {
      const ports = [...this.#later];
      this.#later.clear();
      for (const port of ports) port.run();
    }
  }
}
