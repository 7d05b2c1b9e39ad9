import { channel } from 'node:diagnostics_channel';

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
