/** A simulated client: the real `ClientMachine`, with its workload and its faults. */

import { ClientMachine, type SessionIdentity } from '@quorate/client/internal';
import type { Random } from '@quorate/ports';
import { type AuthRequest, OpCode, type ReplyMessage, type Request } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import type { SimWorld } from '../../sim-world.js';
import { between, chance, millis, pick } from '../../world/random-streams.js';
import { SimProcess } from '../../world/sim-process.js';
import { ANN, BOB, type Identity } from '../check/identities.js';
import type { ClientEnd, ClientWire } from './client-wire.js';
import { Operations } from './operations.js';
import { SimCall } from './sim-call.js';
import type { TreeSketch } from './tree-sketch.js';

/** The number of pending requests at which a client stops sending more. */
const UNANSWERED_MAX = 12;

/** The probability of a large request, which comes to about one in two seeds. */
const LARGE_PERMILLE = 2;

/** The sets of identities that a new client may authenticate as. */
const INITIAL_IDENTITIES: readonly (readonly Identity[])[] = [[], [], [ANN], [ANN], [BOB], [ANN, BOB]];

export interface SimClientOptions {
  readonly id: number;
  /** A separate stream for the `ClientMachine`, so that its draws do not change the workload. */
  readonly machineRandom: Random;
  readonly wire: ClientWire;
  /** The clients' shared guess at the tree. */
  readonly sketch: TreeSketch;
}

export class SimClient {
  readonly id: number;
  readonly #options: SimClientOptions;
  readonly #world: SimWorld;
  readonly #random: Random;
  readonly #operations: Operations;
  #process: SimProcess | undefined;
  #machine: ClientMachine | undefined;
  #ends = new Set<ClientEnd>();
  #closing = false;
  #settled = false;
  /** The time until which the client's own workload is suspended. */
  #quietUntilMs = 0;

  constructor(options: SimClientOptions) {
    this.id = options.id;
    this.#options = options;
    this.#world = options.wire.world;
    this.#random = this.#world.streams.stream(`client ${this.id}`);
    this.#operations = new Operations(this.#random, options.sketch, this.#world.knobs);
  }

  get process(): SimProcess | undefined {
    return this.#process;
  }

  get sessionId(): bigint {
    return this.#machine?.sessionId ?? 0n;
  }

  /** The id and password of the session, if there is one. */
  get session(): SessionIdentity | undefined {
    const machine = this.#machine;
    return machine === undefined || machine.sessionId === 0n ? undefined : { id: machine.sessionId, password: machine.password };
  }

  /** The host of the newest connection, which may still be opening. */
  get serverHost(): string | undefined {
    return [...this.#ends].at(-1)?.outgoing.link.to;
  }

  /** True if the client is connected and is not closing its session. */
  get isReady(): boolean {
    return this.#machine?.state === 'CONNECTED' && !this.#closing;
  }

  start(): void {
    this.#startSession();
    this.#issueRequests();
  }

  /** Stops issuing requests. */
  settle(): void {
    this.#settled = true;
  }

  /** Ends the client without closing its session. A new client with a new session starts later. */
  crash(): void {
    if (this.#process === undefined) return;
    for (const end of this.#ends)
      end.vanish({
        unsent: between(this.#random, 0, end.outgoing.length),
        delayMs: chance(this.#random, 300) ? millis(this.#random, 0, 3000) : 0,
      });
    this.#machine?.abandon();
    this.#process.end();
    this.#restartLater();
  }

  /** Resets the client's connection. Returns false if it has none. */
  cut(): boolean {
    const open = [...this.#ends];
    for (const end of open) end.reset();
    return open.length > 0;
  }

  /** Sends `count` requests at once, if the client is connected. */
  askFor(count: number): void {
    if (this.isReady) for (let i = 0; i < count; i++) this.#sendRequest(this.#operations.next());
  }

  /** Suspends the client's own workload for a while. */
  rest(ms: number): void {
    this.#quietUntilMs = this.#world.clock.now() + ms;
  }

  /** Submits a request. `done` gets the reply, or undefined if none will come. */
  submit(request: Request, done: (reply: ReplyMessage | undefined) => void): void {
    this.#machine?.submit(new SimCall(request, this.#world.verdict, done));
  }

  #startSession(): void {
    const { clock, knobs } = this.#world;
    const { wire, id, machineRandom } = this.#options;
    const process = new SimProcess(clock);
    this.#ends = new Set();
    this.#closing = false;
    this.#process = process;
    this.#machine = new ClientMachine({
      connector: wire.connector({ client: id, process, sids: this.#chooseServers(), ends: this.#ends }),
      clock: process,
      random: machineRandom,
      sessionTimeoutMs: knobs.sessionTimeoutTicks * knobs.tickTimeMs,
      canBeReadOnly: knobs.readOnlyMode && chance(this.#random, 700),
      onState: (state) => {
        if (state === 'EXPIRED' || state === 'CLOSED' || state === 'AUTH_FAILED') process.defer(() => this.#restartLater());
      },
    });
    this.#machine.start();
    for (const identity of pick(this.#random, INITIAL_IDENTITIES)) this.#authenticate(identity);
  }

  /** Returns the servers to try. Favours one server if a local session is known only there. */
  #chooseServers(): readonly Sid[] {
    const { sids } = this.#world.ensemble;
    if (this.#world.knobs.sessions === 'ensemble' || chance(this.#random, 300)) return sids;
    const home = pick(this.#random, sids);
    return [...sids, ...sids.map(() => home)];
  }

  #restartLater(): void {
    if (this.#machine === undefined) return;
    this.#machine = undefined;
    this.#process = undefined;
    this.#world.clock.setTimer(millis(this.#random, 1, 500), () => {
      if (this.#machine === undefined) this.#startSession();
    });
  }

  #issueRequests(): void {
    const { clock, knobs } = this.#world;
    if (this.#settled) return;
    clock.setTimer(millis(this.#random, 1, knobs.thinkMs * 2), () => this.#issueRequests());
    const machine = this.#machine;
    if (machine === undefined || this.#process?.isPaused === true || this.#closing || machine.pending >= UNANSWERED_MAX) return;
    if (clock.now() < this.#quietUntilMs) return;
    if (chance(this.#random, 3)) {
      // Ephemerals that are still in flight must be deleted with the session (ZOOKEEPER-1208).
      for (let i = between(this.#random, 0, 3); i > 0; i--) this.#sendRequest(this.#operations.ephemeral());
      this.#closing = true;
      machine.close(() => {});
      return;
    }
    // Large requests bypass the sketch, which holds only a few paths.
    if (chance(this.#random, LARGE_PERMILLE)) for (const request of this.#operations.large()) this.submit(request, () => {});
    if (chance(this.#random, 15)) for (const request of this.#operations.restriction()) this.#sendRequest(request);
    if (chance(this.#random, 12)) {
      // The new identity must not apply to earlier requests that are still queued.
      for (const request of this.#operations.beforeProof()) this.#sendRequest(request);
      this.#authenticate(pick(this.#random, [ANN, BOB]));
    }
    if (chance(this.#random, 1)) this.#authenticate(undefined);
    if (chance(this.#random, 15)) this.#readFreshly(between(this.#random, 2, 8));
    // Bursts put several requests in flight at once.
    const count = chance(this.#random, 150) ? between(this.#random, 2, 5) : 1;
    for (let i = 0; i < count; i++) this.#sendRequest(this.#operations.next());
  }

  /** Sends syncs with their reads at short intervals, so that some arrive during a round. */
  #readFreshly(count: number): void {
    if (count === 0 || this.#settled || this.#closing) return;
    for (const request of this.#operations.freshRead()) this.submit(request, () => {});
    this.#process?.setTimer(millis(this.#random, 0, this.#world.knobs.thinkMs), () => this.#readFreshly(count - 1));
  }

  /**
   * Authenticates on this and every later connection. Without an identity it uses an unknown
   * scheme, which ends the client.
   */
  #authenticate(identity: Identity | undefined): void {
    const auth = identity?.auth ?? new Uint8Array(0);
    const request: AuthRequest = { type: OpCode.auth, authType: 0, scheme: identity === undefined ? 'nobody' : 'digest', auth };
    this.#machine?.addAuth(new SimCall(request, this.#world.verdict, () => {}) as SimCall & { readonly request: AuthRequest });
  }

  #sendRequest(request: Request): void {
    this.submit(request, (reply) => {
      if (reply === undefined) return;
      this.#options.sketch.heard(request, reply);
      if (request.type === OpCode.sync) this.submit({ type: OpCode.getData, path: request.path, watch: false }, () => {});
    });
  }
}
