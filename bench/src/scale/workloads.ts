/** All workloads of `npm run bench scale`, by the names that select them. */
import { serverWorkloads } from './server.js';
import type { Workloads } from './workload.js';

const groups: Readonly<Record<string, Workloads>> = {
  server: serverWorkloads,
};

export const workloads: Workloads = Object.fromEntries(
  Object.entries(groups).flatMap(([group, members]) => Object.entries(members).map(([name, workload]) => [`${group}:${name}`, workload])),
);
