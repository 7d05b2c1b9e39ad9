/** The operating system of one instance: a clock that can be wrong, and a process that can stop. */
import type { Connection, Connector } from '@quorate/client';
import { type Clock, oneIn, type Timer } from '@quorate/ports';
import type { Request } from '@quorate/protocol';
import type { World } from './leaping-world.ts';
import { CALL } from './work-meter.ts';

export class Process implements Clock {
  /** The time by which its wall clock is ahead. */
  skewMs = 0;
  /** Is told of each request that it sends. */
  onRequest: ((request: Request) => void) | undefined;
  readonly #world: World;
  readonly #connections = new Set<Connection>();
  #isDead = false;
  #blockedUntilMs = 0;
  #held: (() => void)[] | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** The true time, at which the process has arrived if it has just blocked. */
  get trueMs(): number {
    return this.#world.nowMs + Math.ceil(this.now() - this.#world.clock.now());
  }

  now(): number {
    return Math.max(this.#world.clock.now(), this.#blockedUntilMs);
  }

  wallNow(): number {
    return this.trueMs + this.skewMs;
  }

  setTimer(delayMs: number, task: () => void): Timer {
    const { clock } = this.#world;
    let isCancelled = false;
    const timer = clock.setTimer(this.now() - clock.now() + Math.max(0, delayMs), () => this.#run(() => isCancelled || task()));
    return {
      cancel() {
        isCancelled = true;
        timer.cancel();
      },
    };
  }

  defer(task: () => void): void {
    this.#world.clock.defer(() => this.#run(task));
  }

  /** Lets time pass for the code that runs now. Nothing else of the process happens meanwhile. */
  block(ms: number): void {
    const { clock } = this.#world;
    this.#blockedUntilMs = this.now() + ms;
    this.#held ??= [];
    clock.setTimer(this.now() - clock.now(), () => this.#resume());
  }

  kill(): void {
    this.#isDead = true;
    for (const connection of this.#connections) connection.close();
  }

  /** Returns a connector whose connections may end before a write arrives, or before its answer. */
  connector(): Connector {
    const { ensemble, random, meter, cutsOneIn, cutsAt } = this.#world;
    const inner = ensemble.connector();
    const connect: Connector['connect'] = (index, handler) => {
      let isOpen = true;
      const connection = inner.connect(index, {
        onOpen: () => this.#run(() => isOpen && handler.onOpen()),
        onMessage: (message) => this.#run(() => isOpen && handler.onMessage(message)),
        onClose: (reason) => this.#run(() => isOpen && handler.onClose(reason)),
      });
      this.#connections.add(connection);
      const close = (): void => {
        isOpen = false;
        this.#run(() => connection.close());
        this.#connections.delete(connection);
      };
      const send: Connection['send'] = (message) => {
        meter.add(CALL);
        if (!isOpen) return;
        const request = 'request' in message && 'type' in message.request ? message.request : undefined;
        if (request !== undefined) this.onRequest?.(request);
        const isCut = request !== undefined && cutsAt.includes(request.type) && oneIn(random, cutsOneIn);
        if (!isCut || oneIn(random, 2)) this.#run(() => connection.send(message));
        if (!isCut) return;
        close();
        this.defer(() => handler.onClose(new Error('the connection was cut')));
      };
      return { send, close };
    };
    return { servers: inner.servers, connect };
  }

  #run(task: () => void): void {
    if (this.#isDead) return;
    if (this.#held === undefined) task();
    else this.#held.push(task);
  }

  /** Runs what was held, a task in each turn. */
  #resume(): void {
    if (this.#isDead || this.now() > this.#world.clock.now()) return;
    const task = this.#held?.shift();
    if (task === undefined) return void (this.#held = undefined);
    task();
    this.#world.clock.defer(() => this.#resume());
  }
}
