import { isFinal } from '@quorate/client/internal';
import { isRecipeError, type OwnedPartition, Partitioner } from '@quorate/recipes';
import { Holders } from '../../scenario/holders.js';
import type { Actor, Scenario, SpawnOptions, Stage } from '../../scenario/scenario.js';
import { between, chance, millis } from '../../world/random-streams.js';
import { LateFaults } from './late-faults.js';

const PATH = '/orders';
const PARTITIONS = ['p0', 'p1', 'p2', 'p3', 'p4', 'p5', 'p6'];

/** The time after a fault in which each member must have its share, in session timeouts. */
const RECOVERY = 2.5;

/** The options of a process that keeps its warnings of different lists to itself. */
export const QUIET: SpawnOptions = { client: { logger: { info() {}, warn() {}, error() {} } } };

/**
 * Members divide partitions among themselves while they come, go and die. A partition has one owner
 * at a time, whatever they list. In the end all have the same list. Each partition then has an
 * owner, and each member its share.
 */
export const partitionerScenario: Scenario = {
  name: 'partitioner',
  async play(stage) {
    const ownership = new Ownership(stage);
    const lateFaults = new LateFaults(stage, RECOVERY * stage.sessionTimeoutMs);
    const names = ['a', 'b', 'c'].slice(0, between(stage.random, 2, 3));
    await Promise.all(names.map((name) => stage.spawn(name, (actor) => participate(stage, actor, ownership, lateFaults), QUIET)));
    ownership.judge();
  },
};

async function participate(stage: Stage, actor: Actor, ownership: Ownership, lateFaults: LateFaults): Promise<void> {
  const { name, random, finishSignal, pause } = actor;
  lateFaults.watch(actor);
  while (!finishSignal.aborted) {
    const partitions = PARTITIONS.filter(() => chance(random, 800));
    await runUntil(ownership.partitioner(actor, partitions), pause(millis(random, 0, stage.sessionTimeoutMs * 2), finishSignal));
    if (chance(random, 300)) await pause(millis(random, 0, stage.sessionTimeoutMs), finishSignal);
  }
  // All members take part once more. That is long enough for the sessions of processes that have
  // died to end, and for every member to see all others.
  const ending = async (): Promise<void> => {
    await pause(stage.sessionTimeoutMs * RECOVERY);
    await lateFaults.untilHealed(actor);
    if (name === 'a' && !isFinal(actor.client.state)) ownership.judgeShares();
    await pause(stage.sessionTimeoutMs);
    ownership.leave();
  };
  await runUntil(ownership.partitioner(actor, PARTITIONS), ending());
}

/** Lets a member take part until a promise resolves. */
export async function runUntil(partitioner: Partitioner, end: Promise<void>): Promise<void> {
  const stay = new AbortController();
  const running = partitioner.run({ signal: stay.signal });
  await Promise.race([running, end]);
  stay.abort();
  await running;
}

class Ownership {
  readonly #stage: Stage;
  readonly #owners = new Map<string, Holders>();
  /** The member that works on each partition. */
  readonly #working = new Map<string, { readonly actor: Actor; readonly signal: AbortSignal }>();
  /** The newest partitioner of each program. */
  readonly #partitioners = new Map<string, Partitioner>();

  #hasLeft = false;

  constructor(stage: Stage) {
    this.#stage = stage;
    for (const partition of PARTITIONS) this.#owners.set(partition, new Holders(stage));
  }

  partitioner(actor: Actor, partitions: readonly string[]): Partitioner {
    const work = (owned: OwnedPartition): Promise<void> => this.#work(actor, owned);
    const partitioner = new Partitioner(actor.client, PATH, { id: actor.name, partitions, work });
    this.#partitioners.set(actor.name, partitioner);
    return partitioner;
  }

  async #work(actor: Actor, owned: OwnedPartition): Promise<void> {
    const { partition, signal, fencingToken } = owned;
    this.#judgeHandOver(actor, owned);
    this.#working.set(partition, { actor, signal });
    const held = {
      fencingToken,
      // A process that stood still must read the signal anew: one that it read before may still say
      // that it holds the partition.
      get signal() {
        return owned.signal;
      },
      release: () => actor.pause(millis(actor.random, 0, 20)),
    };
    await this.#owners.get(partition)?.keep(actor, held, { kind: partition, forMs: Number.POSITIVE_INFINITY });
    if (this.#working.get(partition)?.signal === signal) this.#working.delete(partition);
    // Application code often ends like this.
    if (chance(actor.random, 500)) signal.throwIfAborted();
  }

  /**
   * Checks that the former owner's work has ended, if the partition went from one living member to
   * another.
   */
  #judgeHandOver({ id }: Actor, { partition }: OwnedPartition): void {
    const other = this.#working.get(partition);
    if (other === undefined || !isRecipeError(other.signal.reason, 'RELEASED')) return;
    const { diedAtMs, evictedAtMs, frozenAtMs, client } = other.actor;
    if (diedAtMs === undefined && evictedAtMs === undefined && frozenAtMs === undefined && !client.leaseSignal.aborted)
      this.#stage.fail('HandOver', `${id} works at ${partition}, and ${other.actor.id} still does`);
  }

  /**
   * Records that a member has left forever. From then on the shares of the others prove nothing.
   */
  leave(): void {
    this.#hasLeft = true;
  }

  judgeShares(): void {
    // A process that was restarted this late is alone.
    if (this.#hasLeft) return;
    this.#stage.seen('shares of all were looked at');
    const shares = [...this.#partitioners.values()].map(({ owned }) => owned.map(({ partition }) => partition));
    const told = shares.map((share) => share.sort().join(' ')).join('; ');
    this.#stage.note(`in the end: ${told}`);
    if (shares.flat().sort().join() !== PARTITIONS.join()) this.#stage.fail('AllOwned', `the shares are ${told}`);
    const sizes = shares.map(({ length }) => length);
    if (Math.max(...sizes) - Math.min(...sizes) > 1) this.#stage.fail('Even', `the shares are ${told}`);
  }

  judge(): void {
    for (const owners of this.#owners.values()) owners.judgeExclusion();
  }
}
