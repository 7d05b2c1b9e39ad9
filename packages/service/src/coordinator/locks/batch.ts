/**
 * The shortcut for locks that nobody competes for: all that are taken or given back in one turn of
 * the event loop share a few multis.
 *
 * A claim creates a directory together with its first entry. If that succeeds, the entry is alone
 * in its line, so it holds the lock without a listing. A departure deletes both. If a multi fails,
 * each of its parts takes the ordinary way, which also reports any error.
 *
 * A loop that competes with other instances gets less: its release travels with its next entry.
 */
import { type Client, isMultiError, type Operation, zxidOfMulti } from '@quorate/client/internal';
import type { Zxid } from '@quorate/protocol';
import type { LockMode } from '@quorate/recipes/internal';
import type { LockDirectory, OwnEntry } from './directory.js';

/** The number of parts in one multi. It bounds the size, and the locks that one failure delays. */
const PARTS_MAX = 32;

/** Runs a call in the asynchronous context of a request, so that traces show it there. */
export type InContext = <T>(call: () => T) => T;

/** The operations of one lock in a multi. */
interface MultiPart {
  readonly operations: readonly Operation[];
  readonly inContext: InContext;
  /** @param zxid is known only if the multi has a claim. */
  onDone(zxid: Zxid | undefined): void;
  onFailed(error: unknown): void;
}

interface Release {
  readonly directory: LockDirectory;
  readonly entry: OwnEntry;
  readonly inContext: InContext;
}

export class LockBatch {
  readonly #needsSending: () => void;
  #claims: MultiPart[] = [];
  #releases: Release[] = [];
  /** The departures from lines with other instances, by their directories. */
  readonly #contended = new Map<string, Release>();
  #claimCount = 0;

  /** @param needsSending asks for a call of `send` at the end of the turn. */
  constructor(needsSending: () => void) {
    this.#needsSending = needsSending;
  }

  /** Returns the entry that holds the lock, or undefined if the shortcut has failed. */
  claim(client: Client, directory: LockDirectory, mode: LockMode, inContext: InContext): Promise<OwnEntry | undefined> {
    const { entry, operations } = directory.planClaim(client, mode, this.#claimCount++);
    this.#needsSending();
    return new Promise((resolve) => {
      const onFailed = (error?: unknown): void => {
        // Without a refusal the entry may exist. Its name is unique, so deleting it is safe.
        if (!isMultiError(error)) directory.leave(entry);
        resolve(undefined);
      };
      // The fencing token is the zxid of the multi.
      const onDone = (czxid: Zxid | undefined): void => (czxid === undefined ? onFailed() : resolve({ ...entry, czxid }));
      this.#claims.push({ operations, inContext, onDone, onFailed });
    });
  }

  /** Deletes the last entry of this instance, and the directory if it has no other entry. */
  release(directory: LockDirectory, entry: OwnEntry, inContext: InContext, isContended: boolean): void {
    directory.beginLeaving(entry);
    if (isContended) this.#contended.set(directory.path, { directory, entry, inContext });
    else this.#releases.push({ directory, entry, inContext });
    this.#needsSending();
  }

  /** Sends a contended departure now, but keeps its directory. Returns false if there is none. */
  leaveEntry(path: string): boolean {
    const release = this.#contended.get(path);
    release?.inContext(() => release.directory.leave(release.entry));
    return this.#contended.delete(path);
  }

  /**
   * Sends the departures, and then the claims.
   *
   * @param mayBlock true if this process may not be able to react to a failure soon. Then entries
   * are deleted by multis of their own, which a new entry in a directory cannot make fail.
   */
  send(client: Client, mayBlock: boolean): void {
    for (const [path, { directory, entry }] of this.#contended) {
      this.leaveEntry(path);
      directory.remove(entry.client);
    }
    const first: MultiPart[] = [];
    const second: MultiPart[] = [];
    for (const release of this.#releases) {
      const [leaving, removal] = partsOf(release);
      if (release.entry.client === client) {
        (mayBlock ? first : second).push(leaving);
        second.push(removal);
      } else for (const part of [leaving, removal]) part.onFailed(undefined);
    }
    for (const claim of this.#claims) second.push(claim);
    this.#releases = [];
    this.#claims = [];
    for (const parts of [first, second])
      for (let from = 0; from < parts.length; from += PARTS_MAX) sendMulti(client, parts.slice(from, from + PARTS_MAX));
  }
}

function partsOf({ directory, entry, inContext }: Release): [leaving: MultiPart, removal: MultiPart] {
  return [
    {
      operations: [{ op: 'delete', path: entry.path }],
      inContext,
      onDone: () => directory.endLeaving(entry),
      onFailed: () => directory.leave(entry),
    },
    { operations: [{ op: 'delete', path: directory.path }], inContext, onDone() {}, onFailed: () => directory.remove(entry.client) },
  ];
}

function sendMulti(client: Client, parts: readonly MultiPart[]): void {
  const operations: Operation[] = [];
  for (const part of parts) operations.push(...part.operations);
  const { inContext } = parts.at(-1) as MultiPart;
  inContext(() => client.multi(operations)).then(
    (results) => {
      for (const part of parts) part.onDone(zxidOfMulti(results));
    },
    (error) => {
      for (const part of parts) part.onFailed(error);
    },
  );
}
