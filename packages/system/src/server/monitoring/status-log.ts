/** The status of a server, and the lines and diagnostics messages that report it. */
import { type Clock, setTick, type Timer } from '@quorate/ports/internal';
import type { Sid } from '@quorate/server';
import type { Logger } from '../../logging/logger.js';
import { WAITING_REPEAT_MS } from '../../logging/waiting-text.js';
import type { Mode } from '../reports/server-report.js';
import { channels } from './channels.js';

/** The status of a server. */
export interface RunningStatus {
  readonly sid: Sid;
  /** The mode; undefined if the server is not answering clients. */
  readonly mode: Mode | undefined;
  /** The leader that this server knows; undefined if it knows none. */
  readonly leader: Sid | undefined;
  readonly epoch: number;
  /** True if this server accepts requests. */
  readonly serving: boolean;
  /**
   * The reason why this server finds no leader: which servers are unreachable or cannot vote.
   * Absent if it has a leader or has only just started looking.
   */
  readonly waitingFor?: string;
  /** True if this server does not serve because its disk or its link is slow; otherwise absent. */
  readonly sick?: boolean;
  /** True if a reconfiguration has removed this server; otherwise absent. It still follows. */
  readonly removed?: boolean;
}

interface Subject {
  status(): RunningStatus;
  /** Returns true if the status can change without an event, so that it must be read each tick. */
  isPolled(): boolean;
  /** Is called before each such reading. */
  onTick(): void;
}

export class StatusLog {
  readonly #subject: Subject;
  readonly #log: Logger;
  readonly #clock: Clock;
  readonly #tickTimeMs: number;
  /** The last reported reason for having no leader, and when it was reported. */
  #reported: { readonly text: string | undefined; readonly sinceMs: number } = { text: undefined, sinceMs: 0 };
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(subject: Subject, log: Logger, clock: Clock, tickTimeMs: number) {
    this.#subject = subject;
    this.#log = log;
    this.#clock = clock;
    this.#tickTimeMs = tickTimeMs;
  }

  publish(): void {
    if (!channels.status.hasSubscribers) return;
    const status = this.#subject.status();
    channels.status.publish({ sid: status.sid, status });
  }

  /** Reads the status at the next tick, and at each further one while the subject is polled. */
  poll(): void {
    if (this.#isStopped) return;
    this.#timer ??= setTick(this.#clock, this.#tickTimeMs, () => {
      this.#timer = undefined;
      if (this.#subject.isPolled()) this.poll();
      this.#subject.onTick();
      this.#reportWaiting();
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  /** Logs why there is no leader: at each change, and every `WAITING_REPEAT_MS`. */
  #reportWaiting(): void {
    const { sid, waitingFor: text } = this.#subject.status();
    const nowMs = this.#clock.now();
    if (text === this.#reported.text && (text === undefined || nowMs - this.#reported.sinceMs < WAITING_REPEAT_MS)) return;
    this.#reported = { text, sinceMs: nowMs };
    if (text !== undefined) this.#log.warn({ sid }, `no leader: ${text}`);
    this.publish();
  }
}
