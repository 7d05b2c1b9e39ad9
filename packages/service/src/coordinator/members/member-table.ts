/** The part of its state that every machine with members has. */
import type { InstanceId } from '@quorate/recipes/internal';
import type { RoomCommands } from '../memory/room.js';

export interface MemberTable<Entry extends InstanceId = InstanceId> {
  /** The members, by the names of their znodes. */
  readonly members: Map<string, Entry>;
  /** The number of members that have ever joined. */
  joins: number;
}

/** The argument of the command `leave`, which any instance may submit, and more than once. */
export interface LeaveArguments {
  readonly member: string;
  /** False if the znode of the member has gone without its word. */
  readonly isOrderly: boolean;
}

/** The commands that every machine with members has. */
export interface MemberCommands extends RoomCommands {
  readonly leave: (state: never, args: LeaveArguments, context: never) => unknown;
}
