/** Brings an instance from an empty directory to a sid, as `planEntry` decides. */
import { formatConfig } from '@quorate/protocol/internal';
import type { Config } from '@quorate/server';
import { readConfig } from '@quorate/zab/internal';
import type { Directory } from './directory.js';
import { type EntryPlan, planEntry, planUnfounded } from './entry-plan.js';
import type { Host, Settings } from './host.js';
import { type Identity, randomId } from './identity.js';
import type { IdentityFile, Task } from './identity-file.js';
import { foundingConfig, idOf, sidOf } from './roster.js';

/** The ticks for which an instance without data waits for one that has vanished. */
const ORPHAN_TICKS = 20;

interface EntryOptions {
  readonly host: Host;
  readonly settings: Settings;
  readonly file: IdentityFile;
  readonly directory: Directory;
  /** A task that stops the server, if one runs. */
  readonly stopServer: Task;
}

export class Entry {
  readonly #options: EntryOptions;
  /** The time since which the instance has been orphaned without a break. */
  #orphanedSinceMs: number | undefined;

  constructor(options: EntryOptions) {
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
    const { id, store, backup } = file.identity;
    const config = readConfig(text);
    const sid = config && sidOf(config, id);
    if (config === undefined || sid === undefined || ensemble === undefined) return false;
    const admission = { sid, version: config.version };
    // An old store must not vote under a new sid, because it lacks the promises made under that
    // sid. The admission proves that the ensemble commits without the old store.
    file.run(
      (done) => (store === 'OUTDATED' ? host.files.setStoreAside(id, done) : host.files.deleteStore(done)),
      (done) => (from === id && backup !== undefined ? host.files.restoreStore(done) : done()),
      file.update({ ensemble, admission, config: text, terms, abandoned, origin, store: undefined }),
    );
    return true;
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
