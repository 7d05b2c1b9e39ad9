/** Measures what clients notice while the leader's flushes hang or crawl. */
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/node';
import { Pulse } from '../../../checks/harness/pulse.ts';
import { type Fault, FLUSH_MS, SickDisks } from '../../../checks/harness/sick-disks.ts';
import { temporaryFolder } from './builds.js';
import { Cluster, THREE_DURABLE } from './cluster.js';
import type { Contest } from './contest.js';
import type { Contestant } from './contestants.js';

/** The duration of the fault. Its last span begins after syncLimit has passed. */
const SICK_MS = 15_000;
/** The span over which a median is taken, before the fault and at its end. */
const SPAN_MS = 3_000;

interface Sickness {
  readonly writeGapMs: number;
  /** The gap of a client that begins at the sick server. */
  readonly nearGapMs: number;
  readonly readGapMs: number;
  readonly usualMs: number;
  readonly afterwardsMs: number;
}

export async function compareSickLeader(contest: Contest): Promise<void> {
  const disks = new SickDisks(temporaryFolder());
  for (const fault of ['hangs', 'crawls'] as const) {
    const results = await contest.rounds(contest.zookeepers, (contestant) =>
      sicknessOf(contestant, disks, fault, contest.options.warmupMs),
    );
    const title = `leader's flush ${fault === 'hangs' ? fault : `takes ${FLUSH_MS[fault] / 1_000} s`}`;
    contest.printRow(`${title}: longest gap of setData`, ' ms', results, ({ writeGapMs }) => writeGapMs);
    contest.printRow(`${title}: the same for a client of the leader`, ' ms', results, ({ nearGapMs }) => nearGapMs);
    contest.printRow(`${title}: longest gap of sync and getData`, ' ms', results, ({ readGapMs }) => readGapMs);
    contest.printRow(`${title}: sync and getData afterwards`, ' ms', results, ({ afterwardsMs }) => afterwardsMs);
    contest.printRow(`${title}: the same ÷ its usual time`, '', results, ({ afterwardsMs, usualMs }) => afterwardsMs / usualMs);
  }
}

async function sicknessOf(contestant: Contestant, disks: SickDisks, fault: Fault, warmupMs: number): Promise<Sickness> {
  await using cluster = await Cluster.create(contestant, { ...THREE_DURABLE, through: disks.launcher });
  cluster.start();
  await cluster.serving();
  const leader = cluster.pids[0] as number;
  const hosts = cluster.members.map(({ address }) => address).join();
  await using writer = await connect(hosts, { firstServer: 1 });
  await using reader = await connect(hosts, { firstServer: 2 });
  await using near = await connect(hosts, { firstServer: 0 });
  using nearWrites = new Pulse(() => near.setData('/', new Uint8Array(100)));
  using writes = new Pulse(() => writer.setData('/', new Uint8Array(100)));
  using reads = new Pulse(() => reader.sync().then(() => reader.getData('/')));
  const latestMs = (): number => reads.readSince(performance.now() - SPAN_MS).medianMs;

  await sleep(warmupMs + SPAN_MS);
  const [usualMs, sickAtMs] = [latestMs(), performance.now()];
  disks.sicken(leader, fault);
  await sleep(SICK_MS);
  disks.heal(leader);
  const gapOf = (pulse: Pulse): number => pulse.readSince(sickAtMs).gapMs;
  return { writeGapMs: gapOf(writes), nearGapMs: gapOf(nearWrites), readGapMs: gapOf(reads), usualMs, afterwardsMs: latestMs() };
}
