/**
 * An HTTP service of several processes, coordinated by three `quorate serve` servers. Callers
 * discover the instances. The instances reload their configuration without a restart, and only one
 * of them runs a scheduled job.
 *
 * The example then kills instances and servers with SIGKILL, one at a time and including the
 * leader. Every call must still succeed within three tries.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'quorate/node';
import { Discovery, VersionedConfig } from 'quorate/recipes';
import { Load } from './http-service/load.ts';
import {
  CONFIGURATION,
  type Configuration,
  type Instance,
  RUNS,
  type Run,
  SERVICE,
  SERVICES,
  SESSION_TIMEOUT_MS,
} from './http-service/places.ts';
import { Child } from './processes/child.ts';
import { ServedEnsemble } from './processes/served-ensemble.ts';

const NAMES = ['ada', 'ben', 'cleo'] as const;

/** How long a killed process stays down while the calls continue. */
const SETTLE_MS = 500;
const GIVE_UP_MS = 30_000;

// Call `exit`, so that the exit handlers kill the child processes.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));

await using ensemble = await ServedEnsemble.start(3);
await using client = await connect(ensemble.connectString, { sessionTimeoutMs: SESSION_TIMEOUT_MS });
await client.create(RUNS);
const configuration = new VersionedConfig<Configuration>(client, CONFIGURATION);
await configuration.publish({ greeting: 'Hello' });
const program = new URL('./http-service/instance.ts', import.meta.url);
const instances = new Map(
  NAMES.map((name): [string, Child] => [name, new Child(name, { program, args: [ensemble.connectString, name], ready: /ready: (.*)/ })]),
);
try {
  await Promise.all([...instances.values()].map((instance) => instance.start()));
  await using view = await new Discovery(client, SERVICES).view<Instance>(SERVICE);
  const load = new Load(view);
  await until('all instances are called', () => load.versions.size === NAMES.length);
  console.log(`callers are answered by ${[...load.versions.keys()].sort().join(', ')}`);
  await changeConfiguration(load);
  await until('the job has run', async () => (await lastRun()) !== undefined);
  for (const name of NAMES) await killInstance(name, load);
  await killServers(load);
  await load.end();
  process.exitCode = (await report(load)) ? 0 : 1;
} finally {
  for (const instance of instances.values()) await instance[Symbol.asyncDispose]();
}

async function changeConfiguration(load: Load): Promise<void> {
  const before = [...instances.values()].map(({ pid }) => pid);
  const version = await configuration.publish({ greeting: 'Good evening' });
  await until('all instances have the new configuration', () => [...load.versions.values()].every((seen) => seen === version));
  const after = [...instances.values()].map(({ pid }) => pid);
  const isSame = before.every((pid, index) => pid === after[index]);
  console.log(`all instances use version ${version} of the configuration, ${isSame ? 'without a restart' : 'AFTER A RESTART'}`);
}

async function killInstance(name: string, load: Load): Promise<void> {
  const instance = instances.get(name) as Child;
  const before = (await lastRun()) as Run;
  const isLeader = before.name === name;
  await instance.kill();
  await sleep(SETTLE_MS);
  await instance.start();
  load.versions.delete(name);
  await until(`${name} is called again`, () => load.versions.has(name));
  // The job moves only when the session of the killed instance has expired.
  if (isLeader) await until('the job has moved', async () => (await lastRun())?.token !== before.token);
  console.log(`killed ${name}${isLeader ? ', which ran the job' : ''}; it is back after ${load.answered} calls`);
}

async function killServers(load: Load): Promise<void> {
  for (const role of ['leader', 'follower'] as const) {
    const server = await ensemble.find(role);
    await server.kill();
    // A successful write proves that there is a leader.
    await configuration.publish({ greeting: `Hello without ${server.name}` });
    await sleep(SETTLE_MS);
    await server.start();
    console.log(`killed ${server.name}, a ${role}; it is back after ${load.answered} calls`);
  }
}

/** @returns whether every call was answered and the job ran on one instance at a time. */
async function report(load: Load): Promise<boolean> {
  const tries = [...load.byTries].sort(([a], [b]) => a - b).map(([count, calls]) => `${calls} at try ${count}`);
  console.log(`${load.answered} calls were answered: ${tries.join(', ')}; ${load.failures.length} were not`);
  for (const failure of load.failures.slice(0, 5)) console.log(`  ${failure}`);
  const runs = await Promise.all((await runNames()).map(readRun));
  const turns = runs.filter(({ token }, index) => token !== runs[index - 1]?.token);
  const isOneAtATime = turns.every(({ token }, index) => index === 0 || token > (turns[index - 1] as Run).token);
  const who = turns.map(({ name }) => name).join(', then ');
  console.log(`the job ran ${runs.length} times, ${isOneAtATime ? 'on one instance at a time' : 'ON SEVERAL INSTANCES AT A TIME'}: ${who}`);
  return load.failures.length === 0 && isOneAtATime && turns.length > 1;
}

/** Returns the names of the znodes that record the job's runs, oldest first. */
async function runNames(): Promise<string[]> {
  await client.sync();
  return (await client.getChildren(RUNS)).children.sort();
}

async function readRun(name: string): Promise<Run> {
  return JSON.parse(new TextDecoder().decode((await client.getData(`${RUNS}/${name}`)).data)) as Run;
}

async function lastRun(): Promise<Run | undefined> {
  const name = (await runNames()).at(-1);
  return name === undefined ? undefined : readRun(name);
}

async function until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  const giveUpAt = performance.now() + GIVE_UP_MS;
  while (!(await condition())) {
    if (performance.now() > giveUpAt) throw new Error(`timed out waiting until ${what}`);
    await sleep(10);
  }
}
