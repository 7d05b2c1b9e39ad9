/**
 * A caller of a machine (docs/decisions/services.md#callers). It has a session and numbers its
 * commands as a replica does, so the log applies them once and in order. But it reads no entry: a
 * replica tells it what the ledger has for its session.
 *
 * A query is an entry too, so it sees every completed command. Only the coordinator's queues have
 * queries. After each new connection the caller asks before it sends, because servers that have
 * gone back may have given its session's number to another. It also asks after five idle minutes.
 * An answer says since which request its replica has seen them all, and the caller asks the earlier
 * queries again.
 */
import { Backlog, type Clock, type Random, type Timer } from '@quorate/ports/internal';
import { concatBytes } from '@quorate/protocol/internal';
import type { Machine } from '../definition.js';
import { MachineError } from '../machine-error.js';
import type { Limits } from '../machine-options.js';
import { countCall, type PendingCall, rejectCall, resolveCall, sharedError } from '../replica/call.js';
import { checkCallBytes, checkCalls } from '../replica/call-limits.js';
import { type Command, encodeCommand } from '../replica/command-encoding.js';
import { type Batch, Outbox, type Submission } from '../replica/outbox.js';
import { nonceOf } from '../replica/sender.js';
import { SESSION_IDLE_MS } from '../state/ledger.js';
import { FORMAT, type GoneRecord, type Header, type HelloRecord, Type } from '../state/records.js';
import { versionOf } from '../state/versions.js';
import { pack } from '../values/tokens.js';
import { type Answer, decodeAnswer, NOBODY, type Question, type Request } from './messages.js';
import { type Query, Questions } from './questions.js';
import { isFinalRole, isLoading } from './role.js';
import { RoleKeeper } from './role-keeper.js';
import { BEFORE_STANDING_IN, BEFORE_STAYING, graceOf, Routing } from './routing.js';
import { StepDownProbe } from './step-down-probe.js';

/** The interval at which waiting calls are looked after. */
const TICK_MS = 250;
/** The time between two requests that only test the replica, while calls wait. */
const QUIET_TICKS_MAX = 20;
/** The time for which the size of the state in an answer is taken for the present one. */
const RECENT_MS = 5_000;

/** The space that an entry of a caller needs besides its commands. */
const HEADER_BYTES_MAX = 2_048;

/** The result of a query that the caller's own replica has to run. */
export const ASK_OWN_REPLICA = Symbol('ask the own replica');

/** The log, as a caller sees it. It calls the core in later turns. */
export interface CallerPort {
  /** A name that no other caller or replica has. */
  readonly name: string;
  readonly entryBytesMax: number;
  readonly appendsMax: number;
  /** The reason why the log is out of reach, for the message of a timeout. */
  readonly obstacle: string | undefined;
  /** Returns false if the own replica knows that commands must wait for a snapshot. */
  askForRoom?(): boolean;
  /** Tries to add an entry. Its `onAppended` follows, or else `onDisconnected`. */
  append(entry: CallerEntry): void;
  /** Reports that a change of the role is due. */
  onDue(): void;
  /** Reports that the role has changed. */
  onRole(): void;
}

export interface CallerEntry {
  readonly data: Uint8Array;
  /** True if another process is to answer it. */
  readonly isForOthers: boolean;
  onAppended(): void;
}

interface CallerParts {
  readonly machine: Machine;
  readonly port: CallerPort;
  readonly clock: Clock;
  readonly random: Random;
  readonly limits: Limits;
  /** False if missing or slow replicas are no reason to open one. */
  readonly standsIn: boolean;
  /** False if a caller that has opened a replica stays one. */
  readonly stepsDown: boolean;
}

/**
 * The session of a caller in the ledger. A replica confirms it by an answer to the request
 * `doubtedAt` or a later one. Until then no entry names it, because it may be that of another.
 */
interface Session {
  readonly state: 'NONE' | 'UNCONFIRMED' | 'CONFIRMED';
  readonly number: number;
  readonly nonce: number;
  readonly doubtedAt: number;
}

interface Contents {
  /** The number of the first command among the records. */
  readonly first?: number;
  readonly records?: readonly Uint8Array[];
  readonly questions?: readonly Question[];
  readonly addressee?: string;
}

export class CallerCore {
  readonly outbox = new Outbox();
  readonly roles: RoleKeeper;
  /** The newest version that is known to have begun. */
  version = 0;
  readonly #parts: CallerParts;
  readonly #backlog: Backlog;
  readonly #questions = new Questions();
  readonly #routing: Routing;
  readonly #stepDownProbe: StepDownProbe;
  /** The last answer. Its refusal is the reason why the state must not grow. */
  #heard: { readonly atMs: number; readonly stateBytes: number; readonly refusal?: string | undefined } = { atMs: 0, stateBytes: 0 };
  /** True once a call has waited a tick for the own replica. The caller then opens a session. */
  #loadsSlowly = false;
  /** The call that waits for the first session. */
  #greeting: PendingCall | undefined;
  #session: Session;
  #snapshotBytes = 0;
  #serial = 0;
  #quietTicks = 0;
  #isConnected = false;
  #mustRequest = false;
  #mustRepeat = false;
  #isScheduled = false;
  #timer: Timer | undefined;

  constructor(parts: CallerParts) {
    const { port, clock, random, standsIn, stepsDown } = parts;
    const thresholds = stepsDown ? BEFORE_STANDING_IN : BEFORE_STAYING;
    const routing = new Routing({ clock, random, thresholds, isWaiting: () => this.isWaiting, onLate: this.#onLate });
    const others = (): string[] => routing.replicas?.filter((replica) => this.#isConnected && replica !== routing.own) ?? [];
    this.#parts = parts;
    this.#backlog = new Backlog(clock);
    this.#session = this.#noSession();
    this.#routing = routing;
    this.#stepDownProbe = new StepDownProbe({ clock, random, others, probe: this.#probe, onPassed: () => port.onDue() });
    this.roles = new RoleKeeper({ clock, routing, stepDownProbe: this.#stepDownProbe, standsIn, stepsDown, onRole: this.#onRole });
  }

  /** The size that a new replica must hold at least: by the snapshot, and by a recent answer. */
  get knownBytes(): number {
    return Math.max(this.#snapshotBytes, this.#silenceMs < RECENT_MS ? this.#heard.stateBytes : 0);
  }

  get hasReplicas(): boolean {
    return this.#routing.hasReplicas;
  }

  /** True while any call lacks its answer. */
  get isWaiting(): boolean {
    return this.outbox.count + this.#questions.count > 0 || this.#greeting?.isSettled === false;
  }

  /** @throws MachineError if the command is refused. */
  encode(command: Command, shrinks: boolean): Uint8Array {
    const { machine, port, limits } = this.#parts;
    checkCalls(limits, this.outbox.count, this.#backlog);
    const record = encodeCommand(machine, command, Math.min(limits.commandBytesMax, port.entryBytesMax - HEADER_BYTES_MAX));
    if (this.#heard.refusal !== undefined && !shrinks) {
      // Only an answer can show that the state has shrunk.
      if (this.#silenceMs >= TICK_MS) this.greet();
      throw new MachineError('STATE_TOO_LARGE', this.#heard.refusal);
    }
    checkCallBytes(limits, this.outbox.bytes, record);
    return record;
  }

  submit(submission: Submission): void {
    countCall(submission, this.#backlog, submission.record.length);
    this.outbox.add(submission);
    this.#schedule();
  }

  /** Lets a replica run a query, on a state that has every command completed so far. */
  ask(query: Query, call: PendingCall): void {
    this.#questions.add(query, call);
    this.#schedule();
  }

  /** Asks for an answer although no command waits, and resolves a call then. */
  greet(call: PendingCall = { resolve() {}, reject() {}, deadlineMs: Infinity, isSettled: false }): void {
    if (this.#greeting?.isSettled === false) return;
    this.#greeting = call;
    this.#request();
  }

  /** Fails all calls, and gives up the session. */
  stop(error: MachineError): void {
    this.#failOverdue(Infinity, () => error);
    this.#questions.sweep((call) => rejectCall(call, error));
    this.roles.take('stop');
  }

  /** Takes note of the newest snapshot. */
  onSnapshot({ version, bytes }: { readonly version: number; readonly bytes: number }): void {
    this.version = Math.max(this.version, version);
    this.#snapshotBytes = bytes;
    this.onSize(bytes);
  }

  /** Takes note of a size that the state has at least. */
  onSize(bytes: number): void {
    this.#routing.stateBytes = Math.max(this.#routing.stateBytes, bytes);
  }

  onReplicas(replicas: readonly string[]): void {
    if (this.#routing.onReplicas(replicas)) this.#request();
    this.#stepDownProbe.resume();
  }

  /** Notes that another caller has opened a replica, which has had no time to answer. */
  onStandIn(): void {
    this.#routing.resetLateness();
    this.#request();
  }

  /** Notes that entries can be appended. The servers may have gone back since the last ones. */
  onConnected(): void {
    this.#isConnected = true;
    this.#stepDownProbe.resume();
    this.#doubt();
  }

  /** Notes that the log may no longer be full. The next tick would notice that too. */
  onRoom(): void {
    this.#schedule();
  }

  onDisconnected(): void {
    this.#isConnected = false;
    this.#routing.stopTiming();
    this.#stepDownProbe.suspend();
  }

  /** @throws MachineError if this caller cannot go on. */
  onAnswer(bytes: Uint8Array): void {
    const { machine, clock } = this.#parts;
    const answer = decodeAnswer(bytes);
    if (answer === undefined || answer.serial > this.#serial || isFinalRole(this.roles.role)) return;
    if (this.#routing.own !== undefined && answer.replica !== this.#routing.own) return this.#stepDownProbe.onAnswer(answer);
    // A slow replica may have replaced an answer that was still unread.
    if (answer.serial < Math.max(this.#session.doubtedAt, this.#routing.heard)) return this.#request();
    this.#routing.onAnswer(answer);
    this.version = Math.max(this.version, answer.version);
    const refusal = answer.refusal && `replica ${answer.replica} reports: ${answer.refusal}`;
    this.#heard = { atMs: clock.now(), stateBytes: answer.stateBytes, refusal };
    this.#routing.stateBytes = answer.stateBytes;
    this.#collect(answer);
    if (answer.machine !== machine.name || (answer.version > machine.version && this.#session.state === 'NONE'))
      versionOf(machine, answer.machine, answer.version);
    this.#questions.onAnswer(answer);
    if (this.#greeting !== undefined) resolveCall(this.#greeting, undefined);
    this.#mustRequest ||= answer.wantsReceipt || answer.replica !== this.#routing.addressee;
    if (this.isWaiting || this.roles.role === 'DRAINING') this.#schedule();
  }

  /** Takes the outcomes of an answer, and begins a new session if the old one is over. */
  #collect(answer: Answer): void {
    const { state, number } = this.#session;
    // The ledger must have at least what this caller has heard before.
    const hasGoneBack = state !== 'CONFIRMED' && answer.answered + answer.outcomes.length < this.outbox.answered;
    const isKnown = answer.session !== 0 && (state === 'NONE' || answer.session === number) && !hasGoneBack;
    if (isKnown) this.outbox.settle(answer);
    if (isKnown && !answer.hasEnded) {
      this.#session = { ...this.#session, state: 'CONFIRMED', number: answer.session };
      return;
    }
    const message = 'the log has forgotten this caller, which was cut off for long, or the servers have lost data';
    this.outbox.renumber(isKnown ? undefined : new MachineError('OUTCOME_LOST', message));
    this.#session = this.#noSession();
    this.#request();
  }

  #noSession(): Session {
    return { state: 'NONE', number: 0, nonce: nonceOf(this.#parts.random), doubtedAt: this.#serial + 1 };
  }

  #doubt(): void {
    const state = this.#session.state === 'NONE' ? 'NONE' : 'UNCONFIRMED';
    this.#session = { ...this.#session, state, doubtedAt: this.#serial + 1 };
    this.#mustRepeat = true;
    this.#request();
  }

  get #silenceMs(): number {
    return this.#parts.clock.now() - this.#heard.atMs;
  }

  /** Makes a request follow, if a call waits. */
  #request(): void {
    this.#mustRequest = true;
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#parts.clock.defer(this.#endTurn);
  }

  readonly #endTurn = (): void => {
    const { role } = this.roles;
    this.#isScheduled = false;
    if (role === 'DRAINING' && this.outbox.sent.length === 0) return this.#handOver();
    if (isFinalRole(role) || !this.isWaiting) return;
    this.#timer ??= this.#parts.clock.setTimer(TICK_MS, this.#onTick);
    const awaitsOwnReplica = isLoading(role) && this.#session.state === 'NONE' && !this.#loadsSlowly;
    if (this.#isConnected && this.#routing.hasReplicas && !awaitsOwnReplica) this.#send();
  };

  readonly #onTick = (): void => {
    const { machine, port, clock, standsIn } = this.#parts;
    const { role } = this.roles;
    this.#timer = undefined;
    this.#failOverdue(clock.now(), () => {
      const advice = standsIn ? '' : '. Keep a replica running, or remove the option standIn: false';
      const obstacle = port.obstacle ?? (role === 'CALLER' ? `no replica has answered${advice}` : 'it is becoming a replica');
      return new MachineError('TIMEOUT', `caller ${port.name} of ${machine.name} has waited for timeoutMs: ${obstacle}`);
    });
    this.#questions.sweep();
    this.#loadsSlowly ||= isLoading(role) && this.outbox.count + this.#questions.count > 0;
    this.#mustRequest ||= ++this.#quietTicks === QUIET_TICKS_MAX;
    if (this.roles.due !== undefined) port.onDue();
    this.#endTurn();
  };

  readonly #onLate = (asksAgain: boolean): void => {
    if (asksAgain) this.#request();
    if (this.roles.due !== undefined) this.#parts.port.onDue();
  };

  readonly #onRole = (): void => {
    const { role } = this.roles;
    if (isFinalRole(role)) this.#leave();
    else if (!isLoading(role)) this.#request();
    this.#parts.port.onRole();
  };

  readonly #probe = (replica: string, onAppended: (graceMs: number) => void): number => {
    this.#append({ addressee: replica }, onAppended);
    // Only the addressee of the last request runs the queries that wait.
    this.#request();
    return this.#serial;
  };

  #send(): void {
    const { machine, port } = this.#parts;
    // A replica that has started after the end of the session could not tell what that has applied.
    if (this.#session.state === 'CONFIRMED' && this.#silenceMs > SESSION_IDLE_MS / 2) this.#doubt();
    const { state, nonce } = this.#session;
    if (state === 'CONFIRMED') this.#sendCommands();
    while (this.#mustRequest || this.#questions.needsRequest) {
      const hello: HelloRecord = [Type.HELLO, machine.name, machine.version, port.name, nonce];
      this.#appendTimed({ records: state === 'NONE' ? [pack(hello)] : [], questions: this.#questions.takeUnasked(this.#serial + 1) });
    }
  }

  #sendCommands(): void {
    const { entryBytesMax, appendsMax } = this.#parts.port;
    if (this.#mustRepeat) for (const batch of this.outbox.sent) this.#appendBatch(batch);
    this.#mustRepeat = false;
    if (this.roles.role === 'DRAINING' || this.#parts.port.askForRoom?.() === false) return;
    const next = (): Batch | undefined => this.outbox.takeBatch(entryBytesMax - HEADER_BYTES_MAX, appendsMax);
    for (let batch = next(); batch !== undefined; batch = next()) this.#appendBatch(batch);
  }

  #appendBatch({ first, submissions }: Batch): void {
    this.#appendTimed({ first, records: submissions.map(({ record }) => record) });
  }

  #appendTimed(contents: Contents): void {
    const serial = this.#serial + 1;
    this.#append(contents, (graceMs) => {
      this.#quietTicks = 0;
      if (this.#isConnected) this.#routing.onAppended(serial, graceMs);
    });
  }

  #append(contents: Contents, onAppended: (graceMs: number) => void): void {
    const { first = 0, records = [], questions = [], addressee = this.#routing.addressee } = contents;
    const { port, clock } = this.#parts;
    const { state, number, nonce } = this.#session;
    const request: Request = [port.name, nonce, ++this.#serial, addressee, questions, this.#questions.takeDropped()];
    // Replicas answer only from format 2 on.
    const header: Header = state === 'CONFIRMED' ? [2, number, first, this.outbox.answered] : [FORMAT, 0, 0, this.outbox.answered];
    const data = concatBytes([pack([...header, request]), ...records]);
    const isForOthers = addressee !== NOBODY && addressee !== this.#routing.own;
    const sentAtMs = clock.now();
    this.#mustRequest = false;
    port.append({ data, isForOthers, onAppended: () => onAppended(graceOf(clock.now() - sentAtMs, data.length)) });
  }

  #failOverdue(nowMs: number, error: () => MachineError): void {
    this.outbox.failOverdue(nowMs, sharedError(error));
    if (this.#greeting?.isSettled === false && this.#greeting.deadlineMs <= nowMs) rejectCall(this.#greeting, error());
  }

  #handOver(): void {
    this.roles.take('drained');
    this.#questions.sweep((call) => resolveCall(call, ASK_OWN_REPLICA));
    if (this.#greeting !== undefined) resolveCall(this.#greeting, undefined);
  }

  /** Gives up the session. If this last entry is lost, the session ends by its silence. */
  #leave(): void {
    const { state, number } = this.#session;
    const gone: GoneRecord = [Type.GONE, number, null];
    if (this.#isConnected && state === 'CONFIRMED') this.#append({ records: [pack(gone)], addressee: NOBODY }, () => {});
    this.#timer?.cancel();
    this.onDisconnected();
  }
}
