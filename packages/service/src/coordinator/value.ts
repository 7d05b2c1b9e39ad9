/** A `SharedValue` with a local copy, which outlives sessions. */
import {
  type CallOptions,
  type Client,
  EventStream,
  onAbort,
  type StandardSchema,
  throwIfAborted,
  unless,
  validate,
  withNulls,
  withSignals,
} from '@quorate/client/internal';
import { bindContext, pace } from '@quorate/ports/internal';
import { assert, checkFunction, checkOptions, isZooKeeperError, ZooKeeperError, type Zxid } from '@quorate/protocol/internal';
import {
  decodeValue,
  isRecipeError,
  jsonOf,
  onOneConnection,
  outputOf,
  RecipeError,
  SharedValue,
  type VersionedValue,
} from '@quorate/recipes/internal';
import { type AbortOptions, checkName, signalOf } from './arguments.js';
import type { Context } from './context.js';
import { Deletion } from './deletion.js';
import { namedPath, quoted } from './names.js';
import { ValueLag } from './value-lag.js';

/** The pause after the servers have refused to show the value, in milliseconds. */
const PAUSE_MS = 5_000;

/** The number of times that a read writes the initial value, which others may delete at once. */
const INITIAL_WRITES_MAX = 10;

/** The version of a missing value, and of a copy whose znode was deleted. */
const NO_VERSION = -1;

/** A value as a server has shown or stored it. */
interface Copy<T> extends VersionedValue<T> {
  /** The stored JSON. */
  readonly text: string;
  /**
   * The signal of the connection to that server. The store may go back between two connections, so
   * versions order only the copies of one.
   */
  readonly connection: AbortSignal | undefined;
}

/** The argument of an update: the value, or the stored input if the schema transforms. */
type Previous<T, Input> = [Exclude<T, undefined>] extends [Input] ? T : Input | Extract<T, undefined>;

/**
 * A value that all instances share. Callers write inputs of the schema, and read its outputs. A
 * loop over it gets the current value and each later one.
 *
 * If changes follow each other quickly, an instance may see only the last. A call whose change was
 * already sent waits for its outcome, even if its `signal` aborts. If the coordinator closes during
 * a call, that either finishes or rejects with DISPOSED. Data that JSON would lose is refused, as
 * by `Queue.add`.
 */
export interface Value<T, Input = T> extends AsyncIterable<T>, AsyncDisposable {
  /**
   * The newest value that this instance knows, including its own changes. It stays during an
   * outage. When the callback of a lock, a limiter, a task, a job or a leader begins, it has the
   * changes from before its grant.
   *
   * The callback waits for those, if there are any, and its grant is then checked again. A lock's
   * `signal` and `timeoutMs` end that wait too. Without `initial`, this is undefined until somebody
   * sets the value. Do not modify it.
   */
  readonly current: T;
  /** Returns the value with every change that any instance has made before the call. */
  get(options?: AbortOptions): Promise<T>;
  /**
   * Replaces the value.
   *
   * @throws RecipeError INVALID_DATA, or the signal's reason: nothing was done.
   * @throws ZooKeeperError SESSION_EXPIRED, RecipeError LOST or DISPOSED: the outcome is unknown.
   */
  set(value: Input, options?: AbortOptions): Promise<void>;
  /**
   * Replaces the value by the result of a function, and returns the new value. The function is
   * called again whenever another instance was faster. Stored fields that the schema does not know
   * are kept.
   *
   * If the schema transforms, the function gets the stored input. A field that the schema strips
   * stays, unless the function removes the object that contains it. A field that the schema passes
   * on, or strips from an item of an array, stays if you keep or spread its object. An item loses
   * such fields if the schema itself changes or moves it. A known field that the result lacks is
   * deleted, and so is any field that is undefined there. `Infinity` and `NaN` are stored as null
   * if the schema reads both alike.
   *
   * @throws the error of the function, or as `set`.
   */
  update(change: (value: Previous<T, Input>) => Input | Promise<Input>, options?: AbortOptions): Promise<T>;
  /**
   * Calls `listener` after each change of `current`, until the returned function is called.
   *
   * @param options a `name` ends this value's earlier listener of that name, under any schema.
   */
  onChange(listener: (value: T) => unknown, options?: { readonly name?: string | undefined }): () => void;
  /**
   * Deletes the stored value. `current` becomes `initial`, or undefined. Other instances that have
   * it open with an `initial` store that again, and so does the next `get` here.
   */
  delete(options?: AbortOptions): Promise<void>;
  /** Stops following the value, and ends the loops over it. */
  close(): Promise<void>;
}

export interface ValueParts<T, Input> {
  readonly name: string;
  readonly schema: StandardSchema<Input, T>;
  readonly initial: Input | undefined;
  readonly onClose: () => void;
  /** The functions that end the named listeners of all values of the coordinator. */
  readonly namedListeners: Map<string, () => void>;
}

export class LiveValue<T, Input> implements Value<T, Input> {
  readonly #context: Context;
  readonly #parts: ValueParts<T, Input>;
  readonly #path: string;
  readonly #closing = new AbortController();
  readonly #shared = new WeakMap<Client, SharedValue<T, Input>>();
  readonly #changes = new EventStream<T>();
  readonly #listeners = new Set<(value: T) => void>();
  readonly #lag: ValueLag;
  #copy: Copy<T> = { value: undefined as T, version: NO_VERSION, text: '', connection: undefined };
  #czxid: Zxid | undefined;
  /** The value while none is stored: the output of the schema for `initial`. */
  #fallback = undefined as T;
  /** True from a call of `delete` until the next `get` or change. */
  #isDeleted = false;

  constructor(context: Context, parts: ValueParts<T, Input>) {
    this.#context = context;
    this.#parts = parts;
    this.#path = namedPath(context.root, 'values', parts.name);
    this.#lag = new ValueLag(context, parts.name);
  }

  /** Reads the value, and begins to follow it. */
  async open(): Promise<this> {
    assert(this.#copy.connection === undefined, 'a value is opened once');
    const { initial } = this.#parts;
    if (initial !== undefined) this.#fallback = (await this.#check(initial)).value;
    await this.get();
    assert(initial === undefined || this.#copy.text !== '', 'a value with an initial one is never missing');
    this.#context.telemetry.detached(() => void this.#follow());
    return this;
  }

  get current(): T {
    return this.#copy.value;
  }

  async get(options?: AbortOptions): Promise<T> {
    const { sessions, telemetry } = this.#context;
    this.#isDeleted = false;
    const read = (either: AbortSignal): Promise<void> => sessions.run((client, signal) => this.#read(client, { signal }), either);
    const ends = [signalOf('get', options), this.#closing.signal];
    await sessions.paced(telemetry.observe('value.get', this.#parts.name, () => sessions.admitted(() => withSignals(ends, read))));
    return this.current;
  }

  async set(input: Input, options?: AbortOptions): Promise<void> {
    await this.#write('value.set', signalOf('set', options), async (shared, signal) => {
      const checked = await this.#check(input);
      return { ...checked, version: await shared.set(input, { signal }) };
    });
  }

  async update(change: (value: Previous<T, Input>) => Input | Promise<Input>, options?: AbortOptions): Promise<T> {
    checkFunction('the first argument of update', change);
    return this.#write('value.update', signalOf('update', options), async (shared, signal) => {
      let checked: Pick<Copy<T>, 'value'> | undefined;
      const next = async (previous: unknown): Promise<Input> => {
        const input = await change((previous === undefined ? this.#parts.initial : previous) as Previous<T, Input>);
        checked = await this.#check(await withNulls(this.#parts.schema, input));
        return input;
      };
      const { text, version } = await shared.rewrite(next, { signal });
      assert(checked !== undefined, 'an update is checked before it is written');
      return { value: checked.value, text, version };
    });
  }

  async delete(options?: AbortOptions): Promise<void> {
    const { sessions } = this.#context;
    const deletion = new Deletion(this.#path);
    const remove = async (client: Client, signal: AbortSignal): Promise<void> => {
      this.#isDeleted = true;
      await deletion.perform(client, { signal }, async (receipts) => receipts);
      await this.#read(client, { signal });
    };
    const ends = [signalOf('delete', options), this.#closing.signal];
    await sessions.paced(sessions.admitted(() => withSignals(ends, (either) => sessions.run(remove, either))));
  }

  onChange(listener: (value: T) => unknown, options: { readonly name?: string | undefined } = {}): () => void {
    checkFunction('the listener of onChange', listener);
    checkOptions('onChange', options, ['name']);
    if (options.name !== undefined) checkName('a listener', options.name);
    const { name, namedListeners } = this.#parts;
    const call = async (value: T): Promise<unknown> => listener(value);
    const report = (err: unknown): void => this.#context.logger.error({ err, value: name }, `a listener of ${quoted(name)} has failed`);
    const bound = bindContext((value: T) => void call(value).catch(report));
    this.#listeners.add(bound);
    if (options.name === undefined) return () => void this.#listeners.delete(bound);
    const key = JSON.stringify([name, options.name]);
    const stop = (): void => void (this.#listeners.delete(bound) && namedListeners.delete(key));
    namedListeners.get(key)?.();
    namedListeners.set(key, stop);
    return stop;
  }

  [Symbol.asyncIterator](): AsyncIterator<T> {
    const changes = this.#changes.from(() => this.current)[Symbol.asyncIterator]();
    const next = changes.next.bind(changes);
    return Object.assign(changes, { next: () => this.#context.sessions.paced(next()) });
  }

  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort(new RecipeError('DISPOSED', `the value ${quoted(this.#parts.name)} was closed`));
    this.#parts.onClose();
    this.#lag.abandon();
    this.#changes.end();
    await this.#shared.get(this.#context.sessions.client)?.[Symbol.asyncDispose]();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #follow(): Promise<void> {
    const { sessions } = this.#context;
    const { signal } = this.#closing;
    const onError = (err: unknown): void => {
      this.#report(err);
      this.#lag.abandon();
    };
    const followConnection = async (client: Client, bound: AbortSignal): Promise<void> => {
      for (;;) await this.#readAndWatch(client, bound);
    };
    // Each connection begins with a read, because the store may have lost a write of this instance.
    const followWhileConnected = (client: Client, either: AbortSignal): Promise<void> =>
      unless(
        'CONNECTION_LOSS',
        withSignals([either, client.connectionSignal], (bound) => followConnection(client, bound)),
      );
    this.#lag.begin();
    await sessions.repeat({ signal, pauseMs: PAUSE_MS, onError }, () => sessions.run(followWhileConnected, signal));
    this.#lag.abandon();
    this.#changes.end();
  }

  /** Reads the value, and waits until it changes or the signal aborts. Both begin a lag at once. */
  async #readAndWatch(client: Client, signal: AbortSignal): Promise<void> {
    const endLag = this.#lag.cover();
    let wake!: () => void;
    const woken = new Promise<void>((resolve) => (wake = resolve));
    const watch = (): void => {
      if (!this.#closing.signal.aborted) this.#lag.begin();
      wake();
    };
    const reportInvalid = (err: unknown): unknown => (isRecipeError(err, 'INVALID_DATA') ? this.#report(err) : Promise.reject(err));
    const stopListening = onAbort(signal, watch);
    try {
      const stat = await client.exists(this.#path, { signal, watch });
      const isAnew = this.#czxid !== undefined && this.#czxid !== stat?.czxid && this.#copy.connection?.aborted === false;
      const isSameZnode = this.#czxid === stat?.czxid && this.#copy.connection === client.connectionSignal;
      // The watch also fires for a write of this instance, which the copy has already.
      const isKnown = isSameZnode && stat?.version === this.#copy.version;
      if (isAnew) this.#copy = { ...this.#copy, version: NO_VERSION };
      this.#czxid = stat?.czxid;
      if (!isKnown) await this.#read(client, { signal }, this.#lag).catch(reportInvalid);
      endLag();
      await woken;
    } finally {
      stopListening();
      client.unwatch(this.#path, watch);
    }
  }

  #report(err: unknown): void {
    const { name } = this.#parts;
    this.#context.logger.error({ err, value: name }, `the value ${quoted(name)} cannot be read, and stays as it was`);
  }

  /**
   * Brings the local copy up to date. If there is no value, it writes the initial one.
   *
   * @param lag is given if callbacks wait for this read.
   */
  #read(client: Client, options: CallOptions, lag?: ValueLag): Promise<void> {
    const { initial } = this.#parts;
    const read = async (bound: CallOptions): Promise<void> => {
      const before = this.#copy;
      let found = await this.#fetch(client, bound, lag);
      for (let attempt = 0; found.version === NO_VERSION && initial !== undefined && !this.#isDeleted; attempt++) {
        if (attempt === INITIAL_WRITES_MAX) throw new RecipeError('INVALID_DATA', `${this.#path} must have JSON as its data, and is empty`);
        await this.#sharedOf(client).compareAndSet(0, initial, bound);
        found = await this.#fetch(client, bound, lag);
      }
      // The connection may have ended while a slow schema was checking the value.
      throwIfAborted(bound.signal);
      // The read shows every earlier change, so a lower version means that the znode was deleted.
      if (this.#copy === before) this.#take(found);
      else this.#learn(found);
    };
    return onOneConnection(client, read, options);
  }

  async #fetch(client: Client, options: CallOptions, lag: ValueLag | undefined): Promise<Copy<T>> {
    const connection = client.connectionSignal;
    await client.sync(this.#path, options);
    const found = await unless('NO_NODE', client.getData(this.#path, options));
    if (found === undefined || found.data.length === 0) return { value: this.#fallback, version: NO_VERSION, text: '', connection };
    const decoding = decodeValue(this.#path, found.data, this.#parts.schema as StandardSchema<unknown, T>);
    const value = await (lag?.limit(decoding) ?? decoding);
    return { value, version: found.stat.version >>> 0, text: String(found.data), connection };
  }

  #write(
    activity: 'value.set' | 'value.update',
    callersSignal: AbortSignal | undefined,
    write: (shared: SharedValue<T, Input>, signal: AbortSignal) => Promise<Omit<Copy<T>, 'connection'>>,
  ): Promise<T> {
    const { sessions, telemetry } = this.#context;
    this.#isDeleted = false;
    const work = async (signal: AbortSignal): Promise<T> => {
      const client = await sessions.connected(signal);
      try {
        const written = await write(this.#sharedOf(client), signal);
        const connection = client.connectionSignal;
        this.#learn({ ...written, connection });
        assert(connection.aborted || !isNewer(written, this.#copy), 'an instance sees its own change');
        return written.value;
      } catch (error) {
        if (!isZooKeeperError(error, 'SESSION_EXPIRED')) return sessions.explain(error);
        if (client.state === 'EXPIRED') throw this.#expiry(error);
        // It is the coordinator that has ended the session.
        sessions.ended.throwIfAborted();
        throw error;
      }
    };
    const ends = [callersSignal, this.#closing.signal, sessions.ended];
    return sessions.paced(telemetry.observe(activity, this.#parts.name, () => sessions.admitted(() => withSignals(ends, work))));
  }

  /** Replaces the client's error, which advises a new client and lacks the deepest cause. */
  #expiry(cause: ZooKeeperError): ZooKeeperError {
    const { problem } = this.#context.sessions;
    const fact = `the value ${quoted(this.#parts.name)} may or may not have been changed, because the session has expired`;
    const message = `${fact}${problem === undefined ? '' : ` (${problem})`}. The coordinator goes on: read the value before you try again`;
    return new ZooKeeperError('SESSION_EXPIRED', message, { path: this.#path, operation: cause.operation, cause });
  }

  #learn(found: Copy<T>): void {
    const isOfLaterConnection = found.connection !== this.#copy.connection && found.connection?.aborted === false;
    if (isOfLaterConnection || isNewer(found, this.#copy)) this.#take(found);
  }

  #take(found: Copy<T>): void {
    assert(found.connection !== undefined, 'a copy comes from a server');
    assert(found.text !== '' || found.version === NO_VERSION, 'a missing value has no version');
    const before = this.#copy;
    if (found.version === before.version && found.text === before.text) {
      if (found.connection !== before.connection) this.#copy = { ...before, connection: found.connection };
      return;
    }
    if (found.connection !== before.connection && !isNewer(found, before)) this.#warnOfLoss();
    this.#copy = found;
    this.#changes.push(found.value);
    for (const listener of [...this.#listeners])
      pace(this.#context.sessions.clock, () => this.#listeners.has(listener) && listener(found.value));
  }

  #warnOfLoss(): void {
    const { name } = this.#parts;
    const message = `the value ${quoted(name)} has lost changes: the store has gone back, or somebody has deleted ${this.#path}`;
    this.#context.logger.warn({ value: name }, message);
  }

  /** Returns the JSON of an input, and what every instance will read. JSON may change it. */
  async #check(input: unknown): Promise<Pick<Copy<T>, 'value' | 'text'>> {
    const { name, schema } = this.#parts;
    const subject = `the value ${quoted(name)}`;
    const text = jsonOf(subject, input);
    return { value: outputOf(`${subject}, as JSON,`, await validate(subject, schema, JSON.parse(text))), text };
  }

  #sharedOf(client: Client): SharedValue<T, Input> {
    const shared = this.#shared.get(client) ?? new SharedValue(client, this.#path, { schema: this.#parts.schema, acl: this.#context.acl });
    this.#shared.set(client, shared);
    return shared;
  }
}

/** Returns true if a copy has a later version than another. Versions wrap after 2^32 changes. */
function isNewer({ version }: Pick<Copy<unknown>, 'version'>, other: Pick<Copy<unknown>, 'version'>): boolean {
  return version !== NO_VERSION && (other.version === NO_VERSION || ((version - other.version) | 0) > 0);
}
