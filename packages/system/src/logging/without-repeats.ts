/** Limits the rate of warnings, so that a lasting fault or a stranger cannot flood the log. */
import { type Clock, isError, realClock } from '@quorate/ports/internal';
import type { Logger } from './logger.js';

/** The shortest time between two equal warnings, in milliseconds. */
const REPEAT_MS = 60_000;

/** The number of different warnings in that time. Further ones are dropped. */
const WARNINGS_MAX = 100;

/**
 * Returns a logger that passes the same warning on at most once a minute. The field `repeats` then
 * says how many were left out.
 *
 * @param keyOf returns what makes two warnings the same; by default, their message and fields.
 */
export function withoutRepeats(
  log: Logger,
  { clock = realClock, keyOf = textOf }: { readonly clock?: Clock; readonly keyOf?: (fields: object, message: string) => string } = {},
): Logger {
  /** The warnings that were passed on, the oldest first. */
  const logged = new Map<string, { readonly atMs: number; repeats: number }>();
  return {
    info: (fields, message) => log.info(fields, message),
    error: (fields, message) => log.error(fields, message),
    warn(fields, message) {
      const key = keyOf(fields, message);
      const nowMs = clock.now();
      const last = logged.get(key);
      if (last !== undefined && nowMs - last.atMs < REPEAT_MS) return void last.repeats++;
      logged.delete(key);
      for (const [oldest, { atMs }] of logged) {
        if (logged.size < WARNINGS_MAX) break;
        if (nowMs - atMs < REPEAT_MS) return;
        logged.delete(oldest);
      }
      logged.set(key, { atMs: nowMs, repeats: 0 });
      log.warn(last?.repeats ? { ...fields, repeats: last.repeats } : fields, message);
    },
  };
}

function textOf(fields: object, message: string): string {
  return message + JSON.stringify(fields, (_, value) => (isError(value) || typeof value === 'bigint' ? String(value) : value));
}
