/**
 * Keeps the room in a machine's state at what its smallest member can hold, and warns before it is
 * full. Any member lowers the room. The one that has set it raises it again, or any other if that
 * one has gone.
 *
 * A stand-in leaves the room of a member alone, also while that is away. Until the first member
 * comes, the largest stand-in sets a *provisional* room, so that the queue stays within its memory.
 */
import { onAbort } from '@quorate/client/internal';
import { mibOf } from '@quorate/machine/internal';
import type { Context, MemoryFigures } from '../context.js';
import type { MachineSpec, OpenReplica, Submitter } from '../reopening-replica.js';
import { BYTES_OF } from './heap-budget.js';
import { MORE_MEMORY, type Room, type RoomCommands } from './room.js';

/** The shares of the room at which the log warns, and below which it is ready to warn again. */
const WARNING_SHARE = 0.7;
const CALM_SHARE = 0.5;

/** The error of the room that is not worth a write: as a share of it, or of what is still free. */
const ROOM_TOLERANCE = 1 / 32;
const FREE_TOLERANCE = 1 / 4;

/** The marks of a provisional room: no replica owns it, and no id is forgotten for it. */
const PROVISIONAL = { replica: '', fairBytes: Number.MAX_SAFE_INTEGER };

interface KeptRoom extends Room {
  /** The name of the replica that has set a provisional room. No command reads it. */
  readonly standIn?: string;
}

interface StateWithMembers {
  readonly members: { readonly size: number };
  readonly joins: number;
}

export class RoomKeeper<State extends StateWithMembers, C extends RoomCommands> {
  readonly #context: Context;
  readonly #spec: MachineSpec<State, C>;
  #opened: OpenReplica<State, C> | undefined;
  #isSetting = false;
  #hasWarned = false;
  /** The part of the account's `arrivingBytes` that goes to this machine. */
  #arrivingBytes = 0;

  constructor(context: Context, spec: MachineSpec<State, C>) {
    this.#context = context;
    this.#spec = spec;
    context.metrics?.memoryOpened(spec.path, () => this.figures);
  }

  /** The footprint and its limit; undefined without a replica. */
  get figures(): MemoryFigures | undefined {
    if (this.#opened === undefined) return undefined;
    const { bytes, own, stored } = this.#read(this.#opened);
    return { footprintBytes: this.#spec.memory.footprintOf(this.#opened.state), bytes, bytesMax: stored?.bytes ?? own };
  }

  /**
   * The room of this replica, if that is full and the machine would not refuse by itself. Version 1
   * never does. A stored room lags behind the other machines of the process, if they fill at the
   * same time, or while the member that has set it is away.
   */
  get refusal(): Room | undefined {
    const opened = this.#opened;
    if (opened === undefined) return undefined;
    const { bytes, own, stored } = this.#read(opened);
    if (stored === undefined) return bytes >= own ? this.#roomOf(opened, own) : undefined;
    const elsewhereBytes = this.#context.memory.use.arrivingBytes - this.#arrivingBytes;
    const roomBytes = this.#roomFor(opened, bytes - elsewhereBytes);
    const isFull = bytes + this.#arrivingBytes >= roomBytes && roomBytes < (1 - ROOM_TOLERANCE) * (stored?.bytes ?? Infinity);
    return isFull && this.#isLimiting(opened) ? this.#roomOf(opened, roomBytes) : undefined;
  }

  /** Reserves room for what this instance sends to the machine, until the result is called. */
  reserve(bytes: number): () => void {
    const count = (change: number): void => {
      this.#arrivingBytes += change;
      this.#context.memory.use.arrivingBytes += change;
    };
    if (this.#opened === undefined || !this.#isLimiting(this.#opened)) return () => {};
    count(bytes);
    return () => count(-bytes);
  }

  /** Keeps the room for as long as a replica runs. */
  begin(opened: OpenReplica<State, C>): void {
    const { footprints, reserves } = this.#context.memory.use;
    this.#opened = opened;
    opened.onChange(this.look);
    const listenings = [footprints, reserves].map((sum) => sum.onChange(() => this.#context.atEndOfTurn(this.look)));
    onAbort(opened.ended, () => {
      for (const stop of listenings) stop();
      reserves.set(opened, undefined);
      if (this.#opened === opened) this.#opened = undefined;
    });
    this.look();
  }

  /** Sets the room, if that is due. */
  readonly look = (): void => {
    const opened = this.#opened;
    if (opened === undefined) return;
    const reading = this.#read(opened);
    if (this.#isSetting) return;
    const room = this.#nextRoom(opened, reading);
    if (room === undefined) return this.#warn(reading.bytes, reading.stored?.bytes ?? reading.own);
    this.#isSetting = true;
    const onSet = (): void => {
      this.#isSetting = false;
      this.look();
    };
    // The command fails only if the replica stops, which is reported elsewhere.
    submitRoom<C>(opened.replica, room).then(onSet, () => (this.#isSetting = false));
  };

  /** Returns the room to set: null to withdraw it, and undefined to leave it. */
  #nextRoom(opened: OpenReplica<State, C>, reading: Reading): KeptRoom | null | undefined {
    const { own, stored } = reading;
    const { names } = opened;
    if (stored === undefined) return undefined;
    const hasMembers = opened.state.members.size > 0;
    if (own === Number.POSITIVE_INFINITY || (opened.isStandIn() && hasMembers)) {
      // A member of release 0.5 replaces a room at once only if there is none. Without members, a
      // stand-in that still runs would set its room again.
      const isObsolete = stored?.standIn !== undefined && (hasMembers || !names.replicas.includes(stored.standIn));
      return isObsolete ? null : undefined;
    }
    if (!opened.isStandIn()) return mustMemberSet(reading, names) ? this.#roomOf(opened, own) : undefined;
    return mustStandInSet(reading, names, opened.state)
      ? { ...this.#roomOf(opened, own), ...PROVISIONAL, standIn: names.replica }
      : undefined;
  }

  /** Renews the reserve of a replica, and returns its figures. */
  #read(opened: OpenReplica<State, C>): Reading {
    const { state } = opened;
    const { memory } = this.#context;
    const { footprintOf, loadOf, storedRoomOf } = this.#spec.memory;
    const bytes = loadOf(state);
    memory.use.reserves.set(opened, BYTES_OF.replica + bytes - footprintOf(state), opened.isStandIn());
    return { bytes, own: this.#roomFor(opened, bytes), stored: storedRoomOf(state) };
  }

  #roomFor({ isStandIn, state, stateBytes }: OpenReplica<State, C>, bytes: number): number {
    const { memory } = this.#context;
    // In the middle of an entry, the account still has the footprint from before.
    const ownBytes = bytes - this.#spec.memory.footprintOf(state) + stateBytes;
    return isStandIn() ? memory.roomForStandIn(ownBytes) : memory.roomFor(ownBytes);
  }

  /** Returns false for a stand-in beside members, or under a room that another has set. */
  #isLimiting({ isStandIn, state, names }: OpenReplica<State, C>): boolean {
    if (!isStandIn()) return true;
    const stored: Reading['stored'] = this.#spec.memory.storedRoomOf(state);
    return state.members.size === 0 && (!stored || stored.standIn === names.replica);
  }

  #roomOf({ names }: OpenReplica<State, C>, bytes: number): Room {
    const { instance, memory } = this.#context;
    return { ...instance, bytes, fairBytes: Math.round(memory.roomBytes / memory.use.reserves.count), replica: names.replica };
  }

  #warn(bytes: number, bytesMax: number): void {
    if (bytes < CALM_SHARE * bytesMax) this.#hasWarned = false;
    if (bytes < WARNING_SHARE * bytesMax || this.#hasWarned) return;
    this.#hasWarned = true;
    const { subject, path } = this.#spec;
    const fact = `${subject} takes ${mibOf(bytes)} of the ${mibOf(bytesMax)} MiB of memory that its smallest instance has for it`;
    this.#context.logger.warn({ path, bytes, bytesMax }, `${fact}, and then rejects with FULL: find out why it grows, or ${MORE_MEMORY}`);
  }
}

interface Reading {
  /** The share of the room that the state claims. */
  readonly bytes: number;
  /** The room that this process has for it. */
  readonly own: number;
  /** Undefined if the version in force cannot store a room. */
  readonly stored: KeptRoom | null | undefined;
}

type Names = OpenReplica<unknown, unknown>['names'];

function submitRoom<C extends RoomCommands>(machine: Submitter<C>, room: Room | null): Promise<unknown>;
function submitRoom(machine: Submitter<RoomCommands>, room: Room | null): Promise<unknown> {
  return machine.submit('setRoom', room);
}

function mustMemberSet(reading: Reading, { replica, replicas }: Names): boolean {
  const { own, stored } = reading;
  if (!stored || !replicas.includes(stored.replica)) return true;
  return differs(reading, stored) && (own < stored.bytes || stored.replica === replica);
}

function mustStandInSet(reading: Reading, { replica, replicas }: Names, { joins }: StateWithMembers): boolean {
  const { own, stored } = reading;
  if (!stored) return true;
  // A stand-in of release 0.5 has not marked its room.
  if (stored.standIn === undefined) return joins === 0 && !replicas.includes(stored.replica);
  if (!differs(reading, stored)) return false;
  return own > stored.bytes || stored.standIn === replica || !replicas.includes(stored.standIn);
}

function differs({ bytes, own }: Reading, stored: Room): boolean {
  return Math.abs(own - stored.bytes) > Math.max(ROOM_TOLERANCE * own, FREE_TOLERANCE * (own - bytes));
}
