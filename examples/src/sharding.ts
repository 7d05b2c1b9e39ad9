/**
 * Three processes of a sharded service take writes for any key, while one is frozen and another is
 * killed. The service itself is `sharding/instance.ts`.
 */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Ensemble } from 'quorate';
import { listen } from 'quorate/node';
import { Child } from './processes/child.ts';
import { Store } from './sharding/store.ts';

const KEYS = Array.from({ length: 64 }, (_, index) => `user-${index}`);
const WAIT_MS_MAX = 60_000;

await using ensemble = await Ensemble.start({ servers: 1 });
await using listener = await listen(ensemble, { host: '127.0.0.1', port: 0 });
await using store = new Store();
const args = [`127.0.0.1:${listener.port}`, await store.listen()];
const program = new URL('./sharding/instance.ts', import.meta.url);
await using frozen = new Child('instance 1', { program, args, ready: /serving at (\S+)/ });
await using killed = new Child('instance 2', { program, args, ready: /serving at (\S+)/ });
await using spared = new Child('instance 3', { program, args, ready: /serving at (\S+)/ });
const start = async (child: Child): Promise<string> => (await child.start())[1] as string;
const [atFrozen, atKilled, atSpared] = await Promise.all([start(frozen), start(killed), start(spared)]);

await writeAll([atFrozen, atKilled, atSpared], 'first');
await untilOwner(atFrozen);
console.log('each of three instances takes any key');

// Windows cannot freeze a process.
if (process.platform !== 'win32') {
  process.kill(frozen.pid as number, 'SIGSTOP');
  await writeAll([atKilled, atSpared], 'second');
  // These requests wait in the sockets of the former owner, and are the first thing that it sees.
  const late = Promise.all(KEYS.map((key) => put(atFrozen, key, 'late')));
  const refusedBefore = store.refused.length;
  await sleep(200);
  process.kill(frozen.pid as number, 'SIGCONT');
  await late;
  assert.deepEqual(store.refused.slice(refusedBefore), [], 'a former owner has not even tried to write');
  console.log('a frozen instance has lost its partitions, and has written nothing to them when it woke');
}

await untilOwner(atKilled);
await killed.kill('SIGKILL');
await writeAll([atFrozen, atSpared], 'third');
console.log('the partitions of a killed instance have new owners');

async function put(address: string, key: string, body: string, headers = {}): Promise<boolean> {
  const response = await fetch(`${address}/${key}`, { method: 'PUT', body, headers }).catch(() => undefined);
  return response?.ok === true;
}

/** Writes every key through some instances in turn, and tries again as a client would. */
async function writeAll(addresses: readonly string[], value: string): Promise<void> {
  const write = (key: string, index: number): Promise<void> =>
    until(`${key} is written`, () => put(addresses[index % addresses.length] as string, key, value));
  await Promise.all(KEYS.map(write));
  assert.deepEqual(new Set(KEYS.map((key) => store.values.get(key))), new Set([value]));
}

/** Waits until an instance owns a partition. Only an owner takes a request that was forwarded. */
function untilOwner(address: string): Promise<void> {
  const isOwner = (key: string): Promise<boolean> => put(address, key, 'probe', { 'x-forwarded-by': 'the example' });
  return until(`${address} owns a partition`, async () => (await Promise.all(KEYS.map(isOwner))).includes(true));
}

async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  for (const untilMs = performance.now() + WAIT_MS_MAX; !(await holds()); await sleep(200))
    assert.ok(performance.now() < untilMs, `${what} within ${WAIT_MS_MAX} ms`);
}
