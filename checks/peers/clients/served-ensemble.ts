import { type Listener, listen } from '@quorate/node';
import { Ensemble, type EnsembleOptions } from 'quorate';

/** Servers in this process behind one port of 127.0.0.1. */
export class ServedEnsemble {
  readonly ensemble: Ensemble;
  readonly #listener: Listener;

  private constructor(ensemble: Ensemble, listener: Listener) {
    this.ensemble = ensemble;
    this.#listener = listener;
  }

  static async start(options: EnsembleOptions = {}): Promise<ServedEnsemble> {
    const ensemble = await Ensemble.start(options);
    return new ServedEnsemble(ensemble, await listen(ensemble, { host: '127.0.0.1', port: 0 }));
  }

  get connectString(): string {
    return `127.0.0.1:${this.#listener.port}`;
  }

  /** Crashes the leader, waits for the next one, and brings the old one back. */
  async crashLeader(): Promise<void> {
    const { ensemble } = this;
    const crashed = ensemble.leader;
    if (crashed === undefined) throw new Error('there is no leader to crash');
    ensemble.crash(crashed);
    await ensemble.ready();
    ensemble.restart(crashed);
  }

  async stop(): Promise<void> {
    await this.#listener.close();
    await this.ensemble.close();
  }
}
