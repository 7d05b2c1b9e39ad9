/**
 * The calls of an application that carry its state. They must finish before they return, and the
 * bytes that cross them must not be shared: a store or a channel holds bytes for a long time.
 */
import type { Zxid } from '@quorate/protocol';
import type { Application, QuickRestart } from '../application.js';
import type { Run } from '../log.js';
import type { Config } from '../membership/config.js';
import type { Snapshot } from '../storage.js';
import type { ApplicationBytes } from './application-bytes.js';
import { checkBytes, checkFinished, checkMethods, checkSynchronous, isBytes, isGeneratorMethod, typeName } from './arguments.js';
import type { GuardedReconfiguration } from './guarded-reconfiguration.js';
import { LazyPieces } from './lazy-pieces.js';
import type { ReplicaOptions } from './replica-options.js';

type SnapshotMethod = 'snapshot' | 'localSnapshot';

export class GuardedApplication {
  readonly #application: Application;
  readonly #quickRestart: QuickRestart | undefined;
  readonly #copies: boolean;
  readonly #bytes: ApplicationBytes;
  /** Defined if snapshots are searched for their configuration. */
  readonly #reconfiguration: GuardedReconfiguration | undefined;
  /** The configuration that was last found in a snapshot of each method, since the last restore. */
  readonly #found = new Map<SnapshotMethod, Config>();
  readonly #onError: (error: Error) => void;

  /**
   * @param onError called if making a piece fails while a store or a channel reads it.
   * @throws TypeError if a method is missing, or returns before its work is done.
   */
  constructor(
    options: ReplicaOptions,
    bytes: ApplicationBytes,
    reconfiguration: GuardedReconfiguration | undefined,
    onError: (error: Error) => void,
  ) {
    const { application, quickRestart, copyBytes = true, trustsSnapshots = false } = options;
    checkMethods('the application', application, ['deliver', 'snapshot', 'onStatus', ...(quickRestart === undefined ? ['restore'] : [])]);
    checkSynchronous(application, ['deliver', 'snapshot', 'restore']);
    for (const name of ['deliver', 'restore'] as const)
      if (isGeneratorMethod(application, name)) throw new TypeError(`${name} must not be a generator: its body would never run`);
    if (quickRestart !== undefined) {
      checkMethods('quickRestart', quickRestart, ['localSnapshot', 'restoreInSteps']);
      checkSynchronous(quickRestart, ['localSnapshot', 'restoreInSteps']);
    }
    this.#application = application;
    this.#quickRestart = quickRestart;
    this.#copies = copyBytes;
    this.#bytes = bytes;
    this.#reconfiguration = trustsSnapshots ? undefined : reconfiguration;
    this.#onError = onError;
  }

  /** @param committed the newest committed configuration of the history. */
  deliver(run: Run, committed: Config | undefined): void {
    this.#reconfiguration?.onDelivered(run, committed);
    // A store or a channel may still hold the run's own array.
    const own = this.#copies ? { zxid: run.zxid, payloads: run.payloads.map(this.#bytes.exact) } : run;
    checkFinished('deliver', this.#application.deliver(own));
  }

  /** Restores the state at once, or returns the steps that do so. */
  restore(snapshot: Snapshot, free: (piece: Uint8Array) => void): Iterator<void> | undefined {
    const { pieces, zxid } = snapshot;
    this.#reconfiguration?.onRestored(snapshot);
    this.#found.clear();
    if (this.#quickRestart !== undefined) return this.#quickRestart.restoreInSteps(this.#bytes.exactPieces(pieces), zxid, free);
    const own = this.#bytes.ownPieces(pieces);
    checkFinished('restore', this.#application.restore(own, zxid));
    return undefined;
  }

  /** Returns the state for a learner. `zxid` is the last delivered txn. */
  snapshot(zxid: Zxid): Iterable<Uint8Array> {
    return this.#capture(this.#application, 'snapshot', zxid);
  }

  /** Returns the state for this server's own store. */
  localSnapshot(zxid: Zxid): Iterable<Uint8Array> {
    return this.#quickRestart === undefined ? this.snapshot(zxid) : this.#capture(this.#quickRestart, 'localSnapshot', zxid);
  }

  /** Reads all pieces now, unless the application declares that it has fixed its state. */
  #capture<M extends SnapshotMethod>(owner: Record<M, () => Iterable<Uint8Array>>, method: M, zxid: Zxid): Iterable<Uint8Array> {
    const pieces = owner[method]();
    checkPieces(method, pieces);
    const isLazy = this.#application.lazySnapshots === true;
    const config = this.#reconfiguration?.delivered;
    // The search needs all pieces in memory. A large state pays that once for each configuration.
    const isSearched = config !== undefined && !(isLazy && this.#found.get(method) === config);
    const kept: Uint8Array[] = [];
    const guarded = new LazyPieces(pieces, {
      onPiece: (piece) => {
        checkBytes('each piece of a snapshot', piece);
        const own = isLazy && method === 'localSnapshot' ? this.#bytes.passOn(piece) : this.#bytes.copy(piece);
        if (isSearched) kept.push(own);
        return own;
      },
      onEnd: () => {
        if (!isSearched) return;
        this.#reconfiguration?.checkSnapshot({ zxid, pieces: kept }, config);
        this.#found.set(method, config);
      },
      onError: this.#onError,
    });
    return isLazy ? guarded : [...guarded];
  }
}

function checkPieces(method: SnapshotMethod, pieces: unknown): void {
  checkFinished(method, pieces);
  if (typeof pieces !== 'object' || pieces === null || isBytes(pieces) || !(Symbol.iterator in pieces))
    throw new TypeError(`${method} must return a list of pieces, such as [bytes], not ${typeName(pieces)}`);
}
