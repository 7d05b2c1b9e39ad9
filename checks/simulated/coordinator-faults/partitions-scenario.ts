/** Three instances of a service share partitions, of which one always fails. */
import { oneIn, randomBelow } from '@quorate/ports/internal';
import { isRecipeError } from '@quorate/recipes';
import { openCoordinator, type PartitionRun, type Partitions } from '@quorate/service';
import { type Actor, Holders, type Scenario, type Stage } from '@quorate/testkit';
import { LateFaults } from '../../../packages/testkit/src/self-test/recipes/late-faults.ts';

const SOUND = ['0', '1', '2', '3', '4'];
const BROKEN = 'broken';

/** The partition that only the canary lists. */
const ADDED = 'added';

/** The time after the faults in which each partition must have an owner, in session timeouts. */
const RECOVERY = 3;

const MINE = new Error('the task fails on purpose');

export const partitionsScenario: Scenario = { name: 'partitions', play: (stage) => new Shards(stage).play() };

class Shards {
  readonly #stage: Stage;
  readonly #holders: ReadonlyMap<string, Holders>;
  /** The last run of each partition. */
  readonly #runs = new Map<string, { readonly actor: Actor; readonly signal: AbortSignal }>();
  readonly #lateFaults: LateFaults;
  #hasLeft = false;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#lateFaults = new LateFaults(stage, RECOVERY * stage.sessionTimeoutMs);
    this.#holders = new Map([...SOUND, BROKEN, ADDED].map((partition) => [partition, new Holders(stage)]));
  }

  async play(): Promise<void> {
    await Promise.all(['x', 'y', 'canary'].map((name) => this.#stage.spawn(name, (actor) => this.#instance(actor))));
    for (const holders of this.#holders.values()) holders.judgeExclusion();
  }

  async #instance(actor: Actor): Promise<void> {
    const { name, random, finishSignal, pause } = actor;
    const { sessionTimeoutMs } = this.#stage;
    this.#lateFaults.watch(actor);
    const error = ({ err }: { err?: unknown }, message: string): void => {
      if (err !== MINE) this.#stage.fail('NoErrors', `${actor.id}: ${message}: ${err}`);
    };
    const coordinator = await openCoordinator(actor, { logger: { info() {}, warn() {}, error }, closeTimeoutMs: 100 });
    const partitions = [...SOUND, BROKEN, ...(name === 'canary' ? [ADDED] : [])];
    const options = { data: actor.id, rebalanceDelayMs: sessionTimeoutMs / 4 };
    const join = () => coordinator.partitions('orders', partitions, (run) => this.#work(actor, run), options);
    let orders = join();
    while (!finishSignal.aborted) {
      await pause(randomBelow(random, 2 * sessionTimeoutMs), finishSignal);
      // The answers that are kept must not outlast the faults.
      await route(orders, String(random.uint32()));
      if (!oneIn(random, 3)) continue;
      await orders.stop();
      orders = join();
    }
    await pause(RECOVERY * sessionTimeoutMs);
    for (const partition of partitions)
      if (partition !== BROKEN) this.#judgeOwner(partition, await this.#ownerWhenCalm(actor, orders, partition));
    await pause(sessionTimeoutMs);
    this.#hasLeft = true;
    await coordinator.close();
  }

  async #work(actor: Actor, { partition, signal, fencingToken }: PartitionRun): Promise<void> {
    this.#runs.set(partition, { actor, signal });
    const held = { signal, fencingToken, release: () => Promise.resolve() } as Parameters<Holders['keep']>[1];
    await this.#holders.get(partition)?.keep(actor, held, { kind: partition, forMs: partition === BROKEN ? 5 : Infinity });
    if (partition === BROKEN) throw MINE;
  }

  /** Asks again if the question itself has met the interruption. */
  async #ownerWhenCalm(actor: Actor, orders: Partitions<string>, partition: string): Promise<string | undefined> {
    for (;;) {
      await this.#lateFaults.untilHealed(actor);
      const owner = await orders.ownerOf(partition);
      if (this.#lateFaults.restMs === 0) return owner;
    }
  }

  #judgeOwner(partition: string, named: string | undefined): void {
    // An instance that was restarted this late has seen the others close.
    if (this.#hasLeft) return;
    this.#stage.seen('the owners of partitions were looked at');
    const run = this.#runs.get(partition);
    if (run === undefined || run.signal.aborted || !run.actor.isRunning) this.#stage.fail('AllOwned', `${partition} has no owner`);
    else if (named !== run.actor.id) this.#stage.fail('OwnerOf', `${partition} is owned by ${run.actor.id}, and not by ${named}`);
  }
}

/** Looks up the owner of a key. The canary's list makes later instances refuse some keys. */
async function route(orders: Partitions<string>, key: string): Promise<void> {
  try {
    await orders.ownerOf(orders.partitionOf(key));
  } catch (error) {
    if (!isRecipeError(error, 'CONFLICT')) throw error;
  }
}
