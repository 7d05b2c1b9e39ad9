/** Members on a network and stores in memory, in virtual time. */
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { MemoryNetwork, MemoryStorage } from '@quorate/zab';
import { type Machine, MachineMember, type MachineMemberOptions } from '../../src/index.js';
import { settled } from './virtual-time.js';

export class Members {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork({ clock: this.clock });
  readonly stores = new Map<number, MemoryStorage>();
  readonly #random = new SeededRandom(1);

  start<State, C>(machine: Machine<State, C>, sid: number, options: Partial<MachineMemberOptions> = {}): MachineMember<State, C> {
    const { clock } = this;
    const storage = this.stores.get(sid) ?? new MemoryStorage({ clock });
    this.stores.set(sid, storage);
    const parts = { clock, random: this.#random, storage, transport: this.network.transport(sid) };
    return new MachineMember(machine, { sid, voters: [1, 2, 3], ...parts, ...options });
  }

  /** Starts three members, and returns them when all vote, the leader first. */
  async found<State, C>(machine: Machine<State, C>, options: Partial<MachineMemberOptions> = {}) {
    const members = [1, 2, 3].map((sid) => this.start(machine, sid, options));
    await this.run(Promise.all(members.map((member) => member.ready())));
    const leads = ({ status }: MachineMember<State, C>): number => Number(status.leader === status.sid);
    type Member = MachineMember<State, C>;
    return members.sort((a, b) => leads(b) - leads(a)) as [Member, Member, Member];
  }

  readonly run = <T>(promise: Promise<T>): Promise<T> => settled(this.clock, promise);
}
