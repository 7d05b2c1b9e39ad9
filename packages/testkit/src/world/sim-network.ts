import type { Random, VirtualClock } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import { getOrAdd } from '../get-or-add.js';
import { Link, type LinkConditions, type LinkDefect } from './link.js';
import { chance, millis } from './random-streams.js';
import type { SimProcess } from './sim-process.js';
import { Direction, StreamEnd, type StreamHandler } from './stream.js';

/** One direction between two hosts. */
export interface Route {
  readonly from: string;
  readonly to: string;
}

/** Returns the network name of a server's host. */
export function hostOf(sid: Sid): string {
  return `s${sid}`;
}

/** Returns the routes from some servers or hosts to others. */
export function oneWay(some: readonly (Sid | string)[], others: readonly (Sid | string)[]): Route[] {
  const nameOf = (host: Sid | string): string => (typeof host === 'number' ? hostOf(host) : host);
  return some.flatMap((from) => others.map((to) => ({ from: nameOf(from), to: nameOf(to) })));
}

export function bothWays(some: readonly (Sid | string)[], others: readonly (Sid | string)[]): Route[] {
  return [...oneWay(some, others), ...oneWay(others, some)];
}

/** Accepts a stream at a listening host. The stream can be used at once. */
export type StreamListener<Out, In> = (from: string, end: StreamEnd<Out, In>) => StreamHandler<In>;

export interface SimNetworkOptions {
  readonly clock: VirtualClock;
  readonly random: Random;
  readonly conditions: LinkConditions;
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
  readonly #conditions: LinkConditions;
  readonly #links = new Map<string, Map<string, Link>>();
  readonly #listening = new Map<string, Listening>();
  readonly #ends = new Set<StreamEnd>();
  #healed = false;
  /** The functions that undo the active faults. */
  #faults = new Set<() => void>();

  constructor(options: SimNetworkOptions) {
    this.#options = options;
    this.#conditions = { ...options.conditions };
  }

  link(from: string, to: string): Link {
    const outgoing = getOrAdd(this.#links, from, () => new Map());
    return getOrAdd(outgoing, to, () => new Link({ from, to }, this.#options.clock, this.#options.random, this.#conditions));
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
    readonly onEnd?: () => void;
  }): StreamEnd<Out, In> {
    const { from, to, process } = options;
    const back = new Direction(this.link(to, from));
    const near = this.#addEnd<Out, In>(process, new Direction(this.link(from, to)), options.onEnd);
    near.handle(options.handler);
    near.outgoing.connect(near, back, () => {
      const listening = this.#listening.get(`${to}/${options.service}`);
      if (listening === undefined) return undefined;
      const far = this.#addEnd<never, never>(listening.process, back);
      listening.process.enter(() => far.handle(listening.listener(from, far)));
      return far;
    });
    return near;
  }

  #addEnd<Out, In>(process: SimProcess, outgoing: Direction, onClosed?: () => void): StreamEnd<Out, In> {
    const onEnd = (): void => {
      this.#ends.delete(end);
      onClosed?.();
    };
    const end = new StreamEnd<Out, In>(process, outgoing, onEnd);
    this.#ends.add(end);
    return end;
  }

  /** Sends a datagram, which may be lost, duplicated or reordered. */
  datagram(link: Link, deliver: () => void): void {
    const { random } = this.#options;
    const { datagramLossPermille, datagramCopyPermille } = this.#conditions;
    if (link.defect?.dropsDatagrams === true || chance(random, datagramLossPermille)) return;
    const copies = chance(random, datagramCopyPermille) ? 2 : 1;
    for (let i = 0; i < copies; i++) {
      // A datagram can still arrive after hundreds of later ones.
      const lateMs = chance(random, this.#conditions.datagramLatePermille) ? millis(random, 0, 4000) : 0;
      this.#options.clock.setTimer(link.drawLatencyMs() + lateMs, () => {
        if (!link.isCut) deliver();
        else if (chance(random, 300)) link.whenMended(deliver);
      });
    }
  }

  // Faults

  /** Cuts these routes and returns a function that restores them. */
  cut(routes: readonly Route[]): () => void {
    const links = routes.map(({ from, to }) => this.link(from, to));
    for (const link of links) link.cut();
    return this.#registerFault(() => {
      for (const link of links) link.mend();
    });
  }

  /** Does the same, and resets some streams across the cut after a random delay. */
  cutWithResets(routes: readonly Route[], random: Random = this.#options.random): () => void {
    for (const end of this.#ends) {
      if (!routes.some((route) => sendsOn(end, route)) || !chance(random, 250)) continue;
      this.#options.clock.setTimer(millis(random, 0, 2000), () => {
        if (!this.#healed) this.#reset(end);
      });
    }
    return this.cut(routes);
  }

  /** Slows these routes down and returns a function that undoes that. */
  slow(routes: readonly Route[], factor: number): () => void {
    const links = routes.map(({ from, to }) => this.link(from, to));
    for (const link of links) link.slowness = factor;
    return this.#registerFault(() => {
      for (const link of links) {
        link.slowness = 1;
        link.disturb();
      }
    });
  }

  /** Gives these routes a defect, in place of any other, and returns a function that ends it. */
  impair(routes: readonly Route[], defect: LinkDefect): () => void {
    const links = routes.map(({ from, to }) => this.link(from, to));
    for (const link of links) link.defect = defect;
    return this.#registerFault(() => {
      for (const link of links) if (link.defect === defect) link.defect = undefined;
    });
  }

  hasStream(route: Route): boolean {
    return [...this.#ends].some((end) => sendsOn(end, route));
  }

  /** Resets the streams on these routes, from the side at which each route begins. */
  reset(routes: readonly Route[]): void {
    for (const route of routes) for (const end of [...this.#ends]) if (sendsOn(end, route)) this.#reset(end);
  }

  #reset(end: StreamEnd): void {
    end.outgoing.link.disturb();
    end.reset();
  }

  /** Ends all active and scheduled faults. Nothing is lost or delayed afterwards. */
  heal(): void {
    this.#healed = true;
    for (const undo of [...this.#faults]) undo();
    const calm = { latencySpikePermille: 0, datagramLossPermille: 0, datagramCopyPermille: 0, datagramLatePermille: 0 };
    Object.assign(this.#conditions, calm satisfies Partial<LinkConditions>);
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
}

function sendsOn({ outgoing: { link } }: StreamEnd, { from, to }: Route): boolean {
  return link.from === from && link.to === to;
}
