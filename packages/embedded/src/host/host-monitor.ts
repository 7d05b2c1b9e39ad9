/** Tells a guest the state of the host, from its reports or its silence. */

import type { Clock, Timer } from '@quorate/ports';
import type { ServerReport } from '@quorate/server/internal';
import { ignoringErrors } from '@quorate/system/internal';

/** The time without a report after which the host counts as stopped. */
export const SILENT_MS = 2_400;

/** The last part of that time. It has a timer of its own, so that a paused guest reads first. */
const LAST_LOOK_MS = 100;

export interface HostStatus {
  /** True if clients can connect. */
  readonly isServing: boolean;
  readonly problem: string | undefined;
  /** The view of a member that has a problem. Its server may take no client. */
  readonly report?: ServerReport | undefined;
  /** Without this, a guest of 0.10.0 writes files at which nodemon restarts a service. */
  readonly readsNewNotes?: boolean | undefined;
}

export const STARTING = 'the server is starting';

/** Adds the last failure to the status of the server that was started after it. */
export function afterFailure(status: HostStatus, failure: string | undefined): HostStatus {
  if (failure === undefined) return status;
  const { problem = STARTING } = status;
  return { ...status, problem: problem === STARTING ? failure : `${failure}. It was started again: ${problem}` };
}

/** One line of JSON from the host. Other releases read it too, so fields may only be added. */
export interface HostReport extends HostStatus {
  readonly pid: number;
  /** The kind of server. A process that would run another kind must not share the directory. */
  readonly purpose: string;
  /**
   * The number of guests that came before this one. It is missing if this guest needs a thread:
   * the host is a member, or is closing.
   */
  readonly rank?: number | undefined;
}

/** The purpose of `file:`. */
export const FILE_PURPOSE = 'file:';

export interface HostMonitorOptions {
  readonly purpose: string;
  readonly clock: Clock;
  /** Receives each report, and the status of a host that has fallen silent. */
  onStatus(status: HostStatus & Pick<HostReport, 'rank'>): void;
  onSilence(problem: string): void;
}

export class HostMonitor {
  readonly #options: HostMonitorOptions;
  #report: HostReport | undefined;
  #timer: Timer | undefined;
  #isSilent = false;

  constructor(options: HostMonitorOptions) {
    this.#options = options;
  }

  get isSilent(): boolean {
    return this.#isSilent;
  }

  /** Begins to wait for a report, unless this monitor is waiting already. */
  expect(): void {
    const { clock } = this.#options;
    this.#timer ??= clock.setTimer(SILENT_MS - LAST_LOOK_MS, () => {
      this.#timer = clock.setTimer(LAST_LOOK_MS, () => this.#onSilence());
    });
  }

  /** @throws TypeError if the line is no report, or the host runs something else. */
  receive(line: string): HostReport {
    const { purpose, onStatus } = this.#options;
    const report = ignoringErrors<HostReport>(() => JSON.parse(line));
    if (typeof report?.purpose !== 'string') throw new TypeError('another program uses this directory: choose another one');
    if (report.purpose !== purpose)
      throw new TypeError(`process ${report.pid} uses this directory for ${report.purpose}: choose another one for ${purpose}`);
    this.forget();
    this.#report = report;
    this.expect();
    onStatus(report);
    return report;
  }

  /** Forgets the host, and waits for no report. */
  forget(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#report = undefined;
    this.#isSilent = false;
  }

  #onSilence(): void {
    const host = this.#report === undefined ? 'the process' : `process ${this.#report.pid}`;
    const problem = `${host} that runs the server does not answer: if it is stopped, continue it or end it`;
    this.#isSilent = true;
    this.#options.onSilence(problem);
    this.#options.onStatus({ isServing: false, problem });
  }
}
