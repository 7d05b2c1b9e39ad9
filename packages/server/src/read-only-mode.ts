/**
 * Read-only mode (`readonlymode.enabled`, `ReadOnlyZooKeeperServer`): a server without a quorum
 * serves reads from a frozen state to clients that opt in.
 *
 * That state is a prefix of the history: the txns known to be committed when the server was cut
 * off, or its last snapshot after a restart. The handshake checks `lastZxidSeen`, so no client goes
 * back in time. No watch fires. Clients learn of changes through setWatches on their next server.
 *
 * This server cannot tell if a session is alive, so it accepts any client with the right password.
 * New sessions are local. All connections close when the mode begins or ends. Thus the handshake
 * always tells a client the current mode, and no client keeps an invalid session.
 */
import type { Clock } from '@quorate/ports';
import type { ConnectRequest } from '@quorate/protocol';
import { passwordMatches } from '@quorate/session';
import type { ServerState } from '@quorate/zab';
import type { ClientPort } from './client-port.js';
import type { Database } from './database.js';
import { LocalSessions } from './local-sessions.js';

/** The ticks without a leader before read-only mode begins. Most elections take less than one. */
export const READ_ONLY_AFTER_TICKS = 2;

/** The services that read-only mode needs from its server. */
export interface ReadOnlyHost {
  /** Clamps a requested session timeout to the allowed range. */
  negotiate(timeOut: number): number;
  database(): Database;
  newSessionId(): bigint;
  /** Closes the session's connection to this server, if it has one. */
  closeHere(session: bigint): void;
  open(port: ClientPort, session: bigint, timeOut: number): void;
}

export interface ReadOnlyModeOptions {
  readonly host: ReadOnlyHost;
  readonly clock: Clock;
  readonly tickTimeMs: number;
  readonly enabled: boolean;
}

export class ReadOnlyMode {
  readonly #options: ReadOnlyModeOptions;
  /** The time at which LOOKING began; undefined in other states and before storage is read. */
  #lookingSinceMs: number | undefined;
  /** The sessions that are connected, defined while the mode is on. */
  #sessions: LocalSessions | undefined;
  /** The sessions that were created in read-only mode. */
  readonly #own = new Set<bigint>();

  constructor(options: ReadOnlyModeOptions) {
    this.#options = options;
  }

  get isOn(): boolean {
    return this.#sessions !== undefined;
  }

  /** Notes the server's state. Returns true if that ends read-only mode. */
  onStatus(state: ServerState): boolean {
    if (state === 'LOOKING') {
      this.#lookingSinceMs ??= this.#options.clock.now();
      return false;
    }
    this.#lookingSinceMs = undefined;
    const ends = this.isOn;
    this.#sessions = undefined;
    this.#own.clear();
    return ends;
  }

  /** Checks timeouts. Returns true if read-only mode begins with this tick. */
  tick(): boolean {
    const { enabled, clock, tickTimeMs } = this.#options;
    const nowMs = clock.now();
    if (this.#sessions !== undefined) {
      for (const id of this.#sessions.expired(nowMs)) this.#options.host.closeHere(id);
      return false;
    }
    if (!enabled || this.#lookingSinceMs === undefined || nowMs - this.#lookingSinceMs < READ_ONLY_AFTER_TICKS * tickTimeMs) return false;
    this.#sessions = new LocalSessions({ tickTimeMs, nowMs });
    return true;
  }

  /** Handles a handshake in read-only mode. */
  join(port: ClientPort, { readOnly, lastZxidSeen, sessionId, passwd, timeOut }: ConnectRequest): void {
    const { host, clock } = this.#options;
    if (!readOnly || lastZxidSeen > host.database().lastZxid) return port.close();
    if (sessionId !== 0n && !passwordMatches(sessionId, passwd)) return port.refuse();
    const session = sessionId === 0n ? host.newSessionId() : sessionId;
    if (sessionId === 0n) this.#own.add(session);
    host.closeHere(session);
    const negotiated = host.negotiate(timeOut);
    this.#sessions?.open(session, negotiated, clock.now());
    host.open(port, session, negotiated);
  }

  touch(session: bigint): void {
    this.#sessions?.touch(session, this.#options.clock.now());
  }

  /** Ends a session. Returns true if it was created in read-only mode. */
  end(session: bigint): boolean {
    this.#sessions?.end(session);
    return this.#own.delete(session);
  }
}
