/**
 * The reasons for which a client leaves a connection that works: its server has left the ensemble,
 * another one leads, or it only reads. Each part finds a better server while the old one serves.
 */
import { CONFIG_PATH } from '@quorate/protocol/internal';
import type { Call } from '../calls/call.js';
import type { ClientSession } from '../connection/client-session.js';
import { EnsembleTracker } from '../routing/ensemble-tracker.js';
import { LeaderSeeker } from '../routing/leader-seeker.js';
import { type Found, ReadWriteSearch } from '../routing/read-write-search.js';
import { ServerMove } from '../routing/server-move.js';
import type { ClientMachineOptions } from './client-machine-options.js';
import type { ServerLink } from './server-link.js';

/** The machine whose session moves. */
interface MovesOwner {
  readonly session: ClientSession;
  readonly link: ServerLink;
  /** Sends a call on the current connection. */
  readonly send: (call: Call) => void;
  /** Returns true if a call is sent and not answered. */
  readonly isWaiting: () => boolean;
  /** Called when `move.isOpen` may have changed. */
  readonly onMoveChange: () => void;
  /** Called with a server that takes writes, and has answered the handshake. */
  readonly onFound: (found: Found) => void;
  /** Gives up the current connection. */
  readonly leave: (reason: Error) => void;
}

export class SessionMoves {
  readonly move: ServerMove;
  readonly search: ReadWriteSearch;
  /** Undefined unless the client follows its ensemble. */
  readonly tracker: EnsembleTracker | undefined;
  /** Undefined unless the client prefers the leader. */
  readonly seeker: LeaderSeeker | undefined;
  readonly #owner: MovesOwner;

  constructor(options: ClientMachineOptions, owner: MovesOwner) {
    const { connector, clock, random, firstServer, followEnsemble = true, rebalance = false, configPath: path = CONFIG_PATH } = options;
    const { session, link, send, isWaiting } = owner;
    const { rotation } = link;
    const { findLeader } = connector;
    const move = (targets: readonly number[]): void => this.move.start(targets, link.attemptMs);
    this.#owner = owner;
    this.move = new ServerMove(connector, clock, owner.onMoveChange);
    this.search = new ReadWriteSearch({
      connector,
      clock,
      random,
      rotation,
      handshake: () => session.handshake(false),
      onFound: (found) => this.#onFound(found),
    });
    if (followEnsemble && connector.indexOfMember !== undefined)
      this.tracker = new EnsembleTracker({ connector, random, rebalance, path, rotation, send, move });
    if (findLeader === undefined) return;
    this.seeker = new LeaderSeeker({
      findLeader,
      clock,
      random,
      leader: firstServer,
      isWaiting,
      move: (server) => {
        rotation.postpone(server);
        move([server]);
      },
      leave: () => owner.leave(new Error('the leader has not answered for a sixth of the session timeout')),
    });
  }

  /** Stops everything that could take the session from the current connection to another. */
  cancel(): void {
    this.search.stop();
    this.move.stop();
    this.tracker?.onDisconnected();
    this.seeker?.onDisconnected();
  }

  #onFound(found: Found): void {
    const { server, connection, response, lastZxidSeen } = found;
    const { session, link, leave, onFound } = this.#owner;
    if (response.timeOut <= 0 && this.tracker?.doubts(server)) {
      connection.close();
      return this.search.start(link.attemptMs);
    }
    // Since the handshake was sent, the read-only server has shown newer data. The other server may
    // be behind that, so it has to answer another handshake.
    if (response.timeOut > 0 && session.lastZxidSeen > lastZxidSeen) {
      connection.close();
      return leave(new Error('a server that takes writes may not have everything yet that the client has read'));
    }
    onFound(found);
  }
}
