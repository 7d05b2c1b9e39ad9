/**
 * An application with three servers and a client in its process. It answers `'usage'` with its
 * processor time, and a number by reading a znode for that many milliseconds.
 */
import { Ensemble } from 'quorate';

export interface Rate {
  readonly perSecond: number;
  readonly p99Ms: number;
}

/** One read in this many is timed, because the clock costs a good part of a read. */
const SAMPLE = 100;

const ensemble = await Ensemble.start({ servers: 3 });
const client = await ensemble.connect();
const { path } = await client.create('/read', new Uint8Array(100));

async function read(timeMs: number): Promise<Rate> {
  const times: number[] = [];
  const start = performance.now();
  let now = start;
  while (now - start < timeMs) {
    for (let i = 1; i < SAMPLE; i++) await client.getData(path);
    const before = performance.now();
    await client.getData(path);
    now = performance.now();
    times.push(now - before);
  }
  times.sort((a, b) => a - b);
  return { perSecond: (times.length * SAMPLE * 1_000) / (now - start), p99Ms: times[Math.floor(times.length * 0.99)] as number };
}

process.on('message', (question) => {
  if (typeof question === 'number') void read(question).then((reads) => process.send?.(reads));
  else process.send?.(process.cpuUsage());
});
process.on('disconnect', () => process.exit());
process.send?.('ready');
