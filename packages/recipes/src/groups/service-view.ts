/** The instances of a service, as one caller sees and uses them. */
import type { Client, StandardSchema } from '@quorate/client';
import { bindContext } from '@quorate/ports/internal';
import { checkFunction, checkOptions, checkWhole, joinPath, refuseUnknown, type Zxid } from '@quorate/protocol/internal';
import { RecipeError } from '../parts/recipe-error.js';
import { decodeValue } from '../values/schema.js';
import { ById } from './by-id.js';
import type { GroupView } from './group-view.js';
import { InstanceHealth } from './instance-health.js';
import { type Balancer, type Candidate, roundRobin } from './load-balancing.js';

/** Options of a view of a service. */
export interface ServiceViewOptions<T> {
  /** The balancer that chooses the instance for each call; `roundRobin()` if absent. */
  readonly balancer?: Balancer | undefined;
  /**
   * The schema of an instance's data. If it rejects the data, the instance is not used, and
   * `onInvalid` is called.
   */
  readonly schema?: StandardSchema<unknown, T> | undefined;
  /** A function that is called for an instance that is not used because its data are invalid. */
  readonly onInvalid?: ((error: RecipeError, id: string) => void) | undefined;
}

/** An instance of a service. */
export interface Instance<T> extends Candidate {
  readonly data: T;
}

/** The facts on which a choice may depend. */
export interface PickOptions {
  /** The key of the call, for `byKey()`. */
  readonly key?: string | undefined;
  /** The ids of instances that are not wanted. They are chosen only if there are no others. */
  readonly except?: ReadonlySet<string> | undefined;
}

/** Options of `use`. */
export interface UseOptions extends Pick<PickOptions, 'key'> {
  /**
   * The number of instances that are tried, one after the other, if calls fail; 1 if absent. Give
   * more only for calls that may be made twice.
   */
  readonly tries?: number | undefined;
}

interface KnownInstance<T> {
  readonly id: string;
  readonly joined: Zxid;
  data: T;
  changed: Zxid;
  readonly health: InstanceHealth;
  underWay: number;
}

/** The instances of a service, kept up to date. `Discovery.view` returns it. */
export class ServiceView<T> implements AsyncDisposable {
  readonly service: string;
  readonly #client: Client;
  readonly #group: GroupView;
  readonly #options: ServiceViewOptions<T>;
  readonly #balancer: Balancer;
  readonly #entries = new ById<KnownInstance<T>>();
  /** The ids whose changes are not taken in yet. */
  readonly #pending = new Set<string>();
  /** The reported change of each invalid instance. A schema may accept it at another try. */
  readonly #invalid = new Map<string, Zxid>();
  /** Settles when all changes so far are taken in. */
  #previous: Promise<void> = Promise.resolve();

  private constructor(client: Client, service: string, group: GroupView, options: ServiceViewOptions<T>) {
    this.service = service;
    this.#client = client;
    this.#group = group;
    this.#options = options;
    this.#balancer = options.balancer ?? roundRobin();
  }

  /** @internal */
  static async open<T>(client: Client, service: string, group: GroupView, options: ServiceViewOptions<T>): Promise<ServiceView<T>> {
    const view = new ServiceView(client, service, group, options);
    group.onChangedIds((ids) => void view.#readInstances(ids));
    await view.#readInstances(group.members.map(({ id }) => id));
    return view;
  }

  /** The instances, by ascending id. */
  get instances(): readonly Instance<T>[] {
    return this.#entries.list().map(instanceOf);
  }

  /**
   * A signal that aborts when the view is not kept up to date any more: it was disposed of, the
   * session has ended, or it has failed. The view then keeps the last instances that it knew.
   */
  get ended(): AbortSignal {
    return this.#group.ended;
  }

  /**
   * Chooses an instance. An instance that is set aside is chosen only if there is no other.
   *
   * @throws RecipeError NO_INSTANCE if the service has no instance.
   */
  pick(options: PickOptions = {}): Instance<T> {
    refuseUnknown('pick', options, { key: true, except: true });
    const { key, except } = options;
    const now = this.#client.clock.now();
    const all = this.#entries.list();
    const wanted = all.filter(({ id }) => except?.has(id) !== true);
    const healthy = wanted.filter(({ health }) => !health.isAside(now));
    const [candidates] = [healthy, wanted, all].filter(({ length }) => length > 0);
    if (candidates === undefined)
      throw new RecipeError('NO_INSTANCE', `the service ${this.service} has no instance at ${this.#group.path}`);
    return this.#balancer({ candidates: candidates.map(instanceOf), key, random: this.#client.random });
  }

  /**
   * Calls an instance. Counts the call as under way, and records how it has ended.
   *
   * @throws the error of the last call.
   * @throws RecipeError NO_INSTANCE if the service has no instance.
   */
  async use<R>(call: (instance: Instance<T>) => R | Promise<R>, options: UseOptions = {}): Promise<R> {
    checkOptions('use', options, ['key', 'tries']);
    const { key, tries = 1 } = options;
    checkFunction('call', call);
    checkWhole('tries', tries, 1);
    const except = new Set<string>();
    for (let left = tries; ; left--) {
      const instance = this.pick({ key, except });
      const entry = this.#entries.get(instance.id) as KnownInstance<T>;
      entry.underWay++;
      try {
        const result = await call(instance);
        entry.health.noteSuccess();
        return result;
      } catch (error) {
        entry.health.noteError(this.#client.clock.now());
        except.add(instance.id);
        if (left === 1) throw error;
      } finally {
        entry.underWay--;
      }
    }
  }

  /**
   * Records that a call to an instance has failed, for callers that do not use `use`. Three
   * failures in a row set the instance aside for 10 s. If all instances are set aside, they are
   * used all the same.
   */
  noteError({ id }: { readonly id: string }): void {
    this.#entries.get(id)?.health.noteError(this.#client.clock.now());
  }

  /** Records that a call to an instance has succeeded. */
  noteSuccess({ id }: { readonly id: string }): void {
    this.#entries.get(id)?.health.noteSuccess();
  }

  /** Ends the view. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#group[Symbol.asyncDispose]();
  }

  /** Takes in changes. A step takes all that wait, so the view shows only states of the group. */
  #readInstances(changedIds: readonly string[]): Promise<void> {
    for (const id of changedIds) this.#pending.add(id);
    this.#previous = this.#previous.then(async () => {
      if (this.#pending.size === 0) return;
      const ids = [...new Set([...this.#pending, ...this.#invalid.keys()])];
      this.#pending.clear();
      const entries = await Promise.all(ids.map((id) => this.#readEntry(id)));
      for (const [index, id] of ids.entries()) this.#entries.set(id, entries[index]);
    });
    return this.#previous;
  }

  async #readEntry(id: string): Promise<KnownInstance<T> | undefined> {
    const [member, reported] = [this.#group.member(id), this.#invalid.get(id)];
    this.#invalid.delete(id);
    if (member === undefined) return undefined;
    const { data, joined, changed } = member;
    const known = this.#entries.get(id);
    if (known?.changed === changed) return known;
    try {
      const value = await decodeValue(joinPath(this.#group.path, id), data, this.#options.schema);
      // An instance that has registered anew gets a new chance, so its failures are forgotten.
      if (known?.joined !== joined) return { id, data: value, joined, changed, health: new InstanceHealth(), underWay: 0 };
      known.data = value;
      known.changed = changed;
      return known;
    } catch (error) {
      this.#invalid.set(id, changed);
      if (reported === changed) return undefined;
      // If `onInvalid` throws, it does so from a task of its own, and the platform reports the
      // error.
      this.#client.clock.defer(bindContext(() => this.#options.onInvalid?.(error as RecipeError, id)));
      return undefined;
    }
  }
}

function instanceOf<T>({ id, data, underWay }: KnownInstance<T>): Instance<T> {
  return { id, data, underWay };
}
