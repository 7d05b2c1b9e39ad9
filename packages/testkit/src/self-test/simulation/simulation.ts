/** Runs one seed: sets up the ensemble, the load, the faults and the checkers. */

import { namesOf, refuseUnknown } from '@quorate/protocol/internal';
import { LIMIT_NAMES, type Sid, type Storage, type Transport } from '@quorate/zab/internal';
import { requiredConfigs, settledVersion } from '../../check/config-timeline.js';
import { isReplaceable, type ProposedTxn } from '../../check/reference-history.js';
import { portableServerState } from '../../check/replica-digest-checker.js';
import { conditionsOf } from '../../check/sometimes.js';
import type { Violation } from '../../check/verdict.js';
import { ZabChecker } from '../../check/zab-checker.js';
import { RandomFaults } from '../../faults/random/random-faults.js';
import { PortMonitors } from '../../monitors/port-monitors.js';
import { EnsembleRecorder } from '../../scenario/ensemble-recorder.js';
import { SimWorld } from '../../sim-world.js';
import type { RunRecord } from '../../trace/run-record.js';
import { RunRecorder } from '../../trace/run-recorder.js';
import { configOf, drawKnobs, type Knobs, OPTIONAL_KNOBS, sidsOf } from '../../world/knobs.js';
import { type ServerContext, SimEnsemble, type SimServer } from '../../world/sim-ensemble.js';
import type { SimProcess } from '../../world/sim-process.js';
import { ClientChecker } from '../check/client-checker.js';
import { CheckedServer, configInServerTxn } from '../load/checked-server.js';
import { ClientLoad } from '../load/client-load.js';
import { ClientWire } from '../load/client-wire.js';
import { configInLedgerTxn, LedgerServer } from '../load/ledger.js';
import { LedgerLoad } from '../load/ledger-load.js';
import type { Load } from '../load/load.js';
import { Availability } from './availability.js';
import { chooseCore, Liveness, type LivenessParts } from './liveness.js';
import { seedAsTest } from './seed-as-test.js';
import { shortKnobs } from './short-knobs.js';
import { sickKnobs } from './sick-scenes.js';
import { Sickness } from './sickness.js';
import { TaskRunner } from './task-runner.js';

/** The system under test: Zab alone with a ledger as its application, or servers and clients. */
export type Level = 'zab' | 'server';

export interface SimulationOptions {
  readonly seed: number;
  /** 3 or 5; drawn from the seed when absent. */
  readonly servers?: number | undefined;
  /** 'server' when absent. */
  readonly level?: Level | undefined;
  /** Overrides for the knobs: the settings of a run, which are otherwise drawn from the seed. */
  readonly knobs?: Partial<Knobs> | undefined;
  /** The numbers of the faults to inject; all if absent. Omitting one does not change the rest. */
  readonly onlyFaults?: ReadonlySet<number> | undefined;
  /** The number of events that are kept for `lastEvents`; 4,096 if absent. */
  readonly eventsKept?: number | undefined;
  /** True to record the run for `story` and `picture`; false if absent. */
  readonly record?: boolean | undefined;
  /**
   * Wraps the storage or the transport of every server. If the result breaks a rule of its
   * interface, and no property of Zab is violated, that rule is the violation of the run.
   */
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
  /** The number of times that each rare condition of interest has occurred. */
  readonly sometimes: readonly (readonly [condition: string, count: number])[];
  /** The faults and other conditions of interest that have not occurred. */
  readonly unreached: readonly string[];
  /** Formats the last events as a message sequence. This is slow, so it is done on demand. */
  readonly lastEvents: (count: number, options?: { readonly all?: boolean }) => string[];
  /** The record of the run, if the option `record` was set. */
  readonly record?: RunRecord | undefined;
}

/** Runs one seed. */
export function simulate(options: SimulationOptions): SimulationResult {
  return new Simulation(options).run();
}

interface SystemUnderTest {
  readonly ensemble: SimEnsemble<SimServer>;
  readonly load: Load;
}

class Simulation extends SimWorld {
  readonly ensemble: SimEnsemble<SimServer>;
  readonly #options: SimulationOptions;
  readonly #tasks = new TaskRunner(this.clock, this.verdict);
  readonly #availability = new Availability(this);
  readonly #monitors = new PortMonitors();
  readonly #checker: ZabChecker;
  readonly #faults: RandomFaults;
  readonly #load: Load;
  #onCommitted: ((entry: ProposedTxn) => void) | undefined;

  constructor(options: SimulationOptions) {
    const { seed, servers, level } = options;
    const drawn = drawKnobs(seed, { servers });
    refuseUnknown('simulate', options, {
      seed: true,
      servers: true,
      level: true,
      knobs: { ...namesOf(drawn), ...OPTIONAL_KNOBS, limits: LIMIT_NAMES },
      onlyFaults: true,
      eventsKept: true,
      record: true,
      wrapStorage: true,
      wrapTransport: true,
      onLiveness: true,
    });
    const sized = options.knobs?.short === true ? shortKnobs(drawn, { servers }) : drawn;
    const knobs: Knobs = { ...(options.knobs?.sickens === true ? sickKnobs(drawn) : sized), ...options.knobs };
    super(seed, knobs, options.eventsKept);
    this.#options = options;
    const configIn = level === 'zab' ? configInLedgerTxn : configInServerTxn;
    this.#checker = new ZabChecker({
      config: configOf(knobs),
      founds: knobs.founds,
      reconfigurable: knobs.reconfigures === true ? { sids: sidsOf(knobs), configIn } : undefined,
      verdict: this.verdict,
      clockOf: (sid) => this.ensemble.clock(sid).now(),
      portable: level === 'zab' ? undefined : portableServerState,
      epochTxnsMax: knobs.limits.epochTxnsMax,
      onCommitted: (entry) => this.#onCommitted?.(entry),
    });
    const { ensemble, load } = level === 'zab' ? this.#zabLevel() : this.#serverLevel();
    this.ensemble = ensemble;
    this.#load = load;
    if (options.record) this.trace.recorder = new RunRecorder(this);
    const { reference } = this.#checker;
    this.#faults = new RandomFaults(this, {
      clients: Array.from({ length: knobs.clients }, (_, i) => ClientWire.hostOf(i + 1)),
      // If too many disks were lost, their servers would create a new ensemble, which is no bug.
      losesOnlyRestorableDisks: knobs.losesOnlyRestorableDisks || knobs.founds === true,
      isReplaceable: (sid) => isReplaceable(reference, ensemble.config, sid),
      settledVersion: (sid) => settledVersion(reference, sid),
      only: options.onlyFaults,
    });
  }

  run(): SimulationResult {
    try {
      this.#safetyPhase();
      if (this.verdict.isClean) this.#livenessPhase();
      if (this.verdict.isClean) this.#load.finish();
    } catch (error) {
      this.verdict.fail('UnexpectedException', (error as Error).stack ?? String(error));
    }
    this.#monitors.finish();
    const { finding } = this.#monitors;
    if (finding !== undefined) this.verdict.fail(finding.rule, finding.detail);
    return this.#result();
  }

  /** Runs the load while faults are injected. */
  #safetyPhase(): void {
    for (const sid of this.ensemble.sids) this.ensemble.start(sid);
    this.#load.start();
    if (this.knobs.sickens === true) return new Sickness(this, this.#parts).run();
    this.#faults.start();
    // The limit of an outage allows for few faults at once. A short run must only recover.
    if (this.knobs.short !== true) this.#availability.start();
    this.#tasks.runUntil(this.knobs.runMs);
  }

  /** Ends the faults of the core, a quorum or all servers, and checks that the core recovers. */
  #livenessPhase(): void {
    this.#options.onLiveness?.();
    const core = chooseCore(this.ensemble, this.knobs.coreOnly ? this.streams.stream('core') : undefined);
    this.#faults.end(core ?? this.ensemble.inService);
    const liveness = new Liveness(this, this.#parts, core ?? this.ensemble.inService);
    if (core === undefined) liveness.stayDown();
    else liveness.run();
  }

  get #parts(): LivenessParts {
    return { tasks: this.#tasks, load: this.#load, reference: this.#checker.reference };
  }

  #zabLevel(): SystemUnderTest {
    const ensemble: SimEnsemble<LedgerServer> = this.#makeEnsemble(
      (context) => new LedgerServer(context, (tag) => load.onSynced(context.sid, tag)),
    );
    const load = new LedgerLoad(this, ensemble, this.#checker.reference);
    return { ensemble, load };
  }

  #serverLevel(): SystemUnderTest {
    const checker = new ClientChecker({
      reference: this.#checker.reference,
      sometimes: this.sometimes,
      rules: { localSessions: this.knobs.sessions !== 'ensemble', enforcesQuotas: this.knobs.quotas === 'kept' },
      clockOf: (sid) => this.ensemble.clock(sid).now(),
    });
    this.#onCommitted = (entry) => checker.onCommitted(entry);
    const wire = new ClientWire(this, checker);
    return { ensemble: this.#makeEnsemble((context) => new CheckedServer(context, wire)), load: new ClientLoad(this, wire) };
  }

  #makeEnsemble<M extends SimServer>(createServer: (context: ServerContext) => M): SimEnsemble<M> {
    const { wrapStorage, wrapTransport } = this.#options;
    return new SimEnsemble(this, {
      observer: new EnsembleRecorder(this, this.#checker, (sid, effect) => {
        this.#availability.onEffect(sid, effect);
        this.#faults.onEffect(sid, effect);
      }),
      createServer,
      required: this.knobs.reconfigures === true ? () => requiredConfigs(this.#checker.reference) : undefined,
      wrapStorage:
        wrapStorage &&
        ((storage, sid, process) => this.#monitors.watchStorage(sid, wrapStorage(storage, sid, process), this.ensemble.disk(sid).losses)),
      wrapTransport: wrapTransport && ((transport, sid) => this.#monitors.watchTransport(sid, wrapTransport(transport, sid))),
    });
  }

  #result(): SimulationResult {
    return {
      seed: this.#options.seed,
      violation: this.verdict.violation,
      traceHash: this.trace.hash,
      virtualMs: this.clock.now(),
      events: this.#tasks.events,
      inputs: this.trace.inputs,
      committed: this.#checker.reference.committed.length - 1,
      faults: this.#faults.numbers.length,
      struck: this.#faults.numbers,
      clients: this.knobs.clients,
      outages: this.#availability.outages,
      sometimes: this.sometimes.entries(),
      unreached: this.sometimes.unreached(conditionsOf(this.#options.level ?? 'server', this.knobs)),
      lastEvents: (count, how) => {
        refuseUnknown('lastEvents', how, { all: true });
        return this.trace.last(count, how);
      },
      record: this.trace.recorder?.record({ title: `seed ${this.#options.seed}`, test: seedAsTest(this.#options) }),
    };
  }
}
