/**
 * Begins one HTTP request in each turn of the event loop, and one of a connection at a time. Node
 * would begin all requests of a pipeline at once, and one read can bring thousands.
 */
import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { macrotask } from '@quorate/ports/internal';

/** The most unanswered requests of a connection. One more closes it. */
const PIPELINE_MAX = 64;

export class RequestTurns {
  /** The unanswered requests of each connection. The first one is ready, or has begun. */
  readonly #pipelines = new WeakMap<Socket, (() => void)[]>();
  /** Invariant: `#beginNext` is scheduled if there are any. */
  readonly #ready: (() => void)[] = [];

  add(socket: Socket, response: ServerResponse, handle: () => void): void {
    const pipeline = this.#pipelines.get(socket) ?? [];
    this.#pipelines.set(socket, pipeline);
    if (pipeline.length === PIPELINE_MAX) return void socket.destroy();
    const begin = (): void => {
      if (socket.destroyed) return;
      response.once('close', () => {
        pipeline.shift();
        if (pipeline[0] !== undefined) this.#schedule(pipeline[0]);
      });
      handle();
    };
    if (pipeline.push(begin) === 1) this.#schedule(begin);
  }

  #schedule(begin: () => void): void {
    if (this.#ready.push(begin) === 1) macrotask(this.#beginNext);
  }

  readonly #beginNext = (): void => {
    const begin = this.#ready.shift();
    if (this.#ready.length > 0) macrotask(this.#beginNext);
    begin?.();
  };
}
