/**
 * The memory that a queue or a limiter may take. Commands must be deterministic, so the figure is
 * part of the state. The replica with the least memory puts it there (see `room-keeper.ts`).
 */
import type { InstanceId } from '@quorate/recipes/internal';

/** The memory of a timer with a small argument. */
export const TIMER_BYTES = 480;

/** A character for which V8 stores a whole string with two bytes for each. */
const WIDE = /[\u0100-\uffff]/;

export interface Room extends InstanceId {
  /** The footprint up to which the machine takes new things. */
  readonly bytes: number;
  /** The name of the replica that has no more than that. */
  readonly replica: string;
}

export interface RoomState {
  /** Null until a replica has set it. */
  room: Room | null;
}

/** Sets the room. Both machines have this command under this name. */
export function setRoom(state: RoomState, room: Room): void {
  state.room = room;
}

export function roomOf({ room }: RoomState): number {
  return room?.bytes ?? Number.POSITIVE_INFINITY;
}

/** Returns the memory of the characters of a text. */
export function bytesOfText(text: string | null | undefined): number {
  return typeof text === 'string' ? text.length * (WIDE.test(text) ? 2 : 1) : 0;
}

/** Returns the message of a refusal. @param step a way out besides more memory. */
export function noRoomText(subject: string, { bytes, host, pid }: Room, step: string): string {
  const fact = `${subject} has filled the ${Math.ceil(bytes / 2 ** 20)} MiB of memory that process ${pid} on ${host} has for it`;
  return `${fact}: ${step}, or give the instances more memory (--max-old-space-size, and the limit of the container)`;
}
