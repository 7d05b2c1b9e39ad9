/** The load for Zab alone: proposals at the leader, requests at learners, and syncs everywhere. */

import type { Random } from '@quorate/ports';
import { JuteWriter } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { type ReferenceHistory, sameBytes } from '../../check/reference-history.js';
import type { SimWorld } from '../../sim-world.js';
import { between, chance, millis, pick } from '../../world/random-streams.js';
import type { SimEnsemble } from '../../world/sim-ensemble.js';
import type { LedgerServer } from './ledger.js';
import { LedgerWitness } from './ledger-witness.js';
import type { Load } from './load.js';

export class LedgerLoad implements Load {
  readonly #world: SimWorld;
  readonly #random: Random;
  readonly #ensemble: SimEnsemble<LedgerServer>;
  readonly #reference: ReferenceHistory;
  /** The length of the committed log when each sync was requested, by tag. */
  readonly #syncs = new Map<number, number>();
  #settled = false;
  #count = 0;

  constructor(world: SimWorld, ensemble: SimEnsemble<LedgerServer>, reference: ReferenceHistory) {
    this.#world = world;
    this.#random = world.streams.stream('load');
    this.#ensemble = ensemble;
    this.#reference = reference;
  }

  start(): void {
    this.#issueOperations();
  }

  settle(): void {
    this.#settled = true;
  }

  probe(done: () => void): void {
    const payload = this.#nextPayload();
    const ask = (): void => {
      if (this.#reference.committed.some((entry) => entry.payload === payload)) return done();
      const leader = this.#ensemble.leader;
      const server = leader === undefined ? undefined : this.#ensemble.server(leader);
      if (server?.replica.isServingLeader === true) server.propose(payload);
      this.#world.clock.setTimer(this.#world.knobs.tickTimeMs, ask);
    };
    ask();
  }

  witnessAt(sid: Sid): LedgerWitness {
    return new LedgerWitness(this.#world, sid, {
      write: ({ replica }) => {
        const payload = this.#nextPayload();
        const { length } = this.#reference.committed;
        replica.request(payload);
        return () => this.#reference.committed.slice(length).some((entry) => sameBytes(entry.payload, payload));
      },
      sync: (server) => {
        const tag = this.#sync(server);
        return () => !this.#syncs.has(tag);
      },
    });
  }

  finish(): void {}

  /**
   * Checks SyncFreshness: a server completes a sync only after delivering every txn that was
   * committed when the sync was requested.
   */
  onSynced(sid: Sid, tag: number): void {
    const length = this.#syncs.get(tag);
    if (length === undefined) return;
    this.#syncs.delete(tag);
    this.#world.sometimes.note('sync answered');
    const delivered = this.#reference.server(sid).delivered.committedIndex;
    if (delivered < length - 1)
      this.#reference.fail(
        'SyncFreshness',
        `server ${sid} completed a sync with ${delivered} transactions applied, but ${length - 1} were committed before the sync began`,
        21,
      );
  }

  #issueOperations(): void {
    if (this.#settled) return;
    this.#world.clock.setTimer(millis(this.#random, 1, this.#world.knobs.thinkMs), () => this.#issueOperations());
    // Always sync at a deposed leader, which is the most likely server to answer with stale state.
    for (const sid of this.#ensemble.sids) if (this.#isDeposed(sid)) this.#sync(this.#ensemble.server(sid) as LedgerServer);
    const sid = pick(this.#random, this.#ensemble.sids);
    const server = this.#ensemble.server(sid);
    if (server === undefined || !server.status.serving || this.#ensemble.isPaused(sid)) return;
    if (chance(this.#random, 150)) return void this.#sync(server);
    const { replica } = server;
    const count = between(this.#random, 1, 4);
    for (let i = 0; i < count; i++) {
      if (replica.isServingLeader) server.propose(this.#nextPayload());
      else replica.request(this.#nextPayload());
    }
  }

  #isDeposed(sid: Sid): boolean {
    const { leader } = this.#ensemble;
    const status = this.#ensemble.server(sid)?.status;
    return sid !== leader && status?.state === 'LEADING' && status.serving && !this.#ensemble.isPaused(sid);
  }

  /** Returns the tag of the sync. */
  #sync({ replica }: LedgerServer): number {
    const tag = ++this.#count;
    this.#syncs.set(tag, this.#reference.committed.length);
    replica.sync(tag);
    return tag;
  }

  #nextPayload(): Uint8Array {
    const writer = new JuteWriter(4);
    writer.int(++this.#count);
    return writer.finish();
  }
}
