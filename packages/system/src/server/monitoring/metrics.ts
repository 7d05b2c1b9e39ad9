/**
 * Prometheus metrics. Server metrics have ZooKeeper's names, and process metrics have those of
 * prom-client.
 *
 * The packets and the latencies among the gauges count from the start or the last `srst`. Sizes of
 * proposals are bytes, and −1 before the first. `synced_followers` leaves out a member with a slow
 * disk while the others are a sound majority. `connection_drop_probability` and
 * `connection_token_deficit` are the rejected share and the missing tokens of `connectionThrottle`.
 *
 * ZooKeeper's other metrics are not offered. Most measure what does not exist here, such as the
 * queues between its threads. `propagation_latency` would compare two wall clocks, and
 * `*_per_namespace` would let clients create unlimited labels. A digest mismatch stops the server.
 */
import { membersOf } from '@quorate/protocol/internal';
import { type Answerer, textAnswer } from '../../net/http/http-port.js';
import { type MetricFamily, type MetricRegistry, singleValue } from '../exporter/metric-registry.js';
import { totalsOf } from '../exporter/summaries.js';
import { FIRED_WATCHES, SERVER_COUNTERS } from './server-counters.js';
import { monitorValues, type ServerView } from './server-view.js';

const COUNTER_NAMES: ReadonlySet<string> = new Set(SERVER_COUNTERS.map(({ name }) => name));

/** Adds the numbers of a server to a registry, and returns what answers on its metrics port. */
export function metricsAnswerer(view: ServerView, registry: MetricRegistry): Answerer {
  registry.add(() => SERVER_COUNTERS.map(({ name, help, read }) => singleValue('counter', name, help, read(view))));
  registry.add(() => gaugesOf(view));
  registry.add(() => diskGaugesOf(view));
  for (const [name, of] of FIRED_WATCHES)
    registry.add(() => ({
      name,
      help: 'connections notified of an event',
      type: 'summary',
      values: totalsOf(name, view.server.counts[of]),
    }));
  return async ({ method, path }) => {
    if (path !== '/metrics') return textAnswer(404, 'the metrics are at /metrics');
    if (method !== 'GET' && method !== 'HEAD') return textAnswer(405, 'metrics require GET');
    return { status: 200, ...(await registry.expose()) };
  };
}

/**
 * Returns the gauges of slow disks, which ZooKeeper does not have. The label `key` of `disk_slow`
 * is a server id. The label `operation` of `disk_stall_time` is `write`, `read` or `snapshot`, and
 * its value is 0 while the disk is quick.
 */
function diskGaugesOf({ server: { config, status, slowDisks, diskTrouble } }: ServerView): MetricFamily[] {
  const isSick = status.sick === true && diskTrouble?.operation === 'write';
  const slow = membersOf(config).map((sid) => ({ labels: { key: sid }, value: Number(slowDisks.includes(sid)) }));
  const waits = ['write', 'read', 'snapshot'].map((operation) => ({
    labels: { operation },
    value: diskTrouble?.operation === operation ? diskTrouble.waitedMs : 0,
  }));
  return [
    { name: 'disk_slow', help: '1 for each member whose disk is slow or hangs', type: 'gauge', values: slow },
    { name: 'disk_stall_time', help: "the longest wait during the present trouble of this server's disk", type: 'gauge', values: waits },
    singleValue('gauge', 'disk_sick', '1 while this server serves no clients because of its disk', Number(isSick)),
  ];
}

function gaugesOf(view: ServerView): MetricFamily[] {
  const deficit = view.server.connectionThrottling?.deficit ?? 0;
  const gauges = [singleValue('gauge', 'connection_token_deficit', 'tokens missing from the bucket of the connection throttle', deficit)];
  for (const [name, value] of monitorValues(view))
    if (typeof value === 'number' && !COUNTER_NAMES.has(name))
      gauges.push(singleValue('gauge', name, `zk_${name} of the four-letter word mntr`, value));
  return gauges;
}
