/** The candidates of an election at one path. */
import type { CallOptions, Client } from '@quorate/client';
import { checkString, decodeUtf8, joinPath, validatePath } from '@quorate/protocol/internal';
import type { Hold } from '../locks/hold.js';
import type { Line } from '../locks/line.js';
import { LineLock } from '../locks/line-lock.js';
import type { Member } from '../locks/line-view.js';
import { type LockKind, lockLine } from '../locks/lock-lines.js';
import type { ZnodeOptions } from '../parts/parents.js';
import { catchUp, standAgain } from '../parts/persevere.js';
import type { Holder } from '../parts/recipe-error.js';
import { znodeAt } from '../parts/znodes.js';

/** Options of a candidate. */
export interface CandidateOptions extends ZnodeOptions {
  /** The name of the candidate, as `leader` and `participants` return it. Empty if absent. */
  readonly id?: string | undefined;
}

/** The candidates at a path. The first in line leads. */
export class Electorate {
  readonly path: string;
  readonly #client: Client;
  readonly #line: Line<LockKind>;
  readonly #lock: LineLock<LockKind>;

  constructor(client: Client, path: string, recipe: 'LeaderLatch' | 'LeaderSelector', { id = '', acl }: CandidateOptions) {
    validatePath(path);
    checkString('id', id);
    this.path = path;
    this.#client = client;
    this.#line = lockLine(client, path, { acl });
    this.#lock = new LineLock({ client, line: this.#line, kind: recipe === 'LeaderLatch' ? 'latch' : 'lock', recipe, data: id });
  }

  /**
   * Waits until this candidate leads. If somebody else removes its place, it stands again.
   *
   * @throws as `LineLock.acquire`, except RecipeError LOST.
   */
  acquire(options: CallOptions): Promise<Hold> {
    return standAgain(this.#client, () => this.#lock.acquire(options), options);
  }

  /** @throws RecipeError CONFLICT if this client holds or awaits another recipe at the path. */
  refuseConflict(): void {
    this.#lock.refuseConflict();
  }

  /** Returns the candidate that leads, for the error of a wait that times out. */
  holders(options: CallOptions): Promise<readonly Holder[]> {
    return this.#lock.holders(options);
  }

  /** Returns the id of the candidate that leads or is about to lead; undefined if there is none. */
  async leader(options?: CallOptions): Promise<string | undefined> {
    await catchUp(this.#client, this.path, options);
    for (;;) {
      const first = (await this.#line.members(options)).find(isCandidate);
      if (first === undefined) return undefined;
      const id = await this.#readId(first.name, options);
      if (id !== undefined) return id;
    }
  }

  /** Returns the ids of all candidates, the leader first. */
  async participants(options?: CallOptions): Promise<string[]> {
    await catchUp(this.#client, this.path, options);
    const members = (await this.#line.members(options)).filter(isCandidate);
    const ids = await Promise.all(members.map(({ name }) => this.#readId(name, options)));
    return ids.filter((id) => id !== undefined);
  }

  /** Returns the id of a candidate; undefined if it has left. */
  async #readId(name: string, options: CallOptions | undefined): Promise<string | undefined> {
    const found = await znodeAt(this.#client, joinPath(this.path, name), options);
    return found && decodeUtf8(found.data);
  }
}

function isCandidate({ kind }: Member<LockKind>): boolean {
  return kind === 'latch' || kind === 'lock';
}
