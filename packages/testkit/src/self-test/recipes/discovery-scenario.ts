import { isFinal } from '@quorate/client/internal';
import { isZooKeeperError, joinPath } from '@quorate/protocol';
import {
  anyOfThem,
  type Balancer,
  byKey,
  Discovery,
  type Instance,
  isRecipeError,
  type Joined,
  leastLoaded,
  roundRobin,
  type ServiceView,
} from '@quorate/recipes';
import type { Actor, Scenario, Stage } from '../../scenario/scenario.js';
import { chance, millis } from '../../world/random-streams.js';
import { judgeNothingLeft } from './nothing-left.js';

const PATH = '/services';
const SERVICE = 'mail';
const DIRECTORY = joinPath(PATH, SERVICE);
const KEYS = ['k0', 'k1', 'k2', 'k3', 'k4'];
const STAYING = ['stays-a', 'stays-b'];

/**
 * Instances of a service come, go and die, and callers choose among them. No caller is given an
 * instance that it could know to be gone. In the end every caller sees exactly the instances that
 * exist.
 */
export const discoveryScenario: Scenario = {
  name: 'discovery',
  async play(stage) {
    const registry = new Registry(stage);
    await Promise.all([
      ...['a', 'b', 'c'].map((name) => stage.spawn(name, (actor) => joinAndLeave(stage, actor, registry))),
      ...callerKinds(stage, registry).map((kind) => stage.spawn(kind.name, (actor) => callInLoop(stage, actor, registry, kind))),
      // If these processes could lose their sessions, one of them might be missing just when a
      // caller looks.
      ...STAYING.map((name) => stage.spawn(name, (actor) => joinAtTheEnd(stage, actor, registry), { unharmed: true })),
    ]);
    await judgeNothingLeft(stage, DIRECTORY);
  },
};

/** The data of an instance. */
interface InstanceData {
  /** The number of the registration, counted over the whole run. */
  readonly number: number;
  /** 1 at first, and 2 after an update. */
  readonly edition: number;
}

// Instances

async function joinAndLeave(stage: Stage, actor: Actor, registry: Registry): Promise<void> {
  const { random, finishSignal, pause } = actor;
  while (!finishSignal.aborted) {
    const registration = await registry.register(actor);
    actor.inviteFault();
    await pause(millis(random, 0, stage.sessionTimeoutMs / 3), finishSignal);
    if (chance(random, 500)) await registration.update();
    await pause(millis(random, 0, stage.sessionTimeoutMs / 3), finishSignal);
    await registration.release();
    await pause(millis(random, 0, stage.sessionTimeoutMs / 4), finishSignal);
  }
}

/** Registers when all faults have ended, and stays until every caller has looked. */
async function joinAtTheEnd(stage: Stage, actor: Actor, registry: Registry): Promise<void> {
  while (!actor.finishSignal.aborted) await actor.pause(stage.sessionTimeoutMs, actor.finishSignal);
  const registration = await registry.register(actor);
  await actor.pause(stage.sessionTimeoutMs * 6);
  await registration.release();
}

/** A registration, as the scenario knows it. */
class Registration {
  readonly data: InstanceData;
  readonly #stage: Stage;
  readonly #actor: Actor;
  #joined: { readonly held: Joined; readonly atMs: number } | undefined;
  #updatedAtMs = Number.POSITIVE_INFINITY;
  #goneAtMs = Number.POSITIVE_INFINITY;
  #isLeaving = false;

  constructor(stage: Stage, actor: Actor, number: number) {
    this.data = { number, edition: 1 };
    this.#stage = stage;
    this.#actor = actor;
  }

  get id(): string {
    return this.#actor.name;
  }

  async register(): Promise<void> {
    const discovery = new Discovery(this.#actor.client, PATH);
    const held = await discovery.register(SERVICE, { id: this.id, data: this.data });
    this.#joined = { held, atMs: this.#stage.now() };
  }

  async update(): Promise<void> {
    await this.#joined?.held.update(JSON.stringify({ ...this.data, edition: 2 }));
    this.#updatedAtMs = this.#stage.now();
  }

  async release(): Promise<void> {
    this.#isLeaving = true;
    await this.#joined?.held.release();
    // If the session has ended by the clock of the client, the client does not know whether the
    // servers have ended it.
    if (!isFinal(this.#actor.client.state)) this.isGone();
  }

  /** Records that somebody knows that this registration is gone forever. */
  isGone(): void {
    this.#goneAtMs = Math.min(this.#goneAtMs, this.#stage.now());
  }

  /** True if the instance answers a call. */
  get answers(): boolean {
    return this.#actor.diedAtMs === undefined && !this.#isLeaving;
  }

  /**
   * True if nothing can have ended the registration up to now. The lease signal is read now,
   * because a signal that was read earlier does not look at the clock.
   */
  get isSurelyThere(): boolean {
    const { diedAtMs, evictedAtMs, frozenAtMs, client } = this.#actor;
    return !this.#isLeaving && [diedAtMs, evictedAtMs, frozenAtMs].every((at) => at === undefined) && !client.leaseSignal.aborted;
  }

  wasThereBy(ms: number): boolean {
    return this.#joined !== undefined && this.#joined.atMs < ms;
  }

  wasGoneBy(ms: number): boolean {
    return this.#goneAtMs < ms;
  }

  wasUpdatedBy(ms: number): boolean {
    return this.#updatedAtMs < ms;
  }

  get znode(): string | undefined {
    return this.#joined?.held.path;
  }
}

/** The record of all registrations in a run. It judges which of them a caller may be given. */
class Registry {
  readonly #stage: Stage;
  readonly #all: Registration[] = [];

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  async register(actor: Actor): Promise<Registration> {
    const registration = new Registration(this.#stage, actor, this.#all.length);
    this.#all.push(registration);
    await registration.register();
    return registration;
  }

  of({ data }: Instance<InstanceData>): Registration | undefined {
    return this.#all[data.number];
  }

  /**
   * Records the children of the directory, as read after a sync. A registration from before the
   * sync that is not among them is gone: it was released, or its session has ended.
   */
  looked(children: readonly string[], syncedAtMs: number): void {
    const znodes = new Set(children.map((name) => joinPath(DIRECTORY, name)));
    for (const registration of this.#all) {
      const { znode } = registration;
      if (znode !== undefined && registration.wasThereBy(syncedAtMs) && !znodes.has(znode)) registration.isGone();
    }
  }

  /** Judges an instance that was given to a caller whose last sync began at `syncedAtMs`. */
  judge(who: string, instance: Instance<InstanceData>, syncedAtMs: number): void {
    const registration = this.of(instance);
    const told = `${who}, whose last sync began at ${syncedAtMs.toFixed(3)} ms, was given ${instance.id} (${JSON.stringify(instance.data)})`;
    if (registration?.id !== instance.id) return this.#stage.fail('Existed', `${told}: nobody has registered so`);
    if (registration.wasGoneBy(syncedAtMs)) this.#stage.fail('Gone', `${told}, which was gone before`);
    if (registration.wasUpdatedBy(syncedAtMs) && instance.data.edition < 2)
      this.#stage.fail('Fresh', `${told}, which had said something else before`);
  }

  /**
   * Judges all instances that a caller sees. Its last sync began at `syncedAtMs`, and its view is
   * up to date with that.
   */
  judgeView(who: string, instances: readonly Instance<InstanceData>[], syncedAtMs: number): void {
    for (const instance of instances) this.judge(who, instance, syncedAtMs);
    const seen = new Set(instances.map(({ data }) => data.number));
    for (const registration of this.#all)
      if (registration.wasThereBy(syncedAtMs) && registration.isSurelyThere && !seen.has(registration.data.number))
        this.#stage.fail(
          'Known',
          `${who} does not see ${registration.id} (${JSON.stringify(registration.data)}), which had registered before`,
        );
  }
}

// Callers

/** The way in which a caller chooses, and its own checks. */
interface CallerKind {
  readonly name: string;
  readonly balancer: () => Balancer;
  /** Chooses instances, and returns them. */
  choose(view: ServiceView<InstanceData>, actor: Actor): Promise<readonly Instance<InstanceData>[]>;
}

function callerKinds(stage: Stage, registry: Registry): readonly CallerKind[] {
  /** The instance of each key, for each set of instances. */
  const owners = new Map<string, string>();
  return [
    {
      name: 'in-turn',
      balancer: roundRobin,
      async choose(view, { id }) {
        const given = view.instances.map(() => view.pick());
        judgeAllDiffer(stage, `${id} in turn`, given);
        return given;
      },
    },
    {
      name: 'least-loaded',
      balancer: leastLoaded,
      async choose(view, { id, random, pause }) {
        const given: Instance<InstanceData>[] = [];
        const call = (instance: Instance<InstanceData>): Promise<void> => {
          given.push(instance);
          return pause(millis(random, 0, 20));
        };
        await Promise.all(view.instances.map(() => view.use(call)));
        judgeAllDiffer(stage, `${id} at a time`, given);
        return given;
      },
    },
    {
      name: 'any',
      balancer: anyOfThem,
      async choose(view, { random, pause }) {
        const given: Instance<InstanceData>[] = [];
        const call = async (instance: Instance<InstanceData>): Promise<boolean> => {
          given.push(instance);
          await pause(millis(random, 0, 20));
          if (registry.of(instance)?.answers !== true) throw NO_ANSWER;
          return true;
        };
        const answered = await view.use(call, { tries: 2 }).catch((error: unknown) => {
          if (error !== NO_ANSWER) throw error;
          return false;
        });
        if (given.length > 1) stage.seen(answered ? 'second try answered' : 'nobody answered');
        return given;
      },
    },
    {
      name: 'by-key',
      balancer: byKey,
      async choose(view, { id }) {
        const given = KEYS.map((key) => view.pick({ key }));
        const ids = view.instances.map((instance) => instance.id).join();
        for (const [index, key] of KEYS.entries()) {
          const owner = given[index]?.id as string;
          const before = owners.get(`${key} of ${ids}`) ?? owner;
          owners.set(`${key} of ${ids}`, owner);
          if (owner !== before) stage.fail('SameForTheKey', `${id}: ${key} goes to ${owner} of ${ids}, and went to ${before}`);
        }
        return given;
      },
    },
  ];
}

/** The error of a call to an instance that is gone. */
const NO_ANSWER = new Error('the instance does not answer');

function judgeAllDiffer(stage: Stage, who: string, given: readonly Instance<InstanceData>[]): void {
  const ids = given.map(({ id }) => id);
  if (new Set(ids).size < ids.length) stage.fail('Spread', `${who} was given ${ids.join(', ')}`);
}

async function callInLoop(stage: Stage, actor: Actor, registry: Registry, kind: CallerKind): Promise<void> {
  const { id, client, random, finishSignal, pause } = actor;
  // A new view has everything that changed before it was opened.
  let syncedAtMs = stage.now();
  await using view = await new Discovery(client, PATH).view<InstanceData>(SERVICE, { balancer: kind.balancer() });
  while (!finishSignal.aborted) {
    if (chance(random, 300)) syncedAtMs = (await bringUpToDate(stage, actor, registry, view)) ?? syncedAtMs;
    await callOnce(stage, view, async () => {
      for (const instance of await kind.choose(view, actor)) registry.judge(id, instance, syncedAtMs);
    });
    await pause(millis(random, 0, stage.sessionTimeoutMs / 4), finishSignal);
  }
  // By then the sessions of the processes that have died are over, and the instances that stay have
  // registered.
  await pause(stage.sessionTimeoutMs * 2);
  await bringUpToDate(stage, actor, registry, view);
  const seen = view.instances.map((instance) => instance.id);
  if (seen.join() !== STAYING.join()) stage.fail('Convergence', `${id} sees ${seen.join(', ') || 'nobody'} in the end`);
  await kind.choose(view, actor);
}

async function callOnce(stage: Stage, view: ServiceView<InstanceData>, call: () => Promise<void>): Promise<void> {
  try {
    await call();
  } catch (error) {
    if (!isRecipeError(error, 'NO_INSTANCE')) throw error;
    if (view.instances.length > 0) stage.fail('NoInstance', `there are ${view.instances.length} instances, and none is given`);
    stage.seen('no instance');
  }
}

/**
 * Calls `sync`, and waits until the view has read the changes that it revealed. At most, the view
 * reads the directory, then anything that an earlier read missed, then any later changes.
 *
 * @returns the time at which the sync began; undefined if the connection was lost, because then the
 * view may read again at any time.
 */
async function bringUpToDate(stage: Stage, actor: Actor, registry: Registry, view: ServiceView<InstanceData>): Promise<number | undefined> {
  const { id, client, pause } = actor;
  const beganAtMs = stage.now();
  let held = true;
  const stop = client.onState(() => {
    held = false;
  });
  try {
    await client.sync();
    registry.looked((await client.getChildren(DIRECTORY)).children, beganAtMs);
    for (let round = 0; round < 3; round++) {
      await pause(1);
      await client.sync();
    }
    await pause(1);
  } catch (error) {
    if (isZooKeeperError(error, 'CONNECTION_LOSS') || isZooKeeperError(error, 'NO_NODE')) return undefined;
    throw error;
  } finally {
    stop();
  }
  if (!held) return undefined;
  stage.seen('view up to date');
  registry.judgeView(id, view.instances, beganAtMs);
  return beganAtMs;
}
