/** The view that a process on standby has of the host, from its reports. It knows no clock. */
import type { ServerReport } from '@quorate/node/internal';

/** The time between two reports of a host, and between two looks at them. */
export const REPORT_MS = 100;

/** The number of looks without a report after which the host counts as stopped. */
export const SILENT_LOOKS_MAX = 20;

export interface Status {
  /** True if clients can connect. */
  readonly isServing: boolean;
  readonly problem: string | undefined;
  /** The view of a member that has a problem. Its server may take no client. */
  readonly report?: ServerReport | undefined;
}

export const STARTING = 'the server is starting';

/** Adds the last failure to the status of the server that was started after it. */
export function afterFailure(status: Status, failure: string | undefined): Status {
  if (failure === undefined) return status;
  const { problem = STARTING } = status;
  return { ...status, problem: problem === STARTING ? failure : `${failure}. It was started again: ${problem}` };
}

/** One line of JSON from the host. Other releases read it too, so fields may only be added. */
export interface Report extends Status {
  readonly pid: number;
  /** The kind of server. A process that would run another kind must not share the directory. */
  readonly purpose: string;
}

export class HostView {
  readonly #purpose: string;
  #report: Report | undefined;
  /** Looks are counted instead of time, so that a pause of this process does not blame the host. */
  #silentLooks = 0;

  constructor(purpose: string) {
    this.#purpose = purpose;
  }

  /** @throws TypeError if the line is no report, or the host runs something else. */
  hear(line: string): void {
    const report = parse(line);
    if (typeof report?.purpose !== 'string') throw new TypeError('another program uses this directory: choose another one');
    if (report.purpose !== this.#purpose)
      throw new TypeError(`process ${report.pid} uses this directory for ${report.purpose}: choose another one for ${this.#purpose}`);
    this.#report = report;
    this.#silentLooks = 0;
  }

  look(): void {
    this.#silentLooks++;
  }

  get isSilent(): boolean {
    return this.#silentLooks > SILENT_LOOKS_MAX;
  }

  get status(): Status {
    if (!this.isSilent) return this.#report ?? { isServing: false, problem: STARTING };
    const host = this.#report === undefined ? 'the process' : `process ${this.#report.pid}`;
    return { isServing: false, problem: `${host} that runs the server does not answer: if it is stopped, continue it or end it` };
  }
}

function parse(line: string): Report | undefined {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
