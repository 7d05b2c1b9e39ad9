import type { Connector } from '@quorate/client';
import type { SuiteWorld } from '../trial.js';

/** A running server with an empty tree. */
export interface ConnectionSuiteWorld extends SuiteWorld {
  /** The connector under test, with this server as its only one. */
  readonly connector: Connector;
  /** Stops the server, which ends every connection. */
  stop(): void | Promise<void | object>;
  /** Starts the stopped server with its data. If absent, no test restarts the server. */
  startAgain?(): void | Promise<void | object>;
}
