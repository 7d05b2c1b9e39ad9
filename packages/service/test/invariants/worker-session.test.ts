/** Checks the numbered invariants of `WorkerSession` while workers stall, stop and die. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { Isolation } from '../../src/coordinator/queues/isolation.js';
import { LiveRuns } from '../../src/coordinator/queues/live-runs.js';
import { RunReports } from '../../src/coordinator/queues/run-reports.js';
import type { AssignedRun } from '../../src/coordinator/queues/worker-session.js';
import { startBlockable } from '../support/queues.js';
import { World } from '../support/world.js';

/** Watches all starts and ends. The checks are soft, because a worker would catch their errors. */
function watchRuns(): { readonly isolatedRuns: number } {
  const counts = { isolatedRuns: 0 };
  const started = new Map<number, { run: AssignedRun; reports: RunReports; isAlone: boolean }>();
  const reported = new Set<number>();
  const [{ perform }, { run: isolate }, { started: reportStart }] = [LiveRuns.prototype, Isolation.prototype, RunReports.prototype];
  let isolatedTurns = 0;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(LiveRuns.prototype, 'perform').mockImplementation(function (this: LiveRuns, ...given) {
    expect.soft(this.isStopped, 'invariant 2').toBe(false);
    perform.apply(this, given);
  });
  vi.spyOn(Isolation.prototype, 'run').mockImplementation(function (this: Isolation, ...given) {
    isolatedTurns++;
    return isolate.apply(this, given).finally(() => isolatedTurns--);
  });
  vi.spyOn(RunReports.prototype, 'started').mockImplementation(function (this: RunReports, run) {
    expect.soft(started.has(run.token) || reported.has(run.token), 'invariant 1').toBe(false);
    // Only one worker lives at a time, so the turn is its own.
    const isAlone = isolatedTurns > 0;
    started.set(run.token, { run, reports: this, isAlone });
    const running = [...started.values()].filter((each) => each.reports === this && each.run.stage === 'running');
    if (running.some((each) => each.isAlone)) expect.soft(running.length, 'invariant 4').toBe(1);
    if (isAlone) counts.isolatedRuns++;
    reportStart.call(this, run);
  });
  for (const name of ['ended', 'unstarted'] as const) {
    const report = RunReports.prototype[name];
    vi.spyOn(RunReports.prototype, name).mockImplementation(function (this: RunReports, run, result) {
      expect.soft(reported.has(run.token), 'invariant 1').toBe(false);
      reported.add(run.token);
      report.call(this, run, result);
    });
  }
  return counts;
}

test('the sessions of workers keep their invariants', async () => {
  const counts = watchRuns();
  const world = await World.start();
  // Two deaths isolate the first tasks. Newer tasks have a higher priority, and so run before them.
  for (const [priority, fate] of ['dies', 'dies', 'stops', 'lives', 'stalls'].entries()) {
    const { member, queue, block } = await startBlockable(world);
    await world.pass(1_500);
    await world.settled(Promise.all(['first', 'second', 'third'].map((place) => queue.add(place, { priority }))));
    let starts = 0;
    const worker = queue.work(
      async ({ signal }) => {
        expect.soft(member.client().leaseSignal.aborted, 'invariant 3').toBe(false);
        // During the first run, the others are assigned and have not started.
        starts++;
        if (starts === 1 && fate === 'stalls') block();
        if (starts === 1 && fate === 'stops') void worker.stop();
        await world.sleep(fate === 'dies' ? Infinity : 5 * starts, signal);
        signal.throwIfAborted();
      },
      { concurrency: 10 },
    );
    await world.pass(1_000);
    if (fate === 'dies') await world.settled(member.client().close());
    await world.settled(member.coordinator.close());
  }
  expect(counts.isolatedRuns).toBeGreaterThan(0);
});
