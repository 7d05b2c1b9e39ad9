/** A client port that a reconfiguration can move. Open connections stay, as in ZooKeeper. */
import { type Acceptor, type Listener, type ListenOptions, openClientPort } from './listen.js';

export class MovingListener {
  /** Every listener so far, for its connections and counters. Only the last one is bound. */
  readonly all: Listener[];
  readonly #listenAt: (port: number) => Promise<Listener>;
  /** Resolves when all requested moves have ended. */
  settled: Promise<unknown> = Promise.resolve();

  private constructor(first: Listener, listenAt: (port: number) => Promise<Listener>) {
    this.all = [first];
    this.#listenAt = listenAt;
  }

  static async open(acceptor: Acceptor, options: ListenOptions): Promise<MovingListener> {
    return new MovingListener(await openClientPort(acceptor, options), (port) => openClientPort(acceptor, { ...options, port }));
  }

  get current(): Listener {
    return this.all.at(-1) as Listener;
  }

  /** Binds another port, and releases the current one if that succeeds. */
  moveTo(port: number, onError: (error: Error) => void): void {
    const move = async (): Promise<void> => {
      const { current } = this;
      if (port === current.port) return;
      this.all.push(await this.#listenAt(port));
      void current.stopListening();
    };
    this.settled = this.settled.then(move).catch(onError);
  }
}
