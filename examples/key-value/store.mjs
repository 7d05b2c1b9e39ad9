// One server of the store. It turns Zab's calls and callbacks into `put`, `get` and `setMember`.
/** @import { ReplicaOptions, Run, Status } from 'quorate/zab' */
/** @import { Command, Members } from './state.mjs' */
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { Replica } from 'quorate/zab';
import { configOf, decode, encode, State } from './state.mjs';

/** @typedef {{ resolve(value?: unknown): void, reject(error: Error): void }} Waiter */

/** The limits on what this server has accepted and not yet answered. */
const CALLS_MAX = 1_000;
const WRITE_BYTES_MAX = 8 * 1024 * 1024;

/** A failure after which the client can try again, here or at another server. */
export class Unavailable extends Error {}

export class Store {
  #state = new State();
  #replica;
  #founders;
  /** @type {Map<string, Waiter>} The writes of this server that are not delivered, by id. */
  #writes = new Map();
  #writeBytes = 0;
  /** @type {Map<number, Waiter>} The syncs that are not answered, by tag. */
  #syncs = new Map();
  #lastTag = 0;
  /** @type {number | undefined} The leader to which the writes were sent. */
  #leader;

  /**
   * @param {Members} founders the members until the log names others.
   * @param {Omit<ReplicaOptions, 'config' | 'application'>} options
   */
  constructor(founders, options) {
    this.#founders = founders;
    /** @type {Replica} */
    const replica = new Replica({
      ...options,
      config: configOf(founders),
      application: {
        deliver: (run) => this.#deliver(run),
        lazySnapshots: true,
        snapshot: () => this.#state.snapshot(),
        restore: (pieces) => {
          this.#state = State.restore(pieces);
        },
        onStatus: (status) => this.#onStatus(status),
        onRequest: (_from, payload) => replica.propose(payload),
        onSynced: (tag) => this.#syncs.get(tag)?.resolve(),
        onSyncLost: (tag) => this.#syncs.get(tag)?.reject(new Unavailable('the leader has changed')),
      },
      reconfiguration: {
        inTxn: (payload) => {
          const command = decode(payload);
          return command.type === 'members' ? configOf(command.members) : undefined;
        },
        inSnapshot: ({ pieces }) => State.configIn(pieces),
        proposeNoOp: () => replica.propose(encode({ type: 'nothing', timeMs: Date.now() })),
      },
    });
    this.#replica = replica;
    replica.start();
  }

  get status() {
    return { ...this.#replica.status, members: this.#state.membership?.members ?? this.#founders };
  }

  /**
   * Resolves once a quorum has the value on disk. After a rejection it may still be written.
   *
   * If a client repeats a rejected write, both copies may be applied, with another write between
   * them. If that matters, let clients choose the ids, and keep recent ones in the state.
   *
   * @param {string} key
   * @param {string} value
   */
  async put(key, value) {
    await this.#write({ type: 'put', key, value });
  }

  /**
   * Returns a value that includes every write which any server has acknowledged before this call.
   *
   * Any server may be behind, and a leader may have been replaced without knowing it. So it syncs
   * first, which writes nothing to disk.
   *
   * @param {string} key
   */
  async get(key) {
    await this.#sync();
    return this.#state.values.get(key);
  }

  /**
   * Adds a voter, or removes it if there is no address. Call it on the leader until it resolves.
   *
   * It keeps nothing between calls, so a change also completes if the leader dies or removes
   * itself.
   *
   * @param {number} sid
   * @param {Members[number] | undefined} address
   */
  async setMember(sid, address) {
    await this.#sync();
    const replica = this.#replica;
    const { membership } = this.#state;
    if (!replica.isServingLeader || replica.isChanging || membership === undefined) throw new Unavailable('a change is under way');
    const { [sid]: present, ...others } = membership.members;
    if (present && address && !isDeepStrictEqual(present, address))
      throw new RangeError(`server ${sid} has another address: remove it first`);
    const isInForce = (present === undefined) === (address === undefined);
    // A removed server may be stopped only after the new voters have committed a write.
    if (isInForce) return this.#write({ type: 'nothing' });
    const members = address === undefined ? others : { ...others, [sid]: address };
    if (address !== undefined && !replica.readyServers.includes(sid)) throw new Unavailable(`start server ${sid} with --join first`);
    if (!replica.isQuorumReady(configOf(members))) throw new Unavailable('too few of the remaining voters are running');
    replica.propose(encode({ type: 'members', members }));
    throw new Unavailable('the change has begun');
  }

  /**
   * Sends a command to the leader, and waits until this server delivers it.
   *
   * @param {Command} command
   */
  async #write(command) {
    this.#admit();
    const id = randomUUID();
    const payload = encode({ ...command, id });
    if (!this.#replica.request(payload)) throw new Unavailable('this server has no leader');
    this.#writeBytes += payload.length;
    try {
      await waitIn(this.#writes, id);
    } finally {
      this.#writeBytes -= payload.length;
    }
  }

  /** Applies backpressure: a client is refused before calls pile up here or at the leader. */
  #admit() {
    const isFull = this.#writes.size + this.#syncs.size >= CALLS_MAX || this.#writeBytes >= WRITE_BYTES_MAX;
    if (isFull || this.#replica.isCongested) throw new Unavailable('this server is busy');
  }

  async #sync() {
    this.#admit();
    const tag = ++this.#lastTag;
    if (!this.#replica.sync(tag)) throw new Unavailable('this server has no leader');
    await waitIn(this.#syncs, tag);
  }

  /** @param {Run} run */
  #deliver({ zxid, payloads }) {
    for (const [i, payload] of payloads.entries()) {
      const command = decode(payload);
      this.#state.apply(command, zxid + i);
      if (command.id !== undefined) this.#writes.get(command.id)?.resolve();
    }
  }

  /** @param {Status} status */
  #onStatus({ state, leader, serving, epoch }) {
    console.log(`${state}${serving ? `, serving in epoch ${epoch}` : ''}`);
    // A leader that only pauses keeps the requests. Any other interruption may lose them.
    if (leader !== this.#leader || (!serving && state !== 'LEADING'))
      for (const write of this.#writes.values()) write.reject(new Unavailable('the leader is gone: the write may or may not be applied'));
    this.#leader = leader;
    // The members can change only after the log has recorded the first ones.
    if (this.#replica.isServingLeader && this.#state.membership === undefined && !this.#replica.isChanging)
      this.#replica.propose(encode({ type: 'members', members: this.#founders }));
  }
}

/**
 * Puts a waiter into a map until it is settled.
 *
 * @template Key
 * @param {Map<Key, Waiter>} waiters
 * @param {Key} key
 */
function waitIn(waiters, key) {
  return new Promise((resolve, reject) => waiters.set(key, { resolve, reject })).finally(() => waiters.delete(key));
}
