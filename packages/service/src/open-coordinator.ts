/** Puts a coordinator together from a place, the operating system and the service's tools. */

import { hostname } from 'node:os';
import type { ClientLogger } from '@quorate/client';
import { EXIT_TIMEOUT_MS, hostLogger, openPlace, parseWhere, safeLogger, type Where } from '@quorate/node/internal';
import { macrotask, nextTick, realClock } from '@quorate/ports/internal';
import { type Acl, checkMs, checkOption, checkOptions, checkWhole, joinPath, validatePath } from '@quorate/protocol/internal';
import { onAbort, RecipeError } from '@quorate/recipes/internal';
import { checkChosenOption } from '@quorate/server/internal';
import type { Registry } from 'prom-client';
import type { AbortOptions } from './coordinator/arguments.js';
import type { Context } from './coordinator/context.js';
import { Coordinator, type Settings } from './coordinator/coordinator.js';
import { FencingTokens, warnIfUnused } from './coordinator/fencing-tokens.js';
import { LockTable } from './coordinator/locks/lock-table.js';
import { Sessions } from './coordinator/sessions.js';
import { Tasks } from './coordinator/tasks.js';
import { Schedules } from './cron/schedules.js';
import { TaskScopes } from './scopes.js';
import type { Gauged, Metrics } from './telemetry/metrics.js';
import { telemetryOf } from './telemetry/telemetry.js';

export const ROOT = '/quorate';

const CLOSE_TIMEOUT_MS = 5_000;

export interface CoordinatorOptions extends AbortOptions {
  /** The path below which the coordinator has its znodes. The default is `/quorate`. */
  readonly root?: string | undefined;
  /** The ACL of the znodes that it creates. By default they are open to every client. */
  readonly acl?: readonly Acl[] | undefined;
  /** A logger like pino. By default, warnings and errors go to the console. */
  readonly logger?: ClientLogger | undefined;
  /** A registry of prom-client that gets the metrics. */
  readonly registry?: { registerMetric(metric: never): void; getSingleMetric(name: string): unknown } | undefined;
  /** The time after which the holds of an instance that is silent pass to others. */
  readonly sessionTimeoutMs?: number | undefined;
  /** The time that `close` gives running tasks to finish. The default is 5,000. */
  readonly closeTimeoutMs?: number | undefined;
  /**
   * The longest time for which an exit without `close` waits, so that the member hands over and the
   * holds pass on. It applies to `file:` and `join`. The default is 8,000, and 0 switches it off.
   */
  readonly exitTimeoutMs?: number | undefined;
  /** The least fencing token from the next start of the server on, for `file:` and `join`. */
  readonly minFencingToken?: number | undefined;
}

/**
 * Opens a coordinator, and resolves when it is connected. From then on it outlives outages.
 *
 * @throws TypeError if an argument is wrong.
 * @throws ZooKeeperError CONNECTION_LOSS if no server can be reached; the signal's reason.
 *
 * @example
 * await using coordinator = await openCoordinator(process.env.QUORATE ?? 'file:./coordination');
 * coordinator.job('report', '0 3 * * *', async ({ signal }) => sendReport({ signal }));
 */
export async function openCoordinator(where: Where, options: CoordinatorOptions = {}): Promise<Coordinator> {
  checkCoordinatorOptions('openCoordinator', options);
  return (await assemble(where, options, { replacesByName: false })).coordinator;
}

export interface Assembly {
  readonly coordinator: Coordinator;
  /** Gives a further registry the metrics, if the coordinator has any. */
  showMetricsIn(registry: NonNullable<CoordinatorOptions['registry']>): void;
}

/** Opens a coordinator whose options are checked. */
export async function assemble(where: Where, options: CoordinatorOptions, manner: Pick<Settings, 'replacesByName'>): Promise<Assembly> {
  const { root = ROOT, acl, registry, sessionTimeoutMs, closeTimeoutMs = CLOSE_TIMEOUT_MS, minFencingToken, signal } = options;
  const { kind } = parseWhere(where);
  const logger = kind === 'file' || kind === 'join' ? hostLogger(safeLogger(options.logger)) : safeLogger(options.logger);
  const metricsModule = registry && (await import('./telemetry/metrics.js'));
  let opened: Coordinator | undefined;
  const tasks = new Tasks();
  const { exitTimeoutMs: timeoutMs = EXIT_TIMEOUT_MS } = options;
  const abortUser = (): void => tasks.abort(new RecipeError('DISPOSED', 'the process exits'));
  const exit = timeoutMs === 0 ? undefined : { timeoutMs, abortUser };
  const place = await openPlace(where, { logger, signal, exit, minFencingToken, closeUser: async () => opened?.close() });
  let sessions: Sessions | undefined;
  try {
    sessions = await Sessions.open(place, { sessionTimeoutMs, logger, signal });
    if (place.hasSeparateServers === true) await warnIfUnused(sessions, { root, logger, signal });
    await sessions.run(async (client, either) => {
      for (const folder of ['locks', 'leaders', 'jobs', 'values']) await client.ensurePath(joinPath(root, folder), { acl, signal: either });
    }, signal);
    const { clock } = sessions;
    let metrics: Metrics | undefined;
    const telemetry = telemetryOf(sessions, () => metrics);
    const schedules = new Schedules();
    const context: Context = {
      sessions,
      tasks,
      tokens: new FencingTokens(sessions, place.hasTokenSpans === true, logger),
      root,
      acl,
      instance: { host: hostname(), pid: process.pid },
      logger,
      telemetry,
      scopes: new TaskScopes(),
      scheduleOf: (expression, timeZone) => schedules.of(expression, timeZone),
      atEndOfTurn: clock === realClock ? nextTick : (task) => clock.defer(task),
      inNextTurn: clock === realClock ? macrotask : (task) => clock.defer(task),
      untilSent: clock === realClock ? afterFlush : () => undefined,
    };
    const locks = new LockTable(context, joinPath(root, 'locks'));
    const coordinator = new Coordinator(context, place, locks, { ...manner, closeTimeoutMs });
    const { successSeconds, terms, queues, limiters } = telemetry;
    const gauged = (): Gauged => ({ ...locks.counts, isReady: coordinator.health.isReady, successSeconds, terms, queues, limiters });
    if (metricsModule) metrics = new metricsModule.Metrics(registry as Registry, gauged);
    onAbort(sessions.ended, telemetry.close);
    opened = coordinator;
    return { coordinator, showMetricsIn: (further) => metrics?.showIn(further as Registry) };
  } catch (error) {
    await sessions?.close(new RecipeError('DISPOSED', 'the coordinator could not be opened', { cause: error }));
    await place.close();
    throw error;
  }
}

/** Resolves after the next write to each socket, which `process.nextTick` has scheduled. */
function afterFlush(): Promise<void> {
  return new Promise((resolve) => nextTick(resolve));
}

export function checkCoordinatorOptions(caller: string, options: CoordinatorOptions): void {
  checkOptions(caller, options, [
    'root',
    'acl',
    'logger',
    'registry',
    'sessionTimeoutMs',
    'closeTimeoutMs',
    'exitTimeoutMs',
    'minFencingToken',
    'signal',
  ]);
  const { root, acl, logger, registry, sessionTimeoutMs } = options;
  checkOption(root === undefined || isPath(root), 'root', "a path like '/shop'", root);
  checkOption(acl === undefined || (Array.isArray(acl) && acl.length > 0), 'acl', 'a list like CREATOR_ALL_ACL', acl);
  const hasMethods = (value: unknown, ...names: string[]): boolean =>
    value === undefined || names.every((name) => typeof Object(value)[name] === 'function');
  checkOption(hasMethods(logger, 'info', 'warn', 'error'), 'logger', 'an object with info, warn and error, like pino or console', logger);
  checkOption(hasMethods(registry, 'registerMetric', 'getSingleMetric'), 'registry', 'a Registry of prom-client', registry);
  if (sessionTimeoutMs !== undefined) checkWhole('sessionTimeoutMs', sessionTimeoutMs, 1, 2 ** 31 - 1);
  if (options.closeTimeoutMs !== undefined) checkMs('closeTimeoutMs', options.closeTimeoutMs);
  if (options.minFencingToken !== undefined) checkChosenOption('minFencingToken', options.minFencingToken);
  if (options.exitTimeoutMs !== undefined) checkWhole('exitTimeoutMs', options.exitTimeoutMs, 0, 2 ** 31 - 1);
}

function isPath(path: string): boolean {
  try {
    validatePath(path);
    return true;
  } catch {
    return false;
  }
}
