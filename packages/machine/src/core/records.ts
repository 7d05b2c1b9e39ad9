/**
 * The entries of the log (docs/reference/data-formats.md). An entry is a header and then records,
 * each a MessagePack array.
 */
import { MachineError } from './machine-error.js';
import { type Token, unpackAll } from './tokens.js';

/** The format of entries and snapshots. */
export const FORMAT = 1;

/**
 * @param session the sender's session, or 0 before it has one.
 * @param first the number of the entry's first command within the session.
 * @param answered the number of the session's commands whose outcome the sender has.
 */
export type Header = readonly [format: number, session: number, first: number, answered: number];

export const Type = { COMMAND: 0, HELLO: 1, CHECK: 2, VOTE: 3, UPGRADE: 4 } as const;

/** Applies a command. The tokens of its argument follow from `ARGUMENT_AT` on. */
export type CommandRecord = readonly [type: typeof Type.COMMAND, name: string, id: string | null, ...argument: Token[]];
export const ARGUMENT_AT = 3;

/** Opens a session, and ends any other of the same replica. The first begins the machine. */
export type HelloRecord = readonly [type: typeof Type.HELLO, machine: string, version: number, replica: string, nonce: number];

/** Ends a round, unless it has ended. Every replica then votes on its digests. */
export type CheckRecord = readonly [type: typeof Type.CHECK, round: number, includesState: boolean];

/** Publishes a replica's digests at the end of a round, and two bytes for each of its commands. */
export type VoteRecord = readonly [
  type: typeof Type.VOTE,
  round: number,
  results: number,
  state: number | null,
  trail: Uint8Array | null,
  correction: number,
];

/** Begins a version, unless it has begun. */
export type UpgradeRecord = readonly [type: typeof Type.UPGRADE, version: number];

export type LogRecord = CommandRecord | HelloRecord | CheckRecord | VoteRecord | UpgradeRecord;

/** @throws MachineError if no machine has written the bytes, or a newer release has. */
export function decodeEntry(bytes: Uint8Array): readonly [Header, ...LogRecord[]] {
  return decodeFormatted(bytes, 'an entry of the log') as unknown as readonly [Header, ...LogRecord[]];
}

/** Decodes lists of which the first begins with the format. */
export function decodeFormatted(bytes: Uint8Array, what: string): Token[][] {
  let lists: Token[][] = [];
  try {
    lists = unpackAll(bytes);
  } catch {
    // The missing format is reported below.
  }
  const format = lists.every(Array.isArray) ? lists[0]?.[0] : undefined;
  if (format === FORMAT) return lists;
  if (typeof format !== 'number') throw new MachineError('WRONG_MACHINE', `${what} was not written by a machine`);
  throw new MachineError('WRONG_VERSION', `${what} has format ${format}, and this release of Quorate reads ${FORMAT}: upgrade Quorate`);
}
