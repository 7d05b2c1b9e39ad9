/** The ports of a running server, apart from those for its peers. */

import type { DashboardHandler } from '@quorate/dashboard';
import { realClock } from '@quorate/ports';
import { loggerOf } from '../logging/logger.js';
import { type OpenHttpPort, openHttpPort } from '../net/http/http-port.js';
import { GOODBYE_MS } from './clients/limits.js';
import type { Listener } from './clients/listen.js';
import { listenWebSocketWith } from './clients/listen-websocket.js';
import { MovingListener } from './clients/moving-listener.js';
import type { ServerConfig } from './config/server-config.js';
import { answerWord } from './monitoring/four-letter-words.js';
import type { ServerTimings } from './monitoring/server-timings.js';
import type { ServerView } from './monitoring/server-view.js';
import type { ServerLibraries } from './server-libraries.js';

export class ServerPorts {
  client: MovingListener | undefined;
  secureClient: MovingListener | undefined;
  webSocket: Listener | undefined;
  admin: OpenHttpPort | undefined;
  metrics: OpenHttpPort | undefined;
  plainMetrics: OpenHttpPort | undefined;
  dashboard: DashboardHandler | undefined;

  async open(view: ServerView, timings: ServerTimings | undefined, libraries: ServerLibraries): Promise<void> {
    const { client = {}, secureClient, webSocket, admin, metrics } = view.config;
    const logger = loggerOf(view.config);
    const words = (word: string): string | undefined => answerWord(word, view);
    if (client !== false) this.client = await MovingListener.open(view.server, { logger, ...client, words });
    if (secureClient !== undefined) this.secureClient = await MovingListener.open(view.server, { logger, ...secureClient, words });
    if (webSocket !== undefined) this.webSocket = await listenWebSocketWith(libraries, view.server, { logger, ...webSocket });
    if (admin !== undefined) {
      const { adminAnswerer } = await import('./monitoring/admin-port.js');
      const { adminDashboard } = await import('./monitoring/admin-dashboard.js');
      this.dashboard = adminDashboard(view);
      this.admin = await openHttpPort(admin, adminAnswerer(view), logger, { path: '/dashboard', handler: this.dashboard });
    }
    if (metrics !== undefined && timings !== undefined) {
      const { metricsAnswerer } = await import('./monitoring/metrics.js');
      const answer = metricsAnswerer(view, timings.registry);
      this.metrics = await openHttpPort(metrics, answer, logger);
      if (metrics.plainPort !== undefined) this.plainMetrics = await openHttpPort({ host: metrics.host, port: metrics.plainPort }, answer);
    }
  }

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
