/** One fault at one moment, with clients of its own, so that every server has some. */
import { once } from 'node:events';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '@quorate/connect';
import { type Coordinator, openCoordinator } from '@quorate/service';
import { QUIET } from '../../harness/machine-site.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import { type Fault, type Site, TICK_TIME_MS } from './site.ts';

export const VICTIMS = ['leader', 'first follower', 'second follower'] as const;
export type Victim = (typeof VICTIMS)[number];

const HOLDERS = 12;
const IDLERS = 6;

/** The time between the starts of two clients. It spreads their renewals and pings. */
const SPREAD_MS = 140;

/** The length of a fault. It exceeds a session timeout and a tick, and the usual syncLimit. */
const FAULT_MS = 13_000;

interface Trial {
  readonly fault: Fault;
  readonly victim: Victim;
  /** The moment of the fault, as a share of the time between two heartbeats. */
  readonly phase: number;
}

/** Returns what has gone wrong. */
export async function runTrial(site: Site, { fault, victim, phase }: Trial): Promise<string[]> {
  const server = (await site.settled())[VICTIMS.indexOf(victim)] as ServerProcess;
  const idlers = await startMany(IDLERS, (index) => connect(site.hosts, { firstServer: index % 3 }));
  const holders = await startMany(HOLDERS, (index) => startHolder(site, index));
  const heartbeatMs = TICK_TIME_MS / 2;
  await pause(heartbeatMs * (1 + phase) - (performance.now() % heartbeatMs));
  await site.inflict(fault, server);
  // A write whose leader is lost costs its connection, and the next server may be the silent one.
  for (const [index, { coordinator }] of holders.entries())
    if (index % 2 === 0) coordinator.locks.request(`brief-${index}`, () => {}).catch(() => {});
  const delays = monitorEventLoopDelay();
  delays.enable();
  await pause(FAULT_MS);
  delays.disable();

  const problems: string[] = [];
  const locks = holders.filter(({ signal }) => signal.aborted).length;
  if (locks > 0) problems.push(`${locks} of ${HOLDERS} locks are lost`);
  const syncs = await Promise.allSettled(idlers.map((client) => client.sync('/')));
  const sessions = syncs.filter(({ status }) => status === 'rejected').length;
  if (sessions > 0) problems.push(`${sessions} of ${IDLERS} idle sessions are lost`);
  await Promise.all([...idlers.map((client) => client.close()), ...holders.map(({ coordinator }) => coordinator.close())]);
  if (fault === 'cut-off') {
    const report = await site.doctor();
    if (!new RegExp(`server ${server.sid} +looking`).test(report)) problems.push(`the doctor says:\n${report}`);
  }
  await site.heal();
  if (problems.length > 0) problems.push(`the clients and relays stood still for up to ${Math.round(delays.max / 1e6)} ms`);
  return problems;
}

function startMany<T>(count: number, start: (index: number) => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: count }, (_, index) => pause(index * SPREAD_MS, index).then(start)));
}

/** Opens a coordinator that holds a lock until it is closed. Every third one seeks the leader. */
async function startHolder({ hosts }: Site, index: number): Promise<{ coordinator: Coordinator; signal: AbortSignal }> {
  const coordinator = await openCoordinator({ connect: `${hosts}/shop`, preferLeader: index % 3 === 0 }, { logger: QUIET });
  return new Promise((resolve, reject) => {
    const held = coordinator.locks.request(`lock-${index}`, ({ signal }) => {
      resolve({ coordinator, signal });
      return once(signal, 'abort');
    });
    held.catch(reject);
  });
}
