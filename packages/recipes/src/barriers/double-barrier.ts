/**
 * A double barrier: a number of members begin together and end together (ZooKeeper's recipe "Double
 * Barriers").
 *
 * Each member has a place in one directory. The member that came last opens the round: it creates
 * the znode `ready`, which says who belongs to the round. The same txn checks that all these
 * members still have their places, so either all of them enter, or none. If the last member does
 * not open the round, another one does after a while.
 *
 * At the end each member gives up its place, except the keeper, which is the first member of the
 * round. The keeper waits for the others, and then removes `ready` together with its own place.
 *
 * Each member waits for `ready` and at most one other znode. Only the keeper and the member that
 * opens the round read the directory, unless the keeper dies.
 *
 * Invariant: the version of the directory changes when `ready` is created, and at no other time. So
 * a txn that checks this version acts in the round for which it was made. Servers that have gone
 * back use versions again, so on a later connection a round is known by its keeper too.
 */
import { type CallOptions, type Client, firstOf, isMultiError, type Operation, type WatchOptions } from '@quorate/client/internal';
import { randomBelow } from '@quorate/ports';
import {
  checkOptions,
  checkWhole,
  decodeUtf8,
  encodeUtf8,
  joinPath,
  NO_ZXID,
  nextVersion,
  type Stat,
  validatePath,
  type Zxid,
} from '@quorate/protocol/internal';
import { Line } from '../locks/line.js';
import type { Member, OwnMember } from '../locks/line-view.js';
import { inBackground } from '../parts/clean-up.js';
import { beforeDeadline, type WaitOptions } from '../parts/deadline.js';
import { onOneConnection } from '../parts/one-connection.js';
import type { ZnodeOptions } from '../parts/parents.js';
import { persevere, standAgain } from '../parts/persevere.js';
import { RecipeError } from '../parts/recipe-error.js';
import { type ReadOutcome, untilChanged, untilFound, untilGone } from '../parts/znode-waits.js';
import { statOf, znodeAt } from '../parts/znodes.js';

/** The greatest number of members of a double barrier. */
const MEMBERS_MAX = 10_000;

/**
 * The bytes that each member adds to the txn that opens a round, besides the path of the barrier.
 */
const MEMBER_BYTES = 71;

/** The longest txn that opens a round, in bytes. A request may have 1,048,575. */
const OPENING_BYTES_MAX = 1_040_000;

/**
 * The time that the last member has to open the round before the others try, in milliseconds. If
 * all members tried as soon as they could, each of them would list the whole directory.
 */
const LAST_ONE_MS = 200;

/**
 * The average interval between the attempts of the others, in milliseconds. Each attempt comes at a
 * random moment.
 */
const APART_MS = 10;

/** Options of a double barrier. All members must give the same. */
export interface DoubleBarrierOptions extends ZnodeOptions {
  /**
   * The number of members that enter together, from 1 to 10,000. It must be less if the path of the
   * barrier is longer than 33 bytes.
   */
  readonly members: number;
}

/** The content of the znode `ready`. */
interface Round {
  /** The version of the directory during this round. */
  readonly version: number;
  /**
   * The txn that created the directory. If the directory is created anew, its numbers begin anew,
   * too. A stored round may lack it.
   */
  readonly directory?: Zxid | undefined;
  /** The path of the first member's place. */
  readonly keeper: string;
  /** The number of the last member. Members with greater numbers belong to a later round. */
  readonly last: number;
}

/** The place and the round of a member, and the signal of the connection of its entry. */
interface Inside {
  readonly place: OwnMember;
  readonly round: Round;
  readonly connection: AbortSignal;
}

/**
 * One member of a double barrier. After it has left, it may enter again, for another round.
 *
 * @example
 * const barrier = new DoubleBarrier(client, '/jobs/17', { members: 3 });
 * await barrier.enter();
 * await compute();
 * await barrier.leave();
 */
export class DoubleBarrier {
  readonly path: string;
  readonly #client: Client;
  readonly #size: number;
  readonly #line: Line<'member'>;
  readonly #readyPath: string;
  readonly #options: ZnodeOptions;
  #isInLine = false;
  /** Defined from the end of `enter` to the beginning of `leave`. */
  #inside: Inside | undefined;

  /**
   * @param path the directory of the barrier. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: DoubleBarrierOptions) {
    validatePath(path);
    checkOptions('DoubleBarrier', options, ['members', 'acl']);
    const { members, acl } = options ?? {};
    const membersMax = Math.floor(OPENING_BYTES_MAX / (MEMBER_BYTES + encodeUtf8(path).length));
    checkWhole('members', members, 1, Math.min(MEMBERS_MAX, membersMax));
    this.path = path;
    this.#client = client;
    this.#size = members;
    this.#options = { acl };
    this.#line = new Line(client, path, { member: ['member-'] }, this.#options);
    this.#readyPath = joinPath(path, 'ready');
  }

  /**
   * Waits until all members are here.
   *
   * If the time is over or the signal aborts, the call first finds out whether the others have
   * entered with this member. If they have, it resolves. Otherwise it rejects, and from then on the
   * others cannot enter with this member. Finding out requires a connection or the end of the
   * session.
   *
   * @throws RecipeError TIMEOUT if `timeoutMs` has passed.
   * @throws RecipeError CONFLICT if this member has entered already, or is about to.
   * @throws the signal's reason.
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED: the others may have entered with this
   * member.
   */
  async enter(options?: WaitOptions): Promise<void> {
    if (this.#isInLine) throw new RecipeError('CONFLICT', `this member stands at ${this.path} already: leave() first`);
    this.#isInLine = true;
    let place: OwnMember | undefined;
    try {
      this.#inside = await beforeDeadline(this.#client, `waiting for the members of ${this.path}`, options, (bounds) => {
        const stand = async (): Promise<Inside> => {
          // The signal is left out: an aborted create could leave a place that nobody knows of, and
          // the others would count it.
          place = await this.#line.join('member', undefined);
          const connection = this.#client.connectionSignal;
          return { place, round: await this.#untilOpen(place, bounds), connection };
        };
        return standAgain(this.#client, stand, bounds);
      });
    } catch (error) {
      // If the session has ended, this fails too, and nobody knows whether the others have entered.
      // Then the caller must get this error, not the first one.
      this.#isInLine = false;
      const round = place && (await this.#withdraw(place));
      if (place === undefined || round === undefined) throw error;
      this.#isInLine = true;
      this.#inside = { place, round, connection: this.#client.connectionSignal };
    }
  }

  /**
   * Waits until all members of the round have left, or until their sessions have ended. This member
   * has left in any case, even if the call rejects.
   *
   * @throws RecipeError TIMEOUT if `timeoutMs` has passed.
   * @throws RecipeError CONFLICT if this member is not inside.
   * @throws RecipeError LOST if the servers have gone back to a state without the round.
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED if the client ends.
   * @throws the signal's reason.
   */
  async leave(options?: WaitOptions): Promise<void> {
    const inside = this.#inside;
    if (inside === undefined) throw new RecipeError('CONFLICT', `this member is not inside ${this.path}: enter() first`);
    this.#inside = undefined;
    const { place, round, connection } = inside;
    try {
      const leave = async (bounds: CallOptions): Promise<void> => {
        // The round cannot end while this member has its place.
        if (connection.aborted && !isSameRound(await this.#readRound(bounds), round)) throw this.#lostError();
        if (round.keeper === place.path) return this.#leaveAsKeeper(round, place, bounds);
        await this.#line.leave(place);
        await this.#untilRoundEnds(round, bounds);
      };
      await this.#client.asOwn(() => beforeDeadline(this.#client, `waiting for the members of ${this.path} to leave`, options, leave));
    } catch (error) {
      inBackground(this.#client, this.#line.leave(place));
      throw error;
    } finally {
      this.#isInLine = false;
    }
  }

  /**
   * Waits until the round of a place is open, and returns the round.
   *
   * @throws RecipeError LOST if the place is removed before that.
   */
  async #untilOpen(place: OwnMember, options: CallOptions): Promise<Round> {
    for (let opens = false; ; opens = true) {
      const open = (bounds: CallOptions): Promise<unknown> =>
        untilChanged(this.#client, this.#readyPath, (watch) => this.#openIfComplete(place, opens, { ...bounds, watch }), bounds);
      const isOver = await firstOf(options, [
        (bounds) => open(bounds).then(() => false),
        (bounds) => untilGone(this.#client, place.path, bounds).then(() => true),
      ]);
      const round = await this.#readRound(options);
      // A place that was removed before the round was opened does not belong to it, whatever its
      // number.
      const isThere = !isOver && (await this.#placeExists(place, options));
      if (!isThere) throw new RecipeError('LOST', `${place.path} was removed by somebody else`);
      if (round !== undefined && this.#belongsTo(round, place)) return round;
      if (round !== undefined) await this.#untilRoundEnds(round, options);
    }
  }

  /**
   * Counts the members. Opens a round if there are enough of them and it is this member's turn: it
   * came last, or the member that came last has not opened the round in time.
   *
   * @param opens true if the last member has not opened the round in time.
   * @returns how long to wait, as `untilChanged` takes it.
   */
  async #openIfComplete(place: OwnMember, opens: boolean, { signal, watch }: WatchOptions): Promise<ReadOutcome> {
    for (;;) {
      // The watch is set before the members are counted. In the other order, the end of another
      // round could go unnoticed.
      if ((await this.#client.exists(this.#readyPath, { signal, watch })) !== undefined) return 'found';
      const stat = await this.#client.exists(this.path, { signal });
      if (stat === undefined || stat.numChildren < this.#size) return 'wait';
      opens ||= stat.pzxid === place.czxid;
      if (!opens) return { waitMsMax: LAST_ONE_MS + randomBelow(this.#client.random, this.#size * APART_MS) };
      if (await this.#openRound(stat, { signal })) return 'wait';
    }
  }

  /**
   * Opens a round with the first members. Returns false if another client has changed something
   * meanwhile, so that the members must be counted again.
   */
  async #openRound({ version, czxid }: Stat, options: CallOptions): Promise<boolean> {
    const members = (await this.#line.members(options)).slice(0, this.#size);
    const [first, last] = [members[0], members.at(-1)];
    if (first === undefined || last === undefined || members.length < this.#size) return true;
    const paths = members.map(({ name }) => joinPath(this.path, name));
    const round: Round = { version: nextVersion(version), directory: czxid, keeper: joinPath(this.path, first.name), last: last.number };
    const refusal = await this.#tryMulti([
      { op: 'setData', path: this.path, data: '', version },
      { op: 'create', path: this.#readyPath, data: JSON.stringify(round), ...this.#options },
      ...paths.map((path) => ({ op: 'check', path }) as const),
    ]);
    return refusal === undefined;
  }

  /**
   * Removes a place, unless a round was opened with it. Returns that round, or undefined if the
   * place is gone.
   */
  async #withdraw(place: OwnMember): Promise<Round | undefined> {
    for (;;) {
      const directory = await statOf(this.#client, this.path);
      if (directory === undefined || !(await this.#placeExists(place))) return undefined;
      const round = await this.#readRound();
      if (round !== undefined && this.#belongsTo(round, place)) return round;
      const refusal = await this.#tryMulti([
        { op: 'check', path: this.path, version: directory.version },
        { op: 'delete', path: place.path },
      ]);
      if (refusal === undefined) return undefined;
    }
  }

  /**
   * Waits until all other members have left, and then ends the round. Only the keeper does this.
   */
  async #leaveAsKeeper(round: Round, place: OwnMember, options: CallOptions): Promise<void> {
    for (;;) {
      const others = (await this.#membersOf(round, options)).filter(({ name }) => name !== place.name);
      const last = others.at(-1);
      if (last === undefined) break;
      await firstOf(options, [
        (bounds) => untilGone(this.#client, joinPath(this.path, last.name), bounds),
        (bounds) => this.#untilReadyGoes(round, bounds).then(() => Promise.reject(this.#lostError())),
      ]);
    }
    const refusal = await this.#removeReady(round, [{ op: 'delete', path: place.path }]);
    if (refusal !== undefined) await this.#line.leave(place);
  }

  /**
   * Waits until `ready` is gone. If the keeper is gone and `ready` is not, the keeper has died.
   * Then the client that finds no other member left removes `ready`.
   */
  async #untilRoundEnds(round: Round, options: CallOptions): Promise<void> {
    for (let first = round.keeper; ;) {
      await firstOf(options, [(bounds) => this.#untilReadyGoes(round, bounds), (bounds) => untilGone(this.#client, first, bounds)]);
      if (!isSameRound(await this.#readRound(options), round)) return;
      const next = (await this.#membersOf(round, options))[0];
      if (next === undefined) return void (await this.#removeReady(round, []));
      first = joinPath(this.path, next.name);
    }
  }

  /** Waits until `ready` is gone, or stands for another round. */
  async #untilReadyGoes(round: Round, options: CallOptions): Promise<void> {
    await untilFound(this.#client, this.#readyPath, async (watching) => !isSameRound(await this.#readRound(watching), round), options);
  }

  #lostError(): RecipeError {
    const cause = 'the servers have gone back to an earlier state, or somebody has removed it';
    return new RecipeError('LOST', `${this.#readyPath} is gone before the members have left: ${cause}`);
  }

  async #membersOf(round: Round, options: CallOptions): Promise<Member<'member'>[]> {
    return (await this.#line.members(options)).filter(({ number }) => number <= round.last);
  }

  #belongsTo({ directory = NO_ZXID, last }: Round, { czxid, number }: OwnMember): boolean {
    return czxid > directory && number <= last;
  }

  async #placeExists({ path }: OwnMember, options?: CallOptions): Promise<boolean> {
    return (await statOf(this.#client, path, options)) !== undefined;
  }

  async #readRound(options?: WatchOptions): Promise<Round | undefined> {
    const ready = await znodeAt(this.#client, this.#readyPath, options);
    return ready && (JSON.parse(decodeUtf8(ready.data)) as Round);
  }

  #removeReady(round: Round, operations: readonly Operation[]): Promise<string | undefined> {
    const all: Operation[] = [
      { op: 'check', path: this.path, version: round.version },
      ...operations,
      { op: 'delete', path: this.#readyPath },
    ];
    return onOneConnection(this.#client, async (bound) =>
      isSameRound(await this.#readRound(bound), round) ? this.#tryMulti(all, bound) : 'NO_NODE',
    );
  }

  /**
   * Performs a multi that may be repeated. Returns undefined if it was performed, or else the code
   * of the refusal. Its cause is a change by another client, or an earlier attempt of this call.
   */
  async #tryMulti(operations: readonly Operation[], options?: CallOptions): Promise<'NO_NODE' | 'NODE_EXISTS' | 'BAD_VERSION' | undefined> {
    try {
      await persevere(this.#client, () => this.#client.multi(operations, options), options);
      return undefined;
    } catch (error) {
      if (isMultiError(error) && (error.code === 'NO_NODE' || error.code === 'NODE_EXISTS' || error.code === 'BAD_VERSION'))
        return error.code;
      throw error;
    }
  }
}

function isSameRound(now: Round | undefined, { version, keeper }: Round): boolean {
  return now?.version === version && now.keeper === keeper;
}
