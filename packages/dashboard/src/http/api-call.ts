/** One request to the API, and the checks of its arguments. */
import type { Client } from '@quorate/client';
import { pathFault } from '@quorate/protocol';
import type { Fields } from '@quorate/recipes/internal';
import type { Access } from '../answers/tree.js';
import { badRequest } from '../api-error.js';
import type { HealthMonitor } from '../health/health-monitor.js';
import type { Inspector } from '../inspector.js';
import { PAGE_NUMBER } from '../paging.js';

export interface ApiCall {
  /** The query of a GET, or the body of a POST. */
  readonly fields: Fields;
  readonly monitor: HealthMonitor;
  /** A signal that aborts if the caller goes away. */
  readonly signal: AbortSignal;
  /** @throws ApiError if the caller may not see the tree. */
  inspector(): Inspector;
  /** Returns true if the caller may see the tree. */
  mayInspect(): boolean;
  access(): Promise<Access>;
}

export type Route = (call: ApiCall) => Promise<object>;

/** Routes with their names. */
export type Routes = readonly (readonly [string, Route])[];

/** Returns the answer to a change that has no result. */
export const noResult = (): object => ({});

/** Returns a route that gives a fixed order to the queue or the job at `path`. */
export function orderRoute<Order>(give: (client: Client, path: string, order: Order) => Promise<unknown>, order: NoInfer<Order>): Route {
  return async (call) => {
    const path = pathIn(call);
    await call.inspector().change((client) => give(client, path, order));
    return noResult();
  };
}

export function pathIn({ fields: { path } }: ApiCall): string {
  const fault = typeof path === 'string' ? pathFault(path) : 'it is missing';
  if (fault !== undefined) throw badRequest(`path must be that of a znode, like /config: ${fault}`);
  return path as string;
}

export function pageIn(call: ApiCall): number {
  const page = optionalText(call, 'page') ?? '1';
  if (!PAGE_NUMBER.test(page)) throw badRequest('page must be a whole number, from 1');
  return Number(page);
}

export function wholeIn({ fields }: ApiCall, name: string): number {
  if (!Number.isSafeInteger(fields[name])) throw badRequest(`${name} must be a whole number`);
  return fields[name] as number;
}

export function flagIn({ fields }: ApiCall, name: string): boolean {
  const { [name]: flag = false } = fields;
  if (typeof flag !== 'boolean') throw badRequest(`${name} must be true or false`);
  return flag;
}

export function optionalText({ fields }: ApiCall, name: string): string | undefined {
  return fields[name] === undefined ? undefined : String(fields[name]);
}
