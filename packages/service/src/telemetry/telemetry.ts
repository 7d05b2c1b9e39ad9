/** Joins traces and metrics into the port of the coordinator. */
import type { Telemetry } from '../coordinator/context.js';
import type { Sessions } from '../coordinator/sessions.js';
import type { Metrics } from './metrics.js';
import { Tracing } from './tracing.js';

export function telemetryOf(sessions: Sessions, metrics: () => Metrics | undefined): Telemetry & { close(): void } {
  const tracing = new Tracing(() => sessions.client.sessionId);
  const measure: Telemetry['observe'] = async (activity, name, work) => {
    const { clock } = sessions;
    const beganAtMs = clock.now();
    let outcome: 'ok' | 'error' = 'error';
    try {
      const result = await tracing.observe(activity, name, work);
      outcome = 'ok';
      return result;
    } finally {
      metrics()?.record(activity, name, outcome, (clock.now() - beganAtMs) / 1_000);
    }
  };
  return {
    observe: (activity, name, work) => (metrics() === undefined ? tracing.observe(activity, name, work) : measure(activity, name, work)),
    detached: (work) => tracing.detached(work),
    skipped: (job, times) => metrics()?.skipped(job, times),
    succeeded: (job, atMs) => metrics()?.succeeded(job, atMs),
    leading: (name, change) => metrics()?.leading(name, change),
    close: () => {
      tracing.close();
      metrics()?.close();
    },
  };
}
