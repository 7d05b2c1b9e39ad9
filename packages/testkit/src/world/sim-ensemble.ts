/** The servers of a simulation: real code on simulated ports. They can crash, restart and pause. */

import type { Random, VirtualClock } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import {
  type Config,
  type Effect,
  type FoundingOptions,
  hasQuorum,
  type Input,
  type Mark,
  paced,
  type Sid,
  type Status,
  type Storage,
  type Transport,
  type WireViolation,
} from '@quorate/zab/internal';
import type { ByteFault, ByteFaultRate } from './byte-faults.js';
import { configOf, type Knobs, sidsOf } from './knobs.js';
import { LogDisk } from './log-disk.js';
import { between, type RandomStreams } from './random-streams.js';
import type { DiskBackup, DiskObserver, ServerDisk } from './server-disk.js';
import { simFramedTransport } from './sim-byte-transport.js';
import { SimDisk } from './sim-disk.js';
import type { SimNetwork } from './sim-network.js';
import { HostClock, SimProcess } from './sim-process.js';
import { SimTransport } from './sim-transport.js';

/** One incarnation of a server, from its start to its crash: Zab alone or a whole server. */
export interface SimServer {
  readonly status: Status;
  /** The last txn that the state machine has applied. */
  readonly lastZxid: Zxid;
  /** The voters that it takes for synchronized. */
  readonly members?: readonly Sid[];
  /** The means to change the members, as on `Server`. Absent if they are fixed. */
  readonly reconfigurer?: { readonly config: Config; reconfigure(config: Config): number };
  start(): void;
  stop(): void;
  /** Returns the whole replicated state as bytes. Absent if another checker compares it. */
  state?(): Uint8Array;
  /** Asks a leader to hand over. */
  handOver(to: Sid | undefined): void;
}

/** The ports, settings and callbacks of a server. */
export interface ServerContext {
  readonly sid: Sid;
  readonly config: Config;
  readonly process: SimProcess;
  readonly network: SimNetwork;
  readonly transport: Transport;
  readonly storage: Storage;
  readonly random: Random;
  readonly knobs: Knobs;
  /** The options for founding the ensemble; absent if it is already founded. */
  readonly founding?: FoundingOptions | undefined;
  readonly onInput: (input: Input) => void;
  readonly onEffect: (effect: Effect) => void;
  /** Called from within the delivery of a configuration. */
  readonly onConfig: () => void;
  readonly onFailure: (error: Error) => void;
}

/** Returns the options that Zab's `Replica` and `Server` have in common. */
export function replicaOptionsOf({
  sid,
  config,
  transport,
  storage,
  process,
  knobs,
  founding,
  onInput,
  onEffect,
  onFailure,
}: ServerContext) {
  const { tickTimeMs, initLimit, syncLimit, snapshotEvery, limits } = knobs;
  const ports = { transport, storage, clock: process };
  const settings = { tickTimeMs, initLimit, syncLimit, limits, ...(snapshotEvery !== undefined && { snapshotEvery }) };
  return { sid, config, ...ports, ...settings, ...(founding !== undefined && { founding }), onInput, onEffect, onFailure };
}

export interface EnsembleObserver extends DiskObserver {
  onStart?(sid: Sid, config: Config): void;
  onInput(sid: Sid, input: Input): void;
  onEffect(sid: Sid, effect: Effect): void;
  /** Called when a server has crashed or stopped. */
  onDown(sid: Sid): void;
  /** Called before all disks are put back to earlier copies. */
  onGoingBack?(): void;
  /** Called when a server stops because of an error. */
  onFailure(sid: Sid, error: Error): void;
  /** Called when a byte channel breaks its contract. */
  onByteFault?(sid: Sid, fault: ByteFault): void;
  /** Called when a server detects that a byte channel broke its contract. */
  onViolation?(sid: Sid, violation: WireViolation): void;
}

const ENSEMBLE_NAME = 'simulated';

/** Returns the initial mark of a voter's store: founded, prepared for a founding, or empty. */
function initialMark({ founds, reconfigures }: Knobs): Mark | undefined {
  if (founds !== true) return { ensembleId: ENSEMBLE_NAME };
  return reconfigures === true ? { ensembleId: ENSEMBLE_NAME, begins: 0 as Zxid, isPending: true } : undefined;
}

interface Environment {
  readonly knobs: Knobs;
  readonly clock: VirtualClock;
  readonly streams: RandomStreams;
  readonly network: SimNetwork;
}

export interface SimEnsembleOptions<S extends SimServer> {
  readonly observer: EnsembleObserver;
  readonly createServer: (context: ServerContext) => S;
  /** Returns the value of `SimEnsemble.required`. Absent if the members are fixed. */
  readonly required?: (() => readonly Config[]) | undefined;
  /** Wraps a server's ports, for tests of the checkers. */
  readonly wrapStorage?: ((storage: Storage, sid: Sid, process: SimProcess) => Storage) | undefined;
  readonly wrapTransport?: ((transport: Transport, sid: Sid) => Transport) | undefined;
}

/** The computer of one server. It outlives the server's processes. */
interface Host<S> {
  readonly sid: Sid;
  readonly disk: ServerDisk;
  readonly clock: HostClock;
  process?: SimProcess | undefined;
  server?: S | undefined;
  /** The configuration that the server is started with. */
  config: Config;
  /** The voters that this server alone is told not to elect, from its next start on. */
  distrusted?: readonly Sid[] | undefined;
  isRetired?: boolean;
  onConfig?: (() => void) | undefined;
}

export class SimEnsemble<S extends SimServer> {
  /** Voters, observers and spares. */
  readonly sids: readonly Sid[];
  readonly #initial: readonly Config[];
  readonly #options: Environment & SimEnsembleOptions<S>;
  readonly #hosts = new Map<Sid, Host<S>>();
  readonly #transports = new Map<Sid, SimTransport>();
  readonly #faultRate: ByteFaultRate;
  readonly #transportRandom: Random;
  readonly #serverRandom: Random;
  #starts = 0;

  constructor({ knobs, clock, streams, network }: Environment, options: SimEnsembleOptions<S>) {
    this.#options = { knobs, clock, streams, network, ...options };
    const config = configOf(knobs);
    this.#initial = [config];
    this.sids = sidsOf(knobs);
    this.#faultRate = { permille: knobs.spoilPermille };
    this.#transportRandom = streams.stream('transport');
    this.#serverRandom = streams.stream('machines');
    const skew = streams.stream('wall clocks');
    for (const sid of this.sids) {
      const mark = config.voters.includes(sid) ? initialMark(knobs) : undefined;
      const diskOptions = { sid, clock, knobs, mark, random: streams.stream(`disk ${sid}`), observer: options.observer };
      const disk = knobs.logDisks ? new LogDisk(diskOptions) : new SimDisk(diskOptions);
      this.#hosts.set(sid, { sid, disk, config, clock: new HostClock(clock, between(skew, -5000, 5000)) });
    }
  }

  /** The configurations that each need a quorum. There are several only during a change. */
  get required(): readonly Config[] {
    return this.#options.required?.() ?? this.#initial;
  }

  /** The newest committed configuration. */
  get config(): Config {
    return this.required[0] as Config;
  }

  /** Returns true if these servers suffice to keep the ensemble going. */
  isQuorum(isMember: (sid: Sid) => boolean): boolean {
    return this.required.every((config) => hasQuorum(config, isMember));
  }

  /** Returns true if the other servers with intact disks are a quorum. */
  canRestore(sid: Sid): boolean {
    return this.isQuorum((other) => other !== sid && this.disk(other).counts);
  }

  /** The servers that are not retired. */
  get inService(): readonly Sid[] {
    return this.sids.filter((sid) => this.#hosts.get(sid)?.isRetired !== true);
  }

  /** Stops a server. It cannot be started until it is recalled. */
  retire(sid: Sid): void {
    this.crash(sid);
    this.#host(sid).isRetired = true;
  }

  recall(sid: Sid): void {
    this.#host(sid).isRetired = false;
  }

  /** Gives a stopped server an empty disk and the current configuration, like a new machine. */
  reinstall(sid: Sid): void {
    const host = this.#host(sid);
    host.disk.wipe();
    // Only the initial configuration has `neverLead`, on which all servers must agree.
    if (this.#options.knobs.neverLead === undefined) host.config = { ...this.config, version: 0 };
  }

  /** Restarts a server with a `neverLead` of its own, or with the common one again. */
  setNeverLead(sid: Sid, sids: readonly Sid[] | undefined): void {
    const host = this.#host(sid);
    if (host.distrusted === sids) return;
    host.distrusted = sids;
    if (!this.isUp(sid)) return;
    this.crash(sid);
    this.start(sid);
  }

  /** Puts back a copy of every disk. All servers must be down. */
  restoreAll(copies: readonly DiskBackup[]): void {
    this.#options.observer.onGoingBack?.();
    for (const copy of copies) copy.restore();
  }

  /** Runs a task when this server next applies a configuration, as an `onConfig` callback would. */
  onceConfigApplied(sid: Sid, task: () => void): void {
    const host = this.#host(sid);
    host.onConfig = () => {
      host.onConfig = undefined;
      task();
    };
  }

  /** Returns the running server, or undefined if it is down. */
  server(sid: Sid): S | undefined {
    return this.#hosts.get(sid)?.server;
  }

  process(sid: Sid): SimProcess | undefined {
    return this.#hosts.get(sid)?.process;
  }

  isUp(sid: Sid): boolean {
    return this.server(sid) !== undefined;
  }

  isPaused(sid: Sid): boolean {
    return this.process(sid)?.isPaused === true;
  }

  /** The serving leader. If several servers claim to be it, the one with the highest epoch. */
  get leader(): Sid | undefined {
    let best: Sid | undefined;
    let epoch = -1;
    for (const sid of this.sids) {
      const status = this.server(sid)?.status;
      if (status === undefined || !status.serving || status.state !== 'LEADING' || status.epoch <= epoch) continue;
      best = sid;
      epoch = status.epoch;
    }
    return best;
  }

  start(sid: Sid): void {
    const host = this.#host(sid);
    if (host.server !== undefined || host.isRetired === true) return;
    const { clock, network, observer, knobs, createServer, wrapStorage, wrapTransport } = this.#options;
    const process = new SimProcess(clock, host.clock);
    const transport = this.#transport(sid, process);
    const storage = host.disk.open(process);
    const neverLead = host.distrusted?.filter((other) => host.config.voters.includes(other));
    const config = neverLead === undefined ? host.config : { ...host.config, neverLead };
    observer.onStart?.(sid, config);
    host.process = process;
    host.server = createServer({
      sid,
      config,
      process,
      network,
      transport: wrapTransport?.(transport, sid) ?? transport,
      storage: wrapStorage?.(storage, sid, process) ?? storage,
      random: this.#serverRandom,
      knobs,
      founding: this.#nextFounding(),
      onInput: (input) => observer.onInput(sid, input),
      onEffect: (effect) => observer.onEffect(sid, effect),
      onConfig: () => host.onConfig?.(),
      onFailure: (error) => {
        observer.onFailure(sid, error);
        this.#ended(host);
      },
    });
    host.server.start();
  }

  /** Stops a server abruptly, between two turns or between two effects of one turn. */
  crash(sid: Sid): void {
    const host = this.#host(sid);
    if (host.server === undefined) return;
    host.server.stop();
    this.#ended(host);
  }

  disk(sid: Sid): ServerDisk {
    return this.#host(sid).disk;
  }

  clock(sid: Sid): HostClock {
    return this.#host(sid).clock;
  }

  /** Returns true if a server's disk, clock and channels are healthy, and its disk lets it vote. */
  isSound(sid: Sid): boolean {
    const { disk, clock } = this.#host(sid);
    const channelsAreLegal = !this.#options.knobs.framed || this.#faultRate.permille === 0;
    return channelsAreLegal && disk.counts && !disk.isSlow && !disk.isFull && clock.rate === 1;
  }

  /** Ends the faults of a server's disk, clock and configuration, and any pause. */
  heal(sid: Sid): void {
    const { disk, clock, process } = this.#host(sid);
    disk.heal();
    clock.rate = 1;
    process?.resume();
    this.setNeverLead(sid, undefined);
  }

  /** Makes the byte channels keep their contract from now on. */
  healChannels(): void {
    this.#faultRate.permille = 0;
  }

  #host(sid: Sid): Host<S> {
    return this.#hosts.get(sid) as Host<S>;
  }

  #nextFounding(): FoundingOptions | undefined {
    const { founds, reconfigures } = this.#options.knobs;
    if (founds !== true) return undefined;
    // Former voters may all lose their disks, and must not found another ensemble then.
    return { id: String(++this.#starts).padStart(12, '0'), fromNothing: reconfigures !== true };
  }

  #transport(sid: Sid, process: SimProcess): Transport {
    const wire = this.#wire(sid, process);
    // Simulated clients write too seldom for a streak, so none is needed.
    return this.#options.knobs.paced === true ? paced(wire, process, 0) : wire;
  }

  #wire(sid: Sid, process: SimProcess): Transport {
    const { network, knobs, observer } = this.#options;
    const common = { sid, network, process, random: this.#transportRandom };
    if (!knobs.framed) return new SimTransport({ ...common, transports: this.#transports });
    return simFramedTransport({
      faultRate: this.#faultRate,
      ...common,
      ensembleId: ENSEMBLE_NAME,
      answerTimeoutMs: knobs.tickTimeMs * 2,
      onByteFault: (fault) => observer.onByteFault?.(sid, fault),
      onViolation: (violation) => observer.onViolation?.(sid, violation),
    });
  }

  #ended(host: Host<S>): void {
    host.process?.end();
    host.process = undefined;
    host.server = undefined;
    this.#options.observer.onDown(host.sid);
  }
}
