/**
 * Keeps half of a txn out of snapshots and later txns. A tree has half of a txn while its listener
 * runs, and for good if a txn has failed after its first change.
 */
import { checkFunction, InvariantError } from '@quorate/protocol/internal';
import type { ChangeListener } from './txn-result.js';

export class TxnGuard {
  /** The listener of the txn that is under way; undefined between txns. */
  private listener: ChangeListener | undefined;
  private hasChanged = false;
  /** The first error of that listener. */
  private thrown: { readonly error: unknown } | undefined;
  /** The error of the txn that was left half done. */
  private damage: Error | undefined;

  /** Refuses a call that needs the tree as it is between two txns. */
  checkBetweenTxns(call: string): void {
    if (this.listener !== undefined) throw new TypeError(`a listener must not call ${call}: call it after apply has returned`);
    if (this.damage === undefined) return;
    throw new InvariantError(`the tree has half of a txn, and must be restored from a snapshot: ${this.damage.message}`, {
      cause: this.damage,
    });
  }

  begin(listener: ChangeListener): void {
    checkFunction('the listener', listener);
    this.listener = listener;
    this.hasChanged = false;
    this.thrown = undefined;
  }

  /** Calls the listener. If that throws, the txn still goes on, as it does on the other servers. */
  readonly onChange: ChangeListener = (type, path) => {
    const { listener } = this;
    this.hasChanged = true;
    try {
      listener?.(type, path);
    } catch (error) {
      this.thrown ??= { error };
    }
  };

  /** Ends a txn that is complete, and throws the first error of its listener. */
  end(): void {
    this.listener = undefined;
    if (this.thrown !== undefined) throw this.thrown.error;
  }

  /** Ends a txn that has failed. */
  fail(error: Error): void {
    this.listener = undefined;
    if (this.hasChanged) this.damage = error;
  }
}
