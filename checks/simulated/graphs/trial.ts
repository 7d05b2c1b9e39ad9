/** One run of an ensemble whose links go bad for good. It measures the time between commits. */
import { JuteWriter } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { ZabChecker } from '../../../packages/testkit/src/check/zab-checker.ts';
import { injectFault } from '../../../packages/testkit/src/faults/inject-fault.ts';
import { EnsembleRecorder } from '../../../packages/testkit/src/scenario/ensemble-recorder.ts';
import { LedgerServer } from '../../../packages/testkit/src/self-test/load/ledger.ts';
import { SimWorld } from '../../../packages/testkit/src/sim-world.ts';
import { configOf, drawKnobs, type Knobs } from '../../../packages/testkit/src/world/knobs.ts';
import { between, chance, millis, pick, RandomStreams, shuffled } from '../../../packages/testkit/src/world/random-streams.ts';
import { SimEnsemble } from '../../../packages/testkit/src/world/sim-ensemble.ts';
import { boundOf, extraTicksOf, LIMITS } from './bound.ts';
import { drawFault, type Graph, type Kind, LARGE_TXNS } from './graphs.ts';

/** The ticks of the usual zoo.cfg, and of `joinEnsemble` and `startMachine`. */
const TICKS_MS = [2_000, 500];

/** The seed draws latencies and flush times. Nothing is lost, because a loss could end a cycle. */
const SOUND: Partial<Knobs> = {
  observers: 0,
  weights: undefined,
  snapshotEvery: undefined,
  limits: {},
  datagramLossPermille: 0,
  datagramCopyPermille: 0,
  datagramLatePermille: 0,
  flushSpikePermille: 0,
  logDisks: false,
  framed: false,
};

/** The number of ticks in a row that must have a commit, so that every silence has been noticed. */
const STEADY_TICKS = LIMITS.syncLimit + 3;
/** The length of a run whose commits never become steady, without its extra ticks. */
const RUN_TICKS_MAX = 100;

export class Trial extends SimWorld {
  readonly ensemble: SimEnsemble<LedgerServer>;
  readonly #random = this.streams.stream('trial');
  readonly #graph: Graph;
  readonly #kind: Kind;
  readonly #electedInVain = new Set<Sid>();
  #txns = 0;
  #committedAt = 0;
  /** The longest time without a commit. */
  outageTicks = 0;
  /** The ticks by which this run may exceed the usual bound. */
  extraTicks = 0;

  constructor(graph: Graph, kind: Kind, seed: number, eventsKept: number, knobs: Partial<Knobs> = {}) {
    const tickTimeMs = pick(new RandomStreams(seed).stream('tick'), TICKS_MS);
    super(seed, { ...drawKnobs(seed, { servers: graph.voters }), ...LIMITS, ...SOUND, tickTimeMs, ...knobs }, eventsKept);
    this.#graph = graph;
    this.#kind = kind;
    const checker = new ZabChecker({
      config: configOf(this.knobs),
      verdict: this.verdict,
      clockOf: () => this.clock.now(),
      onCommitted: () => {
        this.#measure();
        this.#committedAt = this.clock.now();
      },
    });
    this.ensemble = new SimEnsemble(this, {
      observer: new EnsembleRecorder(this, checker, () => {}),
      createServer: (context) => new LedgerServer(context, () => {}),
    });
  }

  run(): void {
    this.#start();
    this.#breakLinks();
    this.#disturb();
    for (let ticks = 0, steady = 0; ticks < RUN_TICKS_MAX + this.extraTicks && steady < STEADY_TICKS && this.verdict.isClean; ticks++) {
      const began = this.clock.now();
      this.#write(ticks % 4 === 0 ? LARGE_TXNS : 1);
      this.clock.advance(this.knobs.tickTimeMs);
      this.#measure();
      steady = this.#committedAt > began ? steady + 1 : 0;
      if (steady === 0) this.#noteFailedElections();
    }
    const bound = boundOf(this.#graph.voters) + this.extraTicks;
    if (this.outageTicks > bound)
      this.verdict.fail(
        'Availability',
        `nothing was committed for ${this.outageTicks.toFixed(1)} ticks, and the bound is ${bound.toFixed(1)}`,
      );
  }

  /** Starts the voters, and lets any of them lead. */
  #start(): void {
    const { ensemble, clock } = this;
    for (const sid of ensemble.sids) ensemble.start(sid);
    clock.advance(this.knobs.tickTimeMs / 2);
    this.#handOver();
    clock.advance(millis(this.#random, this.knobs.tickTimeMs / 2, this.knobs.tickTimeMs));
    this.#committedAt = clock.now();
  }

  /** Breaks one link after the other. The writes in between leave the logs unequal. */
  #breakLinks(): void {
    for (const pair of shuffled(this.#random, this.#graph.badLinks)) {
      injectFault(this, drawFault(this.#random, this.#kind, pair, this.knobs.tickTimeMs));
      this.#write(between(this.#random, 0, 1));
      this.clock.advance(this.knobs.latencyMaxMs);
    }
  }

  /** Ends most leaderships, because a leader that keeps a quorum would spare the election. */
  #disturb(): void {
    const { ensemble } = this;
    const event = pick(this.#random, ['none', 'hand-over', 'restarts']);
    if (event === 'hand-over') this.#handOver();
    if (event !== 'restarts') return;
    for (const sid of ensemble.sids.filter((one) => one === ensemble.leader || chance(this.#random, 500))) {
      ensemble.crash(sid);
      this.clock.setTimer(millis(this.#random, 0, this.knobs.tickTimeMs / 2), () => ensemble.start(sid));
    }
  }

  /** Hands over to any voter, but most often to one with many bad links. */
  #handOver(): void {
    const { ensemble } = this;
    const [worst] = shuffled(this.#random, ensemble.sids).sort((a, b) => this.#badLinksOf(b) - this.#badLinksOf(a));
    ensemble.server(ensemble.leader ?? 0)?.handOver(chance(this.#random, 600) ? worst : pick(this.#random, ensemble.sids));
  }

  #badLinksOf(sid: Sid): number {
    return this.#graph.badLinks.filter((pair) => pair.includes(sid)).length;
  }

  /** Proposes txns at every server that takes itself for the leader. */
  #write(count: number): void {
    for (const sid of this.ensemble.sids) {
      const server = this.ensemble.server(sid);
      for (let i = 0; i < count && server?.replica.isServingLeader === true; i++) {
        const writer = new JuteWriter(4);
        writer.int(++this.#txns);
        server.propose(writer.finish());
      }
    }
  }

  #noteFailedElections(): void {
    const { ensemble } = this;
    const elected = ensemble.sids.flatMap((sid) => ensemble.server(sid)?.replica.noLeaderReasons?.failedElections?.elected ?? []);
    for (const sid of elected) this.#electedInVain.add(sid);
    this.extraTicks = extraTicksOf(this.#graph, this.#kind, this.#electedInVain);
  }

  #measure(): void {
    this.outageTicks = Math.max(this.outageTicks, (this.clock.now() - this.#committedAt) / this.knobs.tickTimeMs);
  }
}
