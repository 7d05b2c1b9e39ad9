/** Three processes work off a queue, while they are killed and restarted. */
import assert from 'node:assert/strict';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { startServer } from '@quorate/node';
import { startApache } from '../../harness/apache.ts';
import { bundle } from '../../harness/bundle.ts';
import { until } from '../../harness/until.ts';
import { Fleet, type Instance, PATIENT_SESSIONS, type Setting } from './fleet.ts';
import { type Entry, nowMs } from './journal.ts';
import { type Fault, judgePermits, judgeRuns, KILLER, readMarks } from './task-marks.ts';
import type { WorkerOrders } from './task-worker.ts';

export const PLACES = ['memory', 'file', 'join', 'quorate', 'apache'] as const;
export type Place = (typeof PLACES)[number];

/** The number of tasks between two faults, and of those that may wait before more are added. */
const ROUND = 2_000;

type Worker = Instance<WorkerOrders>;

const isAboutKiller = ({ message }: Entry<'complains'>): boolean => message.includes(`"task ${KILLER}"`);

export async function tryTasks(setting: Setting, place: Place, count: number): Promise<void> {
  const program = await bundle(new URL('./task-worker.ts', import.meta.url), { folder: await mkdtemp(join(setting.folder, 'tasks-')) });
  await using server = place === 'quorate' ? await startServer({ memory: true, client: { port: 0 } }) : undefined;
  const apache = place === 'apache' ? await startApache(1, setting.folder) : undefined;
  try {
    using fleet = new Fleet({ ...setting, program });
    const address = apache === undefined ? server?.clientAddress : `127.0.0.1:${apache.ports[0]}`;
    const where = address === undefined ? fleet.file : `${address}/shop`;
    const wheres = place === 'memory' ? [place] : place === 'join' ? await fleet.machines() : [where, where, where];
    console.log(`${place}: ${await new Campaign(fleet, wheres).run(count)}`);
  } finally {
    await apache?.close();
  }
}

class Campaign {
  readonly #fleet: Fleet;
  readonly #wheres: readonly unknown[];
  readonly #faults: Fault[] = [];
  #workers: Worker[] = [];

  constructor(fleet: Fleet, wheres: readonly unknown[]) {
    this.#fleet = fleet;
    this.#wheres = wheres;
  }

  /** Returns a line for people. A lone process has its data in memory, and is left alone. */
  async run(count: number): Promise<string> {
    const { journal } = this.#fleet;
    const { length } = this.#wheres;
    this.#workers = await this.#start(this.#wheres);
    for (let round = 0; round * ROUND < count; round++) {
      const numbers = Array.from({ length: Math.min(ROUND, count - round * ROUND) }, (_, index) => round * ROUND + index);
      await this.#worker(round + 1).order('add', numbers);
      if (length > 1) await this.#replace(round % length, { kills: round % 2 === 0 });
      await until('the queue is shorter', async () => (await this.#worker(0).order('counts')).waiting < ROUND);
      assert.deepEqual(this.#fleet.complaints(), []);
    }
    await this.#drain();
    const total = count + (length > 1 ? await this.#poison(count) : 0);
    assert.deepEqual(await this.#worker(0).order('failed'), length > 1 ? [KILLER] : []);
    await Promise.all(this.#workers.map((worker) => worker.close()));

    const marks = readMarks(journal);
    const suicides = marks.filter(({ type, task }) => type === 'start' && task === KILLER);
    const all = [...this.#faults, ...suicides.map(({ pid, atMs }) => ({ pid, atMs, isKill: true }))];
    const { killed, aborted } = judgeRuns(marks, total, all);
    judgePermits(marks);
    const complaints = this.#fleet.complaints().filter((complaint) => !isAboutKiller(complaint));
    assert.deepEqual(complaints, []);
    const kills = all.filter(({ isKill }) => isKill).length;
    const faults = `${kills} kills and ${all.length - kills} restarts`;
    return `${total} tasks through ${faults}: none is missing; ${killed} runs that a kill has met and ${aborted} aborted ones were repeated`;
  }

  /** Adds a task that kills its process, among others. Returns the number of those. */
  async #poison(first: number): Promise<number> {
    const neighbours = Array.from({ length: 100 }, (_, index) => first + index);
    await this.#worker(0).order('addSoon', neighbours.toSpliced(neighbours.length / 2, 0, KILLER));
    await Promise.all(this.#wheres.map((_, index) => this.#supervise(index)));
    await this.#drain();
    return neighbours.length;
  }

  /** Restarts a process whenever it dies, until the task that kills it has failed. */
  async #supervise(index: number): Promise<void> {
    for (;;) {
      await until('the task has failed', () => this.#worker(index).hasEnded || this.#fleet.journal.all('complains').some(isAboutKiller));
      if (!this.#worker(index).hasEnded) return;
      await this.#restart(index);
    }
  }

  async #replace(index: number, { kills }: { readonly kills: boolean }): Promise<void> {
    const worker = this.#worker(index);
    this.#faults.push({ pid: Number(worker.pid), isKill: kills, atMs: nowMs() });
    await (kills ? worker.end('SIGKILL') : worker.close());
    await this.#restart(index);
  }

  async #restart(index: number): Promise<void> {
    this.#workers.splice(index, 1, ...(await this.#start([this.#wheres[index]])));
  }

  /** Starts workers. On `file:`, no task of a dead process waits for its session to expire. */
  #start(wheres: readonly unknown[]): Promise<Worker[]> {
    return this.#fleet.start<WorkerOrders>(wheres, wheres.includes(this.#fleet.file) ? PATIENT_SESSIONS : {});
  }

  #drain(): Promise<void> {
    return until('the queue is empty', async () => {
      const { waiting, deferred, running } = await this.#worker(0).order('counts');
      return waiting + deferred + running === 0;
    });
  }

  #worker(index: number): Worker {
    return this.#workers[index % this.#workers.length] as Worker;
  }
}
