/** The queues, or the limiters, that a coordinator has open. */
import { RecipeError } from '@quorate/recipes';
import type { NamedReplica } from '../lag.js';
import { quoted } from '../names.js';

/** The number of machines of one kind. Each has a replica, a watch and a znode here. */
const OPEN_MAX = 1_000;

export interface Registered {
  readonly group: {
    readonly reporter: { leave(): Promise<void> };
    readonly spec: Pick<NamedReplica, 'subject'>;
    readonly replica: {
      readonly current: Pick<NamedReplica, 'replica'> | undefined;
      readonly problem: string | undefined;
      ready(): Promise<unknown>;
      close(reason: unknown): Promise<void>;
    };
  };
  /** Gives back what this instance holds, and resolves when the log has that. Never rejects. */
  leave(reason: RecipeError): Promise<void>;
}

export class Registry<Open extends Registered> {
  readonly #kind: string;
  readonly #make: (name: string) => Open;
  readonly #byName = new Map<string, Open>();
  #closed: RecipeError | undefined;

  constructor(kind: 'queues' | 'limiters', make: (name: string) => Open) {
    this.#kind = kind;
    this.#make = make;
  }

  get size(): number {
    return this.#byName.size;
  }

  get all(): Open[] {
    return [...this.#byName.values()];
  }

  get running(): NamedReplica[] {
    return this.all.flatMap(({ group: { spec, replica } }) =>
      replica.current ? { subject: spec.subject, replica: replica.current.replica } : [],
    );
  }

  /** The reason why one of them has failed; undefined if all work. */
  get problem(): string | undefined {
    for (const { group } of this.#byName.values()) if (group.replica.problem !== undefined) return group.replica.problem;
    return undefined;
  }

  /**
   * Returns the one of this name, which may still be opening. One that cannot be opened is dropped.
   *
   * @throws RecipeError FULL or DISPOSED.
   */
  get(name: string): Open {
    if (this.#closed !== undefined) throw this.#closed;
    const found = this.#byName.get(name);
    if (found !== undefined) return found;
    if (this.#byName.size >= OPEN_MAX) {
      const advice = `instead of opening ${quoted(name)}, use one for many with the option key`;
      throw new RecipeError('FULL', `${OPEN_MAX} ${this.#kind} are open: ${advice}`);
    }
    const made = this.#make(name);
    this.#byName.set(name, made);
    made.group.replica.ready().catch(() => this.#byName.get(name) === made && this.drop(name));
    return made;
  }

  /** Forgets one that is closed, or has failed. */
  drop(name: string): void {
    this.#byName.delete(name);
  }

  async leave(reason: RecipeError): Promise<void> {
    this.#closed = reason;
    await Promise.all(this.all.map((open) => open.leave(reason).then(() => open.group.reporter.leave())));
  }

  async close(reason: RecipeError): Promise<void> {
    await Promise.all(this.all.map(({ group }) => group.replica.close(reason)));
  }
}
