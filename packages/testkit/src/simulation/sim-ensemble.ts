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
import { LogDisk } from '../world/log-disk.js';
import { between, type RandomStreams } from '../world/random-streams.js';
import type { EarlierContent, ServerDisk } from '../world/server-disk.js';
import { simFramedTransport } from '../world/sim-byte-transport.js';
import { type DiskObserver, SimDisk, type SimDiskOptions } from '../world/sim-disk.js';
import type { SimNetwork } from '../world/sim-network.js';
import { HostClock, SimProcess } from '../world/sim-process.js';
import { SimTransport, type TransportDirectory } from '../world/sim-transport.js';
import type { Spoil, SpoilFault } from '../world/spoil.js';
import { configOf, type Knobs, sidsOf } from './knobs.js';

/** One incarnation of a server, from its start to its crash: Zab alone or a whole server. */
export interface Machine {
  readonly status: Status;
  /** The last txn that the state machine has applied. */
  readonly lastZxid: Zxid;
  /** The means to change the members, as on `Server`. Absent if they are fixed. */
  readonly reconfigurer?: { readonly config: Config; reconfigure(config: Config): number };
  start(): void;
  stop(): void;
  /** Returns the whole replicated state as bytes. Absent if another checker compares it. */
  state?(): Uint8Array;
  /** Asks a leader to hand over. */
  handOver(to: Sid | undefined): void;
}

/** The ports, settings and callbacks of a machine. */
export interface MachineContext {
  readonly sid: Sid;
  readonly config: Config;
  readonly process: SimProcess;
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

export interface EnsembleObserver extends DiskObserver {
  onStart(sid: Sid, config: Config): void;
  onInput(sid: Sid, input: Input): void;
  onEffect(sid: Sid, effect: Effect): void;
  /** Called when a server has crashed or stopped. */
  onDown(sid: Sid): void;
  /** Called before all disks are put back to earlier copies. */
  onGoingBack?(): void;
  /** Called when a server stops because of an error. */
  onFailure(sid: Sid, error: Error): void;
  /** Called when a byte channel breaks its contract. */
  onSpoilt(sid: Sid, fault: SpoilFault): void;
  /** Called when a server detects that a byte channel broke its contract. */
  onViolation(sid: Sid, violation: WireViolation): void;
}

const ENSEMBLE_NAME = 'simulated';

/** Returns the initial mark of a voter's store: founded, prepared for a founding, or empty. */
function initialMark({ founds, reconfigures }: Knobs): Mark | undefined {
  if (founds !== true) return { ensembleId: ENSEMBLE_NAME };
  return reconfigures === true ? { ensembleId: ENSEMBLE_NAME, begins: 0 as Zxid, isPending: true } : undefined;
}

export interface SimEnsembleOptions<M extends Machine> {
  readonly knobs: Knobs;
  readonly clock: VirtualClock;
  readonly streams: RandomStreams;
  readonly network: SimNetwork;
  readonly observer: EnsembleObserver;
  readonly createMachine: (context: MachineContext) => M;
  /** Returns the value of `SimEnsemble.required`. Absent if the members are fixed. */
  readonly required?: (() => readonly Config[]) | undefined;
  /** Wraps a machine's ports, for tests of the checkers. */
  readonly wrapStorage?: ((storage: Storage, sid: Sid, process: SimProcess) => Storage) | undefined;
  readonly wrapTransport?: ((transport: Transport, sid: Sid) => Transport) | undefined;
}

interface Seat<M> {
  readonly sid: Sid;
  readonly disk: ServerDisk;
  readonly clock: HostClock;
  process: SimProcess | undefined;
  machine: M | undefined;
  /** The configuration that the server is started with. */
  config: Config;
  isRetired?: boolean;
  onConfig?: (() => void) | undefined;
}

export class SimEnsemble<M extends Machine> {
  /** Voters, observers and spares. */
  readonly sids: readonly Sid[];
  readonly #initial: readonly Config[];
  readonly #options: SimEnsembleOptions<M>;
  readonly #seats = new Map<Sid, Seat<M>>();
  readonly #directory: TransportDirectory = { current: new Map() };
  readonly #spoil: Spoil;
  readonly #transportRandom: Random;
  readonly #machineRandom: Random;
  #starts = 0;

  constructor(options: SimEnsembleOptions<M>) {
    this.#options = options;
    const { knobs, clock, streams, observer } = options;
    const config = configOf(knobs);
    this.#initial = [config];
    this.sids = sidsOf(knobs);
    this.#spoil = { permille: knobs.spoilPermille };
    this.#transportRandom = streams.stream('transport');
    this.#machineRandom = streams.stream('machines');
    const skew = streams.stream('wall clocks');
    for (const sid of this.sids) {
      const diskOptions: SimDiskOptions = {
        sid,
        clock,
        random: streams.stream(`disk ${sid}`),
        observer,
        flushMinMs: knobs.flushMinMs,
        flushMaxMs: knobs.flushMaxMs,
        spikePermille: knobs.flushSpikePermille,
        mark: config.voters.includes(sid) ? initialMark(knobs) : undefined,
      };
      const disk = knobs.logDisks ? new LogDisk(diskOptions) : new SimDisk(diskOptions);
      this.#seats.set(sid, {
        sid,
        disk,
        config,
        clock: new HostClock(clock, between(skew, -5000, 5000)),
        process: undefined,
        machine: undefined,
      });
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

  /** The servers that are not retired. */
  get inService(): readonly Sid[] {
    return this.sids.filter((sid) => this.#seats.get(sid)?.isRetired !== true);
  }

  /** Stops a server. It cannot be started until it is recalled. */
  retire(sid: Sid): void {
    this.crash(sid);
    (this.#seats.get(sid) as Seat<M>).isRetired = true;
  }

  recall(sid: Sid): void {
    (this.#seats.get(sid) as Seat<M>).isRetired = false;
  }

  /** Gives a stopped server an empty disk and the current configuration, like a new machine. */
  reinstall(sid: Sid): void {
    const seat = this.#seats.get(sid) as Seat<M>;
    seat.disk.wipe();
    seat.config = { ...this.config, version: 0 };
  }

  /** Puts back a copy of every disk. All servers must be down. */
  putBack(copies: readonly EarlierContent[]): void {
    this.#options.observer.onGoingBack?.();
    for (const copy of copies) copy.restore();
  }

  /** Runs a task when this server next applies a configuration, as an `onConfig` callback would. */
  onceConfigApplied(sid: Sid, task: () => void): void {
    const seat = this.#seats.get(sid) as Seat<M>;
    seat.onConfig = () => {
      seat.onConfig = undefined;
      task();
    };
  }

  /** Returns the machine of a server, or undefined if the server is down. */
  machine(sid: Sid): M | undefined {
    return this.#seats.get(sid)?.machine;
  }

  process(sid: Sid): SimProcess | undefined {
    return this.#seats.get(sid)?.process;
  }

  isUp(sid: Sid): boolean {
    return this.machine(sid) !== undefined;
  }

  isPaused(sid: Sid): boolean {
    return this.process(sid)?.isPaused === true;
  }

  /** The serving leader. If several servers claim to be it, the one with the highest epoch. */
  get leader(): Sid | undefined {
    let best: Sid | undefined;
    let epoch = -1;
    for (const sid of this.sids) {
      const status = this.machine(sid)?.status;
      if (status === undefined || !status.serving || status.state !== 'LEADING' || status.epoch <= epoch) continue;
      best = sid;
      epoch = status.epoch;
    }
    return best;
  }

  start(sid: Sid): void {
    const seat = this.#seats.get(sid) as Seat<M>;
    if (seat.machine !== undefined || seat.isRetired === true) return;
    const { clock, observer, knobs, createMachine, wrapStorage, wrapTransport } = this.#options;
    const process = new SimProcess(clock, seat.clock);
    const transport = this.#transport(sid, process);
    const storage = seat.disk.open(process);
    observer.onStart(sid, seat.config);
    seat.process = process;
    seat.machine = createMachine({
      sid,
      config: seat.config,
      process,
      transport: wrapTransport?.(transport, sid) ?? transport,
      storage: wrapStorage?.(storage, sid, process) ?? storage,
      random: this.#machineRandom,
      knobs,
      founding: this.#nextFounding(),
      onInput: (input) => observer.onInput(sid, input),
      onEffect: (effect) => observer.onEffect(sid, effect),
      onConfig: () => seat.onConfig?.(),
      onFailure: (error) => {
        observer.onFailure(sid, error);
        this.#ended(seat);
      },
    });
    seat.machine.start();
  }

  /** Stops a server abruptly, between two turns or between two effects of one turn. */
  crash(sid: Sid): void {
    const seat = this.#seats.get(sid) as Seat<M>;
    if (seat.machine === undefined) return;
    seat.machine.stop();
    this.#ended(seat);
  }

  pause(sid: Sid): void {
    this.process(sid)?.pause();
  }

  resume(sid: Sid): void {
    this.process(sid)?.resume();
  }

  disk(sid: Sid): ServerDisk {
    return (this.#seats.get(sid) as Seat<M>).disk;
  }

  setClockRate(sid: Sid, rate: number): void {
    (this.#seats.get(sid) as Seat<M>).clock.rate = rate;
  }

  jumpWallClock(sid: Sid, byMs: number): void {
    (this.#seats.get(sid) as Seat<M>).clock.wallSkewMs += byMs;
  }

  /** Returns the time on the monotonic clock of a server's host. */
  clockOf(sid: Sid): number {
    return (this.#seats.get(sid) as Seat<M>).clock.now();
  }

  /** Returns true if a server's disk, clock and channels are healthy, and its disk lets it vote. */
  isSound(sid: Sid): boolean {
    const { disk, clock } = this.#seats.get(sid) as Seat<M>;
    const channelsAreLegal = !this.#options.knobs.framed || this.#spoil.permille === 0;
    return channelsAreLegal && disk.counts && !disk.isSlow && !disk.isFull && clock.rate === 1;
  }

  /** Ends the disk and clock faults of a server, and resumes it if it is paused. */
  calm(sid: Sid): void {
    const { disk, clock, process } = this.#seats.get(sid) as Seat<M>;
    disk.calm();
    clock.rate = 1;
    process?.resume();
  }

  /** Makes the byte channels keep their contract from now on. */
  calmChannels(): void {
    this.#spoil.permille = 0;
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
    if (!knobs.framed) return new SimTransport({ ...common, directory: this.#directory });
    return simFramedTransport({
      spoil: this.#spoil,
      ...common,
      ensembleId: ENSEMBLE_NAME,
      answerTimeoutMs: knobs.tickTimeMs * 2,
      onSpoilt: (fault) => observer.onSpoilt(sid, fault),
      onViolation: (violation) => observer.onViolation(sid, violation),
    });
  }

  #ended(seat: Seat<M>): void {
    seat.process?.end();
    seat.process = undefined;
    seat.machine = undefined;
    this.#options.observer.onDown(seat.sid);
  }
}
