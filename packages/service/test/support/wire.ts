/** The way from a client to its server, on which a test holds messages back to stage a race. */
import { OpCode, type Request } from '@quorate/protocol/internal';
import type { Connection, ConnectionHandler, Connector } from 'quorate';
import type { Member, MemberOptions, World } from './world.js';

/** The time within which a message that a test waits for has to come. */
const WAIT_MS = 30_000;

const OPERATIONS = new Map<number, string>(Object.entries(OpCode).map(([name, type]) => [type, name.replace(/2$/, '')]));

/** One direction of a wire. It keeps the order. An answer has the name of its request. */
class Lane {
  readonly #world: World;
  #trap: { readonly pattern: RegExp; onCaught(): void } | undefined;
  #held: (() => void)[] | undefined;
  #delay: { readonly ms: number; onArrival(name: string): void } | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** Lets time pass until a message matches. Holds that one back, and all behind it. */
  holdFrom(pattern: RegExp): Promise<void> {
    return this.#world.settled(
      new Promise((onCaught, reject) => {
        this.#trap = { pattern, onCaught };
        this.#world.clock.setTimer(WAIT_MS, () => reject(new Error(`no message has matched ${pattern}`)));
      }),
    );
  }

  /** Lets each later message take a time, and reports it just before it is delivered. */
  delay(ms: number, onArrival: (name: string) => void): void {
    this.#delay = { ms, onArrival };
  }

  hold(): void {
    this.#held ??= [];
  }

  /** Delivers the oldest message, and goes on holding the others. */
  releaseOne(): void {
    this.#held?.shift()?.();
  }

  release(): void {
    for (const deliver of this.drop()) deliver();
  }

  /** Stops holding, and returns what was held. */
  drop(): (() => void)[] {
    const held = this.#held ?? [];
    this.#held = undefined;
    return held;
  }

  carry(name: string, deliver: () => void): void {
    if (this.#delay === undefined) this.#arrive(name, deliver);
    else this.#world.clock.setTimer(this.#delay.ms, () => this.#arrive(name, deliver));
  }

  #arrive(name: string, deliver: () => void): void {
    this.#delay?.onArrival(name);
    if (this.#trap?.pattern.test(name)) {
      this.#trap.onCaught();
      this.#trap = undefined;
      this.hold();
    }
    if (this.#held === undefined) deliver();
    else this.#held.push(deliver);
  }
}

export class Wire implements Connector {
  readonly servers = 1;
  readonly requests: Lane;
  readonly answers: Lane;
  readonly #inner: Connector;
  readonly #sid: number;
  #cut: (() => void) | undefined;

  constructor(world: World, sid: number) {
    this.requests = new Lane(world);
    this.answers = new Lane(world);
    this.#inner = world.ensemble.connector();
    this.#sid = sid;
  }

  /** Ends the newest connection, and loses the messages that are held. */
  cut(): void {
    this.requests.drop();
    this.answers.drop();
    this.#cut?.();
  }

  connect(_: number, handler: ConnectionHandler): Connection {
    const names = new Map<number, string>();
    let isOpen = true;
    const close = (): void => {
      isOpen = false;
      connection.close();
    };
    const end = (reason?: Error): void => {
      if (!isOpen) return;
      close();
      handler.onClose(reason);
    };
    const connection = this.#inner.connect(this.#sid - 1, {
      onOpen: () => handler.onOpen(),
      onMessage: (message) => {
        const name = message.kind === 'reply' ? names.get(message.xid) : undefined;
        this.answers.carry(name ?? message.kind, () => isOpen && handler.onMessage(message));
      },
      onClose: (reason) => this.answers.carry('close', () => end(reason)),
    });
    this.#cut = end;
    return {
      close,
      send: (message) => {
        const name = message.kind === 'request' ? nameOf(message.request) : message.kind;
        if (message.kind === 'request') names.set(message.xid, name);
        this.requests.carry(name, () => connection.send(message));
      },
    };
  }
}

export interface WiredMember extends Member {
  readonly wire: Wire;
}

/** Adds an instance that reaches only one server, over a wire of its own. */
export async function joinByWire(world: World, { sid = 1, ...options }: MemberOptions & { sid?: number } = {}): Promise<WiredMember> {
  const wire = new Wire(world, sid);
  return { ...(await world.join({ ...options, client: { connector: wire } })), wire };
}

/** Holds the answer to the first write after a member of `q` or `l` has found its znode. */
export async function holdJoin({ answers }: Wire): Promise<void> {
  await answers.holdFrom(/^exists .*\/[ql]\/members\//);
  answers.release();
  await answers.holdFrom(/^(multi|create)/);
}

/** Returns a name like `getData /a` or `multi setData /a, create /a/b`. */
function nameOf(request: Request): string {
  const subject = 'ops' in request ? request.ops.map(nameOf).join(', ') : 'path' in request ? request.path : '';
  return `${OPERATIONS.get(request.type)} ${subject}`;
}
