/**
 * Changes which ensemble an instance belongs to, and under which sid. It brings an instance from an
 * empty directory to a sid, as `planEntry` decides. It also takes it out of its ensemble again.
 */
import { formatConfig } from '@quorate/protocol/internal';
import type { Completion, Config } from '@quorate/server';
import { readConfig } from '@quorate/zab/internal';
import type { Directory } from './directory.js';
import { type EntryPlan, planEntry, planUnfounded } from './entry-plan.js';
import type { Host, Settings } from './host.js';
import { ABANDONED_MAX, type Identity, randomId } from './identity.js';
import type { IdentityFile, Task } from './identity-file.js';
import type { OutdatedReason } from './lineage.js';
import { foundingConfig, holdsSid, idOf, sidOf } from './roster.js';
import { continues, type Timeline } from './timeline.js';

/** The ticks for which an instance without data waits for one that has vanished. */
const ORPHAN_TICKS = 20;

interface EnrollmentOptions {
  readonly host: Host;
  readonly settings: Settings;
  readonly file: IdentityFile;
  readonly directory: Directory;
  /** A task that stops the server, if one runs. */
  readonly stopServer: Task;
  onFailure(error: Error): void;
}

function keptText(folder: string): string {
  const guide = 'see "If a leader has lost writes" in docs/operating/recovery.md';
  return `the ensemble may lack acknowledged writes of this instance's old store, so that is kept as ${folder}: ${guide}`;
}

export class Enrollment {
  readonly #options: EnrollmentOptions;
  /** The time since which the instance has been orphaned without a break. */
  #orphanedSinceMs: number | undefined;

  constructor(options: EnrollmentOptions) {
    this.#options = options;
  }

  /** Takes a step of an instance that has no sid. Returns the reason if it has to wait. */
  step(): string | undefined {
    const { file, directory, settings } = this.#options;
    for (const source of [file.identity, ...directory.present])
      if (source.config?.includes(file.identity.id) === true && this.#takeSid(source)) return undefined;
    return this.#carryOut(planEntry(file.identity, directory.survey, settings));
  }

  /** Takes a step of a founder before the first election. Returns the reason if it is stuck. */
  awaitFounding(config: Config): string | undefined {
    const { file, directory, settings } = this.#options;
    const founders = config.voters.map((sid) => idOf(config, sid));
    return this.#carryOut(planUnfounded(file.identity, founders, directory.survey, settings));
  }

  /** Returns true if an instance may run a server under its sid. Otherwise a task has begun. */
  keepSid(config: Config): boolean {
    const { host, file, stopServer } = this.#options;
    const { identity } = file;
    if (identity.store === 'INHERITED') file.run((done) => host.files.detachStore(done), file.update({ store: undefined }));
    else if (identity.isFounded !== true && config.version > 0) file.run(file.update({ isFounded: true }));
    else if (holdsSid(identity, config)) return true;
    else {
      host.log.warn({ sid: identity.admission?.sid }, 'this instance was removed, and joins again as a new member');
      file.run(stopServer, file.update({ id: randomId(host.random), admission: undefined, config: undefined }));
    }
    return false;
  }

  /** Makes this instance's store the first one of a new ensemble, and abandons the old ensemble. */
  recover(lastZxid: string, done: () => void): void {
    const { host, file, stopServer } = this.#options;
    const { name, ensemble: old, abandoned = [] } = file.identity;
    const [id, ensemble] = [randomId(host.random), randomId(host.random)];
    host.log.warn({ ensemble, abandoned: old }, `recovering: a new ensemble continues from txn ${lastZxid}`);
    const founder: Identity = {
      name,
      id,
      ensemble,
      isFounded: true,
      store: 'INHERITED',
      admission: { sid: 1, version: 0 },
      config: formatConfig(foundingConfig([id], 1)),
      abandoned: [...abandoned, ...(old === undefined ? [] : [old])].slice(-ABANDONED_MAX),
    };
    file.run(stopServer, file.replace(founder), (next) => {
      next();
      done();
    });
  }

  /** Leaves the ensemble durably. The instance joins again only where `members` leads. */
  leave({ reason, abandoned, isFatal }: OutdatedReason, onLeft: () => void): void {
    const { host, settings, file, stopServer, onFailure } = this.#options;
    const { name, isFounded, backup } = file.identity;
    const outdated = isFounded === true && ({ isFounded, store: 'OUTDATED' } as const);
    const text = `this instance is outdated: ${reason}. Writes that only it has are not in the ensemble; its store is kept in ${settings.dataDir}`;
    file.run(stopServer, file.replace({ name, id: randomId(host.random), abandoned, backup, ...outdated }), (done) => {
      onLeft();
      if (isFatal === true) onFailure(new Error(`${text}. Restart it, and it joins as a new member`));
      else if (outdated !== false) host.log.warnAloud({ dataDir: settings.dataDir }, `${text}. It joins again as a new member`);
      done();
    });
  }

  #carryOut(plan: EntryPlan | undefined): string | undefined {
    const { host, file, settings } = this.#options;
    const { id, backup } = file.identity;
    if (plan?.type !== 'orphaned') this.#orphanedSinceMs = undefined;
    switch (plan?.type) {
      case undefined:
      case 'wait':
        return plan?.reason;
      case 'orphaned':
        return this.#startAfresh(plan.reason);
      case 'nominate':
        file.run(file.update({ nominee: plan.nominee }));
        return undefined;
      case 'join':
        host.log.info({ id, ensemble: plan.ensemble }, 'joining the ensemble');
        file.run(file.update({ ensemble: plan.ensemble }));
        return undefined;
      case 'found': {
        const ensemble = randomId(host.random);
        host.log.info({ id, ensemble, founders: plan.ids }, `founding an ensemble${backup === undefined ? '' : ` from ${backup}`}`);
        file.run(file.update({ ensemble, config: formatConfig(foundingConfig(plan.ids, settings.votersMax)), origin: backup }));
        return undefined;
      }
    }
  }

  /**
   * Takes the sid that a configuration gives to this instance. An id gets into a configuration only
   * by this instance's own application or nomination, so the source needs no further proof.
   */
  #takeSid({ id: from, config: text = '', ensemble, terms, abandoned, origin }: Identity): boolean {
    const { host, file } = this.#options;
    const { id, backup } = file.identity;
    const config = readConfig(text);
    const sid = config && sidOf(config, id);
    if (config === undefined || sid === undefined || ensemble === undefined) return false;
    const admission = { sid, version: config.version };
    // An old store must not vote under a new sid, because it lacks the promises made under that
    // sid. The admission proves that the ensemble commits without the old store.
    file.run(
      (done) => this.#clearStore({ terms: terms ?? [], committed: config.version }, done),
      (done) => (from === id && backup !== undefined ? host.files.restoreStore(done) : done()),
      file.update({ ensemble, admission, config: text, terms, abandoned, origin, store: undefined }),
    );
    return true;
  }

  /** Deletes the old store if the ensemble has all of its commits. It may be their last copy. */
  #clearStore(ensemble: Timeline, done: Completion): void {
    const { host, file, settings } = this.#options;
    const { id, store, isFounded, terms = [] } = file.identity;
    if (store === 'OUTDATED') return host.files.setStoreAside(id, done);
    if (isFounded !== true) return host.files.deleteStore(done);
    host.files.lastCommit((committed) => {
      if (committed instanceof Error) return done(committed);
      if (committed === 0 || (committed !== undefined && continues(ensemble, { terms, committed }))) return host.files.deleteStore(done);
      host.log.warnAloud({ dataDir: settings.dataDir }, keptText(`outdated-store-${id} in ${settings.dataDir}`));
      host.files.setStoreAside(id, done);
    });
  }

  /** Draws a new id after a while, which withdraws this instance from every founding. */
  #startAfresh(reason: string): string | undefined {
    const { host, file, settings, stopServer } = this.#options;
    this.#orphanedSinceMs ??= host.clock.now();
    const patienceMs = ORPHAN_TICKS * settings.tickTimeMs;
    if (host.clock.now() - this.#orphanedSinceMs < patienceMs) return `${reason}. After ${patienceMs} ms, this instance starts afresh`;
    this.#orphanedSinceMs = undefined;
    const { name, id, backup } = file.identity;
    host.log.warn({ id }, `starting afresh, because ${reason}`);
    file.run(stopServer, file.replace({ name, id: randomId(host.random), backup }));
    return undefined;
  }
}
