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

/**
 * A session: its id, or a client that has it. `getSessionId` is that of node-zookeeper-client,
 * which returns the id as eight bytes.
 *
 * @inline
 */
export type SessionOrClient = Pick<Client, 'sessionId'> | { getSessionId(): Uint8Array } | Uint8Array | bigint;

/** Returns undefined for anything but a session or a client. */
export function sessionIdOf(session: unknown): bigint | undefined {
  const client: { sessionId?: unknown; getSessionId?(): unknown } = Object(session);
  const id = client.getSessionId?.() ?? client.sessionId ?? session;
  if (ArrayBuffer.isView(id) && id.byteLength === 8) return new DataView(id.buffer, id.byteOffset).getBigInt64(0);
  // Other clients print an id without its sign.
  return typeof id === 'bigint' ? BigInt.asIntN(64, id) : undefined;
}

/** @throws TypeError if the value has no session. */
export function sessionIdsOf(session: SessionOrClient | CoordinatorShape): readonly bigint[] {
  const id = sessionIdOf(session);
  if (id !== undefined) return [id];
  const { inspection }: Inspected = Object(session);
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

  /** Returns false if the instance reaches the servers in another way. */
  cut(instance: unknown): boolean {
    const { inspection }: Inspected = Object(instance);
    const uplink = this.#byOwner.get(inspection?.place ?? Object(instance));
    if (uplink === undefined) return false;
    uplink.cut();
    this.#cut.add(uplink);
    return true;
  }

  /** Returns false if no uplink was cut. */
  heal(): boolean {
    const wasCut = this.#cut.size > 0;
    for (const uplink of this.#cut) uplink.heal();
    this.#cut.clear();
    return wasCut;
  }
}
