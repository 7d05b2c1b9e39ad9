/** All workloads of `npm run bench scale`, by the names that select them. */
import { clientWorkloads } from './client.js';
import { commandWorkloads } from './commands.js';
import { coordinatorWorkloads } from './coordinator.js';
import { machineWorkloads } from './machines.js';
import { recipeWorkloads } from './recipes.js';
import { serverWorkloads } from './server.js';
import { tableWorkloads } from './tables.js';
import type { Workloads } from './workload.js';

const groups: Readonly<Record<string, Workloads>> = {
  server: serverWorkloads,
  tables: tableWorkloads,
  client: clientWorkloads,
  recipes: recipeWorkloads,
  coordinator: coordinatorWorkloads,
  machines: machineWorkloads,
  commands: commandWorkloads,
};

export const workloads: Workloads = Object.fromEntries(
  Object.entries(groups).flatMap(([group, members]) => Object.entries(members).map(([name, workload]) => [`${group}:${name}`, workload])),
);
