/** A server's logger and diagnostics channels. Without a logger the server logs nothing. */
import { channel } from 'node:diagnostics_channel';

/**
 * A pino-style logger: fields first, then the message. `console` does not fit, because it treats
 * the fields as the message.
 */
export interface Logger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}

export const silent: Logger = { info() {}, warn() {}, error() {} };

/**
 * The `node:diagnostics_channel` channels of all servers in this process. Every message includes
 * the server's `sid`.
 *
 * - `quorate:server.status`: `status`, the value of `RunningServer.status` after each change.
 * - `quorate:server.failure`: `error`, which has stopped the server.
 * - `quorate:server.audit`: `entry`, as in the audit log. A server publishes these only if `audit`
 * is set or the channel had a subscriber when the server started.
 */
export const channels = {
  status: channel('quorate:server.status'),
  failure: channel('quorate:server.failure'),
  audit: channel('quorate:server.audit'),
} as const;
