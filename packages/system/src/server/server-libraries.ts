/** The third-party libraries of a server. Each is loaded only for its own port. */
import type { LinkMemory } from './clients/link-memory.js';
import type { Upgrade } from './clients/websocket-upgrade.js';
import type { Exporter } from './exporter/metric-registry.js';

export interface ServerLibraries {
  /** Needs `prom-client`. */
  exporter(): Promise<Exporter>;
  /** Needs `ws`. Unfinished messages count toward `memory`. */
  upgrade(memory: LinkMemory): Promise<Upgrade>;
}

/** The libraries as this thread loads them. */
export const ownLibraries: ServerLibraries = {
  exporter: async () => (await import('./exporter/prom-exporter.js')).promExporter(),
  upgrade: async (memory) => (await import('./clients/websocket-upgrade.js')).webSocketUpgrade(memory),
};
