/**
 * Finds out whether the holder of a lock lives. If its socket cannot tell, the holder is asked
 * through the directory: a question is an empty file, and the holder answers by removing it.
 * `doctor` and `backup` ask too, and may leave the empty files of a question.
 */
import { existsSync, statSync } from 'node:fs';
import { clearTimeout, setTimeout } from 'node:timers';
import { pause } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import { REST_MS } from '@quorate/server/internal';
import { ignoringErrors } from '../../ignoring-errors.js';
import type { OwnSocket } from '../../net/local/local-socket.js';
import { processExists, system } from '../../system.js';
import type { LockFiles } from './lock-files.js';
import { askedName, type HolderNote, isQuestion, newName, parseNote } from './lock-names.js';
import { refresh } from './own-view.js';
import { probe } from './probe.js';
import { verdictOf } from './verdict.js';

/** The time without an answer after which a holder counts as silent. It looks once in `REST_MS`. */
export const SILENCE_MS = 4_000;

/** The time between two looks for an answer. */
const LOOK_MS = 20;

/**
 * - `alive`: its socket accepts.
 * - `unreachable`: it lives on the other side of a mount.
 * - `silent`: it has died, or it is frozen on the other side of a mount.
 */
export type HolderState = 'alive' | 'unreachable' | 'silent' | 'dead';

/** @throws any error of the file system, also if a question cannot be written. */
export async function holderState(files: LockFiles, lock: string): Promise<HolderState> {
  const verdict = await judge(files, lock);
  if (verdict !== 'unknown') return verdict;
  // A stray folder is no lock, and could not be removed like one.
  if (ignoringErrors(() => statSync(files.pathOf(lock), { bigint: true }).isDirectory())) return 'dead';
  const question = newName(lock, 'question');
  files.create(question);
  files.create(askedName(lock));
  const leftMs = SILENCE_MS - silentForMs(files, lock, question);
  const state = await awaitAnswer(files, { lock, question }, realClock.now() + leftMs);
  // A question without an answer stays, so that nobody has to wait for this holder again.
  if (state !== 'silent' || leftMs <= 0) files.tidy(question);
  if (state === 'dead') files.tidy(askedName(lock));
  return state;
}

/** Answers the questions to a lock, until the returned function is called. */
export function answerQuestions(files: LockFiles, lock: string, socket: OwnSocket): () => void {
  const answer = (): void => {
    if (!files.has(askedName(lock)) || !socket.isAt()) return;
    files.tidy(askedName(lock));
    for (const name of files.namesOf(lock).filter(isQuestion)) files.tidy(name);
  };
  // A resting server wakes at the full second anyway. A timer may fire slightly early.
  const schedule = (): NodeJS.Timeout => setTimeout(look, REST_MS - ((performance.now() + LOOK_MS) % REST_MS) + LOOK_MS).unref();
  const look = (): void => {
    ignoringErrors(answer);
    timer = schedule();
  };
  let timer = schedule();
  return () => clearTimeout(timer);
}

interface Asked {
  readonly lock: string;
  readonly question: string;
}

async function awaitAnswer(files: LockFiles, { lock, question }: Asked, untilMs: number): Promise<HolderState> {
  for (;;) {
    // The time is read first, because this process may be frozen too.
    const isLastLook = realClock.now() >= untilMs;
    const hasSignOfLife = !files.has(question) || (await acceptsOnItsSide(files, { lock, question }));
    // The next holder removes questions too, but it removes their lock first.
    const verdict = await judge(files, lock);
    if (verdict !== 'unknown') return verdict;
    if (hasSignOfLife) return 'unreachable';
    if (isLastLook) return 'silent';
    // A process that has stopped asking may have removed this file.
    files.create(askedName(lock));
    await pause(realClock, LOOK_MS);
  }
}

async function judge(files: LockFiles, lock: string): Promise<ReturnType<typeof verdictOf>> {
  const before = notesOf(files, lock);
  // A mount may still show a socket that its other side has removed.
  refresh(files.pathOf(lock), files.view);
  const connection = await probe(files.pathOf(lock));
  // The connection says nothing about a holder that has come since.
  if (connection !== 'accepted' && JSON.stringify(notesOf(files, lock)) !== JSON.stringify(before)) return 'unknown';
  const notes = before.map((note) => ({ ...note, pidExists: processExists(note.pid) }));
  // A thread of this process may have ended, and this process is not frozen.
  const refusesWhenBusy = files.view.refusesWhenBusy && notes.some(({ pid }) => pid !== process.pid);
  return verdictOf(connection, notes, { ...files.view, refusesWhenBusy });
}

/**
 * Returns true if the lock accepts through the holder's own mount, which Linux shows to processes
 * that can see the holder. That needs no answer. The question tells the directory from a copy.
 */
async function acceptsOnItsSide(files: LockFiles, { lock, question }: Asked): Promise<boolean> {
  const holder = notesOf(files, lock).find(({ pids }) => pids === files.view.pids);
  if (holder === undefined || !system().isLinux) return false;
  const side = `/proc/${holder.pid}/fd/${holder.descriptor}`;
  return ignoringErrors(() => existsSync(`${side}/${question}`)) === true && (await probe(`${side}/${lock}`)) === 'accepted';
}

/** Returns the age of the oldest question. Both times come from the file system's own clock. */
function silentForMs(files: LockFiles, lock: string, newest: string): number {
  const timesOf = (name: string): number[] => ignoringErrors(() => [statSync(files.pathOf(name)).mtimeMs]) ?? [];
  const [nowMs] = timesOf(newest);
  return nowMs === undefined ? 0 : nowMs - Math.min(nowMs, ...files.namesOf(lock).filter(isQuestion).flatMap(timesOf));
}

function notesOf(files: LockFiles, lock: string): HolderNote[] {
  return files.namesOf(lock).flatMap((name) => parseNote(name) ?? []);
}
