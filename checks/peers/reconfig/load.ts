/** Clients that write throughout a task, and the check that their writes and sessions survive. */
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import type { Client } from '@quorate/client';
import { CreateMode } from '@quorate/protocol';
import { until } from '../../harness/until.ts';
import { type Ensemble, succeeds } from './ensemble.ts';

/** A client's rest between two writes. */
const REST_MS = 20;

export interface Figures {
  readonly acknowledged: number;
  /** The writes that ended with a lost connection, and so with an unknown outcome. */
  readonly unknown: number;
  /** The acknowledged writes that some server lacks in the end. */
  readonly lost: number;
  readonly sessionsEnded: number;
  /** The longest time without an acknowledgement for any client. */
  readonly pauseMs: number;
  /** The longest time that one client went without an acknowledgement. */
  readonly clientPauseMs: number;
}

class Writer {
  /** The time at which each znode was acknowledged, by its name. */
  readonly acknowledged = new Map<string, number>();
  unknown = 0;
  failure: unknown;

  async run(client: Client, prefix: number, stop: AbortSignal): Promise<void> {
    try {
      for (let count = 0; !stop.aborted; count++) {
        const name = `${prefix}-${count}`;
        if (await succeeds(client.create(`/writes/${name}`))) this.acknowledged.set(name, performance.now());
        else this.unknown++;
        await pause(REST_MS);
      }
    } catch (error) {
      this.failure = error;
    }
  }
}

/** Runs a task while one client for each of the current servers creates znodes. */
export async function underLoad(ensemble: Ensemble, task: () => Promise<void>): Promise<Figures> {
  const stop = new AbortController();
  const writers = ensemble.running.map(() => new Writer());
  const runs: Promise<void>[] = [];
  try {
    for (const [firstServer, writer] of writers.entries()) {
      const client = await ensemble.connect(ensemble.running, { firstServer, retry: false });
      for (const path of ['/writes', '/sessions']) await client.ensurePath(path);
      await client.create(`/sessions/${firstServer}`, '', { mode: CreateMode.EPHEMERAL });
      runs.push(writer.run(client, firstServer, stop.signal));
    }
    await task();
    for (const writer of writers) {
      const { size } = writer.acknowledged;
      await until('every client writes again', () => writer.acknowledged.size > size || writer.failure !== undefined);
      assert.ifError(writer.failure);
    }
  } finally {
    stop.abort();
  }
  await Promise.all(runs);
  return figuresOf(ensemble, writers);
}

async function figuresOf(ensemble: Ensemble, writers: readonly Writer[]): Promise<Figures> {
  const names = writers.flatMap(({ acknowledged }) => [...acknowledged.keys()]);
  const times = writers.map(({ acknowledged }) => [...acknowledged.values()]);
  const copies = await Promise.all(
    ensemble.running.map(async (member) => {
      const client = await ensemble.connect([member], { followEnsemble: false });
      await client.sync();
      return { writes: new Set((await client.getChildren('/writes')).children), sessions: await client.getAllChildrenNumber('/sessions') };
    }),
  );
  return {
    acknowledged: names.length,
    unknown: writers.reduce((sum, { unknown }) => sum + unknown, 0),
    lost: names.filter((name) => copies.some(({ writes }) => !writes.has(name))).length,
    sessionsEnded: writers.length - Math.min(...copies.map(({ sessions }) => sessions)),
    pauseMs: longestGap(times.flat().sort((a, b) => a - b)),
    clientPauseMs: Math.max(...times.map(longestGap)),
  };
}

function longestGap(times: readonly number[]): number {
  return times.reduce((longest, time, i) => Math.max(longest, time - (times[i - 1] ?? time)), 0);
}

export function assertNothingLost({ lost, sessionsEnded }: Figures): void {
  assert.deepEqual({ lost, sessionsEnded }, { lost: 0, sessionsEnded: 0 });
}

/** Prints a table with one column for each run. */
export function printFigures(runs: ReadonlyMap<string, Figures>, tickTimeMs: number): void {
  const time = (ms: number): string => `${ms.toFixed(0)} ms, ${(ms / tickTimeMs).toFixed(2)} ticks`;
  const row = (title: string, cell: (figures: Figures, name: string) => string | number): void =>
    console.log(title.padEnd(32), ...[...runs].map(([name, figures]) => String(cell(figures, name)).padStart(22)));
  row(`tickTime=${tickTimeMs}`, (_, name) => name);
  row('writes acknowledged', ({ acknowledged }) => acknowledged);
  row('of those, lost', ({ lost }) => lost);
  row('writes with an unknown outcome', ({ unknown }) => unknown);
  row('sessions ended', ({ sessionsEnded }) => sessionsEnded);
  row('longest pause of all writes', ({ pauseMs }) => time(pauseMs));
  row('longest pause of one client', ({ clientPauseMs }) => time(clientPauseMs));
}
