/** Leader election for programs that want to know whether they lead. */

import { type CallOptions, type Client, Listeners, untilAborted } from '@quorate/client/internal';
import { checkOptions } from '@quorate/protocol/internal';
import type { Hold } from '../locks/hold.js';
import { Background } from '../parts/background.js';
import { briefly } from '../parts/clean-up.js';
import { beforeDeadline, type WaitOptions } from '../parts/deadline.js';
import { Candidate } from './candidate.js';
import { type CandidateOptions, Electorate } from './electorate.js';

/** A function that is called with the term that begins, or with undefined when a term has ended. */
export type LeadershipListener = (term: Hold | undefined) => void;

/**
 * A candidate that stands for election from `start` on. It leads from the moment when it is the
 * first in line until its lease is over. Then it stands again, behind the others (Curator:
 * `LeaderLatch`).
 *
 * A term is a `Hold`: it has a signal, and a fencing token that is greater than that of every
 * earlier leader. When the session ends, the latch ends too. Then create another latch over a new
 * client.
 *
 * @example
 * await using latch = new LeaderLatch(client, '/election', { id: 'node-1' }).start();
 * const term = await latch.leadership();
 * await lead({ signal: term.signal, fencingToken: term.fencingToken });
 */
export class LeaderLatch extends Candidate {
  readonly #client: Client;
  readonly #electorate: Electorate;
  readonly #listeners: Listeners<[term: Hold | undefined]>;
  readonly #background: Background<never>;
  #term: Hold | undefined;

  /**
   * @param path the directory of the election. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: CandidateOptions = {}) {
    const electorate = new Electorate(client, path, 'LeaderLatch', options);
    checkOptions('LeaderLatch', options, ['id', 'acl']);
    const background = new Background(
      (signal) => this.#standUntilClosed(signal),
      `the latch of ${path}`,
      () => client,
    );
    super(electorate, background);
    this.#electorate = electorate;
    this.#background = background;
    this.#client = client;
    this.#listeners = new Listeners(client.clock);
  }

  /** The term in which this latch leads; undefined while it does not. */
  get term(): Hold | undefined {
    return this.#term?.signal.aborted === false ? this.#term : undefined;
  }

  /**
   * True while this latch stands for election: it was started, it is not closed, and its session
   * has not ended.
   */
  get isStanding(): boolean {
    return this.#background.isRunning;
  }

  /** Calls `listener` at each change, until the returned function is called. */
  onChange(listener: LeadershipListener): () => void {
    return this.#listeners.add(listener);
  }

  /**
   * Waits until this latch leads, and returns its term.
   *
   * @throws RecipeError TIMEOUT if `timeoutMs` has passed.
   * @throws RecipeError DISPOSED if the latch is closed, or was not started.
   * @throws RecipeError CONFLICT if this client holds or awaits another recipe at the path. The
   * latch still stands.
   * @throws the signal's reason.
   * @throws ZooKeeperError SESSION_EXPIRED, and any error of a create.
   */
  leadership(options: WaitOptions = {}): Promise<Hold> {
    const { path } = this.#electorate;
    const wait = (bounds: CallOptions): Promise<Hold> => {
      if (this.isStanding && this.term === undefined) this.#electorate.refuseConflict();
      return this.#background.until(() => this.term, bounds);
    };
    return beforeDeadline(this.#client, `waiting to lead ${path}`, options, wait, (bounds) => this.#electorate.holders(bounds));
  }

  /** Stands for election and leads, again and again. Rejects at the end, whatever ends it. */
  async #standUntilClosed(signal: AbortSignal): Promise<never> {
    for (;;) {
      const term = await this.#electorate.acquire({ signal });
      this.#setTerm(term);
      await untilAborted(term.signal, signal);
      this.#setTerm(undefined);
      await briefly(this.#client, term.release());
    }
  }

  #setTerm(term: Hold | undefined): void {
    this.#term = term;
    this.#background.wakeWaiters();
    this.#listeners.callAll(term);
  }
}
