/**
 * Admits consumers to a group by a vote, because every member gives up partitions to a newcomer.
 * Leaving needs no vote, because the freed partitions must be reassigned at once.
 *
 * A candidate opens a voting among the current members, and needs a majority. Members that do not
 * vote in time are not counted.
 */

import { type Client, isRecipeError, isZooKeeperError, joinPath } from 'quorate';
import { pause, persevere, Voting } from 'quorate/recipes';
import { Bell } from './bell.ts';

/** The default time that members have to vote. */
export const VOTE_MS = 5_000;
/** The pause before a member checks again whether a voting is open. */
const LOOK_AGAIN_MS = 20;

export type Vote = 'yes' | 'no';

export interface Ballot {
  /** True if the majority voted yes, or nobody voted. */
  readonly admitted: boolean;
  readonly votes: ReadonlyMap<string, string>;
}

/** Thrown if a candidate does not get a majority of the votes cast. */
export class NotAdmittedError extends Error {
  override readonly name = 'NotAdmittedError';
  readonly votes: Ballot['votes'];

  constructor(candidate: string, votes: Ballot['votes']) {
    super(`${candidate} was not admitted: ${[...votes].map(([voter, choice]) => `${voter} says ${choice}`).join(', ')}`);
    this.votes = votes;
  }
}

/** Holds one voting and then removes it. A returning candidate does not vote on itself. */
export async function askMembers(
  client: Client,
  votings: string,
  { members, candidate, voteMs }: { readonly members: readonly string[]; readonly candidate: string; readonly voteMs: number },
): Promise<Ballot> {
  const others = members.filter((name) => name !== candidate);
  await removeVotings(client, votings, candidate);
  if (others.length === 0) return { admitted: true, votes: new Map() };
  // The session id and the time make the path unique.
  const path = joinPath(votings, `${candidate}-${client.sessionId.toString(16)}-${Math.round(client.clock.now())}`);
  const voting = new Voting(client, path);
  await voting.open(others);
  const { choice, votes } = await voting.outcome({ closeAfterMs: voteMs });
  await removeVoting(client, path);
  return { admitted: votes.size === 0 || choice === ('yes' satisfies Vote), votes };
}

/** Removes the votings that this candidate left behind in an earlier crash. */
async function removeVotings(client: Client, votings: string, candidate: string): Promise<void> {
  const { children } = await persevere(client, () => client.getChildren(votings));
  for (const name of children) if (candidateOf(name) === candidate) await removeVoting(client, joinPath(votings, name));
}

async function removeVoting(client: Client, path: string): Promise<void> {
  try {
    const { children } = await persevere(client, () => client.getChildren(path));
    for (const name of children) await removeVoting(client, joinPath(path, name));
    await persevere(client, () => client.delete(path));
  } catch (error) {
    // An earlier attempt succeeded, or the ensemble has removed the empty container.
    if (!isZooKeeperError(error, 'NO_NODE')) throw error;
  }
}

function candidateOf(voting: string): string {
  return voting.split('-').slice(0, -2).join('-');
}

/** Votes in every voting that is opened, until the signal aborts or the session ends. */
export async function voteAlways(
  client: Client,
  votings: string,
  member: string,
  decide: (candidate: string) => Vote,
  signal: AbortSignal,
): Promise<void> {
  const bell = new Bell();
  const seen = new Set<string>();
  const stopListening = client.onState(() => bell.ring());
  try {
    while (!signal.aborted) {
      const { children } = await persevere(client, () => client.getChildren(votings, { watch: () => bell.ring() }), { signal });
      for (const name of seen) if (!children.includes(name)) seen.delete(name);
      for (const name of children) {
        if (seen.has(name)) continue;
        seen.add(name);
        await vote(client, joinPath(votings, name), member, decide(candidateOf(name)), signal);
      }
      await bell.heard(signal);
    }
  } finally {
    stopListening();
  }
}

async function vote(client: Client, path: string, member: string, choice: Vote, signal: AbortSignal): Promise<void> {
  const giveUpAt = client.clock.now() + VOTE_MS;
  while (client.clock.now() < giveUpAt) {
    try {
      return await new Voting(client, path).vote(member, choice, { signal });
    } catch (error) {
      // This member is not one of the voters, or the voting has closed.
      if (isRecipeError(error, 'CONFLICT')) return;
      if (!isZooKeeperError(error, 'NO_NODE')) throw error;
    }
    if ((await persevere(client, () => client.exists(path), { signal })) === undefined) return;
    // The directory exists, but the voting is not open yet.
    await pause(client.clock, LOOK_AGAIN_MS, { signal });
  }
}
