/** Checks the numbered invariants of `RoomKeeper`. The test acts as the machine and its log. */
import { MemoryBudget } from '@quorate/machine/internal';
import { oneIn, pick, SeededRandom } from '@quorate/ports/internal';
import { expect, test } from 'vitest';
import type { Context } from '../../src/coordinator/context.js';
import { BYTES_OF } from '../../src/coordinator/memory/heap-budget.js';
import type { Room, RoomCommands } from '../../src/coordinator/memory/room.js';
import { RoomKeeper } from '../../src/coordinator/memory/room-keeper.js';
import type { MachineSpec, OpenReplica } from '../../src/coordinator/reopening-replica.js';

const MIB = 2 ** 20;

class SharedState {
  readonly members = new Set<string>();
  readonly replicas = new Map<string, { memory: MemoryBudget; ending: AbortController; look(): void }>();
  readonly inFlight = new Map<string, () => void>();
  readonly names: string[] = [];
  joins = 0;
  room: Room | null = null;

  open(name: string, heapBytes: number): void {
    const memory = new MemoryBudget({ heapBytes, containerBytes: Infinity, hasServer: false });
    const context = { memory, instance: { host: name, pid: 1 }, atEndOfTurn: queueMicrotask } as unknown as Context;
    const view = { footprintOf: () => 0, loadOf: () => 0, storedRoomOf: () => this.room };
    const keeper = new RoomKeeper(context, { memory: view } as unknown as MachineSpec<SharedState, RoomCommands>);
    const ending = new AbortController();
    if (name.startsWith('member')) {
      this.members.add(name);
      this.joins++;
    }
    this.names.push(name);
    this.replicas.set(name, { memory, ending, look: keeper.look });
    keeper.begin({
      state: this,
      stateBytes: 0,
      names: { replica: name, replicas: this.names },
      replica: { submit: (_: string, room: Room | null) => this.#submit(name, room) },
      ended: ending.signal,
      isStandIn: () => !this.members.has(name),
      onChange() {},
    } as unknown as OpenReplica<SharedState, RoomCommands>);
    this.#notify();
  }

  close(name: string): void {
    const replica = this.replicas.get(name);
    replica?.ending.abort();
    expect(replica?.memory.use.reserves.count, 'invariant 5').toBe(0);
    this.names.splice(this.names.indexOf(name), 1);
    this.members.delete(name);
    this.replicas.delete(name);
    this.#notify();
  }

  /** Applies the oldest command, and lets its sender see the result. */
  async applyNext(): Promise<void> {
    const [apply] = this.inFlight.values();
    apply?.();
    await Promise.resolve();
  }

  #submit(name: string, room: Room | null): Promise<void> {
    const { replica: owner = '', bytes = 0 } = this.room ?? {};
    expect(this.inFlight.has(name), 'invariant 1').toBe(false);
    if (!this.members.has(name)) expect(owner, 'invariant 3').toBe('');
    else if (owner !== name && this.members.has(owner)) expect(room?.bytes, 'invariant 2').toBeLessThan(bytes);
    return new Promise((resolve) =>
      this.inFlight.set(name, () => {
        this.room = room;
        this.#notify();
        this.inFlight.delete(name);
        resolve();
      }),
    );
  }

  #notify(): void {
    for (const { look } of this.replicas.values()) look();
  }
}

test('keepers of any size keep their invariants while they come and go', async () => {
  const random = new SeededRandom(1);
  for (let round = 0; round < 40; round++) {
    const state = new SharedState();
    for (let step = 0; step < 20; step++) {
      const name = `${oneIn(random, 3) ? 'member' : 'stand-in'} ${step}`;
      if (state.names.length > 0 && oneIn(random, 2)) state.close(pick(random, state.names));
      else state.open(name, pick(random, [16, 250, 256, 512, 16_384, Infinity]) * MIB);
      if (oneIn(random, 2)) await state.applyNext();
      if (oneIn(random, 2)) continue;
      for (let writes = 0; state.inFlight.size > 0; writes++) {
        expect(writes, 'invariant 4').toBeLessThan(100);
        await state.applyNext();
      }
      // An empty state has the widest tolerance.
      for (const [each, { memory }] of state.replicas)
        if (state.members.has(each))
          expect(state.room?.bytes ?? Infinity, 'invariant 4').toBeLessThanOrEqual(1.25 * (memory.roomBytes - BYTES_OF.replica));
    }
  }
});
