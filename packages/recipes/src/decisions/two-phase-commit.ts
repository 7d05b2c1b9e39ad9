/** A commit of several participants: all of them commit, or none. */
import type { CallOptions, Client, Data } from '@quorate/client';
import type { ZnodeOptions } from '../parts/parents.js';
import { Ballot, type BallotRule, type DecisionOptions } from './ballot.js';

/** The vote of a participant, and the outcome for all. */
export type CommitChoice = 'COMMIT' | 'ABORT';

/**
 * One transaction of a coordinator and its participants. It commits once all participants have
 * voted COMMIT. It aborts once one of them has voted ABORT, or once a client has waited long
 * enough.
 *
 * A participant that has voted COMMIT must be able to do either until it knows the outcome. The
 * vote that decides also writes the outcome to ZooKeeper, so a coordinator that dies blocks nobody:
 * another process goes on with the same path. A participant may wait with `closeAfterMs` too, which
 * aborts the transaction if it is not decided by then. A participant that dies reads the outcome
 * when it is back.
 *
 * The znodes stay until somebody removes them. The time for that is when all participants have
 * acted on the outcome.
 *
 * @example
 * // The coordinator:
 * const transfer = new TwoPhaseCommit(client, '/transfers/17');
 * await transfer.propose(['bank-a', 'bank-b'], JSON.stringify({ amount: 5 }));
 * const outcome = await transfer.outcome({ closeAfterMs: 10_000 });
 * // Each participant:
 * const ready = await prepare(await transfer.proposal());
 * await transfer.vote('bank-a', ready ? 'COMMIT' : 'ABORT');
 * if ((await transfer.outcome()) === 'COMMIT') await commit(); else await rollBack();
 */
export class TwoPhaseCommit {
  readonly path: string;
  readonly #ballot: Ballot;

  /**
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: ZnodeOptions = {}) {
    this.path = path;
    this.#ballot = new Ballot(client, path, unanimity, options);
  }

  /**
   * Begins the transaction. Repeating the same proposal to the same participants changes nothing.
   *
   * @throws RecipeError CONFLICT if there is another proposal at the path.
   * @throws TypeError if the participants are wrong.
   */
  propose(participants: readonly string[], proposal: Data, options?: CallOptions): Promise<void> {
    return this.#ballot.open(participants, proposal, options);
  }

  /** Waits for the proposal, and returns it. */
  proposal(options?: CallOptions): Promise<Uint8Array> {
    return this.#ballot.subject(options);
  }

  /**
   * Votes for a participant, once. Repeating the same vote changes nothing.
   *
   * @throws TypeError if the choice is neither COMMIT nor ABORT.
   * @throws RecipeError CONFLICT if there is no such participant, or if it has voted otherwise, or
   * if it comes after the decision, which is ABORT then.
   * @throws ZooKeeperError NO_NODE before the proposal.
   */
  vote(participant: string, choice: CommitChoice, options?: CallOptions): Promise<void> {
    return this.#ballot.cast(participant, choice, options);
  }

  /**
   * Waits for the decision. If `closeAfterMs` has passed, it aborts the transaction.
   *
   * @throws the signal's reason.
   * @throws RecipeError LOST if the servers have gone back, and lost the proposal or a vote.
   * @throws ZooKeeperError NO_NODE if `closeAfterMs` has passed and there is no proposal.
   */
  async outcome(options?: DecisionOptions): Promise<CommitChoice> {
    const { decision } = await this.#ballot.decision(options);
    return decision.choice as CommitChoice;
  }
}

const unanimity: BallotRule = {
  choices: ['COMMIT', 'ABORT'],
  decide(votes, participants) {
    // Everything else counts as ABORT, such as a vote that another program has written.
    if (votes.some((vote) => vote !== 'COMMIT')) return { choice: 'ABORT' };
    return votes.length === participants ? { choice: 'COMMIT' } : undefined;
  },
  decideAtDeadline: () => ({ choice: 'ABORT' }),
};
