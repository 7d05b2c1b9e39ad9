/** The parts of the four-letter words' replies that need only a `Server`, and no configuration. */
import { formatZxid } from '@quorate/protocol';
import type { Server } from '@quorate/server';
import { FULL_VERSION } from './server-version.js';

export const NOT_RUNNING = 'This ZooKeeper instance is not currently serving requests\n';

/** The mode of a server, as `srvr` and `stat` name it. */
export type Mode = 'standalone' | 'leader' | 'follower' | 'observer' | 'read-only';

export type NamedValue = readonly [name: string, value: string | number];

/** Returns the mode of a server; undefined if it does not answer clients. */
export function serverMode({ status, isReadOnly }: Server, isStandalone: boolean): Mode | undefined {
  if (isReadOnly) return 'read-only';
  if (!status.serving) return undefined;
  if (isStandalone) return 'standalone';
  return status.state === 'LEADING' ? 'leader' : status.state === 'OBSERVING' ? 'observer' : 'follower';
}

export function notAllowedText(word: string): string {
  return `${word} is not executed because it is not in the whitelist.\n`;
}

export function isroText(mode: Mode | undefined): string {
  return mode === undefined ? 'null' : mode === 'read-only' ? 'ro' : 'rw';
}

export function enviText(values: readonly NamedValue[]): string {
  return `Environment:\n${values.map(([name, value]) => `${name}=${value}\n`).join('')}`;
}

/** Returns the text of `srvr`, or of `stat` if the list of clients is passed. */
export function srvrText(server: Server, mode: Mode | undefined, clients = ''): string {
  const { traffic } = server;
  const lines = [
    `Latency min/avg/max: ${Math.round(traffic.latencyMinMs)}/${decimal(traffic.latencyAverageMs)}/${Math.round(traffic.latencyMaxMs)}`,
    `Received: ${traffic.received}`,
    `Sent: ${traffic.sent}`,
    `Connections: ${server.connectionCount}`,
    `Outstanding: ${server.outstandingCount}`,
    `Zxid: ${formatZxid(server.lastZxid)}`,
    `Mode: ${mode}`,
    `Node count: ${server.tree.nodeCount}`,
  ];
  return `Zookeeper version: ${FULL_VERSION}\n${clients}${lines.join('\n')}\n`;
}

export function mntrText(values: Iterable<NamedValue>): string {
  let text = '';
  for (const [name, value] of values) text += `zk_${name}\t${name === 'avg_latency' ? decimal(value as number) : value}\n`;
  return text;
}

/** Returns the first values of `mntr`: the state, the traffic and the size of the tree. */
export function serverValues(server: Server, mode: Mode | undefined): readonly NamedValue[] {
  const { traffic, tree } = server;
  return [
    ['version', FULL_VERSION],
    ['server_state', mode ?? 'null'],
    ['ephemerals_count', tree.ephemeralCount],
    ['num_alive_connections', server.connectionCount],
    ['avg_latency', rounded(traffic.latencyAverageMs)],
    ['outstanding_requests', server.outstandingCount],
    ['znode_count', tree.nodeCount],
    ['global_sessions', [...server.sessions].length],
    ['local_sessions', server.localSessionCount],
    ['packets_sent', traffic.sent],
    ['packets_received', traffic.received],
    ['watch_count', server.watchCount],
    ['min_latency', Math.round(traffic.latencyMinMs)],
    ['max_latency', Math.round(traffic.latencyMaxMs)],
    ['approximate_data_size', tree.approximateDataSize],
  ];
}

/** Rounds to four decimal places, as ZooKeeper rounds averages. */
export function rounded(value: number): number {
  return Math.round(value * 10_000) / 10_000;
}

/** Formats a number as Java prints a double, always with a decimal point. */
function decimal(value: number): string {
  const number = rounded(value);
  return Number.isInteger(number) ? `${number}.0` : String(number);
}
