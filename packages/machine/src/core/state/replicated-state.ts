/**
 * One copy of the state of a machine, and the rules by which the log changes it. Everything here is
 * a function of the log alone, so it is the same at every replica.
 */
import { assert, CRC32_START, crc32Of, type Steps } from '@quorate/protocol/internal';
import type { Machine } from '../definition.js';
import { MachineError } from '../machine-error.js';
import { digestOfTokens } from '../values/digests.js';
import type { Measure } from '../values/state-codec.js';
import { type Act, CommandRunner, type Invocation } from './command-runner.js';
import { addEffect, assignEffects, finishEffects } from './effects.js';
import {
  crowdedLifetimeOf,
  endSession,
  expire,
  forget,
  formatOf,
  greet,
  idLifetimeOf,
  idOfReplica,
  keepAnswer,
  type Ledger,
  mustWaitForEffects,
  newLedger,
  release,
  rewind,
  type Session,
} from './ledger.js';
import { digestOfOutcome, type Failure, type Outcome, refusal } from './outcome.js';
import {
  ARGUMENT_AT,
  type BeatRecord,
  type CheckRecord,
  type CommandRecord,
  type DoneRecord,
  type GoneRecord,
  type HelloRecord,
  ID_AT,
  type LogRecord,
  NAME_AT,
  type Records,
  Term,
  type TermsRecord,
  Type,
  type UpgradeRecord,
  type VoteRecord,
} from './records.js';
import { type Contents, readSnapshot, writeSnapshot } from './snapshot-contents.js';
import { cancelTimer, noTimers, parkTimer, removeTimer, resumeTimers, setTimer, type Timer } from './timers.js';
import { beginStamps, sizeOfIds, useId } from './used-ids.js';
import { initialOf, migrate, versionOf } from './versions.js';

/** The number of commands in one step, unless its time is over sooner. */
const STEP_COMMANDS = 256;
/** The number of due timers that one entry takes along. Calls get their turn between entries. */
const ENTRY_TIMERS_MAX = 1_000;
/** The number of slots for ids that one round cleans. */
const ROUND_SLOTS = 256 * 1024;

export interface DecodedEntry {
  readonly records: Records;
  readonly bytes: number;
  readonly timeMs: number;
}

/** The digests of a replica at the end of a round. */
export interface RoundEnd {
  readonly round: number;
  readonly index: number;
  readonly results: number;
  /** The digest of the state, and the `index` of the comparison before; null if none was taken. */
  readonly state: { readonly digest: number; readonly sinceIndex: number } | null;
  readonly hasCodec: boolean;
}

/** The owner of a copy. Nothing that it does changes the course of the log. */
export interface StateHost {
  /** True if `migrate` is trusted with the state itself. */
  readonly migratesInPlace?: boolean;
  /** Returns true if it is time to yield. */
  isTurnOver(): boolean;
  /** Measures the state for a comparison, or declines to. */
  measure(): Steps<Measure | undefined>;
  /** Reports a command that has run, with the digest of the outcomes so far. */
  onCommand(invocation: Invocation, results: number): void;
  onRoundEnd(end: RoundEnd): void;
  onVote?(session: number, replica: string, vote: VoteRecord): void;
  /** Reports that a session has sent commands while an earlier one is missing. */
  onGap?(session: number, first: number): void;
  /** Reports that the state was replaced: by `initial`, by `migrate`, or from a snapshot. */
  onReplaced?(): Steps;
  onUpgraded?(): void;
  /** Reports that the command of a timer or a monitor has failed, or in format 2 is missing. */
  onTimerFailed?(command: string, failure: Failure): void;
  /** Reports that a session has lost what it held, because it was silent. */
  onSilent?(session: number): void;
}

/** The replica that has submitted a command. */
interface Submitter {
  readonly session: number;
  readonly replica: string | undefined;
}

const NOBODY: Submitter = { session: 0, replica: undefined };

export class ReplicatedState implements Contents {
  readonly #newest: Machine;
  readonly #host: StateHost;
  readonly #runner = new CommandRunner();
  /** The version that is in force. */
  machine: Machine;
  state: unknown;
  /** Undefined until the first replica has greeted. */
  ledger: Ledger | undefined;
  /** A number that grows whenever the state may have changed. */
  revision = 0;
  /** A number that grows whenever a session, an offer or the terms may have changed. */
  membership = 0;
  /** The last name that was found among the terms. */
  #agreed: { readonly terms: object; readonly name: string } | undefined;

  /** @throws MachineError BAD_VALUE, or the error of `initial` or of the codec. */
  constructor(machine: Machine, host: StateHost) {
    this.#newest = machine;
    this.#host = host;
    this.machine = machine;
    this.state = initialOf(machine);
  }

  /** @throws MachineError if this replica cannot go on. */
  *apply({ records, bytes, timeMs }: DecodedEntry): Steps {
    const [, number, first, answered] = records[0];
    const session = this.#touch(number, answered, timeMs);
    if (this.ledger !== undefined) this.ledger.unmeasuredBytes += bytes;
    if (this.ledger !== undefined && this.ledger.timers.heap.length > 0) yield* this.#fireTimers(this.ledger);
    const submitter = { session: number, replica: this.ledger?.terms && idOfReplica(this.ledger, number) };
    let sequence = first;
    for (let at = 1; at < records.length; at++) {
      const record = records[at] as LogRecord;
      if (record[0] === Type.HELLO) yield* this.#onHello(record, timeMs);
      // The entry is a late copy from a session that has ended.
      else if (session === undefined) return;
      else if (record[0] === Type.COMMAND || record[0] === Type.RESET) {
        const expected = session.answered + session.outcomes.length + 1;
        if (sequence === expected)
          session.outcomes.push(record[0] === Type.COMMAND ? this.#onCommand(record, submitter) : yield* this.#onReset(timeMs));
        else if (sequence > expected && sequence === first) this.#host.onGap?.(number, expected);
        if ((++sequence % STEP_COMMANDS === 0 || this.#host.isTurnOver()) && at + 1 < records.length) yield;
      } else yield* this.#onRecord(record, number, session);
    }
  }

  /** Yields a snapshot. Nothing may be applied until it is complete. */
  snapshot(): Generator<Uint8Array> {
    return writeSnapshot(this);
  }

  /** @throws MachineError if the snapshot is of another machine, or of an unknown version. */
  *restore(pieces: readonly Uint8Array[]): Steps {
    ({ machine: this.machine, ledger: this.ledger, state: this.state } = yield* readSnapshot(this.#newest, pieces));
    this.membership++;
    yield* this.#onReplaced();
  }

  /** Drops the state and the timers. Nothing may be applied afterwards. */
  discard(): void {
    this.state = initialOf(this.machine);
    this.ledger &&= { ...this.ledger, timers: noTimers() };
  }

  /** Returns a copy of the state, converted to a later version. */
  *migrated(version: number): Steps<unknown> {
    const { machine, state, ledger = newLedger(0, 0) } = this;
    return (yield* migrate({ machine, state, ledger }, versionOf(this.#newest, machine.name, version), { isTrial: true })).state;
  }

  /** Advances the time, and notes that a session is alive. */
  #touch(number: number, answered: number, timeMs: number): Session | undefined {
    const { ledger } = this;
    if (ledger === undefined) return undefined;
    ledger.timeMs = Math.max(ledger.timeMs, timeMs);
    const session = ledger.sessions.get(number);
    if (session === undefined) return undefined;
    session.lastSeenMs = ledger.timeMs;
    if (answered > session.answered) {
      session.outcomes.splice(0, answered - session.answered);
      session.answered = answered;
    }
    return session;
  }

  *#onRecord(record: LogRecord, number: number, session: Session): Steps {
    const ledger = this.ledger as Ledger;
    switch (record[0]) {
      case Type.VOTE:
        return this.#host.onVote?.(number, session.replica, record);
      case Type.CHECK:
        return yield* this.#onCheck(record);
      case Type.UPGRADE:
        return yield* this.#onUpgrade(record);
      case Type.TERMS:
        return this.#onTerms(record);
      case Type.BEAT:
        return this.#onBeat(record, number, session);
      case Type.GONE:
        return this.#onGone(record);
      case Type.DONE:
        return onDone(ledger, record);
      case Type.FORGET:
        return yield* forget(ledger, { lifetimeMs: crowdedLifetimeOf(ledger), slotsMax: Infinity });
      case Type.KEEP:
        return this.#onKeep();
      default:
        throw new MachineError('WRONG_VERSION', 'the log has a record that this release of Quorate does not know: upgrade Quorate');
    }
  }

  *#onHello(record: HelloRecord, timeMs: number): Steps {
    const [, name, version, , nonce] = record;
    if (this.ledger === undefined) {
      this.machine = versionOf(this.#newest, name, version);
      this.state = initialOf(this.machine);
      this.ledger = newLedger(nonce, timeMs);
      yield* this.#onReplaced();
    }
    // Such a replica stops when it reads the log.
    if (name !== this.machine.name || version < this.machine.version) return;
    greet(this.ledger, record);
    this.membership++;
  }

  #onCommand(record: CommandRecord, submitter: Submitter): Outcome {
    const ledger = this.ledger as Ledger;
    const id = record[ID_AT];
    const name = this.#commandNamed(record[NAME_AT]);
    if (name === undefined) return this.#refusalOf(record[NAME_AT]);
    if (mustWaitForEffects(ledger, name)) {
      const answer = id === null ? undefined : ledger.answers.get(id);
      const advice = 'see that a replica handles them, and that its handler succeeds';
      return answer?.name === name
        ? answer.outcome
        : refusal('BUSY', `${ledger.effects.count} effects wait, which is effectsMax: ${advice}`);
    }
    const earlier = id === null ? undefined : earlierOutcome(ledger, id, name);
    if (earlier !== undefined) return earlier;
    const outcome = this.#run(name, record, ARGUMENT_AT, submitter);
    if (id !== null) keepAnswer(ledger, id, name, outcome);
    return outcome;
  }

  /** Returns the name of a command that may run; undefined if some replicas may lack it. */
  #commandNamed(name: string): string | undefined {
    const { machine } = this;
    const { terms } = this.ledger as Ledger;
    const own = this.#runner.find(machine, name);
    if (terms === undefined || (own !== undefined && this.#agreed?.name === own && this.#agreed.terms === terms)) return own;
    if (!terms[Term.COMMANDS].includes(name)) return undefined;
    if (own === undefined) {
      const fact = `the log of ${machine.name} has the command ${name}, which version ${machine.version} of this code lacks`;
      throw new MachineError('WRONG_VERSION', `${fact}: deploy code that has it. To remove a command, raise the version`);
    }
    this.#agreed = { terms, name: own };
    return own;
  }

  #refusalOf(name: string): Failure {
    const fact = `${this.machine.name} runs version ${this.machine.version}, which has no command ${name}`;
    return refusal('VERSION_PENDING', `${fact}: give a new command a new version, which begins when all replicas have it`);
  }

  #run(name: string, tokens: Invocation['tokens'], argumentAt: number, { session, replica }: Submitter): Outcome {
    const ledger = this.ledger as Ledger;
    const { timeMs: now, seed } = ledger;
    const invocation = {
      machine: this.machine,
      name,
      tokens,
      argumentAt,
      index: ++ledger.index,
      now,
      seed,
      format: formatOf(ledger),
      replica,
    };
    const outcome = this.#runner.run(this.state, invocation);
    this.revision++;
    ledger.results = digestOfOutcome(ledger.results, outcome);
    if (this.#runner.acts.length > 0) perform(ledger, this.#runner.acts, { name, session });
    this.#host.onCommand(invocation, ledger.results);
    return outcome;
  }

  /** Runs the commands of due timers. Those that they set wait for the next entry. */
  *#fireTimers(ledger: Ledger): Steps {
    const { timers } = ledger;
    const { lastNumber } = timers;
    for (let fired = 1; fired <= ENTRY_TIMERS_MAX; fired++) {
      const timer = timers.heap[0];
      if (timer === undefined || timer.dueMs > ledger.timeMs || timer.number > lastNumber) return;
      if (mustWaitForEffects(ledger, timer.command)) return;
      this.#fire(ledger, timer);
      if (fired % STEP_COMMANDS === 0 || this.#host.isTurnOver()) yield;
    }
  }

  #fire(ledger: Ledger, timer: Timer): void {
    const name = this.#commandNamed(timer.command);
    if (name === undefined && ledger.keepsPending) return parkTimer(ledger.timers, timer);
    removeTimer(ledger.timers, timer);
    ledger.unmeasuredBytes += timer.bytes;
    const outcome = name === undefined ? this.#refusalOf(timer.command) : this.#run(name, timer.args, 0, NOBODY);
    if (!Array.isArray(outcome)) this.#host.onTimerFailed?.(timer.command, outcome);
  }

  *#onReset(timeMs: number): Steps<Outcome> {
    const ledger = this.ledger as Ledger;
    assert(ledger.terms !== undefined, 'only format 2 takes its time back');
    const aheadMs = ledger.timeMs - timeMs;
    if (aheadMs > 0) yield* rewind(ledger, timeMs);
    return [aheadMs];
  }

  *#onCheck([, round, includesState]: CheckRecord): Steps {
    const ledger = this.ledger as Ledger;
    if (round !== ledger.round) return;
    expire(ledger);
    this.membership++;
    yield* forget(ledger, { lifetimeMs: idLifetimeOf(ledger), slotsMax: ROUND_SLOTS });
    const { index, timeMs, timers, effects } = ledger;
    let state: RoundEnd['state'] = null;
    if (includesState) {
      const measure = yield* this.#host.measure();
      const acts = timers.digest ^ effects.digest;
      if (measure !== undefined) state = { digest: (measure.digest ^ acts) >>> 0, sinceIndex: ledger.measured.index };
      ledger.measured = { index, timeMs, bytes: (measure?.bytes ?? 0) + sizeOfIds(ledger.ids) };
      ledger.unmeasuredBytes = 0;
    }
    ledger.round++;
    ledger.roundIndex = index;
    this.#host.onRoundEnd({ round, index, results: crc32Of(ledger.results), state, hasCodec: this.machine.codec !== undefined });
  }

  *#onUpgrade([, version, commands = []]: UpgradeRecord): Steps {
    if (version <= this.machine.version) return;
    const next = versionOf(this.#newest, this.machine.name, version);
    const before = { machine: this.machine, state: this.state, ledger: this.ledger as Ledger };
    const { state, ledger } = yield* migrate(before, next, { isTrial: false, isInPlace: this.#host.migratesInPlace });
    this.machine = next;
    this.state = state;
    this.ledger = ledger;
    resumeTimers(ledger.timers, commands);
    ledger.terms &&= [commands, ledger.terms[Term.ID_LIFETIME_MS], ledger.terms[Term.EFFECTS_MAX]];
    for (const [number, session] of ledger.sessions) if (session.version < version) endSession(ledger, number);
    this.#host.onUpgraded?.();
    yield* this.#onReplaced();
    yield* this.#onCheck([Type.CHECK, ledger.round, true]);
  }

  #onTerms([, version, [commands, idLifetimeMs, effectsMax]]: TermsRecord): void {
    const ledger = this.ledger as Ledger;
    if (version !== this.machine.version) return;
    if (ledger.terms === undefined) {
      beginStamps(ledger.ids, ledger.timeMs);
      ledger.results = CRC32_START;
    }
    // A late copy of the record takes no command away.
    ledger.terms = [[...new Set([...(ledger.terms?.[Term.COMMANDS] ?? []), ...commands])], idLifetimeMs, effectsMax];
    resumeTimers(ledger.timers, commands);
    this.membership++;
  }

  #onKeep(): void {
    (this.ledger as Ledger).keepsPending = true;
    this.membership++;
  }

  #onBeat([, beat, goneAfterMs, names]: BeatRecord, number: number, session: Session): void {
    if (beat <= (session.beat?.number ?? 0)) return;
    session.beat = { number: beat, goneAfterMs };
    session.pulse = (session.pulse ?? 0) + 1;
    assignEffects((this.ledger as Ledger).effects, number, names);
  }

  #onGone([, number, pulse]: GoneRecord): void {
    const ledger = this.ledger as Ledger;
    const session = ledger.sessions.get(number);
    this.membership++;
    if (pulse === null) return endSession(ledger, number);
    if (session === undefined || (session.pulse ?? 0) !== pulse) return;
    session.pulse = pulse + 1;
    release(ledger, number);
    this.#host.onSilent?.(number);
  }

  *#onReplaced(): Steps {
    this.revision++;
    yield* this.#host.onReplaced?.() ?? [];
  }
}

function onDone({ effects }: Ledger, [, name, index, ordinal]: DoneRecord): void {
  finishEffects(effects, name, { index, ordinal });
}

/** Does what the last command has asked for through its context. */
function perform(ledger: Ledger, acts: readonly Act[], command: { readonly name: string; readonly session: number }): void {
  const { timers, effects, index, timeMs } = ledger;
  let ordinal = 0;
  for (const act of acts) {
    ledger.results = digestOfTokens(ledger.results, [act.digest]);
    if (act.type === 'cancel') {
      cancelTimer(timers, act.key);
      continue;
    }
    if (act.type === 'emit') {
      const { name, args, bytes, digest } = act;
      addEffect(effects, { name, args, bytes, digest, index, ordinal: ordinal++, timeMs }, command.name);
    } else setTimer(timers, act, { nowMs: timeMs, session: act.type === 'monitor' ? command.session : 0 });
  }
}

/** Returns the answer to a repeated id. A new id is recorded, and has none. */
function earlierOutcome(ledger: Ledger, id: string, name: string): Outcome | undefined {
  const use = useId(ledger.ids, id, ledger.timeMs, idLifetimeOf(ledger));
  if (use === 'NEW') return undefined;
  const answer = ledger.answers.get(id);
  if (answer?.name === name) return answer.outcome;
  if (answer !== undefined) return refusal('ID_REUSED', `id ${id} belongs to a command ${answer.name}: give ${name} an id of its own`);
  const fact = use === 'USED' ? 'was applied so long ago that its result is forgotten' : 'is over a day old, and may have been applied';
  return refusal('ID_EXPIRED', `the command with id ${id} ${fact}. It was not applied now`, { mayHaveBeenApplied: true });
}
