/**
 * Locks a directory for as long as the process lives (docs/decisions/storage.md#directory-lock).
 *
 * The lock is a socket in the directory on which the holder listens, so it is released however the
 * process exits. It also works between containers that share the directory. A pid file would not,
 * because one container cannot see another's processes.
 *
 * A dead holder's socket name is never reused, because two processes could find it dead at the same
 * time. Instead, a process listens on the next number and then probes the other sockets. If two
 * processes race, the later probe finds the other process, so at least one backs off.
 *
 * The calls are synchronous, as binding a socket is. So a take-over from a dead holder never waits
 * for Node's pool.
 */
import { closeSync, openSync } from 'node:fs';
import { DiskError } from '@quorate/ports';
import { ignoringErrors } from '../ignoring-errors.js';
import { listenLocal, type OwnSocket } from '../net/local/local-socket.js';
import { anchorOf } from '../system.js';
import { answerQuestions, holderState, SILENCE_MS } from './lock/holder-state.js';
import { LockFiles } from './lock/lock-files.js';
import { noteName, numberOf, parseNote, TAKEN } from './lock/lock-names.js';
import { existsNow, refresh, unknown } from './lock/own-view.js';
import { probe } from './lock/probe.js';
import { shutOut } from './lock/shut-out.js';
import { needsNote } from './lock/verdict.js';

/** A held lock. */
export interface DirectoryLock {
  /** False if `stat` may answer from a cache that misses what other processes have done. */
  readonly isDirect: boolean;
  /** Returns true if this lock is still in the directory at a path. */
  isIn(directory: string): boolean;
  release(): Promise<void>;
}

/** The error for a holder to which no socket leads, so that nobody here can be its guest. */
export class UnreachableHolderError extends DiskError {
  constructor(path: string) {
    super(
      'LOCKED',
      `another process uses ${path} from the other side of a mount, such as a container of Docker Desktop or another computer. Sockets do not cross that mount: run this where that process runs, or stop it first`,
    );
  }
}

/** The directory that is to be locked. */
export interface LockTarget {
  readonly path: string;
  /** The path for the calls, which may be shorter. */
  readonly shortPath: string;
  /** A descriptor of the directory that stays open until the release. */
  readonly descriptor: number;
  flushDirectory(): Promise<void>;
}

/**
 * @throws DiskError LOCKED if another process holds the lock, or IO if the socket cannot be
 * created; any error of the file system.
 */
export async function lockDirectory({ path, shortPath, descriptor, flushDirectory }: LockTarget): Promise<DirectoryLock> {
  const files = new LockFiles(shortPath);
  files.refreshList();
  const before = files.locks();
  await refuseIfHeld(files, before, path);
  const name = `lock-${Math.max(0, ...before.map(numberOf)) + 1}`;
  const lock = new OwnLock(files, name, await listen(files.pathOf(name)));
  try {
    await lock.leaveNote(descriptor);
    const others = files.locks().filter((other) => other !== name);
    const silent = await refuseIfHeld(files, others, path);
    lock.check();
    for (const other of silent) take(files, other, path);
    // Their owners are dead, or are about to listen and will then find this lock.
    for (const other of others) if (numberOf(other) < numberOf(name)) tidy(files, other);
    // The process that has taken a lock may have died before it was done.
    if (files.has(TAKEN)) await shutOut(files, { lock: name, checkLock: () => lock.check(), flushDirectory });
    else files.refreshAll();
    return lock;
  } catch (error) {
    await lock.release();
    throw error;
  }
}

/**
 * Returns true if a process holds the lock, without taking it; false for a missing directory. A
 * holder that cannot be asked, as on a read-only mount, counts as alive.
 *
 * @throws any other error of the file system.
 */
export function isLocked(directory: string): Promise<boolean> {
  return anyLock(directory, (files, lock) =>
    holderState(files, lock).then(
      (state) => state === 'alive' || state === 'unreachable',
      () => true,
    ),
  );
}

/** Returns true if the lock has a holder whose sockets this process can reach. It never waits. */
export function hasReachableHolder(directory: string): Promise<boolean> {
  return anyLock(directory, async (files, lock) => (await probe(files.pathOf(lock))) === 'accepted');
}

async function anyLock(directory: string, isHeld: (files: LockFiles, lock: string) => Promise<boolean>): Promise<boolean> {
  let descriptor: number;
  try {
    descriptor = openSync(directory, 'r');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
  try {
    const files = new LockFiles(anchorOf(descriptor) ?? directory);
    return (await Promise.all(files.locks().map((lock) => isHeld(files, lock)))).includes(true);
  } finally {
    closeSync(descriptor);
  }
}

class OwnLock implements DirectoryLock {
  readonly isDirect: boolean;
  readonly #files: LockFiles;
  readonly #name: string;
  readonly #socket: OwnSocket;
  readonly #stopAnswering: () => void;
  #note: string | undefined;

  constructor(files: LockFiles, name: string, socket: OwnSocket) {
    this.isDirect = files.view.isDirect;
    this.#files = files;
    this.#name = name;
    this.#socket = socket;
    this.#stopAnswering = answerQuestions(files, name, socket);
  }

  /** Tells other processes how this one sees the directory, if they need to know. */
  async leaveNote(descriptor: number): Promise<void> {
    const files = this.#files;
    if (!needsNote(files.view)) return;
    // If a mount refuses even the listener itself, its refusals prove nothing to anybody.
    const mount = (await probe(files.pathOf(this.#name))) === 'accepted' ? files.view.mount : unknown();
    this.#note = noteName(this.#name, { ...files.view, mount, pid: process.pid, descriptor });
    files.create(this.#note);
  }

  /** @throws DiskError LOCKED if another process has removed this lock, or has the same number. */
  check(): void {
    const files = this.#files;
    const isShared = files.namesOf(this.#name).some((name) => name !== this.#note && parseNote(name) !== undefined);
    if (isShared || !this.isIn(files.directory)) throw lostRace(files.pathOf(this.#name));
  }

  isIn(directory: string): boolean {
    refresh(`${directory}/${this.#name}`, this.#files.view);
    // The note's name is this holder's alone. A mount may give a new socket the old inode number.
    const hasNote = this.#note === undefined || this.isDirect || existsNow(`${directory}/${this.#note}`, this.#files.view);
    return hasNote && this.#socket.isAt(`${directory}/${this.#name}`);
  }

  release(): Promise<void> {
    const files = this.#files;
    this.#stopAnswering();
    const names = this.isIn(files.directory) ? ignoringErrors(() => files.namesOf(this.#name)) : undefined;
    // The note goes first, so that it never stands beside the next holder's socket.
    if (this.#note !== undefined) files.tidy(this.#note);
    const closed = this.#socket.close();
    for (const name of names ?? []) if (isLeftover(name, this.#name)) files.tidy(name);
    return closed;
  }
}

/** Returns the locks whose holders are silent. @throws DiskError LOCKED if a holder lives. */
async function refuseIfHeld(files: LockFiles, locks: readonly string[], path: string): Promise<string[]> {
  const silent: string[] = [];
  for (const lock of locks) {
    const state = await holderState(files, lock);
    if (state === 'alive')
      throw new DiskError('LOCKED', `another process uses this directory: it listens on ${files.pathOf(lock)}; stop it first`);
    if (state === 'unreachable') throw new UnreachableHolderError(path);
    if (state === 'silent') silent.push(lock);
  }
  return silent;
}

/** Removes the lock of a holder that may be alive. So no error is ignored. */
function take(files: LockFiles, lock: string, path: string): void {
  process.emitWarning(
    `Quorate takes over ${path}, whose last holder has not answered for ${SILENCE_MS / 1_000} s. After a crash or a reboot, nothing needs to be done. If that process is only paused, it stops using the directory when it continues`,
  );
  files.create(TAKEN);
  for (const name of files.namesOf(lock)) if (!isLeftover(name, lock)) files.remove(name);
  // This list is made later, so it has each copy that the holder could still rename.
  files.refreshList();
  for (const name of files.namesOf(lock)) files.remove(name);
}

/** Removes the files of a dead holder. The questions go last, or they would look answered. */
function tidy(files: LockFiles, lock: string): void {
  const names = files.namesOf(lock);
  for (const name of names) if (!isLeftover(name, lock)) files.tidy(name);
  for (const name of names) if (isLeftover(name, lock)) files.tidy(name);
}

/** Returns true for a file of a lock that is neither its socket nor a note. */
function isLeftover(name: string, lock: string): boolean {
  return name !== lock && parseNote(name) === undefined;
}

async function listen(path: string): Promise<OwnSocket> {
  try {
    return await listenLocal(path, (socket) => socket.destroy(), { keepsAlive: false });
  } catch (error) {
    const cause = error as NodeJS.ErrnoException;
    if (cause.code === 'EADDRINUSE') throw lostRace(path);
    throw new DiskError('IO', `cannot create the lock socket ${path}: ${cause.message}`, { cause });
  }
}

function lostRace(path: string): DiskError {
  return new DiskError('LOCKED', `another process is about to use this directory: ${path}`);
}
