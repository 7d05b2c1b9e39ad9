/** Measures the peak of resident memory of one durable server whose values are rewritten. */
import { type Setup, THREE_DURABLE } from './cluster.js';
import { type Contest, withClusters } from './contest.js';
import type { Contestant } from './contestants.js';
import { msUntilWrite } from './first-write.js';
import { sendAll } from './load.js';
import { FOLDER } from './order.js';
import { peakResidentBytes } from './processes.js';
import { create, setData } from './requests.js';

const VALUE = new Uint8Array(10_000).fill(0x78);
const WRITES = 45_000;
const OUTSTANDING = 32;

/** The sizes of the data, each with a container that suits it and a JVM's heap for that. */
const SIZES = [
  { dataMb: 10, containerMib: 256, javaHeapMb: 96 },
  { dataMb: 100, containerMib: 512, javaHeapMb: 256 },
];

interface Peaks {
  readonly busyBytes: number;
  readonly restartBytes: number;
}

/** Starts new servers in each round, because the peak of a process never falls. */
export async function comparePeakMemory(contest: Contest): Promise<void> {
  for (const { dataMb, ...limits } of SIZES) {
    const setup = { ...THREE_DURABLE, servers: 1, ...limits };
    const peaks = await contest.rounds(contest.zookeepers, (contestant) => peaksOf(contestant, setup, (dataMb * 1e6) / VALUE.length));
    const server = `one server with ${dataMb} MB of data, sized for ${limits.containerMib} MiB`;
    contest.printRow(`${server}: peak of memory under writes of 10 kB`, ' MB', peaks, ({ busyBytes }) => busyBytes / 1e6);
    contest.printRow(`${server}: the same at its start after a kill`, ' MB', peaks, ({ restartBytes }) => restartBytes / 1e6);
  }
}

function peaksOf(contestant: Contestant, setup: Setup, znodes: number): Promise<Peaks> {
  const pathOf = (index: number): string => `${FOLDER}/v-${index % znodes}`;
  return withClusters([contestant], setup, async (clusterOf) => {
    const cluster = clusterOf(contestant);
    const port = cluster.ports[0] as number;
    await sendAll(port, znodes, (index) => create(pathOf(index), VALUE), OUTSTANDING);
    await sendAll(port, WRITES, (index) => setData(pathOf(index), VALUE), OUTSTANDING);
    const busyBytes = peakResidentBytes(cluster.pids[0] as number);
    await cluster.stop();
    await msUntilWrite(contestant.protocol, cluster.ports, () => cluster.start());
    return { busyBytes, restartBytes: peakResidentBytes(cluster.pids[0] as number) };
  });
}
