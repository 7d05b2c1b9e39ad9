/**
 * Keeps a client at the leader, whose answers to writes take two hops less
 * (docs/decisions/clients.md#coordinators-prefer-the-leader). A server is named by its index in the
 * connector.
 *
 * It moves the client at most once in an epoch, so a leader that fails it is not tried again.
 *
 * It asks by `srvr` over separate connections, and moves only to a leader that has reached its
 * epoch. A session starts up to 0.5 s later if no leader answers and a server is silent.
 */
import { type Clock, type Random, randomBelow, type Timer } from '@quorate/ports/internal';
import { epochOf, type Zxid } from '@quorate/protocol/internal';
import type { Connector } from '../connection/connection.js';

/** The least wait before a search, in milliseconds. Up to as much again spreads the clients. */
const SEARCH_AFTER_MS = 1_000;

/** The number of looks at the leader's answers in a session timeout. */
const LOOKS_PER_TIMEOUT = 12;

/** The looks in a row that must find no answer. One may only show that this process stalled. */
const SILENT_LOOKS_MAX = 2;

export interface LeaderSeekerOptions {
  readonly findLeader: NonNullable<Connector['findLeader']>;
  readonly clock: Clock;
  readonly random: Random;
  /** The server that was found to lead just before the start, if any. */
  readonly leader: number | undefined;
  /** Returns true if a call is sent and not answered. */
  readonly isWaiting: () => boolean;
  readonly move: (server: number) => void;
  /** Gives up the connection to the leader. */
  readonly leave: () => void;
}

export class LeaderSeeker {
  readonly #options: LeaderSeekerOptions;
  /** The leader that was found for `#epoch`, or before the start. */
  #leader: number | undefined;
  /** The last epoch whose search has ended. */
  #epoch: number | undefined;
  #connected: { readonly server: number; readonly timeoutMs: number } | undefined;
  /** The timer of the search on this connection. It stays until the search has ended. */
  #search: Timer | undefined;
  #nextLook: Timer | undefined;
  #silentLooks = 0;

  constructor(options: LeaderSeekerOptions) {
    this.#options = options;
    this.#leader = options.leader;
  }

  onConnected(server: number, timeoutMs: number): void {
    this.#connected = { server, timeoutMs };
  }

  onDisconnected(): void {
    this.#search?.cancel();
    this.#nextLook?.cancel();
    this.#connected = this.#search = this.#nextLook = undefined;
  }

  onSent(): void {
    if (this.#nextLook !== undefined || !this.#isAtLeader) return;
    this.#silentLooks = 0;
    this.#lookLater();
  }

  /** @param zxid the highest that the client has seen. */
  onAnswered(zxid: Zxid): void {
    // The time until the next look is not all silence.
    this.#silentLooks = -1;
    const epoch = epochOf(zxid);
    if (this.#isAtLeader) this.#epoch ??= epoch;
    if (epoch !== this.#epoch && this.#search === undefined && this.#connected !== undefined) this.#searchLater(epoch);
  }

  get #isAtLeader(): boolean {
    return this.#connected !== undefined && this.#connected.server === this.#leader;
  }

  #searchLater(epoch: number): void {
    const { clock, random, findLeader, move } = this.#options;
    const onFound = (leader: number | undefined): void => {
      if (this.#search !== search) return;
      this.#search = undefined;
      this.#epoch = epoch;
      this.#leader = leader;
      if (leader !== undefined && !this.#isAtLeader) move(leader);
    };
    const search = clock.setTimer(SEARCH_AFTER_MS + randomBelow(random, SEARCH_AFTER_MS), () => findLeader(epoch, onFound));
    search.unref?.();
    this.#search = search;
  }

  /** Leaves a frozen leader early, because its followers would take the client to the next one. */
  readonly #look = (): void => {
    this.#nextLook = undefined;
    if (!this.#isAtLeader || !this.#options.isWaiting()) return;
    if (++this.#silentLooks < SILENT_LOOKS_MAX) this.#lookLater();
    else this.#options.leave();
  };

  #lookLater(): void {
    this.#nextLook = this.#options.clock.setTimer((this.#connected?.timeoutMs as number) / LOOKS_PER_TIMEOUT, this.#look);
    this.#nextLook.unref?.();
  }
}
