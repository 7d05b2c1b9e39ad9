/** Builds the state of a machine from its history, without a replica. */
import { pause } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import type { Steps } from '@quorate/protocol/internal';
import type { Machine } from '../core/definition.js';
import { decodeEntry } from '../core/state/records.js';
import { ReplicatedState } from '../core/state/replicated-state.js';

/** The time after which a replay gives other tasks a turn, in milliseconds. */
const TURN_MS = 4;

/** A snapshot, if there is one, and the entries after it. */
export interface MachineHistory {
  readonly snapshot: readonly Uint8Array[] | undefined;
  readonly entries: Iterable<{ readonly entry: Uint8Array; readonly timeMs: number }>;
}

export interface MachineContents<State = unknown> {
  /** The state, migrated to the version of the given definition. */
  readonly state: State;
  /** The version that was in force. */
  readonly version: number;
  /** The number of the last command. */
  readonly index: number;
}

/** @throws MachineError if the history is another machine's, or needs code that this one lacks. */
export async function replay<State>(machine: Machine<State>, history: MachineHistory, clock: Clock): Promise<MachineContents<State>> {
  let turnEndMs = clock.now() + TURN_MS;
  const isTurnOver = (): boolean => clock.now() >= turnEndMs;
  const copy = new ReplicatedState(machine, { isTurnOver, measure: measureNothing, onCommand() {}, onRoundEnd() {} });
  const steps = stepsOf(copy, machine, history);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return { state: step.value as State, version: copy.machine.version, index: copy.ledger?.index ?? 0 };
    if (!isTurnOver()) continue;
    await pause(clock, 0);
    turnEndMs = clock.now() + TURN_MS;
  }
}

function* stepsOf(copy: ReplicatedState, machine: Machine, { snapshot, entries }: MachineHistory): Steps<unknown> {
  if (snapshot !== undefined) yield* copy.restore(snapshot);
  for (const { entry, timeMs } of entries) {
    yield* copy.apply({ records: decodeEntry(entry), bytes: entry.length, timeMs });
    yield;
  }
  return copy.machine === machine ? copy.state : yield* copy.migrated(machine.version);
}

function* measureNothing(): Steps<undefined> {
  yield* [];
}
