/** The recipes in which several clients meet: a vote that has resolved counts, and nobody hangs. */
import { unless } from '@quorate/client/internal';
import { randomBelow } from '@quorate/ports';
import { DoubleBarrier, isRecipeError, TwoPhaseCommit, Voting } from '@quorate/recipes';
import type { Actor, Scenario, Stage } from '@quorate/testkit';
import { confirm, repeat, WORKERS, workThenJudge } from './effects.ts';
import { slowly } from './value-scenarios.ts';

/** The time for which the workers use one ballot, in milliseconds. */
const BALLOT_MS = 700;

interface Ballot {
  open(): Promise<void>;
  vote(voter: string, choice: 'COMMIT'): Promise<void>;
  outcome(options: { closeAfterMs: number }): Promise<unknown>;
}

function voting(stage: Stage, ballotAt: (actor: Actor, path: string) => Ballot): Promise<void> {
  return workThenJudge(stage, (actor) => {
    const { client, name } = actor;
    const round = async (): Promise<void> => {
      const path = `/ballots/${Math.floor(stage.now() / BALLOT_MS)}`;
      const ballot = ballotAt(actor, path);
      const isCounted = async (): Promise<boolean> => {
        await client.sync(path);
        const found = await unless('NO_NODE', client.getData(`${path}/tally`));
        return String(found?.data).includes(`["${name}","COMMIT"]`);
      };
      await ballot.open();
      await confirm(stage, 'vote', () => ballot.vote(name, 'COMMIT'), isCounted);
      if ((await ballot.outcome({ closeAfterMs: 300 })) === undefined) stage.fail('Effect', 'an outcome has resolved without a decision');
    };
    // A vote may come after the decision, or after the ballot was lost.
    return repeat(actor, () => unless('NO_NODE', round()).catch((error) => isRecipeError(error, 'CONFLICT') || Promise.reject(error)));
  });
}

function majority({ client }: Actor, path: string): Ballot {
  const own = new Voting(client, path);
  return { open: () => own.open(WORKERS), vote: (voter, choice) => own.vote(voter, choice), outcome: (options) => own.outcome(options) };
}

function unanimity({ client }: Actor, path: string): Ballot {
  const own = new TwoPhaseCommit(client, path);
  return {
    open: () => own.propose(WORKERS, ''),
    vote: (voter, choice) => own.vote(voter, choice),
    outcome: (options) => own.outcome(options),
  };
}

function doubleBarrier(stage: Stage): Promise<void> {
  return workThenJudge(stage, (actor) => {
    const barrier = new DoubleBarrier(actor.client, '/barrier', { members: 2 });
    const isOpen = async (): Promise<boolean> => {
      await slowly(actor, undefined);
      try {
        return (await actor.client.exists('/barrier/ready')) !== undefined;
      } finally {
        await barrier.leave();
      }
    };
    return repeat(actor, () => confirm(stage, 'enter', () => barrier.enter({ timeoutMs: 200 + randomBelow(actor.random, 1_000) }), isOpen));
  });
}

export const decisionScenarios: readonly Scenario[] = [
  { name: 'voting', play: (stage) => voting(stage, majority) },
  { name: 'two-phase-commit', play: (stage) => voting(stage, unanimity) },
  { name: 'double-barrier', play: doubleBarrier },
];
