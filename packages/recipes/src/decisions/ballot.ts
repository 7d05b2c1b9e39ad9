/**
 * A ballot: each of a known set of voters votes once, and the votes lead to one decision. Votings
 * and two-phase commits are built on it.
 *
 * All state is in one znode, `tally`, which is only changed by compare-and-set. The vote that
 * decides also writes the decision, so no client has to stay alive to take it. The same txn creates
 * the znode `decision`, which wakes the clients that wait. Invariant: a tally with a decision is
 * never changed again.
 */
import {
  type CallOptions,
  type Client,
  type Data,
  type Operation,
  pause,
  unless,
  type WatchOptions,
  withSignals,
} from '@quorate/client/internal';
import { randomBelow, spreadingMs } from '@quorate/ports/internal';
import {
  type Acl,
  checkOneOf,
  checkOptions,
  checkString,
  decodeUtf8,
  encodeUtf8,
  hasSameItems,
  isZooKeeperError,
  joinPath,
  validatePath,
} from '@quorate/protocol/internal';
import { bytesOf, ownData } from '../parts/arguments.js';
import { beforeDeadline } from '../parts/deadline.js';
import { withParents, type ZnodeOptions } from '../parts/parents.js';
import { catchUp, persevere, readNewest } from '../parts/persevere.js';
import { isRecipeError, RecipeError } from '../parts/recipe-error.js';
import { untilFound } from '../parts/znode-waits.js';

/** The time that each missing vote adds to the longest pause after a conflict. */
const VOTE_MS = 2;

/** The decision of a ballot. */
export interface Decision {
  /** The choice that has won; undefined if none has. */
  readonly choice?: string | undefined;
  /** True if the time was up before the votes had decided. */
  readonly atDeadline: boolean;
}

/**
 * The longest tally, in bytes. Each vote writes the whole tally, in a request of at most 1,048,575
 * bytes.
 */
const TALLY_BYTES_MAX = 1_000_000;

/** The minimum space reserved for each voter's choice, in bytes. */
const CHOICE_BYTES_MIN = 8;

/** The rule by which votes decide. */
export interface BallotRule {
  /** All possible choices; any string if absent. */
  readonly choices?: readonly string[] | undefined;
  /**
   * Returns the decision, or undefined if more votes are needed. Further votes must not change a
   * decision.
   */
  decide(votes: readonly string[], voters: number): Pick<Decision, 'choice'> | undefined;
  decideAtDeadline(votes: readonly string[]): Pick<Decision, 'choice'>;
}

/** The content of the znode `tally`. */
export interface Tally {
  readonly voters: readonly string[];
  readonly votes: readonly (readonly [voter: string, choice: string])[];
  readonly decision?: Decision;
}

/** Options of a call that waits for a decision. */
export interface DecisionOptions extends CallOptions {
  /**
   * The time after which this caller decides from the votes cast so far, in milliseconds. If
   * absent, the caller only waits.
   */
  readonly closeAfterMs?: number | undefined;
}

export class Ballot {
  readonly path: string;
  readonly #client: Client;
  readonly #rule: BallotRule;
  readonly #acl: readonly Acl[] | undefined;
  readonly #subjectPath: string;
  readonly #tallyPath: string;
  readonly #decisionPath: string;
  /**
   * The tally after the last call that has opened the ballot or voted, and the signal of its
   * connection. Undefined once the decision was returned, or the tally was found to be lost.
   */
  #left: { readonly tally: Tally; readonly connection: AbortSignal } | undefined;

  constructor(client: Client, path: string, rule: BallotRule, options: ZnodeOptions) {
    validatePath(path);
    checkOptions('a decision', options, ['acl']);
    this.path = path;
    this.#client = client;
    this.#rule = rule;
    this.#acl = options.acl;
    this.#subjectPath = joinPath(path, 'subject');
    this.#tallyPath = joinPath(path, 'tally');
    this.#decisionPath = joinPath(path, 'decision');
  }

  /**
   * Opens the ballot. Does nothing if it is open already, for the same voters and on the same
   * subject.
   *
   * @throws RecipeError CONFLICT if it is open for other voters or on another subject.
   * @throws TypeError if the voters are wrong.
   */
  async open(voters: readonly string[], subject: Data, options?: CallOptions): Promise<void> {
    checkVoters(voters);
    const own = ownData('the subject', subject);
    const tally: Tally = { voters: [...voters].sort(), votes: [] };
    if (choiceBytesMax(tally) < CHOICE_BYTES_MIN)
      throw new TypeError(`voters must be fewer, or have shorter names: the votes of all ${voters.length} must fit into one znode`);
    const acl = this.#acl;
    const operations: Operation[] = [
      { op: 'create', path: this.#subjectPath, data: own, acl },
      { op: 'create', path: this.#tallyPath, data: JSON.stringify(tally), acl },
    ];
    const create = (): Promise<unknown> => persevere(this.#client, () => this.#client.multi(operations, options), options);
    try {
      await withParents(this.#client, this.path, create, { acl, ...options });
    } catch (error) {
      if (!isZooKeeperError(error, 'NODE_EXISTS')) throw error;
      const [{ tally: other }, otherSubject] = await Promise.all([this.read(options), this.subject(options)]);
      if (JSON.stringify(other.voters) !== JSON.stringify(tally.voters) || !hasSameItems(otherSubject, bytesOf(own)))
        throw new RecipeError('CONFLICT', `${this.path} is open already, for other voters or on another subject`);
    }
    this.#left = { tally, connection: this.#client.connectionSignal };
  }

  /** Waits until the ballot is open, and returns its subject. */
  async subject(options?: CallOptions): Promise<Uint8Array> {
    const isOpen = async (watching: WatchOptions): Promise<boolean> => (await this.#client.exists(this.#tallyPath, watching)) !== undefined;
    await untilFound(this.#client, this.#tallyPath, isOpen, options);
    return (await persevere(this.#client, () => this.#client.getData(this.#subjectPath, options), options)).data;
  }

  /**
   * Votes, once and for all. Repeating the same vote changes nothing.
   *
   * @throws TypeError if there is no such choice.
   * @throws RecipeError CONFLICT if the voter has no vote, has chosen something else, or comes
   * after the decision.
   * @throws ZooKeeperError NO_NODE if the ballot is not open.
   */
  async cast(voter: string, choice: string, options?: CallOptions): Promise<void> {
    checkString('voter', voter);
    if (this.#rule.choices === undefined) checkString('choice', choice);
    else checkOneOf('choice', choice, this.#rule.choices);
    await this.#changeTally((tally) => {
      const { voters, votes, decision } = tally;
      if (!voters.includes(voter))
        throw new RecipeError('CONFLICT', `${voter} has no vote at ${this.path}: the voters are ${voters.join(', ')}`);
      const earlier = votes.find(([who]) => who === voter)?.[1];
      if (earlier === choice) return undefined;
      if (earlier !== undefined) throw new RecipeError('CONFLICT', `${voter} has voted at ${this.path} already, for ${earlier}`);
      if (decision !== undefined) throw new RecipeError('CONFLICT', `${this.path} was decided without ${voter}`);
      const bytesMax = choiceBytesMax(tally);
      if (jsonBytes(choice) > bytesMax)
        throw new TypeError(`choice must not be longer than ${bytesMax} bytes, so that every voter has room`);
      const all = [...votes, [voter, choice] as const];
      const decided = this.#rule.decide(choicesOf(all), voters.length);
      return { voters, votes: all, ...(decided && { decision: { ...decided, atDeadline: false } }) };
    }, options);
  }

  /**
   * Waits for the decision, and forces one if `closeAfterMs` has passed.
   *
   * @throws RecipeError LOST if the servers have lost the ballot or a vote that this object knew.
   */
  async decision(options: DecisionOptions = {}): Promise<Tally & { readonly decision: Decision }> {
    checkOptions('outcome', options, ['signal', 'closeAfterMs']);
    const { signal, closeAfterMs } = options;
    try {
      await beforeDeadline(this.#client, `waiting for a decision at ${this.path}`, { signal, timeoutMs: closeAfterMs }, (bounds) =>
        this.#untilDecided(bounds),
      );
    } catch (error) {
      if (!isRecipeError(error, 'TIMEOUT') || signal?.aborted) throw error;
      await this.#decideNow({ signal });
    }
    const { tally } = await this.read({ signal });
    const { decision } = tally;
    if (decision === undefined) throw this.#lostError();
    this.#left = undefined;
    return { ...tally, decision };
  }

  /**
   * Returns the tally, and the version of its znode.
   *
   * @throws ZooKeeperError NO_NODE if the ballot is not open.
   */
  async read(options?: CallOptions): Promise<{ readonly tally: Tally; readonly version: number }> {
    const { data, stat } = await readNewest(this.#client, this.#tallyPath, options);
    return { tally: JSON.parse(decodeUtf8(data)) as Tally, version: stat.version };
  }

  #decideNow(options: CallOptions): Promise<void> {
    return this.#changeTally(({ voters, votes, decision }) => {
      if (decision !== undefined) return undefined;
      return { voters, votes, decision: { ...this.#rule.decideAtDeadline(choicesOf(votes)), atDeadline: true } };
    }, options);
  }

  /**
   * Replaces the tally by what `next` returns. If another client changes the tally at the same
   * time, starts again. Ends without a change if `next` returns undefined.
   */
  async #changeTally(next: (tally: Tally) => Tally | undefined, options: CallOptions | undefined): Promise<void> {
    for (;;) {
      const { tally, version } = await this.read(options);
      // The version identifies the tally only on this connection (see `onOneConnection`).
      const connection = this.#client.connectionSignal;
      const changed = next(tally);
      try {
        if (changed !== undefined)
          await withSignals([options?.signal, connection], (signal) =>
            this.#client.multi(this.#operationsFor(changed, version), { ...options, signal }),
          );
        this.#left = { tally: changed ?? tally, connection };
        return;
      } catch (error) {
        // Another client was faster, or the outcome is unknown. The next read shows what is left to
        // do.
        if (!isZooKeeperError(error, 'BAD_VERSION') && !isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
      }
      if (changed?.decision?.atDeadline !== true) await this.#giveWay(tally, options);
      await catchUp(this.#client, this.path, options);
    }
  }

  /**
   * Spreads the votes that are still missing. The pause shrinks with their number, so the last
   * voter does not sleep through a deadline. A test's clock may always omit it, because each
   * conflict means one vote more.
   */
  #giveWay({ voters, votes }: Tally, options: CallOptions | undefined): Promise<void> {
    const { clock, random } = this.#client;
    return pause(clock, spreadingMs(clock, randomBelow(random, (voters.length - votes.length) * VOTE_MS)), options);
  }

  #operationsFor(tally: Tally, version: number): Operation[] {
    const change: Operation = { op: 'setData', path: this.#tallyPath, data: JSON.stringify(tally), version };
    if (tally.decision === undefined) return [change];
    return [change, { op: 'create', path: this.#decisionPath, acl: this.#acl }];
  }

  async #untilDecided(options: CallOptions): Promise<void> {
    const isDecided = async (watching: WatchOptions): Promise<boolean> => {
      if ((await this.#client.exists(this.#decisionPath, watching)) !== undefined) return true;
      if (this.#left?.connection.aborted === true) await this.#checkKept(this.#left.tally, options);
      return false;
    };
    await untilFound(this.#client, this.#decisionPath, isDecided, options);
  }

  /** Throws if the ballot lacks a vote of an earlier tally. Nobody would cast that vote again. */
  async #checkKept(earlier: Tally, options: CallOptions): Promise<void> {
    const now = await unless('NO_NODE', this.read(options));
    const voted = new Set(now?.tally.votes.map(([voter]) => voter));
    if (now !== undefined && earlier.votes.every(([voter]) => voted.has(voter))) return;
    this.#left = undefined;
    throw this.#lostError();
  }

  #lostError(): RecipeError {
    const cause = 'the servers have gone back to an earlier state, or somebody has removed its znodes';
    return new RecipeError('LOST', `${this.path} has lost its proposal or votes, because ${cause}: propose and vote again`);
  }
}

function choicesOf(votes: Tally['votes']): string[] {
  return votes.map(([, choice]) => choice);
}

function checkVoters(voters: readonly string[]): void {
  if (!Array.isArray(voters) || voters.length === 0 || voters.some((voter) => typeof voter !== 'string'))
    throw new TypeError('voters must be an array of at least one string');
  if (new Set(voters).size < voters.length) throw new TypeError('voters must have different names');
}

/**
 * Returns the greatest length of a choice, in bytes. The tally has room for a choice of that length
 * by every voter, and for the decision, which repeats one of them.
 */
function choiceBytesMax({ voters }: Tally): number {
  const votes = voters.map((voter) => [voter, ''] as const);
  const rest = jsonBytes({ voters, votes, decision: { choice: '', atDeadline: false } } satisfies Tally);
  return Math.floor((TALLY_BYTES_MAX - rest) / (voters.length + 1));
}

function jsonBytes(value: unknown): number {
  return encodeUtf8(JSON.stringify(value)).length;
}
