/** The bounds on an outage that docs/internals/zab.md derives, and which one a run must keep. */
import type { Sid } from '@quorate/zab';
import { cycleTicksMax, outageTicksMax } from '../../../packages/testkit/src/self-test/simulation/outage-limit.ts';
import { type Graph, type Kind, soundMajoritiesOf } from './graphs.ts';

export const LIMITS = { initLimit: 10, syncLimit: 5 };

/** Returns the bound for a run in which only voters outside a sound majority fail to lead. */
export function boundOf(voters: number): number {
  return outageTicksMax({ ...LIMITS, outsiders: Math.floor(voters / 2), sendsSnapshot: false });
}

/**
 * Returns the ticks that a run gets beyond that bound, because its elections may form a cycle. That
 * takes two voters outside the sound majority: one keeps a sound voter busy, while the other elects
 * a sound voter that it cannot follow. A cut link carries no such vote. And the first bound holds
 * as long as some sound majority has no member that was elected in vain.
 */
export function extraTicksOf(graph: Graph, kind: Kind, electedInVain: ReadonlySet<Sid>): number {
  const isCaught = (majority: readonly Sid[]): boolean =>
    graph.voters - majority.length >= 2 && majority.some((sid) => electedInVain.has(sid));
  return kind !== 'cut' && soundMajoritiesOf(graph).every(isCaught) ? cycleTicksMax(LIMITS) : 0;
}
