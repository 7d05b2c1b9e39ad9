/** A group whose members know each other, and see when one of them has failed. */
import type { CallOptions, Client, Created, Data } from '@quorate/client';
import { CreateMode, checkOptions, joinPath, validatePath } from '@quorate/protocol/internal';
import { ephemeralHold, Hold, untilLeaseIsGood } from '../locks/hold.js';
import { checkComponent, ownData } from '../parts/arguments.js';
import { inBackground } from '../parts/clean-up.js';
import { withParents, type ZnodeOptions } from '../parts/parents.js';
import { persevere } from '../parts/persevere.js';
import { deleteEphemeral } from '../parts/znodes.js';
import { GroupView } from './group-view.js';

/** Options of `join`. */
export interface JoinOptions extends CallOptions {
  /** The data of the member, which others can read; none if absent. */
  readonly data?: Data | undefined;
}

/**
 * A group. Each member is an ephemeral znode. It is gone when its process has left, or when the
 * session of a process that has failed is over.
 *
 * @example
 * const group = new Membership(client, '/workers');
 * await using me = await group.join('worker-7', { data: '10.0.0.7' });
 * await using view = await group.view();
 * for await (const change of view.changes) console.log(change);
 */
export class Membership {
  readonly path: string;
  readonly #client: Client;
  readonly #options: ZnodeOptions;

  /**
   * @param path the directory of the group. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: ZnodeOptions = {}) {
    validatePath(path);
    checkOptions('Membership', options, ['acl']);
    this.path = path;
    this.#client = client;
    this.#options = { acl: options.acl };
  }

  /**
   * Joins the group, until the membership is released or the session ends. A process that was
   * started again may join under its old id at once: of two members with the same id, others see
   * the newer one.
   *
   * @param id the name of the member: one component of a path.
   * @throws TypeError if the id or an option is wrong.
   * @throws ZooKeeperError BAD_ARGUMENTS, and any other error of a create.
   * @throws the signal's reason.
   */
  async join(id: string, options: JoinOptions = {}): Promise<Joined> {
    checkComponent('id', id);
    checkOptions('join', options, ['data', 'signal']);
    const { data, signal } = options;
    const own = data === undefined ? undefined : ownData('data', data);
    const how = { mode: CreateMode.EPHEMERAL, protected: true, ...this.#options, signal };
    const create = (): ReturnType<Client['create']> => this.#client.create(joinPath(this.path, id), own, how);
    const created = await withParents(this.#client, this.path, create, { ...this.#options, signal });
    try {
      await untilLeaseIsGood(this.#client, { signal });
    } catch (error) {
      inBackground(this.#client, deleteEphemeral(this.#client, created.path));
      throw error;
    }
    return new Joined(this.#client, id, created);
  }

  /**
   * Returns a view of the group. It has every member that joined before the call, and it is kept up
   * to date.
   */
  view(options?: CallOptions): Promise<GroupView> {
    return GroupView.open(this.#client, this.path, options);
  }
}

/** The membership of this client. */
export class Joined extends Hold {
  readonly id: string;
  readonly #client: Client;
  /** Settles when the earlier updates have settled. */
  #previous: Promise<unknown> = Promise.resolve();

  /** @internal */
  constructor(client: Client, id: string, { path, stat }: Created) {
    super(ephemeralHold(client, { path, czxid: stat.czxid }));
    this.id = id;
    this.#client = client;
  }

  /**
   * Replaces the data of this member, which others can read. Waits for earlier calls first.
   *
   * @throws ZooKeeperError NO_NODE if this client is not a member any more.
   */
  async update(data: Data): Promise<void> {
    const own = ownData('data', data);
    // Only this client writes to the znode, so writing the same data twice does no harm.
    const update = this.#previous.then(() => persevere(this.#client, () => this.#client.setData(this.path, own)));
    this.#previous = update.catch(() => {});
    await update;
  }
}
