/**
 * Checks changes of the configuration (docs/decisions/elections.md#reconfiguration).
 *
 * - OneChange: a leader proposes a change only after the one before it is committed.
 * - NewQuorumReady: a leader proposes a change only if a quorum of its voters has marked stores.
 * - JointQuorum: a change is committed only once quorums of the old and the new voters have it.
 * - ConfigAgreement: a server uses only committed configurations, never goes back to an older one
 *   while it runs, and keeps up with its own history.
 * - EpochEnds: a leader pauses once it has applied new quorums, or its own removal.
 */
import { epochOf, formatConfig, formatZxid, type Zxid } from '@quorate/protocol/internal';
import { type Config, hasQuorum, type Sid } from '@quorate/zab';
import { changesQuorums, isEligible, provenConfig } from './config-timeline.js';
import { describeQuorum } from './describe-quorum.js';
import type { Change, ReferenceHistory } from './reference-history.js';

export class ConfigChecker {
  readonly #reference: ReferenceHistory;
  #changesChecked = 0;

  constructor(reference: ReferenceHistory) {
    this.#reference = reference;
  }

  /** Checks the changes among the txns that were just proposed. */
  onProposed(): void {
    const { changes } = this.#reference;
    while (this.#changesChecked < changes.length) this.#checkProposal(changes[this.#changesChecked++] as Change);
  }

  #checkProposal({ entry, config, before }: Change): void {
    const what = `leader ${entry.proposer} proposed ${nameConfig(config)}`;
    if (entry.prev?.change?.isDecided === false)
      this.#reference.fail('OneChange', `${what} before ${nameConfig(before)} was committed`, 35);
    // The first configuration only repeats the initial one.
    if (formatConfig({ ...config, version: 0 }) === formatConfig(before)) return;
    const marked = config.voters.filter(
      (sid) => this.#reference.server(sid).marked || this.#reference.server(sid).markedFor.has(entry.proposer),
    );
    if (!hasQuorum(config, (sid) => marked.includes(sid)))
      this.#reference.fail('NewQuorumReady', `${what} with marked stores at ${describeQuorum(config, marked)}`, 39);
  }

  /** Checks the configurations that a server reports. It considers the first one committed. */
  onConfigs(sid: Sid, configs: readonly Config[]): void {
    const view = this.#reference.server(sid);
    const config = configs[0] as Config;
    if (config.version < view.config.version)
      this.#reference.fail('ConfigAgreement', `server ${sid} went back from ${nameConfig(view.config)} to ${nameConfig(config)}`);
    view.configs = configs;
    if (config.version === 0) return;
    const change = this.#reference.find(config.version as Zxid)?.change;
    if (change === undefined || formatConfig(change.config) !== formatConfig(config))
      return this.#reference.fail('ConfigAgreement', `server ${sid} uses ${nameConfig(config)} with content that no leader proposed`);
    if (change.isDecided) return;
    if (view.state === 'LEADING') this.#decide(sid, change);
    else this.#reference.fail('ConfigAgreement', `server ${sid} uses ${nameConfig(config)}, which no leader has committed`);
  }

  #decide(leader: Sid, change: Change): void {
    const { entry, before, config } = change;
    const what = `leader ${leader} committed ${nameConfig(config)}`;
    if (entry.prev?.change !== this.#reference.decided)
      this.#reference.fail('ConfigAgreement', `${what}, which does not follow the last committed one`);
    for (const each of [before, config]) {
      const holders = each.voters.filter((sid) => this.#reference.server(sid).hasStored(entry));
      if (hasQuorum(each, (sid) => holders.includes(sid))) continue;
      const which = each === before ? 'old' : 'new';
      this.#reference.fail('JointQuorum', `${what} without the ${which} voters: it was on disk at ${describeQuorum(each, holders)}`, 34);
    }
    change.isDecided = true;
    this.#reference.decided = change;
  }

  /** Checks a server between two inputs, when it has performed all of its effects. */
  onRest(sid: Sid): void {
    const { ordered, delivered, config, leads, serving, flushedCurrentEpoch } = this.#reference.server(sid);
    if (ordered.change === undefined) return;
    const { change } = delivered;
    const version = Math.max(provenConfig(this.#reference, ordered).version, change?.config.version ?? 0);
    if (config.version < version)
      this.#reference.fail(
        'ConfigAgreement',
        `server ${sid} uses ${nameConfig(config)}, but its history has committed ${nameConfig({ version })}`,
      );
    if (change === undefined || !leads || !serving) return;
    if (!isEligible(change.config, sid))
      this.#reference.fail(
        'EpochEnds',
        `server ${sid} still serves as the leader, although it may not lead in ${nameConfig(change.config)}`,
        38,
      );
    else if (epochOf(change.entry.zxid) === flushedCurrentEpoch && changesQuorums(change))
      this.#reference.fail(
        'EpochEnds',
        `leader ${sid} still serves in the epoch in which ${nameConfig(change.config)} changed the quorums`,
        37,
      );
  }
}

function nameConfig({ version }: Pick<Config, 'version'>): string {
  return `configuration ${formatZxid(version as Zxid)}`;
}
