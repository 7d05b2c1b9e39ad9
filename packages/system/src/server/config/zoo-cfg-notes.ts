/** The notes about zoo.cfg that an option of `quorate serve` can make untrue. */

export const ADMIN_CLOSED = 'the admin port is closed unless admin.enableServer=true';
export const ADMIN_LOCAL = 'the admin port is open only on 127.0.0.1, because it is unrestricted: set admin.serverAddress to change that';
export const NO_RECONFIG = 'reconfigEnabled changes nothing';

/** Returns true if the options make a note untrue. `adminPort` is a port, or `host:port`. */
export function isOverridden(note: string, { adminPort, joins }: { adminPort: string | undefined; joins: boolean }): boolean {
  if (note === ADMIN_CLOSED) return adminPort !== undefined;
  if (note === ADMIN_LOCAL) return adminPort?.includes(':') === true;
  return joins && note.startsWith(NO_RECONFIG);
}
