import { isRecipeError, VersionedConfig, type VersionedValue } from '@quorate/recipes';
import type { Actor, Scenario, Stage } from '../../scenario/scenario.js';
import { chance, millis, pick } from '../../world/random-streams.js';

const PATH = '/config/one';

/**
 * Some processes publish versions of a configuration, and others follow it. Nobody sees an older
 * version after a newer one, nor two different values of one version, and no version is lost.
 */
export const configScenario: Scenario = {
  name: 'config',
  async play(stage) {
    const known = new KnownVersions(stage);
    await Promise.all([
      ...['a', 'b'].map((name) => stage.spawn(name, (actor) => publishInLoop(stage, actor, known))),
      ...['reader-a', 'reader-b'].map((name) => stage.spawn(name, (actor) => follow(actor, known))),
    ]);
    await stage.spawn('judge', async ({ client }) => known.judge(new VersionedConfig(client, PATH)), { unharmed: true });
  },
};

async function publishInLoop(stage: Stage, actor: Actor, known: KnownVersions): Promise<void> {
  const { client, random, finishSignal, pause, id } = actor;
  await using config = new VersionedConfig<string>(client, PATH, { versionsKept: 5 });
  for (let number = 0; !finishSignal.aborted; number++) {
    const now = await config.get();
    if (now !== undefined) known.saw(actor, now);
    try {
      if (chance(random, 200)) await known.rollBack(config);
      else await known.publish(config, `${id}:${number}`, chance(random, 300) ? (now?.version ?? 0) : undefined);
    } catch (error) {
      if (!isRecipeError(error, 'CONFLICT') && !isRecipeError(error, 'NOT_KEPT')) throw error;
      stage.seen(error.code);
    }
    await pause(millis(random, 0, stage.sessionTimeoutMs / 8), finishSignal);
  }
}

async function follow(actor: Actor, known: KnownVersions): Promise<void> {
  const config = new VersionedConfig<string>(actor.client, PATH);
  try {
    for await (const versioned of config.follow({ signal: actor.finishSignal })) known.saw(actor, versioned);
  } catch (error) {
    if (error !== actor.finishSignal.reason) throw error;
  }
}

/** Everything that is known of each version. */
class KnownVersions {
  readonly #stage: Stage;
  readonly #values = new Map<number, string>();
  /**
   * The version that each program has seen last, in all its processes: `get` and `follow` begin
   * with the newest.
   */
  readonly #last = new Map<string, number>();
  #begun = 0;
  #known = 0;

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  async publish(config: VersionedConfig<string>, value: string, after: number | undefined): Promise<void> {
    await this.#count(async () => {
      const version = await config.publish(value, { after });
      this.#is(version, value);
      if (after !== undefined && version !== after + 1) this.#stage.fail('NoLostUpdate', `version ${version} was published after ${after}`);
    });
  }

  async rollBack(config: VersionedConfig<string>): Promise<void> {
    const earlier = (await config.history()).map(({ version }) => version);
    if (earlier.length === 0) return;
    const chosen = pick(this.#stage.random, earlier);
    await this.#count(async () => {
      const version = await config.rollBack(chosen);
      const value = this.#values.get(chosen);
      if (value !== undefined) this.#is(version, value);
    });
  }

  saw({ name, id }: Actor, { version, value }: VersionedValue<string>): void {
    this.#is(version, value);
    const last = this.#last.get(name) ?? 0;
    if (version < last) this.#stage.fail('Monotonic', `${id} sees version ${version} after ${last}`);
    this.#last.set(name, version);
  }

  async judge(config: VersionedConfig<string>): Promise<void> {
    const newest = await config.get();
    const version = newest?.version ?? 0;
    if (version < this.#known) this.#stage.fail('NoLostUpdate', `version ${version} is the newest after ${this.#known} were published`);
    if (version > this.#begun)
      this.#stage.fail('NoDoubleUpdate', `version ${version} is the newest, and only ${this.#begun} may have been published`);
    if (newest !== undefined) this.#is(version, newest.value);
    const kept = (await config.history()).map((entry) => entry.version);
    const wanted = Array.from({ length: Math.min(version, 5) }, (_, index) => version - Math.min(version, 5) + 1 + index);
    if (kept.join() !== wanted.join()) this.#stage.fail('History', `versions ${kept.join()} are kept, not ${wanted.join()}`);
    for (const entry of kept) this.#is(entry, (await config.read(entry)).value);
  }

  async #count(publish: () => Promise<void>): Promise<void> {
    this.#begun++;
    try {
      await publish();
      this.#known++;
    } catch (error) {
      if (isRecipeError(error, 'CONFLICT') || isRecipeError(error, 'NOT_KEPT')) this.#begun--;
      throw error;
    }
  }

  /** Records the value of a version. Fails if somebody else saw another value. */
  #is(version: number, value: string): void {
    const other = this.#values.get(version);
    if (other !== undefined && other !== value) this.#stage.fail('OneValue', `version ${version} is "${value}" and was "${other}"`);
    this.#values.set(version, value);
  }
}
