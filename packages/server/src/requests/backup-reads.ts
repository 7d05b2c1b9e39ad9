/**
 * The virtual znodes from which a client reads a backup (docs/decisions/servers.md#virtual-znodes).
 *
 * A backup shows its reader nothing new: the reader must be allowed to read every znode and every
 * ACL, and gets only those sessions that ephemerals name. A local link has no privilege here,
 * because a dashboard reads any path for its visitors.
 */
import type { Clock } from '@quorate/ports';
import { type Acl, ErrorCode, encodeUtf8, OpCode, Permission, type Request } from '@quorate/protocol/internal';
import { SessionTable } from '@quorate/session';
import { permits } from '../access/acl.js';
import type { AuthIds } from '../messages/auth-ids.js';
import type { Connection, PendingRequest } from '../messages/pending-request.js';
import type { Database } from '../state/database.js';
import type { LocalAnswer } from './reads.js';
import { virtualData } from './virtual-znodes.js';

/** The znode that begins a backup, and has its zxid. Its children 0, 1, … are the pieces. */
export const BACKUP_PATH = '/zookeeper/quorate/backup';

/** The most backups in progress. Each holds the old state of the znodes that change meanwhile. */
export const BACKUPS_MAX = 2;

/** The time after which the backup of a silent reader is dropped. */
export const BACKUP_SILENCE_MS_MAX = 30_000;

const NO_MORE = new Uint8Array(0);

interface Reading {
  readonly pieces: Iterator<Uint8Array>;
  /** The number of the piece that comes next. */
  next: number;
  heardMs: number;
}

export class BackupReads {
  readonly #clock: Clock;
  readonly #readings = new Map<Connection, Reading>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns the answer to a getData that belongs to a backup; undefined for any other request. */
  answer(database: Database, { port, authIds }: PendingRequest, request: Request): LocalAnswer | undefined {
    if (request.type !== OpCode.getData) return undefined;
    if (request.path === BACKUP_PATH) return this.#begin(database, port, authIds);
    const reading = this.#readings.get(port);
    if (reading === undefined || request.path !== `${BACKUP_PATH}/${reading.next}`) return undefined;
    reading.next++;
    reading.heardMs = this.#clock.now();
    return virtualData(nextPiece(reading.pieces), database.tree);
  }

  /** Drops the backup of a connection. */
  remove(port: Connection): void {
    this.#readings.delete(port);
  }

  tick(): void {
    for (const [port, { heardMs }] of this.#readings) if (this.#clock.now() - heardMs > BACKUP_SILENCE_MS_MAX) this.remove(port);
  }

  #begin(database: Database, port: Connection, ids: AuthIds): LocalAnswer {
    this.remove(port);
    if (!database.tree.acls().every((acl) => revealsAll(acl, ids))) return { err: ErrorCode.NO_AUTH, response: undefined };
    if (this.#readings.size >= BACKUPS_MAX) return { err: ErrorCode.THROTTLED_OP, response: undefined };
    const pieces = database.snapshot(ownersOf(database))[Symbol.iterator]();
    this.#readings.set(port, { pieces, next: 0, heardMs: this.#clock.now() });
    return virtualData(encodeUtf8(JSON.stringify({ zxid: database.lastZxid })), database.tree);
  }
}

/** Returns true if getData and getACL hide nothing of a znode with this ACL. */
function revealsAll(acl: readonly Acl[], ids: AuthIds): boolean {
  if (!permits(acl, Permission.READ, ids)) return false;
  return permits(acl, Permission.ADMIN, ids) || acl.every(({ id }) => id.scheme !== 'digest');
}

/** Returns the sessions that own ephemerals. The id of any other is enough to take it over. */
function ownersOf({ sessions, tree }: Database): SessionTable {
  const owners = new SessionTable();
  for (const [id, timeoutMs] of sessions.entries()) if (tree.firstEphemeralsOf(id, 1).count > 0) owners.add(id, timeoutMs);
  return owners;
}

function nextPiece(pieces: Iterator<Uint8Array>): Uint8Array {
  for (let piece = pieces.next(); piece.done !== true; piece = pieces.next()) if (piece.value.length > 0) return piece.value;
  return NO_MORE;
}
