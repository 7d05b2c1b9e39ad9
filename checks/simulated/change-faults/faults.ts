/** The faults of a run. Those of the servers come one by one, and the others beside them. */
import { oneIn, type Random } from '@quorate/ports/internal';
import type { Sid } from '@quorate/zab';
import { EnsembleError } from 'quorate';
import { between, magnitude, pick, shuffled } from '../../../packages/testkit/src/world/random-streams.ts';
import type { Site } from './site.ts';
import type { Situation } from './situations.ts';
import type { Applied, TreeHistory } from './tree-history.ts';
import { DiskVolume, type Volume } from './volume.ts';
import type { World } from './world.ts';
import { ifAnswer, PATHS } from './writer.ts';

const FAULT_MS_MAX = 3_000;
const MEMBERS_MAX = 5;

interface Backup {
  readonly head: Applied;
  readonly volumes: ReadonlyMap<Sid, () => Volume>;
}

export class Faults {
  readonly #world: World;
  readonly #site: Site;
  readonly #history: TreeHistory;
  readonly #random: Random;
  /** The last copy of all stores, if the members are still the same. */
  #backup: Backup | undefined;

  constructor(world: World, site: Site, history: TreeHistory) {
    this.#world = world;
    this.#site = site;
    this.#history = history;
    this.#random = world.random('faults');
  }

  /** Resolves when all faults have ended, and all servers have recovered. */
  async strike(count: number): Promise<void> {
    const world = this.#world;
    const others = [world.spawn(() => this.#spoilReads()), world.spawn(() => this.#breakConnections())];
    const kinds = [
      () => this.#crashOne(),
      () => this.#crashAll(),
      () => this.#wipe(),
      () => this.#split(),
      () => this.#stall(),
      () => this.#handOver(),
      () => this.#changeMembers(),
      () => this.#restore(),
      () => this.#restoreDuringListing(),
    ];
    // With few kinds, a run has the same fault several times.
    const chosen = shuffled(this.#random, kinds).slice(0, between(this.#random, 1, kinds.length));
    for (let left = count; left > 0; left--) {
      await world.sleep(between(this.#random, 0, 2_000));
      await pick(this.#random, chosen)();
    }
    world.isCalm = true;
    await Promise.all(others);
    await this.#site.untilWhole();
  }

  #crashOne(): Promise<void> {
    const sid = this.#victim();
    this.#announce('a server crashes', sid);
    return this.#whileDown([sid]);
  }

  #crashAll(): Promise<void> {
    this.#announce('all servers crash');
    return this.#whileDown(this.#site.sids);
  }

  async #wipe(): Promise<void> {
    const site = this.#site;
    if (site.ensemble.config.voters.length < 3) return;
    await site.untilWhole();
    const sid = this.#victim();
    this.#announce('a store is wiped', sid);
    await this.#whileDown([sid], () => site.volumes.delete(sid));
  }

  #split(): Promise<void> {
    const sid = this.#victim();
    const others = this.#site.sids.filter((other) => other !== sid);
    const groups = oneIn(this.#random, 4) ? [] : [[sid], others];
    this.#announce('the network splits', JSON.stringify(groups));
    return this.#site.partition(groups, between(this.#random, 0, FAULT_MS_MAX));
  }

  #stall(): Promise<void> {
    const sid = this.#victim();
    this.#announce('a store stalls', sid);
    return this.#site.stall(sid, pick(this.#random, [undefined, 30, 400]), between(this.#random, 0, FAULT_MS_MAX));
  }

  async #handOver(): Promise<void> {
    await this.#site.untilWhole();
    this.#announce('the leader hands over');
    await this.#site.ensemble.handOver().catch(unlessCode('NO_SUCCESSOR'));
  }

  async #changeMembers(): Promise<void> {
    const { ensemble } = this.#site;
    await this.#site.untilWhole();
    this.#backup = undefined;
    const { length } = this.#site.sids;
    if (length < MEMBERS_MAX && (ensemble.config.voters.length < 3 || oneIn(this.#random, 2))) {
      this.#announce('a member joins');
      await ensemble.add({ observer: oneIn(this.#random, 4) });
    } else if (ensemble.config.voters.length > 1) {
      const sid = this.#victim();
      this.#announce('a member leaves', sid);
      await ensemble.remove(sid);
      this.#site.volumes.delete(sid);
    }
  }

  async #restore(): Promise<void> {
    if (this.#backup === undefined || oneIn(this.#random, 2)) this.#backup = await this.#backUp();
    // The restored servers use the epoch of this election again.
    if (oneIn(this.#random, 3)) await this.#crashOne();
    await this.#world.sleep(magnitude(this.#random, FAULT_MS_MAX));
    await this.#putBack(this.#backup);
  }

  /** Undoes writes that a walk may have read, but not the cursor at which it began. */
  async #restoreDuringListing(): Promise<void> {
    const world = this.#world;
    await this.#site.untilWhole();
    const client = await this.#site.connect({ random: this.#random, delayMs: 0 });
    await Promise.race([new Promise<void>((resolve) => (world.onListing = resolve)), world.sleep(FAULT_MS_MAX)]);
    await world.sleep(magnitude(this.#random, 250));
    const backup = await this.#backUp();
    for (const path of PATHS) client.setData(path, 'undone').catch(ifAnswer);
    await world.sleep(magnitude(this.#random, 250));
    await this.#putBack(backup);
    client.close().catch(ifAnswer);
  }

  #putBack({ head, volumes }: Backup): Promise<void> {
    const site = this.#site;
    this.#announce('the stores are restored');
    return this.#whileDown(site.sids, () => {
      for (const [sid, volume] of volumes) site.volumes.set(sid, volume());
      this.#history.restore(head);
    });
  }

  async #backUp(): Promise<Backup> {
    await this.#site.untilWhole();
    this.#world.log('the stores are copied');
    const { head } = this.#history;
    const copies = [...this.#site.volumes].map(async ([sid, volume]) => [sid, await volume.backUp()] as const);
    return { head, volumes: new Map(await Promise.all(copies)) };
  }

  /** Crashes servers, changes their stores, and restarts them after a while. */
  async #whileDown(sids: readonly Sid[], changeStores?: () => void): Promise<void> {
    const { ensemble, volumes } = this.#site;
    for (const sid of sids) {
      ensemble.crash(sid);
      const volume = volumes.get(sid);
      if (volume instanceof DiskVolume && oneIn(this.#random, 2)) volume.losePower();
    }
    changeStores?.();
    await this.#world.sleep(1 + magnitude(this.#random, FAULT_MS_MAX));
    for (const sid of sids) ensemble.restart(sid);
  }

  async #spoilReads(): Promise<void> {
    const [world, random] = [this.#world, this.#world.random('faults of reads')];
    if (oneIn(random, 2)) return;
    while (!world.isCalm) {
      const disks = [...this.#site.volumes].filter(() => !oneIn(random, 3));
      const fault = pick(random, ['FAILS', 'FAILS', { callMs: 100 }, { callMs: 2_500 }, undefined] as const);
      world.log(`reads of history at ${disks.map(([sid]) => sid).join()}: ${JSON.stringify(fault ?? 'sound')}`);
      for (const [, volume] of disks) if (volume instanceof DiskVolume) volume.readFault = fault;
      await world.sleep(between(random, 100, FAULT_MS_MAX));
      for (const [, volume] of disks) if (volume instanceof DiskVolume) volume.readFault = undefined;
    }
  }

  async #breakConnections(): Promise<void> {
    const [world, random] = [this.#world, this.#world.random('faults of connections')];
    if (oneIn(random, 2)) return;
    while (!world.isCalm) {
      this.#site.breakConnection(random);
      await world.sleep(between(random, 1, 1_500));
    }
  }

  #victim(): Sid {
    const { ensemble, sids } = this.#site;
    return (oneIn(this.#random, 2) ? ensemble.leader : undefined) ?? pick(this.#random, sids);
  }

  #announce(situation: Situation, detail?: Sid | string): void {
    this.#world.sometimes.note(situation);
    this.#world.log(detail === undefined ? situation : `${situation}: ${detail}`);
  }
}

function unlessCode(code: EnsembleError['code']): (error: unknown) => void {
  return (error) => {
    if (!(error instanceof EnsembleError && error.code === code)) throw error;
  };
}
