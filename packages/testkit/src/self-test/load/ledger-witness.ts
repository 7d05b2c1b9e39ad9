import type { Sid, Status } from '@quorate/zab';
import type { SimWorld } from '../../sim-world.js';
import type { LedgerServer } from './ledger.js';
import { Witness } from './witness.js';

const POLL_MS = 25;

/** The calls of the load. Each returns a function that tells whether the call has completed. */
interface LedgerCalls {
  write(server: LedgerServer): () => boolean;
  sync(server: LedgerServer): () => boolean;
}

/** Writes, and then syncs. It moves on only if its server is down, sick or without a leader. */
export class LedgerWitness extends Witness {
  readonly #calls: LedgerCalls;
  #sid: Sid;

  constructor(world: SimWorld, home: Sid, calls: LedgerCalls) {
    super(world, home);
    this.#calls = calls;
    this.#sid = home;
  }

  protected makeRound(done: () => void): void {
    this.#insist('write', () => this.#insist('sync', done));
  }

  /** Makes a call, and repeats it after each change of status, with which it may be lost. */
  #insist(call: keyof LedgerCalls, done: () => void): void {
    const { clock, ensemble } = this.world;
    let last: { readonly status: Status; readonly isDone: () => boolean } | undefined;
    const poll = (): void => {
      if (last?.isDone() === true) return done();
      const server = ensemble.server(this.#sid) as LedgerServer | undefined;
      if (server === undefined || server.status.sick === true || server.status.state === 'LOOKING')
        this.#sid = (this.#sid % ensemble.sids.length) + 1;
      else if (server.status.serving && server.status !== last?.status) last = { status: server.status, isDone: this.#calls[call](server) };
      clock.setTimer(POLL_MS, poll);
    };
    poll();
  }
}
