/** Opens an ensemble by a string, so that one program works in process and over the network. */
import { type CallOptions, type Client, type ClientOptions, type Connector, isFinal, parseConnectString } from '@quorate/client/internal';
import { clientMechanism, connectBy, type TcpConnectorOptions, tcpConnector } from '@quorate/connect/internal';
import { isZooKeeperError } from '@quorate/protocol';
import { Ensemble, EnsembleError, type EnsembleOptions, SERVERS_MAX } from 'quorate';

/** The options of `openEnsemble`. */
export interface OpenEnsembleOptions extends TcpConnectorOptions, CallOptions {
  /** The options of an in-process ensemble. Its size comes from the string. */
  readonly ensemble?: Omit<EnsembleOptions, 'servers'> | undefined;
}

/**
 * Opens the ensemble that a string names. `memory:3` starts three servers in this process, whose
 * data is lost on close. Anything else is a connect string. Both forms may end in a chroot, which
 * the first client creates if it is missing.
 *
 * There is no global state: opening `memory:3` twice gives two independent ensembles.
 *
 * @throws TypeError if the string is invalid; any error of `Ensemble.start`.
 *
 * @example
 * await using place = await openEnsemble(process.env.QUORATE ?? 'memory:3/app');
 * const client = await place.connect();
 */
export async function openEnsemble(at: string, options: OpenEnsembleOptions = {}): Promise<OpenedEnsemble> {
  const memory = typeof at === 'string' && /^memory\b(?<rest>.*)$/.exec(at);
  if (!memory) return new OpenedEnsemble(tcpConnector(at, options), undefined);
  const { servers, chroot } = parseMemory(at, memory.groups?.rest ?? '');
  const signal = options.signal === undefined ? {} : { signal: options.signal };
  // Like `tls`, a login is left out if the ensemble in this process has no use for it.
  const sasl = options.sasl && options.ensemble?.sasl?.mechanism && clientMechanism(options.sasl);
  const ensemble = await Ensemble.start({ ...options.ensemble, ...signal, servers });
  return new OpenedEnsemble({ ...ensemble.connector(), chroot, sasl }, ensemble);
}

function parseMemory(at: string, rest: string): { servers: number; chroot: string | undefined } {
  const match = /^:(?<servers>\d+)(?<chroot>\/.*)?$/.exec(rest);
  const servers = Number(match?.groups?.servers);
  if (!(servers >= 1 && servers <= SERVERS_MAX))
    throw new TypeError(`${JSON.stringify(at)} must be memory:N, or memory:N/app, with N from 1 to ${SERVERS_MAX}`);
  // Reuse the chroot validation of connect strings.
  return { servers, chroot: parseConnectString(`memory${match?.groups?.chroot ?? ''}`).chroot };
}

/** An open ensemble and the clients created through it. */
export class OpenedEnsemble implements AsyncDisposable {
  /** A connector for creating clients yourself. `close` does not close those. */
  readonly connector: Connector;
  /** The in-process ensemble; undefined for a connect string. */
  readonly ensemble: Ensemble | undefined;
  readonly #clients = new Set<Client>();
  #rootIsThere: boolean;
  #closed = false;

  /** @internal */
  constructor(connector: Connector, ensemble: Ensemble | undefined) {
    this.connector = connector;
    this.ensemble = ensemble;
    this.#rootIsThere = connector.chroot === undefined;
  }

  /**
   * Connects a client, which `close` will close too. Retries forever unless you pass a signal.
   *
   * @throws EnsembleError CLOSED; any error of `Client.connect`, or of creating the chroot.
   */
  async connect(options: Omit<ClientOptions, 'connector'> & CallOptions = {}): Promise<Client> {
    if (this.#closed) throw closedError();
    if (!this.#rootIsThere) await this.#makeRoot(options);
    const client = await connectBy(this.connector, { connectTimeoutMs: Number.POSITIVE_INFINITY, ...options });
    if (this.#closed) {
      await client.close();
      throw closedError();
    }
    this.#clients.add(client);
    client.onState((state) => {
      if (isFinal(state)) this.#clients.delete(client);
    });
    return client;
  }

  /** Closes the clients, and then the ensemble if it runs in this process. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all([...this.#clients].map((client) => client.close()));
    await this.ensemble?.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #makeRoot({ signal }: CallOptions): Promise<void> {
    const { chroot = '/', ...connector } = this.connector;
    await using client = await connectBy(connector, { connectTimeoutMs: Number.POSITIVE_INFINITY, signal });
    for (let end = chroot.indexOf('/', 1); ; end = chroot.indexOf('/', end + 1)) {
      const path = end === -1 ? chroot : chroot.slice(0, end);
      if ((await client.exists(path, { signal })) === undefined)
        await client.create(path, '', { signal }).catch((error) => {
          if (!isZooKeeperError(error, 'NODE_EXISTS')) throw error;
        });
      if (end === -1) break;
    }
    this.#rootIsThere = true;
  }
}

function closedError(): EnsembleError {
  return new EnsembleError('CLOSED', 'the ensemble was closed: open another one by openEnsemble');
}
