/** The ports of a running server, apart from those for its peers. */

import type { DashboardHandler } from '@quorate/dashboard';
import { realClock } from '@quorate/ports';
import type { OpenHttpPort } from '../net/http/http-port.js';
import { GOODBYE_MS } from './clients/limits.js';
import type { Listener } from './clients/listen.js';
import type { MovingListener } from './clients/moving-listener.js';
import type { ServerConfig } from './config/server-config.js';

export class ServerPorts {
  client: MovingListener | undefined;
  secureClient: MovingListener | undefined;
  webSocket: Listener | undefined;
  admin: OpenHttpPort | undefined;
  metrics: OpenHttpPort | undefined;
  plainMetrics: OpenHttpPort | undefined;
  dashboard: DashboardHandler | undefined;

  get listeners(): readonly Listener[] {
    return [this.client?.all, this.secureClient?.all, this.webSocket].flat().filter((listener) => listener !== undefined);
  }

  /**
   * Returns the listener on the port that this server's entry in `servers` names. Undefined if the
   * entry names no port, or another one such as a proxy's.
   */
  advertised({ sid = 1, servers }: ServerConfig, kind: 'client' | 'secureClient'): MovingListener | undefined {
    const port = servers?.find((server) => server.sid === sid)?.[kind]?.port;
    return [this.client, this.secureClient].find((listener) => listener !== undefined && listener.all[0]?.port === port);
  }

  /** Stops listening, calls `stop`, and gives the connections `GOODBYE_MS` to close. */
  async closeClientPorts(stop: () => void): Promise<void> {
    await Promise.all([this.client?.settled, this.secureClient?.settled]);
    const { listeners } = this;
    const gone = Promise.all(listeners.map((listener) => listener.stopListening()));
    stop();
    const linger = realClock.setTimer(GOODBYE_MS, () => {
      for (const listener of listeners) void listener.close();
    });
    await gone;
    linger.cancel();
  }
}
