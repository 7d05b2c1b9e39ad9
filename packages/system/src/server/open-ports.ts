/** Opens the ports of a server, apart from those for its peers. */
import { loggerOf } from '../logging/logger.js';
import { openHttpPort } from '../net/http/http-port.js';
import { listenWebSocketWith } from './clients/listen-websocket.js';
import { MovingListener } from './clients/moving-listener.js';
import { answerWord } from './monitoring/four-letter-words.js';
import type { ServerTimings } from './monitoring/server-timings.js';
import type { ServerView } from './monitoring/server-view.js';
import type { ServerLibraries } from './server-libraries.js';
import type { ServerPorts } from './server-ports.js';

export async function openPorts(
  ports: ServerPorts,
  view: ServerView,
  timings: ServerTimings | undefined,
  libraries: ServerLibraries,
): Promise<void> {
  const { client = {}, secureClient, webSocket, admin, metrics } = view.config;
  const logger = loggerOf(view.config);
  const words = (word: string): string | undefined => answerWord(word, view);
  if (client !== false) ports.client = await MovingListener.open(view.server, { logger, ...client, words });
  if (secureClient !== undefined) ports.secureClient = await MovingListener.open(view.server, { logger, ...secureClient, words });
  if (webSocket !== undefined) ports.webSocket = await listenWebSocketWith(libraries, view.server, { logger, ...webSocket });
  if (admin !== undefined) {
    const { adminAnswerer } = await import('./monitoring/admin-port.js');
    const { adminDashboard } = await import('./monitoring/admin-dashboard.js');
    ports.dashboard = adminDashboard(view);
    ports.admin = await openHttpPort(admin, adminAnswerer(view), logger, { path: '/dashboard', handler: ports.dashboard });
  }
  if (metrics !== undefined && timings !== undefined) {
    const { metricsAnswerer } = await import('./monitoring/metrics.js');
    const answer = metricsAnswerer(view, timings.registry);
    ports.metrics = await openHttpPort(metrics, answer, logger);
    if (metrics.plainPort !== undefined) ports.plainMetrics = await openHttpPort({ host: metrics.host, port: metrics.plainPort }, answer);
  }
}
