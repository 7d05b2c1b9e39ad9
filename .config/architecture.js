/**
 * The import table: the kind of each package, and the packages that its source may import.
 * ARCHITECTURE.md explains it and eslint.config.js enforces it.
 * checks/repository/architecture.test.ts compares it with that page and every package.json.
 *
 * - `core` has no access to time, randomness or promises.
 * - `web` runs wherever JavaScript does, and awaits only injected ports.
 * - `node` uses the operating system.
 *
 * `platform` names the one folder of a package that may touch the platform itself. `core` names a
 * folder that obeys the rules of a core, in a package of another kind. `deterministic` names a
 * folder of a Node package that takes time and randomness from ports, as a web package does.
 *
 * @typedef {{
 *   readonly kind: 'core' | 'web' | 'node',
 *   readonly imports: readonly string[],
 *   readonly libraries?: readonly string[],
 *   readonly platform?: string,
 *   readonly core?: string,
 *   readonly deterministic?: string,
 * }} PackageRules
 * @type {Readonly<Record<string, PackageRules>>}
 */
export const packages = {
  protocol: { kind: 'core', imports: [], platform: 'src/platform' },
  ports: { kind: 'core', imports: [], libraries: ['tinyqueue'], platform: 'src/platform' },
  zab: { kind: 'core', imports: ['protocol', 'ports'] },
  log: { kind: 'core', imports: ['protocol', 'ports', 'zab'] },
  tree: { kind: 'core', imports: ['protocol'] },
  session: { kind: 'core', imports: ['protocol'] },
  server: { kind: 'core', imports: ['protocol', 'ports', 'zab', 'tree', 'session'], libraries: ['@noble/hashes'] },
  client: { kind: 'web', imports: ['protocol', 'ports'] },
  recipes: { kind: 'web', imports: ['protocol', 'ports', 'client'] },
  machine: { kind: 'web', imports: ['protocol', 'ports', 'zab', 'client', 'recipes'], libraries: ['msgpackr'], core: 'src/core' },
  quorate: { kind: 'web', imports: ['protocol', 'ports', 'server', 'client', 'recipes'] },
  testkit: {
    kind: 'web',
    imports: ['protocol', 'ports', 'zab', 'log', 'tree', 'session', 'server', 'client', 'recipes', 'machine', 'quorate'],
    libraries: ['fast-check'],
    platform: 'src/platform',
  },
  connect: { kind: 'node', imports: ['protocol', 'ports', 'client'], libraries: ['koffi'] },
  dashboard: { kind: 'node', imports: ['protocol', 'ports', 'server', 'client', 'recipes', 'machine', 'connect'] },
  system: {
    kind: 'node',
    imports: [
      'protocol',
      'ports',
      'zab',
      'log',
      'tree',
      'session',
      'server',
      'client',
      'recipes',
      'machine',
      'quorate',
      'connect',
      'dashboard',
    ],
    libraries: ['dot-properties', 'jks-js', 'node-forge', 'prom-client', 'ws'],
  },
  embedded: {
    kind: 'node',
    imports: ['protocol', 'ports', 'zab', 'log', 'tree', 'server', 'client', 'machine', 'quorate', 'connect', 'system'],
    core: 'src/join/core',
  },
  node: { kind: 'node', imports: ['connect', 'system', 'embedded'] },
  service: {
    kind: 'node',
    imports: ['protocol', 'ports', 'server', 'client', 'recipes', 'machine', 'quorate', 'connect', 'embedded'],
    libraries: ['@opentelemetry/api', 'croner', 'prom-client'],
    deterministic: 'src/coordinator',
  },
  cli: {
    kind: 'node',
    imports: ['protocol', 'ports', 'client', 'dashboard', 'system', 'embedded', 'node'],
    libraries: ['koffi'],
  },
};

/**
 * The folders of each directory that has several, from the lowest to the highest. A folder imports
 * only those before it, also by way of files that lie beside the folders.
 * checks/repository/folders.test.ts enforces that.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const folders = {
  'zab/src': ['membership', 'disk', 'founding', 'mending', 'election', 'leader', 'learner', 'driver', 'wire'],
  'zab/src/wire': ['multiplexed', 'zookeeper'],
  'server/src': ['messages', 'access', 'monitoring', 'state', 'fencing', 'requests', 'leader', 'connections', 'options', 'apache'],
  'client/src': ['waiting', 'connection', 'lease', 'calls', 'watches', 'routing', 'machine', 'persistent-watches', 'high-level'],
  'recipes/src': ['formats', 'parts', 'locks', 'elections', 'barriers', 'decisions', 'queues', 'values', 'groups'],
  'machine/src': ['core', 'operating', 'zab', 'znodes'],
  'machine/src/core': ['values', 'state', 'replica', 'callers'],
  'testkit/src': [
    'platform',
    'world',
    'check',
    'trace',
    'monitors',
    'picture',
    'faults',
    'scenario',
    'schedules',
    'machines',
    'suites',
    'fast-check',
    'self-test',
  ],
  'testkit/src/self-test': ['check', 'load', 'simulation', 'recipes', 'model'],
  'testkit/src/suites': ['ensemble', 'connection', 'storage', 'transport', 'medium'],
  'dashboard/src': ['answers', 'tree', 'coordination', 'health', 'http'],
  'system/src': ['logging', 'net', 'store', 'apache', 'machines', 'server'],
  'system/src/net': ['local', 'tls', 'http', 'peers', 'members'],
  'system/src/server': ['exporter', 'reports', 'clients', 'config', 'store', 'monitoring'],
  'embedded/src': ['join', 'directory', 'host', 'threads', 'places'],
  'service/src': ['cron', 'coordinator', 'telemetry'],
  'service/src/coordinator': ['runs', 'memory', 'summaries', 'members', 'limits', 'queues', 'jobs', 'locks'],
  'service/src/coordinator/limits': ['v1', 'machine'],
  'service/src/coordinator/queues': ['v1', 'machine'],
};

/**
 * @param {string} folder a folder of packages/
 * @returns the name under which the package is published
 */
export function npmName(folder) {
  return folder === 'quorate' ? 'quorate' : `@quorate/${folder}`;
}

const MACHINE = ['assert', 'defineMachine', 'append', 'existing', 'unlink'];
const QUEUE = [...MACHINE, 'prepend', 'take', 'TASK_STATES', 'UNBOUNDED', 'stricterOf'];
const ROOM = ['roomOf', 'setRoom', 'bytesOfText'];
const RATES = ['advance', 'newSteadyClock', 'recordStarts', 'timeUntilRoom', 'windowOfRefills'];

/**
 * The folders with a released version of a machine, and the values that each may import from
 * outside. What those do is frozen with it, so none is a figure that anybody would tune.
 * checks/repository/frozen-versions.test.ts enforces both.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const frozen = {
  'service/src/coordinator/limits/v1': MACHINE,
  'service/src/coordinator/limits/machine': [...MACHINE, ...ROOM, ...RATES, 'prepend', 'UNBOUNDED', 'limiterMachine as previous'],
  'service/src/coordinator/queues/v1': QUEUE,
  'service/src/coordinator/queues/machine': [
    ...QUEUE,
    ...ROOM,
    ...RATES,
    'newWindow',
    'reserve',
    'unreserve',
    'endOf',
    'queueMachine as previous',
  ],
};
