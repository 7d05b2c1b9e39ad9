/**
 * Finds the faults of servers by inspecting the simulated world. The code that injects a fault
 * therefore need not report it, and a span cannot disagree with what the servers experienced.
 */
import type { Sid } from '@quorate/zab';
import type { Machine, SimEnsemble } from '../simulation/sim-ensemble.js';
import type { SimNetwork } from '../world/sim-network.js';
import { hostOf } from '../world/sim-transport.js';
import type { FaultSpan } from './run-record.js';

export interface InspectedWorld {
  readonly ensemble: SimEnsemble<Machine>;
  readonly network: SimNetwork;
}

export class FaultSpans {
  readonly spans: FaultSpan[] = [];
  readonly #world: InspectedWorld;
  readonly #current = new Map<Sid, { readonly text: string; readonly end: ((toMs: number) => void) | undefined }>();

  constructor(world: InspectedWorld) {
    this.#world = world;
  }

  /** Begins a span and returns the function that ends it. */
  begin(span: FaultSpan): (toMs: number) => void {
    const index = this.spans.push(span) - 1;
    return (toMs) => {
      this.spans[index] = { ...span, toMs };
    };
  }

  /** Ends and begins spans for every server whose faults have changed. */
  inspect(atMs: number): void {
    for (const sid of this.#world.ensemble.sids) {
      const text = this.#describeFaults(sid);
      const current = this.#current.get(sid);
      if (text === current?.text) continue;
      current?.end?.(atMs);
      this.#current.set(sid, { text, end: text === '' ? undefined : this.begin({ lane: `S${sid}`, text, fromMs: atMs }) });
    }
  }

  #describeFaults(sid: Sid): string {
    const { ensemble, network } = this.#world;
    const disk = ensemble.disk(sid);
    const others = ensemble.sids.filter((other) => other !== sid);
    const unreachable = others.filter((other) => network.link(hostOf(sid), hostOf(other)).isCut);
    const faults: string[] = [];
    if (!ensemble.isUp(sid)) faults.push('down');
    if (ensemble.isPaused(sid)) faults.push('paused');
    if (unreachable.length > 0) faults.push(unreachable.length === others.length ? 'cut off' : `cannot reach S${unreachable.join(' S')}`);
    if (others.some((other) => network.link(hostOf(sid), hostOf(other)).slowness > 1)) faults.push('slow link');
    if (disk.isFull) faults.push('disk full');
    if (disk.slowness > 1) faults.push('slow disk');
    return faults.join(', ');
  }
}
