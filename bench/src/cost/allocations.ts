/** Samples what all threads of this process allocate on their JavaScript heaps. */
import { once } from 'node:events';
import type { HeapProfiler } from 'node:inspector';
import { Session } from 'node:inspector/promises';

const SAMPLING = { samplingInterval: 2_048, includeObjectsCollectedByMinorGC: true, includeObjectsCollectedByMajorGC: true };

export class Allocations {
  readonly #session = new Session();
  readonly #workers = new Set<string>();

  constructor() {
    this.#session.on('NodeWorker.attachedToWorker', ({ params }) => this.#workers.add(params.sessionId));
    this.#session.on('NodeWorker.detachedFromWorker', ({ params }) => this.#workers.delete(params.sessionId));
  }

  async start(): Promise<void> {
    this.#session.connect();
    await this.#session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
    await this.#postToAll('HeapProfiler.startSampling', SAMPLING);
  }

  /** Returns the bytes of each call stack, by the names of its last two functions. */
  async stop(): Promise<[string, number][]> {
    const results = await this.#postToAll<HeapProfiler.StopSamplingReturnType>('HeapProfiler.stopSampling');
    this.#session.disconnect();
    this.#workers.clear();
    // A thread that has started meanwhile has no profile.
    return results.flatMap((result) => (result === undefined ? [] : bytesBelow(result.profile.head, '')));
  }

  async #postToAll<Result>(method: string, params?: object): Promise<(Result | undefined)[]> {
    const results = [(await this.#session.post(method, params)) as Result | undefined];
    for (const sessionId of this.#workers) {
      const reply = once(this.#session, 'NodeWorker.receivedMessageFromWorker');
      await this.#session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify({ id: 1, method, params }) });
      results.push(JSON.parse((await reply)[0].params.message).result);
    }
    return results;
  }
}

function bytesBelow({ callFrame, selfSize, children }: HeapProfiler.SamplingHeapProfileNode, caller: string): [string, number][] {
  const name = callFrame.functionName || `line ${callFrame.lineNumber + 1}`;
  return [[`${name} in ${caller}`, selfSize], ...children.flatMap((child) => bytesBelow(child, name))];
}
