/** A vote by majority. */
import type { CallOptions, Client } from '@quorate/client';
import type { ZnodeOptions } from '../parts/parents.js';
import { Ballot, type BallotRule, type DecisionOptions } from './ballot.js';

/** The outcome of a voting. It is the same for every client that asks. */
export interface VotingOutcome {
  /** The choice that has won; undefined if none has. */
  readonly choice: string | undefined;
  /** The choice of each voter. Exactly these votes were counted. */
  readonly votes: ReadonlyMap<string, string>;
  /**
   * True if the time was up before the votes had decided. Then a choice wins with more than half of
   * the votes cast.
   */
  readonly atDeadline: boolean;
}

/**
 * A vote of a known set of voters, which is decided once and for all.
 *
 * It is decided as soon as more than half of all voters have made the same choice, or as soon as no
 * choice can reach that any more. A client that has waited long enough can take the decision from
 * the votes cast so far. Nobody votes twice, and a voter that comes after the decision gets an
 * error.
 *
 * The znodes stay, so that everybody can read the outcome. Remove them when nobody needs it any
 * more. All votes change one znode, one after the other, so this is for some hundreds of voters at
 * most.
 *
 * @example
 * const voting = new Voting(client, '/votings/rebalance-7');
 * await voting.open(['a', 'b', 'c']);
 * await voting.vote('a', 'yes');
 * const { choice } = await voting.outcome({ closeAfterMs: 5_000 });
 */
export class Voting {
  readonly path: string;
  readonly #ballot: Ballot;

  /**
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: ZnodeOptions = {}) {
    this.path = path;
    this.#ballot = new Ballot(client, path, majority, options);
  }

  /**
   * Opens the voting. Opening it again for the same voters changes nothing.
   *
   * @throws RecipeError CONFLICT if it is open for other voters.
   * @throws TypeError if the voters are wrong.
   */
  open(voters: readonly string[], options?: CallOptions): Promise<void> {
    return this.#ballot.open(voters, '', options);
  }

  /**
   * Votes, once. Repeating the same vote changes nothing.
   *
   * @throws TypeError if the choice is not a string, or is so long that all votes together would
   * not fit into one znode.
   * @throws RecipeError CONFLICT if the voter has no vote, has voted otherwise, or comes too late.
   * Then the vote does not count.
   * @throws ZooKeeperError NO_NODE if the voting is not open.
   */
  vote(voter: string, choice: string, options?: CallOptions): Promise<void> {
    return this.#ballot.cast(voter, choice, options);
  }

  /**
   * Waits for the decision, and forces one if `closeAfterMs` has passed.
   *
   * @throws the signal's reason.
   * @throws RecipeError LOST if the servers have gone back, and lost the voting or a vote.
   * @throws ZooKeeperError NO_NODE if `closeAfterMs` has passed and the voting is not open.
   */
  async outcome(options?: DecisionOptions): Promise<VotingOutcome> {
    const { votes, decision } = await this.#ballot.decision(options);
    return { choice: decision.choice, votes: new Map(votes), atDeadline: decision.atDeadline };
  }
}

const majority: BallotRule = {
  decide(votes, voters) {
    const { choice, count } = mostOf(votes);
    if (count * 2 > voters) return { choice };
    // No decision yet while the leading choice can still reach more than half.
    return (count + voters - votes.length) * 2 > voters ? undefined : {};
  },
  decideAtDeadline(votes) {
    const { choice, count } = mostOf(votes);
    return count * 2 > votes.length ? { choice } : {};
  },
};

/** Returns the choice with the most votes, and their number. */
function mostOf(votes: readonly string[]): { readonly choice: string; readonly count: number } {
  const counts = new Map<string, number>();
  for (const choice of votes) counts.set(choice, (counts.get(choice) ?? 0) + 1);
  return [...counts].reduce((best, [choice, count]) => (count > best.count ? { choice, count } : best), { choice: '', count: 0 });
}
