/** One fault at one moment, with clients of its own, so that every server has some. */
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '@quorate/connect';
import { type Coordinator, openCoordinator } from '@quorate/service';
import { QUIET } from '../../harness/machine-site.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import { nowMs, StallMeter } from '../../harness/stall-meter.ts';
import { type Fault, type Site, TICK_TIME_MS } from './site.ts';

export const VICTIMS = ['leader', 'first follower', 'second follower'] as const;
export type Victim = (typeof VICTIMS)[number];

const HOLDERS = 12;
const IDLERS = 6;

/** The time between the starts of two clients. It spreads their renewals and pings. */
const SPREAD_MS = 140;

/** The length of a fault. It exceeds a session timeout and a tick, and the usual syncLimit. */
const FAULT_MS = 13_000;

/** The length of a lease, which is two thirds of the default session timeout. */
const LEASE_MS = 6_667;

/** The time that a lease leaves for the election (docs/reference/guarantees.md). */
const MARGIN_MS = 600;

interface Outcome {
  /** The things that have gone wrong. */
  readonly problems: readonly string[];
  /** True if only locks are lost, and measured stalls have used up the margin of each. */
  readonly isSpoiled: boolean;
}

interface Holder {
  readonly coordinator: Coordinator;
  /** The time at which its lock was lost, if it was. */
  lostAtMs?: number;
}

interface Trial {
  readonly fault: Fault;
  readonly victim: Victim;
  /** The moment of the fault, as a share of the time between two heartbeats. */
  readonly phase: number;
}

export async function runTrial(site: Site, { fault, victim, phase }: Trial): Promise<Outcome> {
  const servers = await site.settled();
  const server = servers[VICTIMS.indexOf(victim)] as ServerProcess;
  // This process runs the clients and the relays.
  const needed = [process.pid, ...servers.filter((other) => other !== server).map(({ pid }) => Number(pid))];
  using meter = new StallMeter(() => needed);
  const idlers = await startMany(IDLERS, (index) => connect(site.hosts, { firstServer: index % 3 }));
  const holders = await startMany(HOLDERS, (index) => startHolder(site, index));
  const heartbeatMs = TICK_TIME_MS / 2;
  await pause(heartbeatMs * (1 + phase) - (performance.now() % heartbeatMs));
  await site.inflict(fault, server);
  // A write whose leader is lost costs its connection, and the next server may be the silent one.
  for (const [index, { coordinator }] of holders.entries())
    if (index % 2 === 0) coordinator.locks.request(`brief-${index}`, () => {}).catch(() => {});
  await pause(FAULT_MS);

  const problems: string[] = [];
  const stallsMs = holders
    .flatMap(({ lostAtMs }) => lostAtMs ?? [])
    .map((toMs) => needed.reduce((sum, pid) => sum + meter.stalledMs(pid, { fromMs: toMs - LEASE_MS, toMs }), 0));
  if (stallsMs.length > 0) problems.push(`${stallsMs.length} of ${HOLDERS} locks are lost, after stalls of ${stallsMs.join(', ')} ms`);
  const syncs = await Promise.allSettled(idlers.map((client) => client.sync('/')));
  const sessions = syncs.filter(({ status }) => status === 'rejected').length;
  if (sessions > 0) problems.push(`${sessions} of ${IDLERS} idle sessions are lost`);
  await Promise.all([...idlers.map((client) => client.close()), ...holders.map(({ coordinator }) => coordinator.close())]);
  if (fault === 'cut-off') {
    const report = await site.doctor();
    if (!new RegExp(`server ${server.sid} +looking`).test(report)) problems.push(`the doctor says:\n${report}`);
  }
  await site.heal();
  return { problems, isSpoiled: problems.length === 1 && stallsMs.length > 0 && Math.min(...stallsMs) >= MARGIN_MS };
}

function startMany<T>(count: number, start: (index: number) => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: count }, (_, index) => pause(index * SPREAD_MS, index).then(start)));
}

/** Opens a coordinator that holds a lock until it is closed. Every third one seeks the leader. */
async function startHolder({ hosts }: Site, index: number): Promise<Holder> {
  const coordinator = await openCoordinator({ connect: `${hosts}/shop`, preferLeader: index % 3 === 0 }, { logger: QUIET });
  return new Promise((resolve, reject) => {
    const held = coordinator.locks.request(`lock-${index}`, async ({ signal }) => {
      const holder: Holder = { coordinator };
      resolve(holder);
      if (!signal.aborted) await once(signal, 'abort');
      holder.lostAtMs = nowMs();
    });
    held.catch(reject);
  });
}
