/** Runs one seed: sets up the ensemble, the load, the faults and the checkers. */
import { VirtualClock } from '@quorate/ports';
import type { Sid, Storage, Transport } from '@quorate/zab';
import { ClientChecker } from '../check/client-checker.js';
import { requiredConfigs, settledVersion } from '../check/config-timeline.js';
import { portableServerState } from '../check/replica-digest-checker.js';
import { Sometimes } from '../check/sometimes.js';
import { Verdict, type Violation } from '../check/verdict.js';
import { type Entry, isReplaceable } from '../check/witness.js';
import { ZabChecker } from '../check/zab-checker.js';
import { RandomFaults } from '../faults/random/random-faults.js';
import { ClientLoad } from '../load/client-load.js';
import { ClientWire } from '../load/client-wire.js';
import { configInLedgerTxn, LedgerMachine } from '../load/ledger.js';
import { LedgerLoad } from '../load/ledger-load.js';
import type { Load } from '../load/load.js';
import { configInServerTxn, ServerMachine } from '../load/server-machine.js';
import type { RunRecord } from '../trace/run-record.js';
import { RunRecorder } from '../trace/run-recorder.js';
import { Trace } from '../trace/trace.js';
import { configOf, drawKnobs, type Knobs, linkConditionsOf, sidsOf } from '../world/knobs.js';
import { RandomStreams } from '../world/random-streams.js';
import { type Machine, type MachineContext, SimEnsemble } from '../world/sim-ensemble.js';
import { SimNetwork } from '../world/sim-network.js';
import type { SimProcess } from '../world/sim-process.js';
import { Availability } from './availability.js';
import { EnsembleRecorder } from './ensemble-recorder.js';
import { chooseCore, Liveness } from './liveness.js';
import { Pace } from './pace.js';
import { seedAsTest } from './seed-as-test.js';

/** The system under test: Zab alone with a ledger as its application, or servers and clients. */
export type Level = 'zab' | 'server';

export interface SimulationOptions {
  readonly seed: number;
  /** 3 or 5; drawn from the seed when absent. */
  readonly servers?: number | undefined;
  /** 'server' when absent. */
  readonly level?: Level | undefined;
  /** Overrides for the knobs that are drawn from the seed. */
  readonly knobs?: Partial<Knobs> | undefined;
  /** The numbers of the faults to inject; all if absent. Omitting one does not change the rest. */
  readonly onlyFaults?: ReadonlySet<number> | undefined;
  /** The number of events that are kept for `lastEvents`; 4,096 if absent. */
  readonly eventsKept?: number | undefined;
  /** True to record the run for `story` and `picture`; false if absent. */
  readonly record?: boolean | undefined;
  /** Wraps the storage or the transport of every server, for tests of the checkers. */
  readonly wrapStorage?: ((storage: Storage, sid: Sid, process: SimProcess) => Storage) | undefined;
  readonly wrapTransport?: ((transport: Transport, sid: Sid) => Transport) | undefined;
  /** Called when the faults end and the ensemble must begin to recover. */
  readonly onLiveness?: (() => void) | undefined;
}

export interface SimulationResult {
  readonly seed: number;
  /** The first property that did not hold. */
  readonly violation: Violation | undefined;
  /** The hash of all inputs and effects. The same seed always gives the same hash. */
  readonly traceHash: string;
  readonly virtualMs: number;
  /** The number of tasks that the virtual clock ran. */
  readonly events: number;
  /** The number of inputs to the state machines. */
  readonly inputs: number;
  readonly committed: number;
  readonly faults: number;
  /** The numbers of the faults, for `onlyFaults`. */
  readonly struck: readonly number[];
  /** The number of clients. */
  readonly clients: number;
  /** The length in ticks of each outage during which a quorum was healthy and connected. */
  readonly outages: readonly number[];
  readonly sometimes: readonly (readonly [condition: string, count: number])[];
  /** Formats the last events as a message sequence. This is slow, so it is done on demand. */
  readonly lastEvents: (count: number, options?: { readonly all?: boolean }) => string[];
  /** The record of the run, if the option `record` was set. */
  readonly record?: RunRecord | undefined;
}

/** Runs one seed. */
export function simulate(options: SimulationOptions): SimulationResult {
  return new Simulation(options).run();
}

class Simulation {
  readonly #options: SimulationOptions;
  readonly #knobs: Knobs;
  readonly #streams: RandomStreams;
  readonly #clock = new VirtualClock();
  readonly #verdict = new Verdict();
  readonly #pace = new Pace(this.#clock, this.#verdict);
  readonly #trace: Trace;
  readonly #sometimes = new Sometimes();
  readonly #checker: ZabChecker;
  readonly #network: SimNetwork;
  readonly #ensemble: SimEnsemble<Machine>;
  readonly #faults: RandomFaults;
  readonly #availability: Availability;
  readonly #load: Load;
  readonly #onLiveness: (() => void) | undefined;
  #onCommitted: ((entry: Entry) => void) | undefined;

  constructor(options: SimulationOptions) {
    const { seed, servers } = options;
    const knobs: Knobs = { ...drawKnobs(seed, { servers }), ...options.knobs };
    const clockOf = (sid: Sid): number => this.#ensemble.clock(sid).now();
    this.#options = options;
    this.#onLiveness = options.onLiveness;
    this.#knobs = knobs;
    this.#streams = new RandomStreams(seed);
    this.#trace = new Trace(() => this.#clock.now(), options.eventsKept);
    const config = configOf(knobs);
    const configIn = options.level === 'zab' ? configInLedgerTxn : configInServerTxn;
    this.#checker = new ZabChecker({
      config,
      founds: knobs.founds,
      reconfigurable: knobs.reconfigures === true ? { sids: sidsOf(knobs), configIn } : undefined,
      verdict: this.#verdict,
      clockOf,
      portable: options.level === 'zab' ? undefined : portableServerState,
      epochTxnsMax: knobs.limits.epochTxnsMax,
      onCommitted: (entry) => this.#onCommitted?.(entry),
    });
    this.#network = new SimNetwork({
      clock: this.#clock,
      random: this.#streams.stream('network'),
      conditions: linkConditionsOf(knobs),
    });
    const { ensemble, load } = options.level === 'zab' ? this.#zabLevel(options) : this.#serverLevel(options);
    this.#ensemble = ensemble;
    this.#load = load;
    if (options.record)
      this.#trace.recorder = new RunRecorder({ clock: this.#clock, ensemble, network: this.#network, verdict: this.#verdict });
    this.#availability = new Availability({
      timing: knobs,
      clock: this.#clock,
      network: this.#network,
      ensemble,
      verdict: this.#verdict,
    });
    const { witness } = this.#checker;
    this.#faults = new RandomFaults({
      clock: this.#clock,
      streams: this.#streams,
      network: this.#network,
      ensemble,
      trace: this.#trace,
      sometimes: this.#sometimes,
      clients: Array.from({ length: knobs.clients }, (_, i) => ClientWire.hostOf(i + 1)),
      // Once too many disks are lost, their servers would rightly found another ensemble.
      losesOnlyRestorableDisks: (knobs.losesOnlyRestorableDisks ?? knobs.spreads) || knobs.founds === true,
      isReplaceable: (sid) => isReplaceable(witness, ensemble.config, sid),
      settledVersion: (sid) => settledVersion(witness, sid),
      reconfigures: knobs.reconfigures,
      founds: knobs.founds,
      faultEveryMs: knobs.faultEveryMs,
      only: options.onlyFaults,
    });
  }

  run(): SimulationResult {
    try {
      this.#safetyPhase();
      if (this.#verdict.isClean) this.#livenessPhase();
      if (this.#verdict.isClean) this.#load.finish();
    } catch (error) {
      this.#verdict.fail('UnexpectedException', (error as Error).stack ?? String(error));
    }
    return this.#result();
  }

  /** Runs the load while faults are injected. */
  #safetyPhase(): void {
    for (const sid of this.#ensemble.sids) this.#ensemble.start(sid);
    this.#load.start();
    this.#faults.start();
    this.#availability.start();
    this.#pace.runUntil(this.#knobs.runMs);
  }

  /** Ends the faults and checks that the ensemble recovers. */
  #livenessPhase(): void {
    this.#onLiveness?.();
    const core = chooseCore(this.#ensemble, this.#knobs.coreOnly ? this.#streams.stream('core') : undefined);
    this.#faults.end(core ?? this.#ensemble.inService);
    const liveness = new Liveness({
      random: this.#streams.stream('fail-over'),
      knobs: this.#knobs,
      clock: this.#clock,
      pace: this.#pace,
      ensemble: this.#ensemble,
      core: core ?? this.#ensemble.inService,
      load: this.#load,
      verdict: this.#verdict,
      sometimes: this.#sometimes,
      timesLooked: (sid) => this.#checker.witness.server(sid).timesLooked,
    });
    if (core === undefined) liveness.stayDown();
    else liveness.run();
  }

  #zabLevel(options: SimulationOptions): { readonly ensemble: SimEnsemble<Machine>; readonly load: Load } {
    const ensemble: SimEnsemble<LedgerMachine> = this.#makeEnsemble(
      options,
      (context) => new LedgerMachine(context, (sid, tag) => load.onSynced(sid, tag)),
    );
    const load = new LedgerLoad({
      knobs: this.#knobs,
      clock: this.#clock,
      random: this.#streams.stream('load'),
      ensemble,
      witness: this.#checker.witness,
      sometimes: this.#sometimes,
    });
    return { ensemble, load };
  }

  #serverLevel(options: SimulationOptions): { readonly ensemble: SimEnsemble<Machine>; readonly load: Load } {
    const checker = new ClientChecker({
      witness: this.#checker.witness,
      sometimes: this.#sometimes,
      rules: { localSessions: this.#knobs.sessions !== 'ensemble', enforcesQuotas: this.#knobs.quotas === 'kept' },
      clockOf: (sid) => this.#ensemble.clock(sid).now(),
    });
    this.#onCommitted = (entry) => checker.onCommitted(entry);
    const wire = new ClientWire({
      network: this.#network,
      checker,
      onEvent: (client) => load.onEvent(client),
      trace: this.#trace,
      codecs: this.#knobs.codecs,
    });
    const ensemble = this.#makeEnsemble(options, (context) => new ServerMachine(context, wire, this.#sometimes));
    const load: ClientLoad = new ClientLoad({
      knobs: this.#knobs,
      clock: this.#clock,
      streams: this.#streams,
      network: this.#network,
      wire,
      sids: ensemble.sids,
      checker,
      verdict: this.#verdict,
      sometimes: this.#sometimes,
    });
    return { ensemble, load };
  }

  #makeEnsemble<M extends Machine>(options: SimulationOptions, createMachine: (context: MachineContext) => M): SimEnsemble<M> {
    const recorder = new EnsembleRecorder({
      trace: this.#trace,
      checker: this.#checker,
      sometimes: this.#sometimes,
      verdict: this.#verdict,
      onEffect: (sid, effect) => {
        this.#availability.onEffect(sid, effect);
        this.#faults.onEffect(sid, effect);
      },
      channelsAreLegal: this.#knobs.spoilPermille === 0,
    });
    return new SimEnsemble({
      knobs: this.#knobs,
      clock: this.#clock,
      streams: this.#streams,
      network: this.#network,
      observer: recorder,
      createMachine,
      required: this.#knobs.reconfigures === true ? () => requiredConfigs(this.#checker.witness) : undefined,
      wrapStorage: options.wrapStorage,
      wrapTransport: options.wrapTransport,
    });
  }

  #result(): SimulationResult {
    return {
      seed: this.#options.seed,
      violation: this.#verdict.violation,
      traceHash: this.#trace.hash,
      virtualMs: this.#clock.now(),
      events: this.#pace.events,
      inputs: this.#trace.inputs,
      committed: this.#checker.witness.committed.length - 1,
      faults: this.#faults.numbers.length,
      struck: this.#faults.numbers,
      clients: this.#knobs.clients,
      outages: this.#availability.outages,
      sometimes: this.#sometimes.entries(),
      lastEvents: (count, how) => this.#trace.last(count, how),
      record: this.#trace.recorder?.record({ title: `seed ${this.#options.seed}`, test: seedAsTest(this.#options) }),
    };
  }
}
