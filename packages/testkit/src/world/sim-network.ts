import type { Random, VirtualClock } from '@quorate/ports';
import { type Climate, Link } from './link.js';
import { chance, millis } from './random-streams.js';
import type { SimProcess } from './sim-process.js';
import { Direction, StreamEnd, type StreamHandler } from './stream.js';

/** Accepts a stream at a listening host. The stream can be used at once. */
export type StreamListener<Out, In> = (from: string, end: StreamEnd<Out, In>) => StreamHandler<In>;

export interface SimNetworkOptions {
  readonly clock: VirtualClock;
  readonly random: Random;
  readonly climate: Readonly<Climate>;
}

interface Listening {
  readonly process: SimProcess;
  // The network does not know what its streams carry; the two sides of a service agree on it.
  readonly listener: StreamListener<never, never>;
}

/**
 * Hosts and the links between them. Streams keep the contract of a connection under every fault.
 * Datagrams may be lost, duplicated and reordered. Stream traffic waits at a cut link, and is never
 * delivered to a closed end.
 */
export class SimNetwork {
  readonly #options: SimNetworkOptions;
  readonly #climate: Climate;
  readonly #links = new Map<string, Map<string, Link>>();
  readonly #listening = new Map<string, Listening>();
  readonly #ends = new Set<StreamEnd<never, never>>();
  #healed = false;
  /** The functions that undo the active faults. */
  #faults = new Set<() => void>();

  constructor(options: SimNetworkOptions) {
    this.#options = options;
    this.#climate = { ...options.climate };
  }

  link(from: string, to: string): Link {
    const outgoing = this.#links.get(from) ?? new Map<string, Link>();
    let link = outgoing.get(to);
    if (link === undefined) {
      link = new Link({ from, to }, this.#options.clock, this.#options.random, this.#climate);
      this.#links.set(from, outgoing.set(to, link));
    }
    return link;
  }

  listen<Out, In>(address: string, process: SimProcess, listener: StreamListener<Out, In>): void {
    this.#listening.set(address, { process, listener: listener as unknown as StreamListener<never, never> });
  }

  /** Removes the listener at an address if it still belongs to this process. */
  unlisten(address: string, process: SimProcess): void {
    if (this.#listening.get(address)?.process === process) this.#listening.delete(address);
  }

  /**
   * Opens a stream to a service on another host. If nothing listens there, the handler gets
   * `onClose`. No callback runs before this method returns.
   */
  dial<Out, In>(options: {
    readonly from: string;
    readonly process: SimProcess;
    readonly to: string;
    readonly service: string;
    readonly handler: StreamHandler<In>;
    readonly onEnd?: (end: StreamEnd<Out, In>) => void;
  }): StreamEnd<Out, In> {
    const { from, to, process } = options;
    const back = new Direction(this.link(to, from), () => near as unknown as StreamEnd<unknown, unknown>);
    const accept = (): StreamEnd<unknown, unknown> | undefined => {
      const listening = this.#listening.get(`${to}/${options.service}`);
      if (listening === undefined) return undefined;
      const far = new StreamEnd<never, never>({
        host: to,
        peerHost: from,
        process: listening.process,
        outgoing: back,
        onEnd: this.#forgetEnd,
      });
      this.#ends.add(far);
      listening.process.enter(() => far.handle(listening.listener(from, far)));
      return far as unknown as StreamEnd<unknown, unknown>;
    };
    const forth = new Direction(this.link(from, to), () => near as unknown as StreamEnd<unknown, unknown>, accept);
    forth.refusal = back;
    const near: StreamEnd<Out, In> = new StreamEnd<Out, In>({
      host: from,
      peerHost: to,
      process,
      outgoing: forth,
      onEnd: (end) => {
        this.#forgetEnd(end as unknown as StreamEnd<never, never>);
        options.onEnd?.(end);
      },
    });
    back.far = near as unknown as StreamEnd<unknown, unknown>;
    near.handle(options.handler);
    this.#ends.add(near as unknown as StreamEnd<never, never>);
    near.dial();
    return near;
  }

  /** Sends a datagram, which may be lost, duplicated or reordered. */
  datagram(link: Link, deliver: () => void): void {
    const { random } = this.#options;
    const { datagramLossPermille, datagramCopyPermille } = this.#climate;
    if (chance(random, datagramLossPermille)) return;
    const copies = chance(random, datagramCopyPermille) ? 2 : 1;
    for (let i = 0; i < copies; i++) {
      // A datagram can still arrive after hundreds of later ones.
      const lateMs = chance(random, this.#climate.datagramLatePermille) ? millis(random, 0, 4000) : 0;
      this.#options.clock.setTimer(link.drawLatencyMs() + lateMs, () => {
        if (!link.isCut) deliver();
        else if (chance(random, 300)) link.whenMended(deliver);
      });
    }
  }

  // Faults

  /**
   * Cuts these directions and returns a function that restores them. Some streams across the cut
   * are reset after a random delay.
   */
  cut(directions: readonly (readonly [from: string, to: string])[], random: Random = this.#options.random): () => void {
    const links = directions.map(([from, to]) => this.link(from, to));
    for (const link of links) link.cut();
    for (const end of [...this.#ends]) {
      const across = links.some((link) => link.from === end.host && link.to === end.peerHost);
      if (across && chance(random, 250)) {
        this.#options.clock.setTimer(millis(random, 0, 2000), () => {
          if (!this.#healed) this.#reset(end);
        });
      }
    }
    return this.#registerFault(() => {
      for (const link of links) link.mend();
    });
  }

  /** Cuts these directions for good. */
  cutForEver(directions: readonly (readonly [from: string, to: string])[]): void {
    for (const [from, to] of directions) this.link(from, to).cut();
  }

  /** Slows these directions down and returns a function that undoes that. */
  slow(directions: readonly (readonly [from: string, to: string])[], factor: number): () => void {
    const links = directions.map(([from, to]) => this.link(from, to));
    for (const link of links) link.slowness = factor;
    return this.#registerFault(() => {
      for (const link of links) {
        link.slowness = 1;
        link.disturb();
      }
    });
  }

  /** Resets the streams between two hosts, from the side of the first. */
  reset(host: string, peerHost: string): number {
    let count = 0;
    for (const end of [...this.#ends]) {
      if (end.host !== host || end.peerHost !== peerHost) continue;
      this.#reset(end);
      count++;
    }
    return count;
  }

  #reset(end: StreamEnd<never, never>): void {
    this.link(end.host, end.peerHost).disturb();
    end.reset();
  }

  /** Ends all active and scheduled faults. Nothing is lost or delayed afterwards. */
  heal(): void {
    this.#healed = true;
    for (const undo of [...this.#faults]) undo();
    this.#climate.spikePermille = 0;
    this.#climate.datagramLossPermille = 0;
    this.#climate.datagramCopyPermille = 0;
    this.#climate.datagramLatePermille = 0;
    for (const outgoing of this.#links.values()) for (const link of outgoing.values()) link.disturb();
  }

  /** True while a message that a fault has delayed is still in flight. */
  get isLate(): boolean {
    return [...this.#links.values()].some((outgoing) => [...outgoing.values()].some((link) => link.isLate));
  }

  #registerFault(undo: () => void): () => void {
    const once = (): void => {
      if (this.#faults.delete(once)) undo();
    };
    this.#faults.add(once);
    return once;
  }

  readonly #forgetEnd = (end: StreamEnd<never, never>): void => {
    this.#ends.delete(end);
  };
}
