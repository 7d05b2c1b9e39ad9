/** The clients and coordinators of an ensemble, as the targets of a test's faults. */
import { type Client, INSTANCE } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';

/**
 * A coordinator of `quorate/service`. This package lies below that one, and knows only the shape.
 *
 * @inline
 */
export interface CoordinatorShape {
  readonly locks: object;
  readonly closing: AbortSignal;
}

interface Inspected {
  readonly inspection?: { readonly place?: object; sessionIds?(): readonly bigint[] };
}

/** @throws TypeError if the value has no session. */
export function sessionIdsOf(session: Pick<Client, 'sessionId'> | CoordinatorShape | bigint): readonly bigint[] {
  const { sessionId = session, inspection }: Inspected & { sessionId?: unknown } = Object(session);
  if (typeof sessionId === 'bigint') return [sessionId];
  if (inspection?.sessionIds !== undefined) return inspection.sessionIds();
  throw new TypeError('session must be a client, the bigint of its sessionId, or a coordinator');
}

/** The way from one instance to the servers. A cut delays all that its connections carry. */
export class Uplink implements Pick<Clock, 'defer'> {
  readonly #clock: Clock;
  /** The deliveries that wait, at most two for each connection; undefined unless it is cut. */
  #held: (() => void)[] | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isCut(): boolean {
    return this.#held !== undefined;
  }

  defer(deliver: () => void): void {
    this.#clock.defer(() => (this.#held === undefined ? deliver() : this.#held.push(deliver)));
  }

  cut(): void {
    this.#held ??= [];
  }

  heal(): void {
    for (const deliver of this.#held ?? []) this.defer(deliver);
    this.#held = undefined;
  }
}

export class Uplinks {
  readonly #clock: Clock;
  /** The keys are clients, and the places of coordinators. */
  readonly #byOwner = new WeakMap<object, Uplink>();
  readonly #cut = new Set<Uplink>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns the uplink for a new client: that of its coordinator, or else a new one. */
  choose(connectOptions: object): Uplink {
    const place: object = Reflect.get(connectOptions, INSTANCE) ?? {};
    const uplink = this.#byOwner.get(place) ?? new Uplink(this.#clock);
    this.#byOwner.set(place, uplink);
    return uplink;
  }

  assign(client: Client, uplink: Uplink): void {
    this.#byOwner.set(client, uplink);
  }

  /** @throws TypeError if the instance reaches the servers in another way. */
  cut(instance: Client | CoordinatorShape): void {
    const { inspection }: Inspected = Object(instance);
    const uplink = this.#byOwner.get(inspection?.place ?? instance);
    if (uplink === undefined)
      throw new TypeError(
        "instance must come from this ensemble's connect() or from openCoordinator(ensemble): cut any other off on its own network",
      );
    uplink.cut();
    this.#cut.add(uplink);
  }

  /** Returns false if no uplink was cut. */
  heal(): boolean {
    const wasCut = this.#cut.size > 0;
    for (const uplink of this.#cut) uplink.heal();
    this.#cut.clear();
    return wasCut;
  }
}
