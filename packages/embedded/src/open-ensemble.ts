/** Opens an ensemble by a setting, so that one program works in process and over the network. */

import {
  CALL_OPTION_NAMES,
  type CallOptions,
  type Client,
  type ClientOptions,
  type Connector,
  onEnd,
  parseConnectString,
} from '@quorate/client/internal';
import { TCP_OPTION_NAMES, type TcpConnectorOptions } from '@quorate/connect/internal';
import { type OptionNames, refuseUnknown } from '@quorate/protocol/internal';
import type { ChosenOptions } from '@quorate/server';
import type { Logger } from '@quorate/system/internal';
import { checkLoggerOption, ignoringErrors } from '@quorate/system/internal';
import { type Ensemble, EnsembleError, type EnsembleOptions } from 'quorate';
import { placeLogger } from './places/host-logger.js';
import { openPlace } from './places/open-place.js';
import type { Place, PlaceOptions } from './places/place.js';
import { type ParsedWhere, parseWhere, type Where } from './places/where.js';

/** The options of `openEnsemble`. A place ignores those that it has no use for. */
export interface OpenEnsembleOptions extends TcpConnectorOptions, CallOptions {
  /** The options of the ensemble of `memory`. Its size comes from the string. */
  readonly ensemble?: Omit<EnsembleOptions, 'servers'> | undefined;
  /** The logger of the server of `file:` or `join`. By default, warnings go to the console. */
  readonly logger?: Logger | undefined;
  /**
   * The clients that may call `changes`, for `memory`, `file:` and `join`: an ACL for the root of
   * each subtree. The directory of `file:` keeps the last value, and `{}` ends all grants.
   */
  readonly changeReaders?: ChosenOptions['changeReaders'];
  /** The length of the log that is kept for `changes`, in bytes. `file:` keeps the last value. */
  readonly historyBytesMin?: number | undefined;
}

/** The names include three settings of a coordinator, which reach the place from here too. */
const OPTION_NAMES: OptionNames<OpenEnsembleOptions & Pick<PlaceOptions, 'minFencingToken' | 'memoryBytes' | 'exitTimeoutMs'>> = {
  ensemble: true,
  logger: true,
  changeReaders: true,
  historyBytesMin: true,
  ...TCP_OPTION_NAMES,
  ...CALL_OPTION_NAMES,
  minFencingToken: true,
  memoryBytes: true,
  exitTimeoutMs: true,
};

/**
 * Opens the servers at any place that `openCoordinator` takes. `memory:3` starts three servers in
 * this process, whose data is lost on close. That form and a connect string may end in a chroot,
 * which a client creates if it is missing.
 *
 * There is no global state: opening `memory:3` twice gives two independent ensembles.
 *
 * @throws TypeError if the place is invalid; any error of starting its server.
 *
 * @example
 * await using place = await openEnsemble('memory:3/app');
 * const client = await place.connect();
 */
export async function openEnsemble(where: Where, options: OpenEnsembleOptions = {}): Promise<OpenedEnsemble> {
  checkLoggerOption(options);
  refuseUnknown('openEnsemble', options, OPTION_NAMES);
  const parsed = parse(where);
  return new OpenedEnsemble(await openPlace(parsed, { ...options, logger: placeLogger(parsed, options.logger) }));
}

/** Unlike a coordinator, this takes `file:2181` for a host, and does not prefer the leader. */
function parse(where: Where): ParsedWhere {
  const isHosts = typeof where === 'string' && !/^(?:memory\b|\.)/.test(where) && ignoringErrors(() => parseConnectString(where));
  const parsed = parseWhere(isHosts ? { connect: where } : where);
  if (parsed.kind !== 'servers') return parsed;
  return { kind: 'servers', servers: { ...parsed.servers, preferLeader: parsed.servers.preferLeader ?? false } };
}

/** An open ensemble and the clients created through it. */
export class OpenedEnsemble implements AsyncDisposable {
  /** The ensemble of `memory`, or the one that was given; undefined for any other place. */
  readonly ensemble: Ensemble | undefined;
  readonly #place: Place;
  readonly #clients = new Set<Client>();
  #isClosed = false;

  /** @internal */
  constructor(place: Place) {
    this.#place = place;
    this.ensemble = place.ensemble;
  }

  /** A connector for creating clients yourself. They get no `auth`, and `close` ignores them. */
  get connector(): Connector {
    const { connector } = this.#place;
    if (connector === undefined) throw new TypeError('this place has no connector: call connect() instead');
    return connector;
  }

  /**
   * Connects a client, which `close` will close too. Retries forever unless you pass a signal.
   *
   * @throws EnsembleError CLOSED; any error of `Client.connect`, or of creating the chroot.
   */
  async connect(options: Omit<ClientOptions, 'connector'> & CallOptions = {}): Promise<Client> {
    if (this.#isClosed) throw closedError();
    const client = await this.#place.connect({ connectTimeoutMs: Number.POSITIVE_INFINITY, ...options });
    if (this.#isClosed) {
      await client.close();
      throw closedError();
    }
    this.#clients.add(client);
    onEnd(client, () => this.#clients.delete(client));
    return client;
  }

  /** Closes the clients, and then any server that `openEnsemble` has started. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#clients].map((client) => client.close()));
    await this.#place.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function closedError(): EnsembleError {
  return new EnsembleError('CLOSED', 'the ensemble was closed: open another one by openEnsemble');
}
