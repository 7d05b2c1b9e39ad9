/**
 * Writes this replica's entries: its greeting, its commands, its votes, and the checks and upgrades
 * that it finds due. The log may lose any of them, so each is repeated until it has been applied.
 */
import type { Clock, Random, Timer } from '@quorate/ports';
import { concatBytes } from '@quorate/protocol/internal';
import type { Comparison } from './comparison.js';
import { type Machine, versionsOf } from './definition.js';
import type { Ledger, Session } from './ledger.js';
import { MachineError } from './machine-error.js';
import type { Limits } from './machine-options.js';
import type { OrderedLog } from './ordered-log.js';
import type { Batch, Outbox } from './outbox.js';
import { FORMAT, type Header, type LogRecord, Type } from './records.js';
import type { ReplicatedState } from './replicated-state.js';
import { pack } from './tokens.js';

/** The room that an entry needs besides its commands. */
export const HEADER_BYTES_MAX = 32;

/** The number of commands after which a round is ended without waiting. */
const ROUND_COMMANDS = 32_768;
/** The size of state that earns a millisecond between two comparisons of it. */
const STATE_BYTES_PER_MS = 500;

interface SenderParts {
  readonly machine: Machine;
  readonly log: OrderedLog;
  readonly clock: Clock;
  readonly random: Random;
  readonly limits: Limits;
  readonly replicated: ReplicatedState;
  readonly outbox: Outbox;
  readonly comparison: Comparison;
  /** Asks for a call of `send`. */
  readonly wake: () => void;
}

export class Sender {
  readonly #parts: SenderParts;
  #nonce: number;
  /** The number of this replica's session; 0 while it has none. */
  #session = 0;
  /** The records other than commands and votes that are on their way. */
  #sent = { hello: false, round: 0, version: 0 };
  #repeatsBatches = false;
  /** The missing command for which the batches were last repeated. */
  #gapAt = 0;
  /** The round for which a check is planned. It is due once the timer is gone. */
  #planned: { readonly round: number; timer: Timer | undefined } | undefined;
  /** True once this replica has migrated a copy of the state without an error. */
  mayUpgrade = false;

  constructor(parts: SenderParts) {
    this.#parts = parts;
    this.#nonce = nonceOf(parts.random);
  }

  get hasSession(): boolean {
    return this.#session !== 0;
  }

  /** True if something that was sent has not come back. */
  get isWaiting(): boolean {
    const { outbox, comparison, replicated } = this.#parts;
    if (this.#session === 0 || outbox.sent.length > 0 || comparison.owesVote(this.#session)) return true;
    return this.#sent.round === replicated.ledger?.round || this.#sent.version > replicated.machine.version;
  }

  /**
   * Takes the outcomes of this replica's commands from the ledger. Call it after each entry, while
   * a session that the next entry may end still has them.
   */
  collect({ hasSkipped = false } = {}): void {
    const { replicated, outbox, log, random } = this.#parts;
    const sessions = replicated.ledger?.sessions ?? new Map<number, Session>();
    if (this.#session === 0) {
      for (const [number, { replica, nonce }] of sessions) if (nonce === this.#nonce && replica === log.replica) this.#session = number;
      return;
    }
    const session = sessions.get(this.#session);
    // In the snapshot of a log that has gone back, the number may be that of another replica.
    if (session?.nonce === this.#nonce) return outbox.settle(session);
    const message = 'this replica was cut off for so long that the outcome of its command is forgotten';
    outbox.renumber(hasSkipped ? new MachineError('OUTCOME_LOST', message) : undefined);
    this.#session = this.#gapAt = 0;
    this.#nonce = nonceOf(random);
    this.repeat();
  }

  /** Lets the next `send` repeat all that has not come back. */
  repeat(): void {
    this.#sent = { hello: false, round: 0, version: 0 };
    this.#repeatsBatches = true;
    this.#parts.comparison.repeatVotes();
  }

  onGap(session: number, missing: number): void {
    if (session !== this.#session || missing === this.#gapAt) return;
    this.#gapAt = missing;
    this.#repeatsBatches = true;
  }

  send(): void {
    const { machine, log, outbox, comparison, replicated } = this.#parts;
    if (this.#session === 0) {
      if (!this.#sent.hello) this.#appendRecord([Type.HELLO, machine.name, machine.version, log.replica, this.#nonce]);
      this.#sent.hello = true;
      return;
    }
    const ledger = replicated.ledger as Ledger;
    if (this.mayUpgrade && replicated.machine !== machine) this.#sendUpgrade(ledger);
    for (const vote of comparison.takeVotes(this.#session)) this.#appendRecord(vote);
    const repeated = this.#repeatsBatches ? [...outbox.sent] : [];
    this.#repeatsBatches = false;
    for (const batch of repeated) this.#appendBatch(batch);
    const next = (): Batch | undefined => outbox.takeBatch(log.entryBytesMax - HEADER_BYTES_MAX, log.appendsMax);
    for (let batch = next(); batch !== undefined; batch = next()) this.#appendBatch(batch);
    this.#sendCheck(ledger);
  }

  stop(): void {
    this.#planned?.timer?.cancel();
  }

  /** Begins the newest version that every replica has. */
  #sendUpgrade({ sessions }: Ledger): void {
    const { machine, log, replicated } = this.#parts;
    const versions = new Map([...sessions.values()].map(({ replica, version }) => [replica, version]));
    if (!log.replicas.includes(log.replica)) return;
    const common = Math.min(...log.replicas.map((replica) => versions.get(replica) ?? 0));
    const { version = 0 } = versionsOf(machine).findLast((each) => each.version <= common) ?? {};
    if (version <= replicated.machine.version || version === this.#sent.version) return;
    this.#sent.version = version;
    this.#appendRecord([Type.UPGRADE, version]);
  }

  /** Plans the end of the open round, and asks for it when it is due. */
  #sendCheck({ round, index, roundIndex, measured, unmeasuredBytes, timeMs }: Ledger): void {
    const { log, clock, limits, wake } = this.#parts;
    if (index === measured.index || round === this.#sent.round) return;
    const stateWaitMs = measured.timeMs + measured.bytes / STATE_BYTES_PER_MS - timeMs;
    const isIdle = index === roundIndex;
    const mayBeFull = unmeasuredBytes > Math.max(limits.stateBytesMax - measured.bytes, limits.stateBytesMax / 8);
    // An idle round waits only to compare the state. Its first command makes a new plan.
    const plan = isIdle ? -round : round;
    if (this.#planned?.round !== plan) {
      this.#planned?.timer?.cancel();
      // The replicas wait for different times, so that mostly one of them asks.
      const rank = Math.max(0, log.replicas.indexOf(log.replica));
      const delayMs = (isIdle ? Math.max(0, stateWaitMs) : 0) + limits.compareEveryMs * (1 + Math.min(rank, 8) / 4);
      const planned: { readonly round: number; timer: Timer | undefined } = { round: plan, timer: undefined };
      planned.timer = clock.setTimer(delayMs, () => {
        planned.timer = undefined;
        wake();
      });
      planned.timer.unref?.();
      this.#planned = planned;
    }
    if (this.#planned.timer !== undefined && !mayBeFull && index - roundIndex < ROUND_COMMANDS) return;
    this.#sent.round = round;
    this.#appendRecord([Type.CHECK, round, isIdle || mayBeFull || stateWaitMs <= limits.compareEveryMs]);
  }

  #appendRecord(record: LogRecord): void {
    this.#append(0, [pack(record)]);
  }

  #appendBatch({ first, submissions }: Batch): void {
    this.#append(
      first,
      submissions.map(({ record }) => record),
    );
  }

  #append(first: number, records: readonly Uint8Array[]): void {
    const header: Header = [FORMAT, this.#session, first, this.#parts.outbox.answered];
    this.#parts.log.append(concatBytes([pack(header), ...records]));
  }
}

function nonceOf(random: Random): number {
  return (random.uint32() >>> 11) * 2 ** 32 + random.uint32();
}
