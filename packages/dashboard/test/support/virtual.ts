/** An ensemble in virtual time, with the parts of a dashboard. */
import { type Client, Ensemble, type EnsembleOptions, SeededRandom, VirtualClock } from 'quorate';
import { onTestFinished } from 'vitest';
import { HealthMonitor } from '../../src/health/health-monitor.js';
import { SessionProbes } from '../../src/health/session-probes.js';
import { Inspector } from '../../src/inspector.js';

export interface Scene {
  readonly ensemble: Ensemble;
  readonly client: Client;
  readonly monitor: HealthMonitor;
  readonly inspector: Inspector;
  pass(ms: number): Promise<void>;
  /** Returns the number of messages that the servers have received. */
  received(): number;
}

/** Runs a test. The clock moves on whenever no task is left to run. */
export async function inVirtualTime(options: EnsembleOptions, test: (scene: Scene) => Promise<void>): Promise<void> {
  const clock = new VirtualClock();
  let isDone = false;
  const run = async (): Promise<void> => {
    const ensemble = await Ensemble.start({ clock, random: new SeededRandom(1), tickTimeMs: 200, ...options });
    onTestFinished(() => ensemble.close());
    const client = await ensemble.connect();
    const blueprint = () => client.blueprint;
    await test({
      ensemble,
      client,
      monitor: new HealthMonitor(new SessionProbes(blueprint), clock),
      inspector: new Inspector(blueprint),
      pass: (ms) => new Promise((resolve) => clock.setTimer(ms, resolve)),
      received: () => ensemble.reportingServer?.traffic.received ?? 0,
    });
  };
  const running = run().finally(() => (isDone = true));
  running.catch(() => {});
  while (!isDone) {
    await new Promise((resolve) => setImmediate(resolve));
    if (!isDone) clock.step();
  }
  return running;
}
