/**
 * Lends the libraries of one thread to a server in another.
 *
 * A bundler puts `prom-client` and `ws` into the program's own file, from which no worker thread
 * can load them. The server then keeps its ports and its numbers, and the program's thread does
 * only what needs a library.
 */
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { Exporter, Exposition, MetricFamily, Summary, SummaryOptions, Upgrade, UpgradeRequest } from '@quorate/system/internal';
import { LinkMemory, ownLibraries, type ServerLibraries } from '@quorate/system/internal';
import { onMessage, portStream, relay } from './port-stream.js';

/** The number of observations that are sent without waiting for a scrape. */
const BATCH_OBSERVATIONS = 500;

/** The limit on observations that wait for a blocked lender. Further ones are dropped. */
export const WAITING_OBSERVATIONS_MAX = 20_000;

type Observation = readonly [name: string, ...Parameters<Summary['observe']>];

/** The calls that a borrower makes. */
class Lender {
  #exporter: Exporter | undefined;
  #upgrade: Upgrade | undefined;
  readonly #summaries = new Map<string, Summary>();

  async loadExporter(): Promise<void> {
    this.#exporter ??= await ownLibraries.exporter();
  }

  addSummary(options: SummaryOptions): void {
    this.#summaries.set(options.name, (this.#exporter as Exporter).summary(options));
  }

  observe(observations: readonly Observation[]): void {
    for (const [name, value, labels] of observations) this.#summaries.get(name)?.observe(value, labels);
  }

  expose(families: readonly MetricFamily[]): Promise<Exposition> {
    return (this.#exporter as Exporter).expose(families);
  }

  async loadUpgrade(bytesMax: number): Promise<void> {
    this.#upgrade = await ownLibraries.upgrade(new LinkMemory(bytesMax));
  }

  /** Resolves with true if the handshake has succeeded. */
  upgrade(request: UpgradeRequest, head: Uint8Array, socketPort: MessagePort, streamPort: MessagePort): Promise<boolean> {
    const socket = portStream(socketPort).on('error', () => {});
    return new Promise((resolve) => {
      socket.once('close', () => resolve(false));
      (this.#upgrade as Upgrade)(request, socket, Buffer.from(head), (stream) => {
        relay(stream, streamPort);
        resolve(true);
      });
    });
  }
}

interface LibraryCall {
  readonly id: number;
  readonly method: keyof Lender;
  readonly args: readonly unknown[];
}

type LibraryAnswer = { readonly id: number } & ({ readonly result: unknown } | { readonly error: unknown });

type Caller = <M extends keyof Lender>(
  method: M,
  args: Parameters<Lender[M]>,
  ports?: readonly MessagePort[],
) => Promise<Awaited<ReturnType<Lender[M]>>>;

/** Answers the borrower at the other port, until that port closes. */
export function lendLibraries(port: MessagePort): void {
  const lender = new Lender();
  const answer = async ({ id, method, args }: LibraryCall): Promise<void> => {
    try {
      port.postMessage({ id, result: await Reflect.apply(lender[method], lender, args) } satisfies LibraryAnswer);
    } catch (error) {
      port.postMessage({ id, error } satisfies LibraryAnswer);
    }
  };
  onMessage<LibraryCall>(port, (call) => void answer(call));
}

/** Returns the libraries of the thread that calls `lendLibraries` with the other port. */
export function borrowLibraries(port: MessagePort): ServerLibraries {
  const call = caller(port);
  return {
    async exporter() {
      await call('loadExporter', []);
      return borrowedExporter(call);
    },
    async upgrade({ bytesMax }) {
      await call('loadUpgrade', [bytesMax]);
      return borrowedUpgrade(call);
    },
  };
}

function caller(port: MessagePort): Caller {
  const waiting = new Map<number, (answer: LibraryAnswer) => void>();
  let lastId = 0;
  onMessage<LibraryAnswer>(port, (answer) => {
    waiting.get(answer.id)?.(answer);
    waiting.delete(answer.id);
  });
  return (method, args, ports = []) =>
    new Promise((resolve, reject) => {
      waiting.set(++lastId, (answer) => ('error' in answer ? reject(answer.error) : resolve(answer.result as never)));
      port.postMessage({ id: lastId, method, args } satisfies LibraryCall, [...ports]);
    });
}

function borrowedExporter(call: Caller): Exporter {
  const waiting: Observation[] = [];
  let unansweredBatches = 0;
  const sendWaiting = async (): Promise<void> => {
    unansweredBatches++;
    await call('observe', [waiting.splice(0)]);
    unansweredBatches--;
  };
  return {
    summary(options) {
      void call('addSummary', [options]);
      return {
        observe(value, labels) {
          if (waiting.length < WAITING_OBSERVATIONS_MAX) waiting.push([options.name, value, labels]);
          if (waiting.length >= BATCH_OBSERVATIONS && unansweredBatches === 0) void sendWaiting();
        },
      };
    },
    async expose(families) {
      await sendWaiting();
      return call('expose', [families]);
    },
  };
}

function borrowedUpgrade(call: Caller): Upgrade {
  return ({ method, url, headers }, socket, head, opened) => {
    const [forSocket, forStream] = [new MessageChannel(), new MessageChannel()];
    const ports = [forSocket.port2, forStream.port2] as const;
    relay(socket, forSocket.port1);
    const refuse = (): void => {
      forStream.port1.close();
      socket.destroy();
    };
    call('upgrade', [{ method, url, headers }, new Uint8Array(head), ...ports], ports).then(
      (isOpen) => (isOpen ? opened(portStream(forStream.port1)) : refuse()),
      refuse,
    );
  };
}
