/**
 * The first message in each direction of a connection between instances.
 *
 * Once a member has answered at every known address, an instance sends a tenth as many greetings.
 * The leader notices a failure by Zab's heartbeats, and a new process greets by itself.
 */
import type { DiskSpace } from '@quorate/server/internal';
import { IDENTITY, type Identity, isId } from './identity.js';
import { type Check, isBoolean, isCount, isString, listOf, oneOf, optional, parsed, recordOf, type Shape } from './shape.js';

/** A LEAVING instance gives up its vote. A CLOSING instance has also closed its sessions. */
export type Phase = 'RUNNING' | 'LEAVING' | 'CLOSING';

/** The verdict of a leader that has no change to make. */
export interface Settled {
  /** The ids of the members that are synchronized and stay. */
  readonly staying: readonly string[];
  /** The ids of the leaving members that may stop. */
  readonly leaving: readonly string[];
  /** The ids of the members that are too slow for anybody to wait for. */
  readonly stalled: readonly string[];
}

export interface Greeting extends Identity {
  readonly address: string;
  readonly phase: Phase;
  /** The addresses of the instances that reply to the sender, and that it recommends. */
  readonly contacts: readonly string[];
  readonly settled?: Settled | undefined;
  /** True if the caller continues the connection as a channel of Zab. */
  readonly opensChannel?: boolean | undefined;
  readonly process: ProcessState;
}

export interface ProcessState {
  /** The wall-clock time of the start. */
  readonly startedMs: number;
  /** The number of this greeting since the start. Connections may overtake each other. */
  readonly sequence: number;
  /** The last txn that the sender knows to be committed in one of its terms; 0 if none. */
  readonly committed: number;
  /** Absent if no server runs. */
  readonly server?: ServerState | undefined;
  readonly disk?: DiskSpace | undefined;
  /** True if a write hangs, or the server is sick. */
  readonly hasSickDisk?: boolean | undefined;
  /** The name of the sender's computer. */
  readonly host?: string | undefined;
  /** True if all clients of its server read the spans of fencing tokens. */
  readonly readsSpans: boolean;
}

interface ServerState {
  /** The epoch in which it serves; absent if it does not serve. */
  readonly epoch?: number | undefined;
  readonly leads: boolean;
  /** False if its store is new, lost or damaged. */
  readonly votes: boolean;
  /** The end of its log. */
  readonly lastZxid: number;
}

const isAddress: Check = (value) => typeof value === 'string' && /^[^,/\s]+:\d+$/.test(value);

const GREETING: Shape<Greeting> = {
  ...IDENTITY,
  address: isAddress,
  phase: oneOf('RUNNING', 'LEAVING', 'CLOSING'),
  contacts: listOf(isAddress),
  settled: optional(recordOf<Settled>({ staying: listOf(isId), leaving: listOf(isId), stalled: listOf(isId) })),
  opensChannel: optional(isBoolean),
  process: recordOf<ProcessState>({
    startedMs: Number.isSafeInteger,
    sequence: isCount,
    committed: isCount,
    hasSickDisk: optional(isBoolean),
    host: optional(isString),
    readsSpans: isBoolean,
    disk: optional(recordOf<DiskSpace>({ free: Number.isFinite, total: Number.isFinite })),
    server: optional(recordOf<ServerState>({ epoch: optional(isCount), leads: isBoolean, votes: isBoolean, lastZxid: isCount })),
  }),
};

/** Parses JSON. Returns undefined unless it is a greeting. */
export function parseGreeting(text: string): Greeting | undefined {
  return parsed(text, GREETING);
}

/** Returns true if one process sent both greetings, and `greeting` first. */
export function precedes({ process: own }: Greeting, { process: other }: Greeting): boolean {
  return own.startedMs === other.startedMs && own.sequence < other.sequence;
}
