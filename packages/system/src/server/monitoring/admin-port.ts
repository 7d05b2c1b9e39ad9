/**
 * The admin port (`AdminServer`). It serves ZooKeeper's commands as JSON under `/commands`, and
 * `/health`, `/ready` and `/may-stop` for scripts and Kubernetes.
 *
 * Commands that change state or reveal data or clients need authentication (`admin-access.ts`,
 * CVE-2025-58457). Changes require POST. Session ids are hexadecimal strings.
 *
 * The answers differ from those of Apache ZooKeeper 3.8.0 in these ways:
 *
 * - `connections` and `stats` list every connection in `connections`, and have no
 *   `secure_connections`.
 * - `dump` has `session_id_to_timeout` in place of `expiry_time_to_session_ids`.
 * - `initial_configuration` is the text of `conf`, with the members of the start. It is not
 *   zoo.cfg, which can contain secrets.
 * - `last_snapshot` has −1 until the first snapshot. Apache writes an empty one at its start.
 * - `leader` names a standalone server as its own leader. Apache returns an error.
 * - `observers` has only their number.
 * - `server_stats` and `stats` leave out fields without a meaning here, such as
 *   `fsync_threshold_exceed_count`.
 * - `zabstate` omits the addresses, because it is open. It also works on a standalone server.
 *
 * Some commands are not offered. There is no trace mask. `configuration` and `environment` show
 * what `system_properties` would. The traffic between servers is not counted for each connection,
 * so `observer_connection_stat_reset` has nothing to reset. There is no `restore`, because
 * restoring a backup creates a new ensemble.
 */
import { realRandom } from '@quorate/ports';
import { counterOf, formatSessionId, formatZxid, hostPort } from '@quorate/protocol/internal';
import type { ConnectionInfo } from '@quorate/server';
import { formatDigest } from '@quorate/tree/internal';
import { diskObstacleOf, linkObstacleOf } from '@quorate/zab/internal';
import { ignoringErrors } from '../../ignoring-errors.js';
import { type Logger, loggerOf } from '../../logging/logger.js';
import { withoutRepeats } from '../../logging/without-repeats.js';
import { type Answerer, type HttpAnswer, type HttpRequest, textAnswer } from '../../net/http/http-port.js';
import { plainAddress } from '../../net/plain-address.js';
import { writeBackup } from '../../store/backup-file.js';
import { ensembleConfigOf } from '../config/ensemble-config.js';
import { rounded } from '../reports/server-report.js';
import { FULL_VERSION } from '../reports/server-version.js';
import { type Access, denialOf } from './admin-access.js';
import {
  configurationOf,
  confText,
  environmentOf,
  ephemeralsBySession,
  type Groups,
  watchesByPath,
  watchesBySession,
} from './four-letter-words.js';
import { answerMayStop } from './may-stop.js';
import { operationName } from './operation-names.js';
import { isEnsemble, isRunning, modeOf, monitorValues, type ServerView } from './server-view.js';

interface AdminCommand {
  readonly access: Access;
  /** True if the command works even while the server is not serving clients. */
  readonly always?: boolean;
  /** Returns the fields of the answer, or what is wrong with the body of the request. */
  run(view: ServerView, body: string | undefined): object | string;
}

/** The only command that does not return JSON. It streams a backup. */
const SNAPSHOT = 'snapshot';

const commands: ReadonlyMap<string, AdminCommand> = new Map<string, AdminCommand>([
  ['configuration', { access: 'READ', run: configuration }],
  ['connection_stat_reset', { access: 'CHANGE', run: ({ server }) => done(server.resetConnections()) }],
  ['connections', { access: 'READ', run: ({ server }) => ({ connections: server.connections.map(connectionJson) }) }],
  ['dirs', { access: 'OPEN', run: dirs }],
  ['dump', { access: 'READ', run: dump }],
  ['environment', { access: 'READ', always: true, run: () => Object.fromEntries(environmentOf()) }],
  ['hash', { access: 'OPEN', run: hash }],
  ['initial_configuration', { access: 'READ', run: (view) => ({ initial_configuration: confText(view, ensembleConfigOf(view.config)) }) }],
  ['is_read_only', { access: 'OPEN', run: ({ server }) => ({ read_only: server.isReadOnly }) }],
  ['last_snapshot', { access: 'OPEN', run: lastSnapshot }],
  ['leader', { access: 'OPEN', run: leader }],
  ['monitor', { access: 'OPEN', run: (view) => Object.fromEntries(monitorValues(view)) }],
  ['observers', { access: 'OPEN', run: ({ server }) => ({ synced_observers: server.synchronizedLearners?.observers ?? 0 }) }],
  ['ruok', { access: 'OPEN', always: true, run: () => ({}) }],
  ['server_stats', { access: 'OPEN', run: serverStats }],
  ['shed_connections', { access: 'CHANGE', run: shedConnections }],
  [SNAPSHOT, { access: 'READ', run: () => ({}) }],
  ['stat_reset', { access: 'CHANGE', run: ({ server }) => done(server.resetTraffic()) }],
  ['stats', { access: 'READ', run: (view) => ({ ...serverStats(view), connections: view.server.connections.map(connectionJson) }) }],
  ['voting_view', { access: 'READ', run: votingView }],
  ['watch_summary', { access: 'OPEN', run: watchSummary }],
  ['watches', { access: 'READ', run: ({ server }) => ({ session_id_to_watched_paths: listsOf(watchesBySession(server)) }) }],
  ['watches_by_path', { access: 'READ', run: ({ server }) => ({ path_to_session_ids: listsOf(watchesByPath(server)) }) }],
  ['zabstate', { access: 'OPEN', always: true, run: zabState }],
]);

/** ZooKeeper's short names of the commands. */
const shortNames: ReadonlyMap<string, string> = new Map([
  ['conf', 'configuration'],
  ['config', 'configuration'],
  ['cons', 'connections'],
  ['crst', 'connection_stat_reset'],
  ['env', 'environment'],
  ['envi', 'environment'],
  ['icfg', 'initial_configuration'],
  ['isro', 'is_read_only'],
  ['lead', 'leader'],
  ['lsnp', 'last_snapshot'],
  ['mntr', 'monitor'],
  ['obsr', 'observers'],
  ['shed', 'shed_connections'],
  ['srst', 'stat_reset'],
  ['srvr', 'server_stats'],
  ['stat', 'stats'],
  ['wchc', 'watches'],
  ['wchp', 'watches_by_path'],
  ['wchs', 'watch_summary'],
]);

/** Returns the function that answers the requests to an admin port. */
export function adminAnswerer(view: ServerView): Answerer {
  const log = withoutRepeats(loggerOf(view.config));
  return (request) => answerAdmin(view, request, log);
}

function answerReady(view: ServerView): HttpAnswer {
  if (view.server.isReadOnly || view.isReady()) return textAnswer(200, `${modeOf(view)}`);
  const obstacle = diskObstacleOf(view.server) ?? linkObstacleOf(view.server);
  return textAnswer(503, obstacle === undefined ? 'not serving' : `not serving, because ${obstacle}`);
}

function answerAdmin(view: ServerView, request: HttpRequest, log: Logger): HttpAnswer {
  const { path, headers, socket } = request;
  if (path === '/health') return textAnswer(200, 'ok');
  if (path === '/ready') return answerReady(view);
  if (path === '/may-stop') return answerMayStop(view);
  if (path === '/commands' || path === '/commands/') return index();
  const asked = /^\/commands\/([a-z_]+)$/.exec(path)?.[1];
  if (asked === undefined) return textAnswer(404, 'the commands are at /commands, and the dashboard is at /dashboard/');
  const name = shortNames.get(asked) ?? asked;
  const command = commands.get(name);
  if (command === undefined) return refused(404, name, `Unknown command: ${name}`);
  const denial = denialOf(view, request, { name, access: command.access });
  if (denial === undefined) return answerCommand(view, request, name, command);
  if (headers.authorization !== undefined)
    log.warn({ address: plainAddress(socket.remoteAddress), command: name }, `an admin command was refused: ${denial.reason}`);
  return refused(denial.status, name, denial.reason);
}

function answerCommand(view: ServerView, { method, body }: HttpRequest, name: string, command: AdminCommand): HttpAnswer {
  const { access, always = false, run } = command;
  const allowed = access === 'CHANGE' ? ['POST'] : ['GET', 'HEAD'];
  if (!allowed.includes(method)) return refused(405, name, `${name} requires ${allowed[0]}`);
  // The text is ZooKeeper's.
  if (!always && !isRunning(view)) return refused(503, name, 'This ZooKeeper instance is not currently serving requests');
  if (name === SNAPSHOT) return method === 'GET' ? backup(view) : refused(405, name, `${name} requires GET`);
  const fields = run(view, body);
  return typeof fields === 'string' ? refused(400, name, fields) : json(200, { ...fields, command: name, error: null });
}

/** Streams a backup of the state. The header `last_zxid` names its zxid, as in ZooKeeper. */
function backup({ server }: ServerView): HttpAnswer {
  const { lastZxid } = server;
  return {
    status: 200,
    type: 'application/octet-stream',
    headers: { last_zxid: formatZxid(lastZxid) },
    body: writeBackup(lastZxid, server.snapshot()),
  };
}

function index(): HttpAnswer {
  const links = [...commands.keys()].map((name) => `<a href="/commands/${name}">${name}</a>\n<br/>\n`);
  return { status: 200, type: 'text/html', body: links.join('') };
}

function json(status: number, body: object): HttpAnswer {
  return { status, type: 'application/json', body: `${JSON.stringify(body, null, 2)}\n` };
}

function refused(status: number, command: string, error: string): HttpAnswer {
  return json(status, { command, error });
}

function done(_nothing: void): object {
  return {};
}

/** Returns the configuration with snake-case keys: `client_port` for `clientPort`. */
function configuration(view: ServerView): object {
  return Object.fromEntries(
    configurationOf(view).map(([name, value]) => [name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`), value]),
  );
}

function connectionJson(info: ConnectionInfo): object {
  const { address, remotePort, outstanding, received, sent, session, timeoutMs, since, last } = info;
  return {
    remote_socket_address: `${address}:${remotePort}`,
    outstanding_requests: outstanding,
    packets_received: received,
    packets_sent: sent,
    ...(session !== 0n && {
      session_id: formatSessionId(session),
      established: since,
      session_timeout: timeoutMs,
      last_operation: last === undefined ? 'NA' : operationName(last.type),
      last_cxid: last?.xid ?? -1,
      last_zxid: last?.zxid ?? -1,
      last_latency: Math.round(last?.latencyMs ?? 0),
      min_latency: Math.round(info.latencyMinMs),
      avg_latency: rounded(info.latencyAverageMs),
      max_latency: Math.round(info.latencyMaxMs),
    }),
  };
}

function dirs(view: ServerView): object {
  const { snapshots, log } = view.sizes();
  return { datadir_size: snapshots, logdir_size: log };
}

function dump({ server }: ServerView): object {
  return {
    session_id_to_timeout: Object.fromEntries([...server.sessions].map(([id, timeoutMs]) => [formatSessionId(id), timeoutMs])),
    session_id_to_ephemeral_paths: listsOf(ephemeralsBySession(server)),
  };
}

function hash({ server }: ServerView): object {
  const { digest } = server.tree;
  return { digests: digest === undefined ? [] : [{ zxid: server.lastZxid, digest: formatDigest(digest) }] };
}

/**
 * Returns the zxid in hexadecimal and the time in seconds. Without a snapshot both are −1, as in
 * ZooKeeper.
 */
function lastSnapshot(view: ServerView): object {
  const last = view.lastSnapshot();
  if (last === undefined) return { zxid: 'f'.repeat(16), timestamp: -1 };
  return { zxid: last.zxid.toString(16), timestamp: Math.floor(last.wallMs / 1_000) };
}

function leader(view: ServerView): object {
  const { server } = view;
  const known = server.status.leader;
  const address = known === undefined ? undefined : server.config.addresses?.get(known);
  return { is_leader: known === server.sid, leader_id: known ?? -1, leader_ip: address?.host ?? '' };
}

function serverStats(view: ServerView): object {
  const { server, startedMs } = view;
  const { traffic } = server;
  const { snapshots, log } = view.sizes();
  return {
    version: FULL_VERSION,
    read_only: server.isReadOnly,
    server_stats: {
      packets_sent: traffic.sent,
      packets_received: traffic.received,
      data_dir_size: snapshots,
      log_dir_size: log,
      server_state: modeOf(view),
      last_processed_zxid: server.lastZxid,
      outstanding_requests: server.outstandingCount,
      avg_latency: rounded(traffic.latencyAverageMs),
      max_latency: Math.round(traffic.latencyMaxMs),
      min_latency: Math.round(traffic.latencyMinMs),
      num_alive_client_connections: server.connectionCount,
      uptime: Math.round(performance.now() - startedMs),
    },
    node_count: server.tree.nodeCount,
  };
}

/**
 * Closes each client connection with the probability that the body names (ZOOKEEPER-5015). The body
 * is like `{"percentage": 25}`, and the answer has the number in `connections_shed`.
 */
function shedConnections({ server, config }: ServerView, body = ''): object | string {
  const percentage = percentageIn(body);
  if (percentage === undefined) return 'the body must be JSON with a whole percentage from 0 to 100, such as {"percentage": 25}';
  const shed = server.shedConnections(() => realRandom.uint32() < (percentage / 100) * 2 ** 32);
  loggerOf(config).info({ sid: server.sid, percentage, shed }, 'connections were shed');
  return { connections_shed: shed, percentage_requested: percentage };
}

function percentageIn(body: string): number | undefined {
  const percentage = ignoringErrors<unknown>(() => JSON.parse(body).percentage);
  return typeof percentage === 'number' && Number.isInteger(percentage) && percentage >= 0 && percentage <= 100 ? percentage : undefined;
}

function votingView(view: ServerView): object {
  const { config } = view.server;
  const voters = isEnsemble(view) ? [...(config.addresses ?? [])].filter(([sid]) => config.voters.includes(sid)) : [];
  return {
    current_config: Object.fromEntries(
      voters.map(([sid, { host, quorumPort, electionPort, client }]) => [
        sid,
        {
          server_addresses: [`${host}:${quorumPort}`],
          election_addresses: [`${host}:${electionPort}`],
          client_address: sid === view.server.sid ? clientAddressOf(view) : client ? hostPort(client.host ?? '0.0.0.0', client.port) : '',
          learner_type: 'participant',
        },
      ]),
    ),
  };
}

function clientAddressOf({ config: { client }, ports }: ServerView): string {
  if (client === false || ports.client === undefined) return '';
  return `${client?.host ?? '127.0.0.1'}:${ports.client}`;
}

function watchSummary({ server }: ServerView): object {
  const { connections, paths, watches } = server.watchSummary;
  return { num_connections: connections, num_paths: paths, num_total_watches: watches };
}

function zabState({ server }: ServerView): object {
  const { sid, lastZxid } = server;
  const { state, leader, serving, votes, epoch } = server.status;
  const stage = state === 'LOOKING' ? 'election' : serving ? 'broadcast' : 'synchronization';
  return {
    myid: sid,
    is_leader: leader === sid,
    voting: votes,
    last_zxid: formatZxid(lastZxid),
    zab_epoch: epoch,
    zab_counter: counterOf(lastZxid),
    zabstate: stage,
  };
}

function listsOf(groups: Groups): object {
  return Object.fromEntries([...groups].map(([key, values]) => [key, [...values]]));
}
