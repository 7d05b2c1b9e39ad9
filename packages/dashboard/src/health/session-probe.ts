/**
 * Watches one server through a session that stays with it. A `sync` proves that the server has a
 * leader and a quorum. A Quorate server then reports the rest, and any other is asked for `srvr`.
 */
import { type Blueprint, type Client, type Connector, endsWithin, unless } from '@quorate/client/internal';
import { addressAt, askWord } from '@quorate/connect/internal';
import { type EnsembleConfig, epochOf, hasSameItems, hostPort, isZooKeeperError, NO_ZXID } from '@quorate/protocol/internal';
import { HISTORY_PATH, Journal, type Outlook, reportOfConfig, type Sample, type ServerReport, STATUS_PATH } from '@quorate/server/internal';
import { OwnSession, within } from '../own-session.js';
import { readVirtual } from '../virtual-znodes.js';
import { ownHistory, type Probe, type Reading, withOutlook } from './probe.js';
import { parseSrvr, type Srvr } from './srvr.js';

/** The time without an answer after which a server counts as silent. */
export const SILENT_MS = 1_000;

/** The least time between two `srvr`. Apache ZooKeeper logs each. */
const SRVR_EVERY_MS = 2_000;

/** The time without a session after which a server is asked whether it runs at all. */
const SESSION_WAIT_MS = 400;

const ONCE = { retry: false } as const;

export class SessionProbe implements Probe {
  readonly session: OwnSession;
  /** The sid of the server, once it is known. */
  sid: number | undefined;
  /** The members, as this server has last named them. */
  config: EnsembleConfig | undefined;
  readonly #blueprint: Blueprint;
  readonly #index: number;
  /** The samples of a server that keeps none itself. */
  readonly #journal = new Journal();
  #client: Client | undefined;
  /** The last answer on the current connection. */
  #answer: Pick<Reading, 'report' | 'syncMs' | 'isForeign'> | undefined;
  #isAsking = false;
  /** The time of the oldest question that has no answer yet. */
  #unansweredSinceMs: number | undefined;
  #problem: string | undefined;
  #srvr: { readonly atMs: number; readonly answer: Srvr | 'looking' | undefined } | undefined;

  constructor(blueprint: () => Blueprint, index: number) {
    this.#blueprint = blueprint();
    this.#index = index;
    const { connector } = this.#blueprint;
    const pinned: Connector = { servers: 1, sasl: connector.sasl, connect: (_, handler) => connector.connect(index, handler) };
    this.session = new OwnSession(blueprint, { connector: pinned, chroot: '/' });
  }

  get reading(): Reading {
    const outlook = this.#blueprint.connector.outlook?.() as Outlook | undefined;
    return outlook === undefined ? this.#seen : withOutlook(this.#seen, outlook);
  }

  async refresh(): Promise<void> {
    const client = this.#currentClient();
    if (client.state === 'CONNECTING' && client.disconnectReason !== undefined) void this.#checkAlive();
    if (this.#isAsking) return;
    this.#isAsking = true;
    try {
      if (client.state !== 'CONNECTED') await this.#awaitSession(client);
      this.#answer = await this.#ask(client);
      this.#problem = this.#unansweredSinceMs = undefined;
    } catch (error) {
      this.#answer = undefined;
      this.#problem = isZooKeeperError(error, 'CONNECTION_LOSS') ? undefined : (error as Error).message;
      // A frozen server loses its connection after a while, and stays silent.
      if (this.#problem !== undefined || this.#seen.state !== 'silent') this.#unansweredSinceMs = undefined;
    } finally {
      this.#isAsking = false;
    }
  }

  async history(): ReturnType<Probe['history']> {
    const client = this.#client;
    if (this.#journal.samples.length > 0 || this.#answer?.isForeign) return { latency: 'sync', samples: this.#journal.samples };
    if (client === undefined || this.#seen.state !== 'serving') return undefined;
    const read = within(client, SILENT_MS, (signal) => readVirtual<Sample[]>(client, HISTORY_PATH, { ...ONCE, signal }));
    return read.then((samples) => samples && ownHistory(samples)).catch(() => undefined);
  }

  get #seen(): Reading {
    const { connector, clock } = this.#blueprint;
    const server = addressAt(connector, this.#index);
    const known = { sid: this.sid, address: server && hostPort(server.host, server.port), isLearned: this.#index >= connector.servers };
    if (clock.now() - (this.#unansweredSinceMs ?? Infinity) > SILENT_MS) return { ...known, state: 'silent' };
    if (this.#answer !== undefined) return { ...known, ...this.#answer, state: 'serving' };
    const problem = this.#problem ?? this.#client?.disconnectReason?.message;
    const srvr = this.#srvr?.answer;
    // A server that has just been cut off still claims to serve, but lets a handshake wait.
    const isLooking = srvr === 'looking' || (srvr !== undefined && problem === undefined && this.#client?.state === 'CONNECTING');
    return { ...known, problem, state: isLooking ? 'looking' : 'unreachable' };
  }

  async #awaitSession(client: Client): Promise<void> {
    const connected = client.connected();
    if (!(await endsWithin(client.clock, SESSION_WAIT_MS, connected))) void this.#checkAlive();
    await connected;
  }

  #currentClient(): Client {
    const client = this.session.open();
    if (client === this.#client) return client;
    this.#client = client;
    client.onState(() => {
      if (client === this.#client) this.#answer = this.#srvr = this.config = undefined;
    });
    return client;
  }

  async #ask(client: Client): Promise<Pick<Reading, 'report' | 'syncMs' | 'isForeign'>> {
    const beganMs = client.clock.now();
    this.#unansweredSinceMs ??= beganMs;
    // A server whose status is closed to this client is treated like one that has none.
    const [, report] = await Promise.all([client.sync('/', ONCE), readVirtual<ServerReport>(client, STATUS_PATH, ONCE)]);
    const syncMs = Math.round(10 * (client.clock.now() - beganMs)) / 10;
    if (report === undefined) return { syncMs, isForeign: true, report: await this.#foreignReport(client, syncMs) };
    const { voters, observers } = report;
    if (!hasSameItems(voters, this.config?.voters ?? []) || !hasSameItems(observers, this.config?.observers ?? []))
      this.config = { ...(await readConfig(client)), voters, observers };
    this.sid = report.sid;
    return { syncMs, report };
  }

  async #foreignReport(client: Client, syncMs: number): Promise<ServerReport> {
    const config = await readConfig(client);
    // A session's id begins with the sid of the server that has opened it.
    const sid = Number(BigInt.asUintN(8, client.sessionId >> 56n));
    const wallMs = client.clock.wallNow();
    this.sid = sid;
    this.config = config;
    this.#unansweredSinceMs = undefined;
    if (typeof this.#srvr?.answer !== 'object' || this.#journal.isSampleDue(wallMs)) {
      const answer = await this.#askSrvr();
      if (typeof answer === 'object') this.#journal.count(wallMs, { ...answer, requests: answer.received, latencyMs: syncMs });
    }
    const srvr = typeof this.#srvr?.answer === 'object' ? this.#srvr.answer : undefined;
    const voters = config.voters.length === 0 ? [sid] : config.voters;
    return {
      sid,
      leader: srvr?.leads || config.voters.length === 0 ? sid : undefined,
      epoch: epochOf(srvr?.lastZxid ?? NO_ZXID),
      voters,
      observers: config.observers ?? [],
      ...reportOfConfig(config),
      synchronized: [],
      lastZxid: srvr?.lastZxid ?? NO_ZXID,
      startedMs: wallMs,
      znodes: srvr?.znodes ?? NaN,
      connections: srvr?.connections ?? NaN,
      events: [],
    };
  }

  /** Asks for `srvr`. Returns undefined if the last question is too recent, or has no answer. */
  async #askSrvr(): Promise<Srvr | 'looking' | undefined> {
    const { connector, clock } = this.#blueprint;
    if (clock.now() - (this.#srvr?.atMs ?? -Infinity) < SRVR_EVERY_MS) return undefined;
    const asked = { atMs: clock.now(), answer: this.#srvr?.answer };
    this.#srvr = asked;
    asked.answer = parseSrvr(await askWord(connector, this.#index, 'srvr'));
    return asked.answer;
  }

  /** Notes it if a server which was silent is alive. */
  async #checkAlive(): Promise<void> {
    if ((await this.#askSrvr()) !== undefined) this.#unansweredSinceMs = undefined;
  }
}

async function readConfig(client: Client): Promise<EnsembleConfig> {
  const read = unless('NO_AUTH', unless('NO_NODE', unless('MARSHALLING_ERROR', client.config(ONCE))));
  return (await read) ?? { version: 0, voters: [] };
}
