/** The parts that every simulated run has. All of them follow from its seed and its knobs. */

import { VirtualClock } from '@quorate/ports';
import { Sometimes } from './check/sometimes.js';
import { Verdict } from './check/verdict.js';
import { Trace } from './trace/trace.js';
import type { Knobs } from './world/knobs.js';
import { RandomStreams } from './world/random-streams.js';
import type { SimEnsemble, SimServer } from './world/sim-ensemble.js';
import { SimNetwork } from './world/sim-network.js';

export abstract class SimWorld {
  readonly clock = new VirtualClock();
  readonly verdict = new Verdict();
  readonly sometimes = new Sometimes();
  readonly knobs: Knobs;
  readonly streams: RandomStreams;
  readonly trace: Trace;
  readonly network: SimNetwork;
  abstract readonly ensemble: SimEnsemble<SimServer>;

  /** @param eventsKept the number of recent events that the trace keeps. */
  constructor(seed: number, knobs: Knobs, eventsKept: number | undefined) {
    this.knobs = knobs;
    this.streams = new RandomStreams(seed);
    this.trace = new Trace(() => this.clock.now(), eventsKept);
    this.network = new SimNetwork({ clock: this.clock, random: this.streams.stream('network'), conditions: knobs });
  }
}
