/** The operating system of one instance: a clock that can be wrong, and a process that can stop. */
import type { Connection, Connector } from '@quorate/client';
import { oneIn } from '@quorate/ports/internal';
import { OpCode, type Request } from '@quorate/protocol';
import type { World } from './leaping-world.ts';
import { VirtualLoop } from './virtual-loop.ts';
import { CALL } from './work-meter.ts';

/** The size and the speed of a process. */
export interface Hardware {
  /** The limit of its heap. By default there is none. */
  readonly heapBytes?: number;
  /** The time that each message from a server takes it. The default is 0. */
  readonly messageMs?: number;
}

export class Process extends VirtualLoop {
  /** The time by which its wall clock is ahead. */
  skewMs = 0;
  /** Is told of each request that it sends. */
  onRequest: ((request: Request) => void) | undefined;
  readonly #world: World;
  readonly #connections = new Set<Connection>();
  readonly #messageMs: number;
  /** The work for which reads do not count. They may take as long as the process has blocked. */
  #readCredit = 0;

  /** @param hardware makes it pace its work and count its memory, as a real process does. */
  constructor(world: World, hardware?: Hardware) {
    const { heapBytes = Infinity, messageMs = 0 } = hardware ?? {};
    super(world.clock, hardware && { memoryLimits: () => ({ heapBytes, containerBytes: Infinity }) });
    this.#world = world;
    this.#messageMs = messageMs;
  }

  /** The true time, at which the process has arrived if it has just blocked. */
  get trueMs(): number {
    return this.#world.nowMs + Math.ceil(this.now() - this.#world.clock.now());
  }

  override wallNow(): number {
    return this.trueMs + this.skewMs;
  }

  override block(ms: number): void {
    super.block(ms);
    this.#readCredit += 1_000 * ms;
  }

  override kill(): void {
    super.kill();
    for (const connection of this.#connections) connection.close();
  }

  /** Returns a connector whose connections may end before a write arrives, or before its answer. */
  connector(): Connector {
    const { ensemble, random, meter, cutsOneIn, cutsAt } = this.#world;
    const inner = ensemble.connector();
    const connect: Connector['connect'] = (index, handler) => {
      let isOpen = true;
      const connection = inner.connect(index, {
        onOpen: () => this.run(() => isOpen && handler.onOpen()),
        onMessage: (message) =>
          this.run(() => {
            if (!isOpen) return;
            if (this.#messageMs > 0) this.block(this.#messageMs);
            handler.onMessage(message);
          }),
        onClose: (reason) => this.run(() => isOpen && handler.onClose(reason)),
      });
      this.#connections.add(connection);
      const close = (): void => {
        isOpen = false;
        this.run(() => connection.close());
        this.#connections.delete(connection);
      };
      const send: Connection['send'] = (message) => {
        const request = 'request' in message && 'type' in message.request ? message.request : undefined;
        const isRead = request?.type === OpCode.getData || request?.type === OpCode.exists;
        if (isRead && this.#readCredit >= CALL) this.#readCredit -= CALL;
        else meter.add(CALL);
        if (!isOpen) return;
        if (request !== undefined) this.onRequest?.(request);
        const isCut = request !== undefined && cutsAt.includes(request.type) && oneIn(random, cutsOneIn);
        if (!isCut || oneIn(random, 2)) this.run(() => connection.send(message));
        if (!isCut) return;
        close();
        this.defer(() => handler.onClose(new Error('the connection was cut')));
      };
      return { send, close };
    };
    return { servers: inner.servers, connect };
  }
}
