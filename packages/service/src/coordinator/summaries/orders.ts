/**
 * Carries out the orders of the dashboard (docs/reference/data-formats.md).
 *
 * The txn that creates an order checks that `reporter` exists. The reporter ignores an order that
 * is older than that znode. It claims any other by raising the order's version from 0 to 1, and
 * later writes the answer into the order's znode: `changed`, or `error`. Only one claim can
 * succeed, so an order is carried out at most once. It is never carried out if its sender has
 * deleted it before the claim.
 */

import { type CallOptions, type Client, type ClientLogger, unless, type WatchOptions } from '@quorate/client/internal';
import { joinPath, type Stat } from '@quorate/protocol';
import { type Fields, ORDER_STAGES, STRICT_ORDER_FORMAT, SUMMARY_FORMAT, untilFound } from '@quorate/recipes/internal';
import type { OpenReplica } from '../reopening-replica.js';
import { textOf } from '../runs/failure.js';
import type { WriteSummary } from './summary.js';

export interface OrderAnswer {
  /** The number of tasks that the order has changed. */
  readonly changed: number;
  /** The task that it has found. */
  readonly task?: object | undefined;
  /** The way in which a task that it has not found has left, if that is known. */
  readonly end?: 'succeeded' | 'dropped' | undefined;
  /** The tasks that it has listed. */
  readonly tasks?: readonly object[];
}

export type ExecuteOrder<State, C> = (opened: OpenReplica<State, C>, order: Fields) => Promise<OrderAnswer>;

/** The things with which the reporter of a machine takes orders. */
interface OrderTaker {
  readonly client: Client;
  readonly logger: ClientLogger;
  /** The path of the machine. */
  readonly path: string;
  /** The znode of this reporter. */
  readonly znode: Stat;
  readonly writeSummary: WriteSummary;
  execute(order: Fields): Promise<OrderAnswer>;
}

/** @throws the signal's reason, or the error of a request. */
export async function serveOrders(taker: OrderTaker, folder: string, options: CallOptions): Promise<never> {
  const { client } = taker;
  for (let seen = new Set<string>(); ;) {
    const findNew = (watching: WatchOptions): Promise<string[] | false> =>
      client.getChildren(folder, watching).then(({ children }) => children.some((name) => !seen.has(name)) && children);
    const children = await untilFound(client, folder, findNew, options);
    // Its sender may have withdrawn an order or stopped waiting, or it is none of this instance's.
    for (const name of children.filter((child) => !seen.has(child)))
      await unless('NO_NODE', unless('BAD_VERSION', unless('NO_AUTH', takeOrder(taker, joinPath(folder, name), options))));
    seen = new Set(children);
  }
}

async function takeOrder(taker: OrderTaker, path: string, options: CallOptions): Promise<void> {
  const { client, znode, writeSummary } = taker;
  const { data, stat } = await client.getData(path, options);
  // An order from the time of an earlier reporter may be days old.
  if (stat.version !== ORDER_STAGES.waiting || stat.czxid < znode.czxid) return;
  await client.setData(path, data, { ...options, version: ORDER_STAGES.waiting });
  const answer = await carryOut(taker, String(data)).catch((error) => ({ error: textOf(error) }));
  await writeSummary(options);
  await client.setData(path, JSON.stringify({ format: SUMMARY_FORMAT, ...answer }), options);
}

async function carryOut({ client, logger, path, execute }: OrderTaker, text: string): Promise<object> {
  const order: Fields = Object(JSON.parse(text));
  if (order.format !== SUMMARY_FORMAT && order.format !== STRICT_ORDER_FORMAT)
    throw new Error(`this instance takes only orders up to format ${STRICT_ORDER_FORMAT}: upgrade its Quorate`);
  // This process may have stood still since it has taken the order.
  client.leaseSignal.throwIfAborted();
  const answer = await execute(order);
  if (order.command !== 'find' && order.command !== 'list')
    logger.info({ path, order, ...answer }, `the order ${order.command} of the dashboard was carried out`);
  return answer;
}
