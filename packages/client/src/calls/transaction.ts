/** A multi whose operations are added one by one. */
import { type Acl, checkOptionsObject } from '@quorate/protocol/internal';
import { type CallOptions, type CreateOptions, type Data, ownBytes } from './arguments.js';
import { copyId } from './digest-ids.js';
import type { MultiResults, Operation } from './multi.js';

/** An operation, and the step before it. */
interface Step {
  readonly operation: Operation;
  readonly previous: Step | undefined;
}

type Of<Op extends Operation['op']> = Extract<Operation, { readonly op: Op }>;

type Commit = <const Operations extends readonly Operation[]>(
  operations: Operations,
  options: CallOptions | undefined,
) => Promise<MultiResults<Operations>>;

/**
 * Writes that are performed all together, or not at all. `Client.transaction` makes an empty one.
 *
 * Adding an operation returns a new transaction, so keep the result: `tx = tx.create(…)`. The old
 * one lacks that operation, and to extend or commit it is a `TypeError`. If several transactions
 * begin with the same operations, let a function return that beginning.
 *
 * @example
 * const [, created, { stat }] = await client
 *   .transaction()
 *   .check('/config', 3)
 *   .create('/config/next', 'x')
 *   .setData('/config/current', 'next')
 *   .commit();
 */
export class Transaction<Operations extends readonly Operation[] = []> {
  /** The last step; undefined in an empty transaction. */
  readonly #last: Step | undefined;
  readonly #commit: Commit;
  /** The operation by which this transaction was extended, if it was. */
  #next: Operation['op'] | undefined;

  /** @internal */
  constructor(last: Step | undefined, commit: Commit) {
    this.#last = last;
    this.#commit = commit;
  }

  /**
   * The operations in the order in which they were added.
   *
   * @throws TypeError if this transaction was extended.
   */
  get operations(): Operations {
    if (this.#next !== undefined) throw alreadyExtended(this.#next);
    const operations: Operation[] = [];
    for (let step = this.#last; step !== undefined; step = step.previous) operations.push(step.operation);
    return operations.reverse() as readonly Operation[] as Operations;
  }

  /**
   * Adds a check. The transaction fails unless the znode exists and has the version. Any version
   * matches if `version` is absent.
   */
  check(path: string, version?: number): Transaction<[...Operations, Of<'check'>]> {
    return this.#add({ op: 'check', path, version });
  }

  /** Adds a create, as `Client.create`. Its result has only the path. */
  create(path: string, data?: Data, options?: CreateOptions): Transaction<[...Operations, Of<'create'>]> {
    if (options !== undefined) checkOptionsObject('create', options, ['mode', 'ttlMs', 'acl']);
    const copy = { ...options };
    if (Array.isArray(options?.acl)) copy.acl = options.acl.map((entry: Acl) => ({ ...entry, id: copyId(entry?.id) }));
    return this.#add({ ...copy, op: 'create', path, data: copyOf(data) });
  }

  /** Adds a change of data, as `Client.setData`. */
  setData(path: string, data: Data, version?: number): Transaction<[...Operations, Of<'setData'>]> {
    return this.#add({ op: 'setData', path, data: copyOf(data), version });
  }

  /** Adds a deletion, as `Client.delete`. */
  delete(path: string, version?: number): Transaction<[...Operations, Of<'delete'>]> {
    return this.#add({ op: 'delete', path, version });
  }

  /**
   * Performs all operations, or none of them.
   *
   * @throws TypeError if this transaction was extended.
   * @throws as `Client.multi`.
   */
  commit(options?: CallOptions): Promise<MultiResults<Operations>> {
    if (this.#next !== undefined) return Promise.reject(alreadyExtended(this.#next));
    return this.#commit(this.operations, options);
  }

  #add<Next extends Operation>(operation: Next): Transaction<[...Operations, Next]> {
    if (this.#next !== undefined) throw alreadyExtended(this.#next);
    this.#next = operation.op;
    return new Transaction<[...Operations, Next]>({ operation, previous: this.#last }, this.#commit);
  }
}

function alreadyExtended(op: Operation['op']): TypeError {
  return new TypeError(
    `this transaction lacks the ${op} that was added to it, because each step returns a new transaction. ` +
      `Write tx = tx.${op}(…), or begin another one with client.transaction()`,
  );
}

/** Copies bytes when their operation is added. The caller may write to them before the commit. */
function copyOf<D extends Data | undefined>(data: D): D | Uint8Array {
  return typeof data === 'object' ? ownBytes('data', data) : data;
}
