/** The paths, settings and types that the processes of the service share. */

/** The time after which a dead process is noticed. */
export const SESSION_TIMEOUT_MS = 4_000;

export const SERVICES = '/services';
export const SERVICE = 'greeter';
export const CONFIGURATION = '/configuration/greeter';
/** The path of the election for the scheduled job. */
export const JOB = '/jobs/greeter';
/** The parent of the znodes that record the job's runs. */
export const RUNS = '/runs';
/** How often the job runs, in milliseconds. */
export const JOB_MS = 100;

export interface Configuration {
  readonly greeting: string;
}

/** The data that an instance registers for discovery. */
export interface Instance {
  readonly url: string;
}

/** The record of one run of the job. */
export interface Run {
  /** The name of the instance. */
  readonly name: string;
  /** The fencing token, which is greater than that of every earlier leader. */
  readonly token: number;
}
