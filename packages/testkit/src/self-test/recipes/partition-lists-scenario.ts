// A run beside an earlier release replaces the classes of the public entry. Those lack options that
// this scenario needs.
import { type OwnedPartition, Partitioner } from '@quorate/recipes/internal';
import { Holders } from '../../scenario/holders.js';
import type { Actor, Scenario, Stage } from '../../scenario/scenario.js';
import { between, chance, millis } from '../../world/random-streams.js';
import { LateFaults } from './late-faults.js';
import { QUIET, runUntil } from './partitioner-scenario.js';

const SOUND = ['p0', 'p1', 'p2', 'p3', 'p4', 'p5'];

/** The partition whose work always throws. */
const BROKEN = 'broken';

/**
 * Members without ids and with different lists come, go and die, and one partition always fails. A
 * partition has one owner at a time, also while it drains. Soon after the faults, each sound
 * partition that a member knows has an owner, and `ownerOf` names it.
 */
export const partitionListsScenario: Scenario = {
  name: 'partitioner-lists',
  async play(stage) {
    const group = new Group(stage);
    const names = ['a', 'b', 'c'].slice(0, between(stage.random, 2, 3));
    await Promise.all(names.map((name) => stage.spawn(name, (actor) => group.participate(actor), QUIET)));
    group.judgeExclusion();
  },
};

interface Member {
  readonly partitioner: Partitioner;
  readonly partitions: readonly string[];
}

class Group {
  readonly #stage: Stage;
  readonly #holders: ReadonlyMap<string, Holders>;
  /** The newest member of each program. */
  readonly #members = new Map<string, Member>();
  readonly #lateFaults: LateFaults;
  #hasLeft = false;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#lateFaults = new LateFaults(stage, 3 * stage.sessionTimeoutMs);
    this.#holders = new Map([...SOUND, BROKEN].map((partition) => [partition, new Holders(stage)]));
  }

  async participate(actor: Actor): Promise<void> {
    const { name, random, finishSignal, pause } = actor;
    const { sessionTimeoutMs } = this.#stage;
    this.#lateFaults.watch(actor);
    while (!finishSignal.aborted) {
      await runUntil(this.#newMember(actor).partitioner, pause(millis(random, 0, sessionTimeoutMs * 2), finishSignal));
      if (chance(random, 300)) await pause(millis(random, 0, sessionTimeoutMs), finishSignal);
    }
    // The sessions of processes that have died must end, and then the wait for their successors.
    const last = this.#newMember(actor);
    const ending = async (): Promise<void> => {
      await pause(sessionTimeoutMs * 3);
      await this.#lateFaults.untilHealed(actor);
      if (name === 'a' && !this.#hasLeft) await this.#judgeOwners(last);
      await pause(sessionTimeoutMs);
      this.#hasLeft = true;
    };
    await runUntil(last.partitioner, ending());
  }

  judgeExclusion(): void {
    for (const holders of this.#holders.values()) holders.judgeExclusion();
  }

  #newMember(actor: Actor): Member {
    const { client, name, random } = actor;
    const { sessionTimeoutMs } = this.#stage;
    const partitions = [...SOUND, BROKEN].filter(() => chance(random, 700));
    const partitioner = new Partitioner(client, '/orders', {
      partitions,
      data: name,
      drainMs: millis(random, 0, 40),
      rebalanceDelayMs: millis(random, 0, sessionTimeoutMs / 4),
      work: (owned) => this.#work(actor, owned),
    });
    const member = { partitioner, partitions };
    this.#members.set(name, member);
    return member;
  }

  /** Works on after `stopping`, so that the whole time until `signal` counts as held. */
  async #work(actor: Actor, { partition, signal, fencingToken }: OwnedPartition): Promise<void> {
    const held = { fencingToken, signal, release: () => Promise.resolve() };
    await this.#holders.get(partition)?.keep(actor, held, { kind: partition, forMs: partition === BROKEN ? 5 : Infinity });
    if (partition !== BROKEN) return;
    this.#stage.seen('the work of a partition has failed');
    throw new Error('a bad record');
  }

  async #judgeOwners(judge: Member): Promise<void> {
    const members = [...this.#members];
    for (const partition of SOUND) {
      const owners = members.filter(([, { partitioner }]) => partitioner.owned.some((owned) => owned.partition === partition));
      const isKnown = members.some(([, { partitions }]) => partitions.includes(partition));
      if (owners.length !== Number(isKnown)) this.#stage.fail('AllOwned', `${partition} has ${owners.length} owners`);
      if (!judge.partitions.includes(partition)) continue;
      const named = await judge.partitioner.ownerOf(partition);
      if (this.#hasLeft) return;
      if (named !== owners[0]?.[0]) this.#stage.fail('OwnerOf', `${partition} is owned by ${owners[0]?.[0]}, and not by ${named}`);
    }
    this.#stage.seen('owners of different lists were looked at');
  }
}
