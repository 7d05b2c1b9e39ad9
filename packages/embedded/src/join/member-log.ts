/** The log of `joinEnsemble`. Without a logger, what nobody may miss becomes a process warning. */
import { type Clock, printable } from '@quorate/ports/internal';
import { type Logger, loggerOf, silent, WAITING_REPEAT_MS, warnAloud } from '@quorate/system/internal';
import type { JoinSettings } from './join-options.js';

/** The wait after which an instance without a logger emits a process warning. */
const WARNING_AFTER_MS = 10_000;

export class MemberLog implements Logger {
  readonly #log: Logger;
  readonly #clock: Clock;
  /** The time before the first line about a wait, and between lines with different reasons. */
  readonly #delayMs: number;
  /** The last reason logged in this wait, and when. Until then, `sinceMs` is the wait's start. */
  #waiting: { readonly reason?: string; readonly sinceMs: number } | undefined;

  constructor(settings: Pick<JoinSettings, 'logger' | 'tickTimeMs'>, clock: Clock) {
    this.#log = loggerOf(settings);
    this.#clock = clock;
    this.#delayMs = this.#log === silent ? WARNING_AFTER_MS : 4 * settings.tickTimeMs;
  }

  info(fields: object, message: string): void {
    this.#log.info(fields, message);
  }

  warn(fields: object, message: string): void {
    this.#log.warn(fields, message);
  }

  warnAloud(fields: object, message: string): void {
    warnAloud(this.#log, fields, message);
  }

  error(fields: object, message: string): void {
    if (this.#log === silent) process.emitWarning(`joinEnsemble: ${printable(message)}`);
    else this.#log.error(fields, message);
  }

  /** Logs why this instance waits, if a line is due. An undefined reason ends the wait. */
  noteWaiting(reason: string | undefined): void {
    if (reason === undefined) {
      this.#waiting = undefined;
      return;
    }
    const nowMs = this.#clock.now();
    this.#waiting ??= { sinceMs: nowMs };
    if (nowMs - this.#waiting.sinceMs < (reason === this.#waiting.reason ? WAITING_REPEAT_MS : this.#delayMs)) return;
    this.#waiting = { reason, sinceMs: nowMs };
    if (this.#log === silent) process.emitWarning(`joinEnsemble is waiting: ${printable(reason)}`);
    else this.#log.warn({}, `waiting: ${reason}`);
  }
}
