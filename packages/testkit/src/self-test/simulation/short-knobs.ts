/**
 * The knobs of a short run. Faults of liveness need a rare combination of members, delays and
 * faults, but little time and few txns. So a short run draws each of these independently, and
 * lasts only a few timeouts.
 *
 * Ports refuse channels, votes and channels fail in one direction, disks hang while other servers
 * return empty, and servers disagree about who may lead. As in long runs, each server must keep its
 * quota, and every member must recover.
 */
import type { Knobs } from '../../world/knobs.js';
import { between, chance, pick, RandomStreams } from '../../world/random-streams.js';

/** The random faults last up to 8 s. With this tick, the longest outlast every timeout. */
const TICK_MS = 500;

/** Returns the drawn knobs, changed for a short run. */
export function shortKnobs(drawn: Knobs, given: { readonly servers?: number | undefined }): Knobs {
  const random = new RandomStreams(drawn.seed).stream('knobs: short');
  const drawnServers = pick(random, [2, 3, 3, 3, 3, 4, 5]);
  const servers = given.servers ?? drawnServers;
  const voters = Array.from({ length: servers }, (_, i) => i + 1);
  // At least this voter may lead.
  const candidate = pick(random, voters);
  const faultEveryTicks = pick(random, [0.5, 1, 2, 3]);
  return {
    ...drawn,
    servers,
    weights: chance(random, 250) ? voters.map((sid) => between(random, sid === candidate ? 1 : 0, 2)) : undefined,
    ...(chance(random, 250) && { neverLead: voters.filter((sid) => sid !== candidate && chance(random, 500)) }),
    tickTimeMs: TICK_MS,
    limits: {
      ...drawn.limits,
      stallMsMin: pick(random, [2, 3]) * TICK_MS,
      ...(chance(random, 300) && { epochTxnsMax: between(random, 2, 12) }),
    },
    // Without delays, as in users' tests, an endless exchange stops the clock.
    ...(chance(random, 600) && { latencyMinMs: 0, latencyMaxMs: 0 }),
    ...(chance(random, 600) && { flushMinMs: 0, flushMaxMs: 0 }),
    // A lost vote would end such an exchange.
    ...(chance(random, 700) && { datagramLossPermille: 0, datagramCopyPermille: 0, datagramLatePermille: 0 }),
    // Frames and real stores cost most of a run's time.
    framed: chance(random, 30),
    logDisks: chance(random, 10),
    runMs: (3 + between(random, 2, 6) * faultEveryTicks) * TICK_MS,
    faultEveryMs: faultEveryTicks * TICK_MS,
    thinkMs: pick(random, [1, 2, 8]) * TICK_MS,
    coreOnly: false,
  };
}
