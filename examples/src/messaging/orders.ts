/** The settings and types that the processes of the example share. */

/** The arguments of a consumer process. */
export interface Orders {
  readonly connectString: string;
  /** The address of `nats-server`. Without it, messages are stored in znodes. */
  readonly nats?: string | undefined;
  readonly topic: string;
  readonly group: string;
  readonly name: string;
  /** The folder of the ledgers. */
  readonly ledgers: string;
}

/** The root znode of the embedded broker. */
export const MESSAGES = '/messages';

/** The body of a message that no consumer can handle. */
export const SPOILT = 'spoilt';
export const SPOILT_MESSAGES = 5;

/** The time after which a dead process is noticed. It is short to keep the example short. */
export const SESSION_TIMEOUT_MS = 3_000;
