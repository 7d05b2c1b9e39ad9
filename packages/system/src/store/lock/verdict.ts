/**
 * Decides what a connection to a lock says about its holder
 * (docs/decisions/storage.md#directory-lock).
 *
 * A kernel finds a listener by the inode that it has in memory. Another kernel, or another mount of
 * the same folder, has another such inode, and refuses the connection although the holder lives.
 *
 * A refusal proves a death if there is no note and this side is direct, if the note names this
 * kernel and mount, or if it names a pid of this container that is gone. On macOS every holder
 * leaves a note, and its pid must be gone too. The socket of a frozen holder queues about 500
 * connections. On Linux, further ones fail with another error, so it still counts as alive.
 */

/** The way in which a process sees a directory. Each string is a digest. */
export interface View {
  /** The kernel and its mount. Processes that agree in it reach each other's sockets. */
  readonly mount: string;
  /** The directory within that mount. A copy differs in it. */
  readonly folder: string;
  /** The kernel and the container in which a pid has its meaning. */
  readonly pids: string;
}

export interface OwnView extends View {
  /** True for a file system like ext4, which keeps the files itself. Only one side can be so. */
  readonly isDirect: boolean;
  /** True if a socket whose queue is full refuses a connection, as on macOS. */
  readonly refusesWhenBusy: boolean;
  /** True if the runtime reports a refusal also for other failures, so that it proves nothing. */
  readonly blursRefusals: boolean;
}

export type Connection = 'accepted' | 'refused' | 'missing';

/** A holder's view, and whether a process has the holder's pid here. */
export interface NotedHolder extends View {
  readonly pidExists: boolean;
}

/** Returns true if a holder must leave a note. So a lock without a note was made directly. */
export function needsNote({ isDirect, refusesWhenBusy, blursRefusals }: OwnView): boolean {
  return !isDirect || refusesWhenBusy || blursRefusals;
}

/** @param notes the notes of the lock. There are several if mounts do not even show sockets. */
export function verdictOf(connection: Connection, notes: readonly NotedHolder[], own: OwnView): 'alive' | 'dead' | 'unknown' {
  if (connection === 'accepted') return 'alive';
  if (notes.length === 0) return connection === 'missing' || (own.isDirect && !own.blursRefusals) ? 'dead' : 'unknown';
  return notes.every((holder) => isDead(holder, own)) ? 'dead' : 'unknown';
}

function isDead({ mount, folder, pids, pidExists }: NotedHolder, own: OwnView): boolean {
  if (pids === own.pids && !pidExists) return true;
  return mount === own.mount && !own.blursRefusals && !(own.refusesWhenBusy && folder === own.folder && pidExists);
}
