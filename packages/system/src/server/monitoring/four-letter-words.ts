/**
 * The four-letter words (`FourLetterCommands`). A client sends one instead of a handshake; the
 * server replies with text and closes the connection.
 *
 * The replies have the formats that ZooKeeper's tools parse. Long lists are truncated at
 * `WORD_LINES_MAX` lines, with a note (CVE-2017-5637).
 *
 * They differ from those of Apache ZooKeeper 3.8.0 in these ways:
 *
 * - The version is `3.8.0-quorate-…`, because tools infer features from its first part.
 * - `srvr` and `stat` leave out the connection that asks, and count the root once instead of twice.
 * - In `cons`, `lresp` is measured from the start of the process.
 * - `mntr` has only the metrics with the same meaning here.
 * - `dump` lists sessions with their timeouts, as an Apache follower does.
 * - `wchs`, `wchc` and `wchp` cover all watches, and not only those of getData, exists and
 *   addWatch. `wchs` counts a path once for each kind. Control characters are escaped.
 * - `hash` is the present digest. `gtmk` and `stmk` answer 0. `envi` has `node.version`.
 */
import { arch, freemem, homedir, hostname, platform, release, totalmem, userInfo } from 'node:os';
import { printable } from '@quorate/ports/internal';
import { formatConfig, formatSessionId, formatZxid, hostPort } from '@quorate/protocol/internal';
import type { ConnectionInfo, Server } from '@quorate/server';
import { formatDigest } from '@quorate/tree/internal';
import { ignoringErrors } from '../../ignoring-errors.js';
import { enviText, isroText, mntrText, NOT_RUNNING, notAllowedText, srvrText } from '../reports/server-report.js';
import { FULL_VERSION } from '../reports/server-version.js';
import { isWordName, type WordName } from '../reports/word-names.js';
import { operationName } from './operation-names.js';
import { isEnsemble, isRunning, modeOf, monitorValues, type ServerView } from './server-view.js';

/** The maximum number of connections, watches or ephemerals in a reply. */
export const WORD_LINES_MAX = 10_000;
/** The total length of paths at which a reply is truncated. */
const WORD_LENGTH_MAX = 1024 * 1024;

type Answer = (view: ServerView) => string;

const ANSWERS: Readonly<Record<WordName, Answer>> = {
  ruok: () => 'imok',
  envi: () => enviText(environmentOf()),
  isro: (view) => isroText(modeOf(view)),
  // Quorate has no trace mask.
  gtmk: () => '0',
  stmk: () => '0',
  conf: whileRunning(confText),
  cons: whileRunning(({ server }) => `${server.connections.slice(0, WORD_LINES_MAX).map(fullConnectionLine).join('')}\n`),
  crst: whileRunning(crst),
  dirs: whileRunning(dirs),
  dump: whileRunning(dump),
  hash: whileRunning(hash),
  mntr: whileRunning((view) => mntrText(monitorValues(view))),
  srst: whileRunning(srst),
  srvr: whileRunning((view) => srvrText(view.server, modeOf(view))),
  stat: whileRunning((view) => srvrText(view.server, modeOf(view), clientsText(view))),
  wchc: whileRunning(({ server }) => watchText(server, watchesBySession(server))),
  wchp: whileRunning(({ server }) => watchText(server, watchesByPath(server))),
  wchs: whileRunning(wchs),
};

/** Returns the reply to a word, or undefined for an unknown word. */
export function answerWord(word: string, view: ServerView): string | undefined {
  if (!isWordName(word)) return undefined;
  if (!isAllowed(word, view)) return notAllowedText(word);
  return ANSWERS[word](view);
}

/** Returns an answer that is given only while the server is serving. */
function whileRunning(answer: Answer): Answer {
  return (view) => (isRunning(view) ? answer(view) : NOT_RUNNING);
}

function isAllowed(word: WordName, { config: { words = [], readOnlyMode = false } }: ServerView): boolean {
  // `zkServer.sh status` needs `srvr`. Read-only clients use `isro` to find a read-write server.
  return word === 'srvr' || words.includes(word) || words.includes('*') || (word === 'isro' && readOnlyMode);
}

function clientsText({ server }: ServerView): string {
  return `Clients:\n${server.connections
    .slice(0, WORD_LINES_MAX)
    .map((info) => ` ${connectionText(info)})\n`)
    .join('')}\n`;
}

function connectionText({ address = 'in-process', remotePort = 0, outstanding, received, sent }: ConnectionInfo): string {
  return `/${hostPort(address, remotePort)}[1](queued=${outstanding},recved=${received},sent=${sent}`;
}

function fullConnectionLine(info: ConnectionInfo): string {
  const { session, since, timeoutMs, last, latencyMinMs, latencyAverageMs, latencyMaxMs } = info;
  if (session === 0n) return ` ${connectionText(info)})\n`;
  const fields = [
    `sid=${formatSessionId(session)}`,
    `lop=${last === undefined ? 'NA' : operationName(last.type)}`,
    `est=${since}`,
    `to=${timeoutMs}`,
    ...(last === undefined ? [] : [`lcxid=0x${(last.xid >>> 0).toString(16)}`]),
    `lzxid=${last === undefined ? '0xffffffffffffffff' : formatZxid(last.zxid)}`,
    `lresp=${Math.round(last?.atMs ?? 0)}`,
    `llat=${Math.round(last?.latencyMs ?? 0)}`,
    `minlat=${Math.round(latencyMinMs)}`,
    `avglat=${Math.round(latencyAverageMs)}`,
    `maxlat=${Math.round(latencyMaxMs)}`,
  ];
  return ` ${connectionText(info)},${fields.join(',')})\n`;
}

/** Returns the text of `conf`. For `initial_configuration`, pass the initial members. */
export function confText(view: ServerView, members = view.server.config): string {
  const lines = configurationOf(view).map(([name, value]) => `${name}=${value}\n`);
  const membership = isEnsemble(view) ? [`membership: \n${formatConfig(members)}\n`] : [];
  return [...lines, ...membership].join('');
}

/** Returns the settings for `conf` and `configuration`. They include no secrets. */
export function configurationOf(view: ServerView): readonly (readonly [name: string, value: string | number])[] {
  const { config, ports } = view;
  const { sid = 1, tickTimeMs = 2_000, initLimit = 10, syncLimit = 5, client, dataDir = '' } = config;
  const { snapshots, log } = view.sizes();
  const perAddress = client === false ? undefined : client?.connectionsPerAddressMax;
  const { addresses, voters } = view.server.config;
  const own = addresses?.get(sid) ?? config.servers?.find((server) => server.sid === sid);
  return [
    ['clientPort', ports.client ?? -1],
    ['secureClientPort', ports.secureClient ?? -1],
    ['dataDir', dataDir],
    ['dataDirSize', snapshots],
    ['dataLogDir', dataDir],
    ['dataLogSize', log],
    ['tickTime', tickTimeMs],
    ['maxClientCnxns', perAddress ?? 60],
    ['minSessionTimeout', config.minSessionTimeoutMs ?? 2 * tickTimeMs],
    ['maxSessionTimeout', config.maxSessionTimeoutMs ?? 20 * tickTimeMs],
    ['serverId', sid],
    ...(own === undefined || !isEnsemble(view)
      ? []
      : ([
          ['initLimit', initLimit],
          ['syncLimit', syncLimit],
          ['electionPort', own.electionPort],
          ['quorumPort', own.quorumPort],
          ['peerType', voters.includes(sid) ? 0 : 1],
        ] as const)),
  ];
}

/** Returns the values for `envi` and `environment`, with Node's version instead of Java's. */
export function environmentOf(): readonly (readonly [name: string, value: string])[] {
  const inMiB = (bytes: number): string => `${Math.floor(bytes / 1024 / 1024)}MB`;
  return [
    ['zookeeper.version', FULL_VERSION],
    ['host.name', hostname()],
    ['node.version', process.versions.node],
    ['os.name', platform()],
    ['os.arch', arch()],
    ['os.version', release()],
    ['user.name', userName()],
    ['user.home', ignoringErrors(homedir) ?? '?'],
    ['user.dir', ignoringErrors(() => process.cwd()) ?? '?'],
    ['os.memory.free', inMiB(freemem())],
    ['os.memory.total', inMiB(totalmem())],
  ];
}

function userName(): string {
  // The user may have no passwd entry, which is common in containers.
  return ignoringErrors(() => userInfo().username) ?? String(process.getuid?.() ?? '?');
}

function crst({ server }: ServerView): string {
  server.resetConnections();
  return 'Connection stats reset.\n';
}

function srst({ server }: ServerView): string {
  server.resetTraffic();
  return 'Server stats reset.\n';
}

function dirs(view: ServerView): string {
  const { snapshots, log } = view.sizes();
  return `datadir_size: ${snapshots}\nlogdir_size: ${log}\n`;
}

function hash({ server }: ServerView): string {
  const { digest } = server.tree;
  return digest === undefined ? '' : `${formatZxid(server.lastZxid)}: ${formatDigest(digest)}\n`;
}

function wchs({ server }: ServerView): string {
  const { connections, paths, watches } = server.watchSummary;
  return `${connections} connections watching ${paths} paths\nTotal watches:${watches}\n`;
}

function watchText(server: Server, groups: Groups): string {
  return `${groupText(groups, '')}${cutText(server.watchCount, 'watches', groups.count)}\n`;
}

/** Lists sessions, ephemerals and connections. Omits expiry times, which only the leader knows. */
function dump({ server }: ServerView): string {
  const sessions = [...server.sessions];
  const { tree } = server;
  const ephemerals = ephemeralsBySession(server);
  const connections = server.connections.slice(0, WORD_LINES_MAX);
  return [
    `SessionTracker dump:\nGlobal Sessions(${sessions.length}):\n`,
    ...sessions.slice(0, WORD_LINES_MAX).map(([id, timeoutMs]) => `${formatSessionId(id)}\t${timeoutMs}ms\n`),
    cutText(sessions.length, 'sessions'),
    `ephemeral nodes dump:\nSessions with Ephemerals (${tree.ephemeralSessionCount}):\n`,
    groupText(ephemerals, ':'),
    cutText(tree.ephemeralCount, 'ephemerals', ephemerals.count),
    `Connections dump:\nConnections Sets (1)/(${server.connectionCount}):\n`,
    ...connections.map(
      ({ address = 'in-process', remotePort = 0, session }) => `\tip: /${address}:${remotePort} sessionId: ${formatSessionId(session)}\n`,
    ),
  ].join('');
}

export interface Groups extends ReadonlyMap<string, ReadonlySet<string>> {
  /** The number of entries that were grouped. */
  readonly count: number;
}

export function ephemeralsBySession({ tree }: Server): Groups {
  return grouped(tree.ephemerals(), ([session, path]) => [formatSessionId(session), path]);
}

export function watchesBySession(server: Server): Groups {
  return grouped(server.watches(), ({ session, path }) => [formatSessionId(session), path]);
}

export function watchesByPath(server: Server): Groups {
  return grouped(server.watches(), ({ session, path }) => [path, formatSessionId(session)]);
}

/** Groups the first entries by key, without duplicate values. */
function grouped<T>(entries: Iterable<T>, split: (entry: T) => readonly [key: string, value: string]): Groups {
  const groups = new Map<string, Set<string>>();
  let [count, length] = [0, 0];
  for (const entry of entries) {
    if (count === WORD_LINES_MAX || length >= WORD_LENGTH_MAX) break;
    const [key, value] = split(entry);
    count++;
    length += key.length + value.length;
    groups.set(key, (groups.get(key) ?? new Set<string>()).add(value));
  }
  return Object.assign(groups, { count });
}

function groupText(groups: Groups, behindKey: string): string {
  let text = '';
  for (const [key, values] of groups)
    text += `${printable(key)}${behindKey}\n${[...values].map((value) => `\t${printable(value)}\n`).join('')}`;
  return text;
}

function cutText(count: number, what: string, shown = WORD_LINES_MAX): string {
  return count > shown ? `(the first ${shown} of ${count} ${what})\n` : '';
}
