/** Counts the coverage conditions of reconfiguration. It sees each event before the checkers. */
import { epochOf, membersOf, type Zxid } from '@quorate/protocol/internal';
import type { Config, Effect, Sid } from '@quorate/zab';
import { changesQuorums, isEligible, pendingChange } from '../check/config-timeline.js';
import type { Change, ReferenceHistory } from '../check/reference-history.js';
import type { Condition, Sometimes } from '../check/sometimes.js';

const KINDS: readonly (readonly [Condition, (before: Config, after: Config) => boolean])[] = [
  ['voter added', (before, after) => after.voters.some((sid) => !membersOf(before).includes(sid))],
  ['voter removed', (before, after) => before.voters.some((sid) => !membersOf(after).includes(sid))],
  ['all voters replaced', (before, after) => before.voters.length > 1 && !before.voters.some((sid) => after.voters.includes(sid))],
  ['observer made a voter', (before, after) => after.voters.some((sid) => before.observers?.includes(sid))],
  ['voter made an observer', (before, after) => before.voters.some((sid) => after.observers?.includes(sid))],
  ['change to one voter', (before, after) => before.voters.length > 1 && after.voters.length === 1],
  ['change from one voter', (before, after) => before.voters.length === 1 && after.voters.length > 1],
  ['change to several groups', (_, after) => (after.groups?.length ?? 0) > 1],
];

export class ChangeCoverage {
  readonly #reference: ReferenceHistory;
  readonly #sometimes: Sometimes;

  constructor(reference: ReferenceHistory, sometimes: Sometimes) {
    this.#reference = reference;
    this.#sometimes = sometimes;
  }

  onEffect(sid: Sid, effect: Effect): void {
    if (this.#reference.changes.length === 0) return;
    const { ordered, leads } = this.#reference.server(sid);
    const lastVersion = ordered.change?.config.version ?? 0;
    const hasNewConfig = (zxid: Zxid): boolean => (this.#reference.find(zxid)?.change?.config.version ?? 0) > lastVersion;
    if (effect.type === 'setConfigs') this.#onConfig(sid, effect.configs[0] as Config);
    else if (effect.type === 'truncate' && effect.zxid < lastVersion) this.#sometimes.note('change undone');
    else if (effect.type === 'installSnapshot' && hasNewConfig(effect.snapshot.zxid))
      this.#sometimes.note('change learned from a snapshot');
    else if (effect.type === 'mend' && effect.runs.some(({ zxid }) => hasNewConfig(zxid)))
      this.#sometimes.note('change restored by mending');
    else if (effect.type === 'status' && leads && effect.status.state === 'LOOKING' && ordered.change?.isDecided === false)
      this.#sometimes.note('leader loses a quorum during a change');
  }

  onDown(sid: Sid): void {
    const change = pendingChange(this.#reference);
    if (change === undefined) return;
    if (this.#reference.server(sid).leads) this.#sometimes.note('leader crashes during a change');
    else if (change.config.voters.includes(sid) && !change.before.voters.includes(sid))
      this.#sometimes.note('new voter crashes during a change');
  }

  #onConfig(sid: Sid, { version }: Config): void {
    const { config, ordered, state } = this.#reference.server(sid);
    const change = this.#reference.find(version as Zxid)?.change;
    if (change === undefined || version <= config.version) return;
    if (!change.isDecided) return this.#onDecided(sid, change);
    if (state !== 'LOOKING' || version <= ordered.zxid) return;
    this.#sometimes.note('change learned from a notification');
    if (config.voters.includes(sid) && !membersOf(change.config).includes(sid)) this.#sometimes.note('removed voter returns');
  }

  #onDecided(leader: Sid, change: Change): void {
    const { before, config, entry } = change;
    if (before.version === 0) return;
    for (const [condition, applies] of KINDS) if (applies(before, config)) this.#sometimes.note(condition);
    if (!changesQuorums(change)) this.#sometimes.note('change that keeps the quorums');
    else if (String(before.voters) === String(config.voters)) this.#sometimes.note('change of weights alone');
    if (!isEligible(config, leader)) this.#sometimes.note('leader removes itself');
    if (this.#reference.server(leader).flushedCurrentEpoch > epochOf(entry.zxid))
      this.#sometimes.note('change finished by the next leader');
  }
}
