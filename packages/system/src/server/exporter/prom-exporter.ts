/** All that a server needs from `prom-client`. Load it with `import()`. */
import type { Registry } from 'prom-client';
import { loadPromClient } from '../../libraries.cjs';
import type { Exporter } from './metric-registry.js';
import { PERCENTILES, WINDOW_PARTS, WINDOW_SECONDS } from './summaries.js';

const library = loadPromClient();

/** @param registry keeps the summaries. By default it also has the metrics of this process. */
export function promExporter(registry: Registry = processRegistry()): Exporter {
  return {
    summary({ name, help, labelNames }) {
      registry.removeSingleMetric(name);
      const window = { maxAgeSeconds: WINDOW_SECONDS, ageBuckets: WINDOW_PARTS };
      const summary = new library.Summary({ name, help, labelNames, registers: [registry], percentiles: PERCENTILES, ...window });
      return { observe: (value, labels = {}) => summary.observe(labels, value) };
    },
    async expose(families) {
      // An aggregate of one process is how prom-client makes a registry from plain numbers.
      const given = library.AggregatorRegistry.aggregate([families.map((family) => ({ ...family, aggregator: 'first' }))]) as Registry;
      return { type: registry.contentType, body: await library.Registry.merge([given, registry]).metrics() };
    },
  };
}

function processRegistry(): Registry {
  const register = new library.Registry();
  library.collectDefaultMetrics({ register });
  return register;
}
