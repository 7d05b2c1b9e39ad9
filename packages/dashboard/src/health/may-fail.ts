import type { ServerReport } from '@quorate/server/internal';

/**
 * Returns how many of the voters that are up may fail, whichever they are, before the quorum is
 * lost. It is −1 if they are no quorum now.
 */
export function mayFail({ voters, groups }: Pick<ServerReport, 'voters' | 'groups'>, up: readonly number[]): number {
  const weighted = groups ?? [voters.map((sid) => [sid, 1] as const)];
  const counted = weighted.filter((group) => group.some(([, weight]) => weight > 0));
  const cheapestFirst = counted.map((group) => failuresToLose(group, up)).sort((a, b) => a - b);
  return sum(cheapestFirst.slice(0, Math.ceil(counted.length / 2))) - 1;
}

/** Returns the least number of failures that leave a group without a majority of its weight. */
function failuresToLose(group: readonly (readonly [sid: number, weight: number])[], up: readonly number[]): number {
  const total = sum(group.map(([, weight]) => weight));
  const left = group.flatMap(([sid, weight]) => (up.includes(sid) ? [weight] : [])).sort((a, b) => a - b);
  const count = left.length;
  while (2 * sum(left) > total) left.pop();
  return count - left.length;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
