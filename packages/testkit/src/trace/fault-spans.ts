/**
 * Finds the faults of servers by inspecting the simulated world. The code that injects a fault
 * therefore need not report it, and a span cannot disagree with what the servers experienced.
 */
import type { Sid } from '@quorate/zab';
import type { Link } from '../world/link.js';
import type { SimEnsemble, SimServer } from '../world/sim-ensemble.js';
import { hostOf, type SimNetwork } from '../world/sim-network.js';
import type { FaultSpan } from './run-record.js';

export interface InspectedWorld {
  readonly ensemble: SimEnsemble<SimServer>;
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
    const link = (from: Sid, to: Sid): Link => network.link(hostOf(from), hostOf(to));
    const othersThan = (one: Sid): Sid[] => ensemble.sids.filter((other) => other !== one);
    const isCutOff = (one: Sid): boolean => othersThan(one).every((other) => link(one, other).isCut && link(other, one).isCut);
    const others = othersThan(sid);
    // A server that is cut off from all others is shaded alone.
    const unreachable = others.filter((other) => link(sid, other).isCut && !isCutOff(other));
    const faults: string[] = [];
    if (!ensemble.isUp(sid)) faults.push('down');
    if (ensemble.isPaused(sid)) faults.push('paused');
    if (others.length > 0 && isCutOff(sid)) faults.push('cut off');
    else if (unreachable.length > 0) faults.push(`cannot reach S${unreachable.join(' S')}`);
    if (others.length > 0 && others.every((other) => link(sid, other).slowness > 1)) faults.push('slow links');
    if (disk.isFull) faults.push('disk full');
    if (disk.flushes.slowness > 1) faults.push('slow disk');
    for (const [operation, { isOn }] of Object.entries(disk.stalls)) if (isOn) faults.push(`stalled ${operation}`);
    return faults.join(', ');
  }
}
