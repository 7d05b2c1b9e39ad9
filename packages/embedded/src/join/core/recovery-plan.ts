/** Chooses the store from which an ensemble continues after the loss of its majority. */
import type { Config } from '@quorate/server';
import { chooseEnsemble } from './explanations.js';
import type { Greeting } from './greeting.js';
import { idOf } from './roster.js';

export type RecoveryPlan =
  | { readonly type: 'refuse'; readonly reason: string }
  /** Another survivor has a more complete history. */
  | { readonly type: 'redirect'; readonly address: string }
  | { readonly type: 'inherit'; readonly lastZxid: number; readonly lostVoters: readonly number[] };

const WITHOUT_DATA =
  'Start every instance that has its directory, and try again. Only if none has data, restore a backup, which loses all later writes';

/**
 * Returns what an instance does with the order to recover.
 *
 * The highest zxid decides. A log that ends earlier may belong to a later epoch, but then the other
 * log has all of its committed txns too.
 *
 * @param others the instances of the same ensemble that reply.
 * @param rival a member of another ensemble of the service.
 */
export function planRecovery(self: Greeting, others: readonly Greeting[], config: Config, rival?: Greeting): RecoveryPlan {
  const all = [self, ...others];
  const serving = all.find(({ process, settled }) => process.server?.epoch !== undefined || settled !== undefined);
  if (serving !== undefined) return { type: 'refuse', reason: `the ensemble needs no recovery, because ${serving.address} serves` };

  const source = others.reduce((best, other) => (lastZxidOf(other) > lastZxidOf(best) ? other : best), self);
  const heir = others.find(({ store }) => store === 'INHERITED');
  if (heir !== undefined) return { type: 'refuse', reason: `${heir.address} is recovering the ensemble already: wait until it serves` };
  if (rival !== undefined && self.isFounded === true) return { type: 'refuse', reason: chooseEnsemble(rival) };
  if (source !== self) return { type: 'redirect', address: source.address };
  if (lastZxidOf(self) === 0 && self.store !== 'OUTDATED')
    return { type: 'refuse', reason: `neither ${self.address} nor an instance that it reaches has data. ${WITHOUT_DATA}` };
  const survivors = all.filter(({ process }) => process.server?.votes === true).map(({ id }) => id);
  return { type: 'inherit', lastZxid: lastZxidOf(self), lostVoters: config.voters.filter((sid) => !survivors.includes(idOf(config, sid))) };
}

/** Returns the end of an instance's history. A removed instance knows only a lower bound. */
function lastZxidOf({ process, admission, terms }: Greeting): number {
  return process.server?.lastZxid ?? (admission === undefined ? (terms?.at(-1)?.base ?? 0) : 0);
}
