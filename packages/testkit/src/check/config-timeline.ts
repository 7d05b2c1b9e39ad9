/**
 * Derives the configurations in force from the proposed and committed txns alone
 * (docs/decisions/elections.md#reconfiguration). It shares no code with the membership of `zab`.
 *
 * A change is *pending* from its proposal, *decided* once a leader has committed it, and *complete*
 * once a txn of a later epoch is committed too. Only then may the old voters be stopped.
 */
import { epochOf } from '@quorate/protocol';
import type { Config, Sid } from '@quorate/zab';
import { type Change, holds, type ProposedTxn, type ReferenceHistory } from './reference-history.js';

/** Returns the newest decided configuration. */
export function currentConfig({ decided, config }: ReferenceHistory): Config {
  return decided?.config ?? config;
}

/** Returns the configurations that each need a healthy quorum, or the ensemble may stop. */
export function requiredConfigs(reference: ReferenceHistory): readonly Config[] {
  const { decided, committed } = reference;
  const required = [currentConfig(reference)];
  if (decided !== undefined && changesQuorums(decided) && !isProvenBy(committed.at(-1) as ProposedTxn, decided))
    required.push(decided.before);
  const pending = pendingChange(reference);
  return pending === undefined ? required : [...required, pending.config];
}

/** Returns the undecided change that the current leader or the next may still commit. */
export function pendingChange({ changes, newestEpoch, servers }: ReferenceHistory): Change | undefined {
  const change = changes.findLast(({ entry }) => epochOf(entry.zxid) === newestEpoch);
  if (change === undefined || change.isDecided) return undefined;
  const tips = [...servers.values()].flatMap(({ ordered, flushed, beforeDamage }) => [ordered, beforeDamage ?? flushed]);
  return tips.some((tip) => holds(tip, change.entry)) ? change : undefined;
}

/** Returns the configurations in each of which a leader with this history needs a quorum. */
export function quorumsAt({ config }: ReferenceHistory, { change }: ProposedTxn): readonly Config[] {
  if (change === undefined) return [config];
  return change.isDecided ? [change.config] : [change.before, change.config];
}

/** Returns the newest configuration that this history alone proves to be committed. */
export function provenConfig({ config }: ReferenceHistory, tip: ProposedTxn): Config {
  const { change } = tip;
  if (change === undefined) return config;
  return isProvenBy(tip, change) ? change.config : change.before;
}

/** Returns the current version if no change is under way and this server's disk proves it. */
export function settledVersion(reference: ReferenceHistory, sid: Sid): number | undefined {
  const proven = provenConfig(reference, reference.server(sid).flushed);
  return requiredConfigs(reference).every((config) => config === proven) ? proven.version : undefined;
}

function isProvenBy(tip: ProposedTxn, { entry }: Change): boolean {
  return epochOf(tip.zxid) > epochOf(entry.zxid);
}

/** Returns true if a change affects voters, groups or weights. */
export function changesQuorums({ before, config }: Change): boolean {
  const rule = ({ voters, groups = [] }: Config): string => JSON.stringify([voters, groups.map(({ weights }) => [...weights])]);
  return rule(before) !== rule(config);
}

/** Returns true if the server may lead. Does not call `mayLead`, which is under test. */
export function isEligible({ voters, groups }: Config, sid: Sid): boolean {
  return voters.includes(sid) && (groups === undefined || groups.some(({ weights }) => (weights.get(sid) ?? 0) > 0));
}
