/** Draws the configurations that a simulated operator asks for. */
import type { Random } from '@quorate/ports';
import type { Config, Group, Sid } from '@quorate/zab';
import { between, chance, pick, shuffled } from '../../world/random-streams.js';

/** Returns a random successor of `current` among `sids`. It keeps the version of `current`. */
export function drawConfig(
  random: Random,
  current: Config,
  { sids, leader }: { readonly sids: readonly Sid[]; readonly leader: Sid },
): Config {
  const old = shuffled(random, current.voters).filter((sid) => sids.includes(sid));
  const others = shuffled(random, sids).filter((sid) => !old.includes(sid));
  const drawn = pick(random, [
    old,
    [...old, ...others.slice(0, 1)],
    [...old, ...others.slice(0, 2)],
    old.slice(1),
    [...old.slice(1), ...others.slice(0, 1)],
    [...old.filter((sid) => sid !== leader), ...others.slice(0, between(random, 0, 1))],
    others.slice(0, 3),
    shuffled(random, sids).slice(0, 3),
    shuffled(random, sids).slice(0, pick(random, [1, 1, 5])),
  ]);
  const voters = sids.filter((sid) => (drawn.length === 0 ? sid === leader : drawn.includes(sid)));
  const observers = sids.filter((sid) => !voters.includes(sid) && chance(random, 350));
  const config = { version: current.version, voters, observers };
  return chance(random, 200) ? { ...config, groups: drawGroups(random, voters) } : config;
}

/** Deals the voters into up to three groups. At least one voter has weight. */
function drawGroups(random: Random, voters: readonly Sid[]): Group[] {
  const count = between(random, 1, Math.min(3, voters.length));
  const weights = shuffled(random, voters).map((sid, i) => [sid, between(random, i === 0 ? 1 : 0, 3)] as const);
  return Array.from({ length: count }, (_, group) => ({ weights: new Map(weights.filter((_weight, i) => i % count === group)) }));
}
