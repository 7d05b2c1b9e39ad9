/**
 * Carries out the orders of the dashboard (docs/reference/data-formats.md). The version of an
 * order's znode is its stage: 0 while it waits, 1 once it is taken, and 2 with the answer.
 */
import { type CallOptions, type Client, unless } from '@quorate/client/internal';
import { isZooKeeperError, joinPath, type Stat } from '@quorate/protocol';
import { Watchpost } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import type { OpenReplica } from '../reopening-replica.js';
import { textOf } from '../runs/failure.js';
import { FORMAT, type SummaryWriter } from './summary.js';

/** The fields of an order. Any client may have written them. */
export type Order = Readonly<Record<string, unknown>>;

/** Carries out an order, and returns the number of tasks that it has changed. */
export type ExecuteOrder<State, C> = (opened: OpenReplica<State, C>, order: Order) => Promise<number>;

interface Office {
  readonly client: Client;
  /** The path of the machine. */
  readonly path: string;
  /** The znode of this reporter. */
  readonly znode: Stat;
  readonly writer: SummaryWriter;
  execute(order: Order): Promise<number>;
}

export class Orders {
  readonly #context: Context;
  readonly #office: Office;
  readonly #folder: string;

  constructor(context: Context, office: Office) {
    this.#context = context;
    this.#office = office;
    this.#folder = joinPath(office.path, 'orders');
  }

  async open(options: CallOptions): Promise<void> {
    await unless('NODE_EXISTS', this.#office.client.create(this.#folder, '', { ...options, acl: this.#context.acl }));
  }

  /** @throws the signal's reason, or the error of a request. */
  async serve(options: CallOptions): Promise<never> {
    const { client } = this.#office;
    for (let seen = new Set<string>(); ; ) {
      const { children } = await new Watchpost(client).until(
        this.#folder,
        (watch) => client.getChildren(this.#folder, { ...options, watch }),
        (found) => found.children.some((name) => !seen.has(name)),
        options,
      );
      for (const name of children) {
        if (seen.has(name)) continue;
        await this.#take(joinPath(this.#folder, name), options).catch((error) => {
          // Its sender has withdrawn it or has stopped waiting, or it is none of this instance's.
          if (!(['NO_NODE', 'BAD_VERSION', 'NO_AUTH'] as const).some((code) => isZooKeeperError(error, code))) throw error;
        });
      }
      seen = new Set(children);
    }
  }

  async #take(path: string, options: CallOptions): Promise<void> {
    const { client, znode, writer } = this.#office;
    const { data, stat } = await client.getData(path, options);
    // An order that has outlasted a reporter may be days old.
    if (stat.version !== 0 || stat.czxid < znode.czxid) return;
    await client.setData(path, data, { ...options, version: 0 });
    const answer = await this.#execute(String(data)).catch((error) => ({ error: textOf(error) }));
    await writer.write(options);
    await client.setData(path, JSON.stringify({ format: FORMAT, ...answer }), options);
  }

  async #execute(text: string): Promise<object> {
    const { client, path, execute } = this.#office;
    const order: Order = Object(JSON.parse(text));
    if (order.format !== FORMAT) throw new Error(`this instance takes only orders of format ${FORMAT}: upgrade its Quorate`);
    // This process may have stood still since it has taken the order.
    client.leaseSignal.throwIfAborted();
    const changed = await execute(order);
    this.#context.logger.info({ path, order, changed }, `the order ${order.command} of the dashboard was carried out`);
    return { changed };
  }
}
