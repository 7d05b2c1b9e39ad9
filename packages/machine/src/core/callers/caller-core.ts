/**
 * A caller of a machine (docs/decisions/callers.md). It has a session and numbers its commands as a
 * replica does, so the log applies them once and in order. But it reads no entry: a replica tells
 * it what the ledger has for its session.
 */
import type { Clock, Random, Timer } from '@quorate/ports';
import { assert, concatBytes } from '@quorate/protocol/internal';
import type { Machine } from '../definition.js';
import { MachineError } from '../machine-error.js';
import type { Limits } from '../machine-options.js';
import { type PendingCall, rejectCall, resolveCall } from '../replica/call.js';
import { checkCallBytes, checkCalls } from '../replica/call-limits.js';
import { type Command, type Encoded, encodeCommand } from '../replica/command-encoding.js';
import { type Batch, Outbox, type Submission } from '../replica/outbox.js';
import { nonceOf } from '../replica/sender.js';
import { SESSION_IDLE_MS } from '../state/ledger.js';
import { FORMAT, type GoneRecord, type Header, type HelloRecord, Type } from '../state/records.js';
import { versionOf } from '../state/versions.js';
import { pack } from '../values/tokens.js';
import { type Answer, decodeAnswer, EVERYBODY, NOBODY, type Question, type Request } from './messages.js';
import { type Query, Questions } from './questions.js';
import { Routing, TICK_MS } from './routing.js';

/** The room that an entry of a caller needs besides its commands. */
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
  /** Tries to add an entry. `onAppended` follows, or else `onDisconnected`. */
  append(entry: Uint8Array, serial: number): void;
  /** Reports that `needsReplica` has become true. */
  onNeedsReplica(): void;
}

interface CallerParts {
  readonly machine: Machine;
  readonly port: CallerPort;
  readonly clock: Clock;
  readonly random: Random;
  readonly limits: Limits;
}

export class CallerCore {
  readonly outbox = new Outbox();
  /** The newest version that is known to have begun. */
  version = 0;
  #stateBytes = 0;
  #snapshotBytes = 0;
  /** The reason why the state must not grow, as of the last answer. */
  #refusal: string | undefined;
  readonly #parts: CallerParts;
  readonly #questions = new Questions();
  readonly #routing: Routing;
  /** A caller that is LOADING a replica goes on calling. While it DRAINS, new commands wait. */
  #stage: 'CALLING' | 'LOADING' | 'DRAINING' | 'STOPPED' = 'CALLING';
  #hasFailedToLoad = false;
  /** True once a call has waited a tick for the own replica. A session is then worth its writes. */
  #loadsSlowly = false;
  #onDrained: ((waiting: readonly Submission[]) => void) | undefined;
  /** The call that waits for the first session. */
  #greeting: PendingCall | undefined;
  /** The number of the session; 0 while there is none. */
  #session = 0;
  #nonce: number;
  #serial = 0;
  /**
   * True if a replica has confirmed the session, by an answer to the request `#doubtedAt` or a
   * later one. Until then no entry names the session, because it may be that of somebody else.
   */
  #isConfirmed = false;
  #doubtedAt = 1;
  #heardAtMs = 0;
  #isConnected = false;
  #mustRequest = false;
  #mustRepeat = false;
  #isScheduled = false;
  #timer: Timer | undefined;

  constructor(parts: CallerParts) {
    this.#parts = parts;
    this.#nonce = nonceOf(parts.random);
    this.#routing = new Routing(parts.random);
  }

  get needsReplica(): boolean {
    if (this.#stage !== 'CALLING' || (this.#hasFailedToLoad && this.hasReplicas)) return false;
    return this.#routing.needsReplica(Math.max(this.#stateBytes, this.#snapshotBytes));
  }

  get hasReplicas(): boolean {
    return this.#routing.hasReplicas;
  }

  /** @throws MachineError if the command is refused. */
  encode(command: Command, shrinks: boolean): Encoded {
    const { machine, port, limits } = this.#parts;
    checkCalls(limits, this.outbox.count);
    const encoded = encodeCommand(machine, command, Math.min(limits.commandBytesMax, port.entryBytesMax - HEADER_BYTES_MAX));
    if (this.#refusal !== undefined && !shrinks) {
      // Only an answer can show that the state has shrunk.
      if (this.#parts.clock.now() - this.#heardAtMs >= TICK_MS) this.greet();
      throw new MachineError('STATE_TOO_LARGE', this.#refusal);
    }
    checkCallBytes(limits, this.outbox.bytes, encoded);
    return encoded;
  }

  submit(submission: Submission): void {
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

  /** Notes that this process is opening a replica. Without a session, calls wait a tick for it. */
  expectReplica(): void {
    if (this.#stage === 'CALLING') this.#stage = 'LOADING';
  }

  /** Notes that no replica could be opened. From now on, this caller waits for silent ones. */
  forgoReplica(): void {
    assert(this.#stage === 'LOADING', 'only an expected replica can fail to open');
    this.#stage = 'CALLING';
    this.#hasFailedToLoad = true;
    this.#request();
  }

  /** Waits for the outcomes of the sent commands, and then stops and passes on the others. */
  drain(onDrained: (waiting: readonly Submission[]) => void): void {
    assert(this.#stage === 'LOADING', 'a caller hands over once, to a replica that it has expected');
    this.#stage = 'DRAINING';
    this.#onDrained = onDrained;
    this.#routing.addressee = EVERYBODY;
    this.#request();
  }

  /** Fails all calls, and gives up the session. */
  stop(error: MachineError): void {
    this.#failOverdue(Infinity, () => error);
    this.#questions.sweep((call) => rejectCall(call, error));
    this.#leave();
  }

  /** Takes note of the newest snapshot. */
  onSnapshot({ version, bytes }: { readonly version: number; readonly bytes: number }): void {
    this.version = Math.max(this.version, version);
    this.#snapshotBytes = bytes;
  }

  onReplicas(replicas: readonly string[]): void {
    if (this.#routing.onReplicas(replicas)) this.#request();
  }

  /** Notes that another caller has opened a replica, which has had no time to answer. */
  onStandIn(): void {
    this.#routing.restart();
    this.#request();
  }

  /** Notes that entries can be appended. The servers may have gone back since the last ones. */
  onConnected(): void {
    this.#isConnected = true;
    this.#routing.restart();
    this.#doubt();
  }

  onDisconnected(): void {
    this.#isConnected = false;
  }

  onAppended(serial: number): void {
    this.#routing.onAppended(serial);
  }

  /** @throws MachineError if this caller cannot go on. */
  onAnswer(bytes: Uint8Array): void {
    const { machine, clock } = this.#parts;
    const answer = decodeAnswer(bytes);
    if (answer === undefined || answer.serial > this.#serial || this.#stage === 'STOPPED') return;
    // A slow replica may have replaced an answer that was still unread.
    if (answer.serial < Math.max(this.#doubtedAt, this.#routing.heard)) return this.#request();
    this.#routing.onAnswer(answer);
    this.#heardAtMs = clock.now();
    this.version = Math.max(this.version, answer.version);
    this.#stateBytes = answer.stateBytes;
    this.#refusal = answer.refusal && `replica ${answer.replica} reports: ${answer.refusal}`;
    this.#collect(answer);
    if (answer.machine !== machine.name || (answer.version > machine.version && this.#session === 0))
      versionOf(machine, answer.machine, answer.version);
    this.#questions.onAnswer(answer);
    if (this.#greeting !== undefined) resolveCall(this.#greeting, undefined);
    this.#mustRequest ||= answer.wantsReceipt || answer.replica !== this.#routing.addressee;
    if (this.#isWaiting || this.#stage === 'DRAINING') this.#schedule();
  }

  /** Takes the outcomes of an answer, and begins a new session if the old one is over. */
  #collect(answer: Answer): void {
    this.#session ||= answer.session;
    // The ledger must have at least what this caller has heard before.
    const hasGoneBack = !this.#isConfirmed && answer.answered + answer.outcomes.length < this.outbox.answered;
    const isKnown = answer.session !== 0 && answer.session === this.#session && !hasGoneBack;
    if (isKnown) this.outbox.settle(answer);
    this.#isConfirmed = isKnown && !answer.hasEnded;
    if (this.#isConfirmed) return;
    const message = 'the log has forgotten this caller, which was cut off for long, or the servers have lost data';
    this.outbox.renumber(isKnown ? undefined : new MachineError('OUTCOME_LOST', message));
    this.#session = 0;
    this.#nonce = nonceOf(this.#parts.random);
    this.#doubt();
  }

  #doubt(): void {
    this.#isConfirmed = false;
    this.#doubtedAt = this.#serial + 1;
    this.#mustRepeat = true;
    this.#request();
  }

  get #isWaiting(): boolean {
    return this.outbox.count + this.#questions.count > 0 || this.#greeting?.isSettled === false;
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
    this.#isScheduled = false;
    if (this.#stage === 'DRAINING' && this.outbox.sent.length === 0) return this.#handOver();
    if (this.#stage === 'STOPPED' || !this.#isWaiting) return;
    this.#timer ??= this.#parts.clock.setTimer(TICK_MS, this.#onTick);
    if (this.#isConnected && this.#routing.hasReplicas && (this.#stage === 'CALLING' || this.#session !== 0 || this.#loadsSlowly))
      this.#send();
  };

  readonly #onTick = (): void => {
    const { machine, port, clock } = this.#parts;
    this.#timer = undefined;
    this.#failOverdue(clock.now(), () => {
      const obstacle = port.obstacle ?? (this.#stage === 'CALLING' ? 'no replica has answered' : 'it is becoming a replica');
      return new MachineError('TIMEOUT', `caller ${port.name} of ${machine.name} has waited for timeoutMs: ${obstacle}`);
    });
    this.#questions.sweep();
    this.#loadsSlowly ||= this.#stage === 'LOADING' && this.outbox.count + this.#questions.count > 0;
    if (this.#isConnected && this.#isWaiting && this.#routing.tick()) this.#mustRequest = true;
    if (this.needsReplica) port.onNeedsReplica();
    this.#endTurn();
  };

  #send(): void {
    const { machine, port, clock } = this.#parts;
    // A replica that has started after the end of the session could not tell what that has applied.
    if (this.#isConfirmed && clock.now() - this.#heardAtMs > SESSION_IDLE_MS / 2) this.#doubt();
    if (this.#isConfirmed) this.#sendCommands();
    while (this.#mustRequest || this.#questions.needsRequest) {
      const hello: HelloRecord = [Type.HELLO, machine.name, machine.version, port.name, this.#nonce];
      this.#append(0, this.#session === 0 ? [pack(hello)] : [], this.#questions.takeUnasked(this.#serial + 1));
    }
  }

  #sendCommands(): void {
    const { entryBytesMax, appendsMax } = this.#parts.port;
    if (this.#mustRepeat) for (const batch of this.outbox.sent) this.#appendBatch(batch);
    this.#mustRepeat = false;
    if (this.#stage === 'DRAINING') return;
    const next = (): Batch | undefined => this.outbox.takeBatch(entryBytesMax - HEADER_BYTES_MAX, appendsMax);
    for (let batch = next(); batch !== undefined; batch = next()) this.#appendBatch(batch);
  }

  #appendBatch({ first, submissions }: Batch): void {
    const records = submissions.map(({ record }) => record);
    this.#append(first, records);
  }

  #append(first: number, records: readonly Uint8Array[], questions: readonly Question[] = []): void {
    const { port } = this.#parts;
    const request: Request = [port.name, this.#nonce, ++this.#serial, this.#routing.addressee, questions, this.#questions.takeDropped()];
    // Replicas answer only from format 2 on.
    const header: Header = this.#isConfirmed ? [2, this.#session, first, this.outbox.answered] : [FORMAT, 0, 0, this.outbox.answered];
    this.#mustRequest = false;
    port.append(concatBytes([pack([...header, request]), ...records]), this.#serial);
  }

  #failOverdue(nowMs: number, error: () => MachineError): void {
    this.outbox.failOverdue(nowMs, error);
    if (this.#greeting?.isSettled === false && this.#greeting.deadlineMs <= nowMs) rejectCall(this.#greeting, error());
  }

  #handOver(): void {
    this.#leave();
    this.#onDrained?.(this.outbox.takeWaiting());
    this.#questions.sweep((call) => resolveCall(call, ASK_OWN_REPLICA));
    if (this.#greeting !== undefined) resolveCall(this.#greeting, undefined);
  }

  /** Stops. If the last entry is lost, the session ends by its silence. */
  #leave(): void {
    if (this.#stage === 'STOPPED') return;
    this.#stage = 'STOPPED';
    this.#timer?.cancel();
    this.#routing.addressee = NOBODY;
    const gone: GoneRecord = [Type.GONE, this.#session, null];
    if (this.#isConnected && this.#isConfirmed) this.#append(0, [pack(gone)]);
  }
}
