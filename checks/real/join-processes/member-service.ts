/** A service of member-instance.ts, and the writes that it has acknowledged. */
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { until } from '../../harness/until.ts';
import type { Report } from './member-instance.ts';
import { Platform, type Pod } from './platform.ts';

export class MemberService {
  readonly platform: Platform;
  readonly #acknowledged: string[] = [];
  readonly #writes = new Map<Pod, number>();
  readonly #stored = new Map<Pod, readonly string[]>();
  #lastWriteMs: number | undefined;
  #longestPauseMs = 0;

  constructor(folder: string) {
    this.platform = new Platform(folder, (pod, report: Report) => this.#onReport(pod, report));
  }

  /** Replaces one instance after the other. Each old one loses its directory. */
  async update(program: string, hasSurge: boolean, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const { platform } = this;
    for (const old of [...platform.pods]) {
      if (hasSurge) await platform.start(program);
      await platform.stop([old], signal);
      rmSync(old.dataDir, { recursive: true });
      if (!hasSurge) await platform.start(program);
    }
    // With surge, the update ends with a kill. The next one must wait for a readiness after that.
    const last = platform.pods.at(-1) as Pod;
    last.isReady = false;
    last.child.send('ready?');
    await until(`${last.address} is ready again`, () => last.isReady);
  }

  /** Checks that every instance writes and has every acknowledged write, and stops them all. */
  async finish(title: string): Promise<void> {
    const [acknowledged, pods] = [[...this.#acknowledged], [...this.platform.pods]];
    this.#writes.clear();
    await until('all instances write', () => pods.every((pod) => (this.#writes.get(pod) ?? 0) > 2));
    for (const { child } of pods) child.send('stored?');
    await until('all instances list their data', () => pods.every((pod) => this.#stored.has(pod)));
    for (const pod of pods) {
      const stored = new Set(this.#stored.get(pod));
      assert.equal(acknowledged.filter((name) => !stored.has(name)).length, 0, `${pod.address} has lost acknowledged writes`);
    }
    await this.platform.stop(pods, 'SIGKILL');
    console.log(
      `${title}: ${acknowledged.length} acknowledged writes, none lost; the longest pause was ${Math.round(this.#longestPauseMs)} ms`,
    );
  }

  #onReport(pod: Pod, report: Report): void {
    if ('stored' in report) return void this.#stored.set(pod, report.stored);
    const nowMs = performance.now();
    this.#longestPauseMs = Math.max(this.#longestPauseMs, nowMs - (this.#lastWriteMs ?? nowMs));
    this.#lastWriteMs = nowMs;
    this.#acknowledged.push(report.acknowledged);
    this.#writes.set(pod, (this.#writes.get(pod) ?? 0) + 1);
  }
}
