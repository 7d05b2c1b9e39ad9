/**
 * Keeps the room in a machine's state at what its smallest replica can hold, and warns before it is
 * full. Any replica lowers the room. Only the replica that has set it raises it again, or the first
 * replica if that one has gone.
 */
import { onAbort } from '@quorate/client/internal';
import { mibOf } from '@quorate/machine/internal';
import type { Context, MemoryFigures } from '../context.js';
import type { MachineSpec, OpenReplica } from '../reopening-replica.js';
import { BYTES_OF } from './holdings.js';
import { MORE_MEMORY, type Room, type RoomState } from './room.js';

/** The shares of the room at which the log warns, and below which it is ready to warn again. */
const WARNING_SHARE = 0.7;
const CALM_SHARE = 0.5;

/** The error of the room that is not worth a write: as a share of it, or of what is still free. */
const ROOM_TOLERANCE = 1 / 32;
const FREE_TOLERANCE = 1 / 4;

export class RoomKeeper<State, C> {
  readonly #context: Context;
  readonly #spec: MachineSpec<State, C>;
  #opened: OpenReplica<State, C> | undefined;
  #isSetting = false;
  #hasWarned = false;

  constructor(context: Context, spec: MachineSpec<State, C>) {
    this.#context = context;
    this.#spec = spec;
    context.metrics?.memoryOpened(spec.path, () => this.figures);
  }

  /** The footprint and its limit; undefined without a replica. */
  get figures(): MemoryFigures | undefined {
    if (this.#opened === undefined) return undefined;
    const { bytes, own, stored } = this.#read(this.#opened);
    return { footprintBytes: this.#spec.footprintOf?.(this.#opened.state) ?? 0, bytes, bytesMax: stored?.bytes ?? own };
  }

  /** The room of this replica, if that is full and the version in force cannot refuse by itself. */
  get refusal(): Room | undefined {
    if (this.#opened === undefined) return undefined;
    const { bytes, own, stored } = this.#read(this.#opened);
    return stored === undefined && bytes >= own ? this.#roomOf(this.#opened, own) : undefined;
  }

  /** Keeps the room for as long as a replica runs. */
  begin(opened: OpenReplica<State, C>): void {
    const { footprints, reserves } = this.#context.memory.use;
    this.#opened = opened;
    opened.onChange(this.#look);
    const listenings = [footprints, reserves].map((sum) => sum.onChange(() => this.#context.atEndOfTurn(this.#look)));
    onAbort(opened.ended, () => {
      for (const stop of listenings) stop();
      reserves.set(opened, undefined);
      if (this.#opened === opened) this.#opened = undefined;
    });
    this.#look();
  }

  readonly #look = (): void => {
    const opened = this.#opened;
    if (opened === undefined) return;
    const { bytes, own, stored } = this.#read(opened);
    if (this.#isSetting) return;
    if (!mustSetRoom({ bytes, own, stored }, opened.names)) return this.#warn(bytes, stored?.bytes ?? own);
    this.#isSetting = true;
    const onSet = (): void => {
      this.#isSetting = false;
      this.#look();
    };
    // The command fails only if the replica stops, which is reported elsewhere.
    opened.replica.submit('setRoom' as never, this.#roomOf(opened, own) as never).then(onSet, () => (this.#isSetting = false));
  };

  /** Renews the reserve of a replica, and returns its figures. */
  #read(opened: OpenReplica<State, C>): Reading {
    const { state } = opened;
    const { memory } = this.#context;
    const footprint = this.#spec.footprintOf?.(state) ?? 0;
    const bytes = this.#spec.loadOf?.(state) ?? footprint;
    memory.use.reserves.set(opened, BYTES_OF.replica + bytes - footprint);
    return { bytes, own: memory.roomFor(bytes), stored: (state as Partial<RoomState>).room };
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
  /** Undefined while version 1 is in force. */
  readonly stored: Room | null | undefined;
}

function mustSetRoom({ bytes, own, stored }: Reading, { replica, replicas }: OpenReplica<unknown, unknown>['names']): boolean {
  if (stored === undefined || own === Number.POSITIVE_INFINITY) return false;
  if (stored === null) return true;
  const tolerance = Math.max(ROOM_TOLERANCE * own, FREE_TOLERANCE * (own - bytes));
  if (own < stored.bytes - tolerance) return true;
  if (stored.replica === replica) return own > stored.bytes + tolerance;
  return replicas[0] === replica && !replicas.includes(stored.replica);
}
