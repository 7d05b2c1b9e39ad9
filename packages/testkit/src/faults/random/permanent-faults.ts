/**
 * Permanent faults for the servers outside the core in the liveness phase. The core must recover
 * whatever state these servers are in.
 */

import type { Sid } from '@quorate/zab';
import { millis, pick } from '../../world/random-streams.js';
import { bothWays, oneWay } from '../../world/sim-network.js';
import type { FaultContext } from './fault-context.js';

/** The permanent faults. A deaf server is twice as likely, because it can win elections. */
const STATES = ['dead', 'deaf', 'deaf', 'mute', 'isolated', 'restarting', 'full', 'paused'] as const;

export function breakForEver(context: FaultContext, server: Sid, core: readonly Sid[]): void {
  const state = pick(context.random, STATES);
  context.seen('server broken for ever');
  context.note(`S${server} is ${state} from now on`);
  for (const client of context.policy.clients) {
    context.begin({ type: 'cutLinks', routes: bothWays([client], [server]) });
    context.inject({ type: 'resetLinks', routes: oneWay([client], [server]) });
  }
  if (state === 'dead') return context.crash(server);
  if (state === 'restarting') return restartForEver(context, server);
  const faults = {
    deaf: { type: 'cutLinks', routes: oneWay(core, [server]) },
    mute: { type: 'cutLinks', routes: oneWay([server], core) },
    isolated: { type: 'cutLinks', routes: bothWays(core, [server]) },
    full: { type: 'fullDisk', server },
    paused: { type: 'pause', server },
  } as const;
  context.restart(server);
  context.begin(faults[state]);
}

/**
 * Crashes and restarts a server forever. It stays down until the core has its own leader, because a
 * server that returns during the election may legitimately win it.
 */
function restartForEver(context: FaultContext, sid: Sid): void {
  context.crash(sid);
  context.later(millis(context.random, 1500, 4000), () => {
    context.restart(sid);
    context.later(millis(context.random, 50, 4000), () => restartForEver(context, sid));
  });
}
