/** An item of an `AckQueue` that one consumer has. */

import { type Client, isMultiError, type Operation } from '@quorate/client/internal';
import { isZooKeeperError, type Stat } from '@quorate/protocol';
import { callbackArgument } from '@quorate/protocol/internal';
import { quietly } from '../parts/clean-up.js';
import { type DerivedSignal, deriveSignal } from '../parts/derived-signal.js';
import { onOneConnection } from '../parts/one-connection.js';
import { persevere } from '../parts/persevere.js';
import type { Receipts } from '../parts/receipts.js';
import { RecipeError } from '../parts/recipe-error.js';

/** The parts of a delivery. */
interface DeliveryOptions {
  readonly client: Client;
  readonly receipts: Receipts;
  readonly item: string;
  readonly created: Pick<Stat, 'czxid' | 'ctime'>;
  readonly claim: string;
  /** The signal of the connection on which the item was claimed. */
  readonly connection: AbortSignal;
  readonly data: Uint8Array;
  readonly attempt: number;
}

/**
 * An item that was delivered to this client, which must acknowledge or release it. If it does
 * neither, the item goes back to the queue when the delivery is disposed of, or when the session
 * ends.
 */
export class Delivery implements AsyncDisposable {
  readonly data: Uint8Array;
  /**
   * The path of the item. It is the same in every delivery of the item, so a receiver can recognise
   * duplicates by it.
   */
  readonly id: string;
  /**
   * The number of deliveries of the item so far, including this one. It serves as a fencing token,
   * because later deliveries have greater numbers.
   */
  readonly attempt: number;
  readonly #client: Client;
  readonly #receipts: Receipts;
  readonly #created: DeliveryOptions['created'];
  readonly #claim: string;
  /** The signal of the connection on which the claim was last known to be this delivery's. */
  #connection: AbortSignal;
  /** The number of calls that are deleting the claim. A missing claim may be their work. */
  #endings = 0;
  readonly #controller: DerivedSignal;
  readonly #unfollow: () => void;
  #state: 'HELD' | 'ACKNOWLEDGED' | 'RELEASED' = 'HELD';

  static {
    callbackArgument(Delivery.prototype);
  }

  /** @internal */
  constructor({ client, receipts, item, created, claim, connection, data, attempt }: DeliveryOptions) {
    this.data = data;
    this.id = item;
    this.attempt = attempt;
    this.#client = client;
    this.#receipts = receipts;
    this.#claim = claim;
    this.#created = created;
    this.#connection = connection;
    this.#controller = deriveSignal(client.leaseSignal);
    const stops = [this.#controller.unfollow, client.onState(() => this.#lookIfReconnected())];
    this.#unfollow = () => {
      for (const stop of stops) stop();
    };
    this.#lookIfReconnected();
  }

  /**
   * A signal that aborts when the item may be delivered to somebody else: the session may be about
   * to end, the servers have lost the claim, or `release` was called.
   */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /**
   * Removes the item from the queue permanently.
   *
   * @param operations further operations of the same txn, such as to store a result. They are
   * performed once, however often the item was delivered.
   * @throws RecipeError CONFLICT if the item was acknowledged or released before.
   * @throws RecipeError LOST if the claim or the item is gone.
   * @throws MultiError if an operation is refused: nothing was done, and this client still has the
   * item.
   * @throws ZooKeeperError SESSION_EXPIRED: the outcome is unknown.
   */
  async ack(operations: readonly Operation[] = []): Promise<void> {
    if (this.#state !== 'HELD') throw new RecipeError('CONFLICT', `${this.id} is ${this.#state} already`);
    try {
      if (!(await this.#deleteClaim([{ op: 'delete', path: this.id }, ...operations]))) throw this.#lostError();
    } catch (error) {
      if (isMultiError(error) && error.code === 'NO_NODE' && (error.path === this.#claim || error.path === this.id))
        throw this.#lostError({ cause: error });
      throw error;
    }
    this.#state = 'ACKNOWLEDGED';
    this.#unfollow();
  }

  /**
   * Gives the item back to the queue, to be delivered again. Does nothing if the item was released
   * or acknowledged before.
   */
  async release(): Promise<void> {
    if (this.#state !== 'HELD') return;
    this.#state = 'RELEASED';
    this.#unfollow();
    this.#controller.abort(new RecipeError('RELEASED', `${this.id} was given back`));
    try {
      // The txn must be performed exactly once: a second one might delete the claim of the next
      // consumer.
      await this.#deleteClaim([]);
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE') && !isZooKeeperError(error, 'SESSION_EXPIRED')) throw error;
    }
  }

  /**
   * Releases the item and never rejects, so that it cannot mask an error from the `using` block.
   * If no server answers, the release goes on in the background.
   */
  async [Symbol.asyncDispose](): Promise<void> {
    await quietly(this.#client, this.release());
  }

  /** Returns false if the claim is no longer that of this delivery. Then nothing was done. */
  async #deleteClaim(alongside: readonly Operation[]): Promise<boolean> {
    const attempt = async (): Promise<boolean> => {
      if (this.#connection.aborted && !(await this.#confirmClaim())) {
        this.#controller.abort(this.#lostError());
        return false;
      }
      await this.#receipts.commit([{ op: 'delete', path: this.#claim }, ...alongside], this.#connection);
      return true;
    };
    this.#endings++;
    try {
      return await persevere(this.#client, attempt);
    } finally {
      this.#endings--;
    }
  }

  /** Aborts the signal if a new connection does not have the claim. */
  #lookIfReconnected(): void {
    if (!this.#connection.aborted || this.#client.state !== 'CONNECTED') return;
    this.#confirmClaim().then(
      (isOwn) => {
        if (!isOwn && this.#endings === 0 && this.#state === 'HELD') this.#controller.abort(this.#lostError());
      },
      // The lease tells of the end of the session.
      () => {},
    );
  }

  /**
   * Returns true if this session has the claim, and the item is the delivered one. Servers that
   * have gone back may have given both names to others.
   */
  async #confirmClaim(): Promise<boolean> {
    const client = this.#client;
    return onOneConnection(client, async (bound) => {
      const [claim, item] = await Promise.all([client.exists(this.#claim, bound), client.exists(this.id, bound)]);
      const isOwn = claim?.ephemeralOwner === client.sessionId && item?.czxid === this.#created.czxid && item.ctime === this.#created.ctime;
      if (isOwn) this.#connection = client.connectionSignal;
      return isOwn;
    });
  }

  #lostError(options?: { readonly cause: unknown }): RecipeError {
    return new RecipeError('LOST', `the claim to ${this.id} is gone, so it may be with another consumer`, options);
  }
}
