/** A service of coordinator-instance.ts, the ways to deploy it, and the verdict after each. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { until } from '../../harness/until.ts';
import { countRuns } from '../coordinator-processes/job-runs.ts';
import { Journal, nowMs } from '../coordinator-processes/journal.ts';
import type { Counts } from './coordinator-instance.ts';
import { judgeHolds } from './holds.ts';
import { NAME, SECRET } from './instance-options.ts';
import { Platform, type Pod } from './platform.ts';

/** The time after which new members have taken their votes: three times their probation. */
const SETTLING_MS = 15_000;

export class CoordinatorService {
  readonly #platform: Platform;
  readonly #journal: Journal;
  readonly #size: number;
  /** The spans of time whose writes were given up, by a restore or with all directories. */
  readonly #forfeited: { readonly fromMs: number; readonly toMs: number }[] = [];
  #stored: Counts | undefined;
  #judgedMs = nowMs();

  constructor(folder: string, size: number) {
    this.#platform = new Platform(folder, (_, stored: Counts) => {
      this.#stored = stored;
    });
    this.#journal = new Journal(join(this.#platform.folder, 'journal'));
    this.#size = size;
  }

  found(program: string): Promise<void> {
    return this.#platform.startAll(program, this.#size);
  }

  /** Starts as many new instances as there are, and then stops all old ones at once. */
  async replaceAll(program: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const old = [...this.#platform.pods];
    await this.found(program);
    if (signal === 'SIGKILL') await pause(SETTLING_MS);
    await this.#remove(old, signal);
  }

  /** Replaces one instance after the other. After each step, all of them must hold something. */
  async update(program: string, keepsDirectories: boolean): Promise<void> {
    const platform = this.#platform;
    for (const old of [...platform.pods]) {
      if (keepsDirectories) await platform.stop([old], 'SIGINT');
      await platform.start(program, keepsDirectories ? old.dataDir : undefined);
      await this.#untilWorking();
      if (!keepsDirectories) await this.#remove([old], 'SIGINT');
    }
  }

  /** Takes a backup, goes on for a while, loses every directory, and starts from the backup. */
  async restore(program: string, cli: string): Promise<void> {
    const platform = this.#platform;
    const [file, dataDir, fromMs] = [join(platform.folder, 'backup'), platform.newDirectory(), nowMs()];
    const quorate = (...args: string[]) =>
      promisify(execFile)(process.execPath, [cli, ...args, '--name', NAME], { env: { ...process.env, QUORATE_SECRET: SECRET } });
    // A follower may be a moment behind, so it first reads the newest value.
    await this.#read();
    await quorate('backup', (platform.pods[0] as Pod).address, file);
    await this.#untilWorking();
    await this.#loseAll(fromMs);
    await quorate('restore', file, '--data', dataDir);
    // The instance with the backup is in DNS first, so no founding can do without it.
    await Promise.all([platform.start(program, dataDir), platform.startAll(program, this.#size - 1)]);
  }

  /** Stops all instances, loses their directories, and starts anew. */
  async recreate(program: string): Promise<void> {
    await this.#loseAll(0);
    await this.found(program);
  }

  /** Checks that the service works, and that nothing has gone wrong since its first start. */
  async judge(title: string): Promise<void> {
    await this.#untilWorking();
    const acknowledged = this.#journal.all('wrote');
    const stored = await this.#read();
    const promised = acknowledged.filter(({ atMs }) => !this.#forfeited.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs));
    for (const { pid, count } of promised) assert(count <= (stored[pid] ?? 0), `${title}: update ${count} of process ${pid} is lost`);
    countRuns(this.#journal);
    const holds = judgeHolds(this.#journal.all('holds')).filter(({ fromMs }) => fromMs > this.#judgedMs);
    const count = (kind: string): number => holds.filter(({ name }) => name === kind).length;
    const locks = holds.filter(({ name }) => name === 'lock');
    const pauseMs = Math.max(0, ...locks.slice(1).map(({ fromMs }, index) => fromMs - (locks[index]?.toMs ?? fromMs)));
    console.log(
      `${title}: ${count('lock')} locks, ${count('leader')} terms, ${count('job')} runs; the tokens of the lock went from ${locks[0]?.token} to ` +
        `${locks.at(-1)?.token}, and it was free for at most ${Math.round(pauseMs)} ms`,
    );
    this.#judgedMs = locks.at(-2)?.fromMs ?? nowMs();
  }

  end(): Promise<void> {
    return this.#remove([...this.#platform.pods], 'SIGKILL');
  }

  /** Waits until every instance has had the lock and written, and the job and a leader have run. */
  async #untilWorking(): Promise<void> {
    const sinceMs = nowMs();
    await until('the service works', () => {
      const [holds, writes] = [this.#journal.all('holds', sinceMs), this.#journal.all('wrote', sinceMs)];
      const works = ({ child }: Pod): boolean =>
        writes.some(({ pid }) => pid === child.pid) && holds.some(({ name, pid }) => name === 'lock' && pid === child.pid);
      return this.#platform.pods.every(works) && ['job', 'leader'].every((kind) => holds.some(({ name }) => name === kind));
    });
  }

  /** Returns the newest value, as the first instance reads it. */
  async #read(): Promise<Counts> {
    this.#stored = undefined;
    this.#platform.pods[0]?.child.send('stored?');
    await until('an instance reads the value', () => this.#stored !== undefined);
    return this.#stored ?? {};
  }

  async #loseAll(fromMs: number): Promise<void> {
    await this.#remove([...this.#platform.pods], 'SIGTERM');
    this.#forfeited.push({ fromMs, toMs: nowMs() });
  }

  async #remove(pods: readonly Pod[], signal: NodeJS.Signals): Promise<void> {
    await this.#platform.stop(pods, signal);
    for (const { dataDir } of pods) rmSync(dataDir, { recursive: true });
  }
}
