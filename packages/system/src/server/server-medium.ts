/** The option `medium` of `startServer`: a transport to the peers, and a listener for clients. */
import { endsWithin } from '@quorate/client/internal';
import { realClock as clock, realRandom as random } from '@quorate/ports';
import { channelsOn, checkEnsembleMedium, type EnsembleMedium, type Multiplexer, peersOver, type Sid } from '@quorate/zab/internal';
import { loggerOf } from '../logging/logger.js';
import { mediumErrorLog } from '../logging/medium-errors.js';
import { GOODBYE_MS } from './clients/limits.js';
import { listenFramed } from './clients/listen-framed.js';
import type { OwnTransportConfig, ServerAddress, ServerConfig } from './config/server-config.js';
import type { RunningServer } from './running-server.js';

/**
 * The options of a server whose peers and clients are on your own network.
 *
 * @inline
 */
export interface MediumConfig extends Omit<ServerConfig, 'servers' | 'transport' | 'join' | 'peerHost' | 'peerTls' | 'peerSasl'> {
  /**
   * Your network. The server then opens a TCP port only if `client` or another option names one.
   *
   * The server listens once it has its directory. Its clients get the default limits of
   * `listenFramed`.
   */
  readonly medium: EnsembleMedium;
  /** Every server of the ensemble, including this one. By default the server is standalone. */
  readonly servers?: readonly (Sid | Pick<ServerAddress, 'sid' | 'observer'>)[] | undefined;
}

/** The options that would have no effect on a medium. Some of them promise protection. */
const EXCLUDED = ['transport', 'join', 'peerHost', 'peerTls', 'peerSasl'];

export class ServerMedium {
  /** The same options in terms of an own transport. */
  readonly config: ServerConfig | OwnTransportConfig;
  readonly #peers: Multiplexer;
  readonly #clients: Multiplexer;

  /** @throws TypeError if the medium is invalid, or another option excludes it. */
  constructor({ medium, servers, ...rest }: MediumConfig) {
    checkEnsembleMedium(medium);
    const excluded = EXCLUDED.find((name) => Reflect.get(rest, name) !== undefined);
    if (excluded !== undefined)
      throw new TypeError(`medium and ${excluded} exclude each other: the medium alone reaches the peers, and must protect their traffic`);
    const { sid = 1, client = false } = rest;
    const end = { sid, clock, random, onError: mediumErrorLog(sid, () => loggerOf(rest)) };
    this.#peers = channelsOn(medium, 'peers', end);
    this.#clients = channelsOn(medium, 'clients', end);
    const members = Array.isArray(servers) ? servers.map((each) => (typeof each === 'object' ? each : { sid: each })) : servers;
    this.config = { ...rest, client, servers: members, transport: () => peersOver(this.#peers, end) } as OwnTransportConfig;
  }

  /** Takes clients until the server ends. Its `close` then waits for the medium's last calls. */
  serve(server: RunningServer): void {
    listenFramed(server, this.#clients, { logger: this.config.logger });
    server.afterStop(() => {
      const ends = [this.#peers, this.#clients].map((channels) => new Promise<void>((resolve) => channels.whenEnded(resolve)));
      return endsWithin(clock, GOODBYE_MS, Promise.all(ends));
    });
  }
}
