/**
 * A service whose instances are their own ensemble. Three processes become five and then three:
 * one is killed with SIGKILL, and one stops on SIGTERM. A rolling update then kills all three.
 * The service's election, lock and configuration continue throughout. This program only starts the
 * instances and calls them by HTTP.
 */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Status } from './in-your-service/instance.ts';
import { Child } from './processes/child.ts';
import { freePorts } from './processes/free-ports.ts';

interface Goal {
  /** The numbers of voters that are right. */
  readonly voters: readonly number[];
  readonly price: number;
}

const NAMES = ['ada', 'ben', 'cleo', 'dan', 'eve', 'finn', 'gus', 'hana'];
const PAUSE_MS = 250;
const GIVE_UP_MS = 60_000;

// Call `exit`, so that the exit handlers kill the child processes.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));
process.env.ENSEMBLE_SECRET = randomBytes(32).toString('hex');

const folder = mkdtempSync(join(tmpdir(), 'quorate-service-'));
const addresses = (await freePorts(NAMES.length)).map((port) => `127.0.0.1:${port}`);
const program = new URL('./in-your-service/instance.ts', import.meta.url);
const children = new Map<string, Child>();
process.on('exit', () => rmSync(folder, { recursive: true, maxRetries: 3 }));

/** The URLs of the running instances, by name. */
const urls = new Map<string, string>();
const tickets: { readonly seller: string; readonly number: number }[] = [];

await Promise.all(NAMES.slice(0, 3).map(start));
await check('three instances have started', { voters: [3], price: 10 });

await Promise.all(NAMES.slice(3, 5).map(start));
const { leader } = await check('two more have joined', { voters: [5], price: 11 });

// The dead instance keeps its vote for a minute. If a second one stalls, five voters become three.
await stop(leader, 'SIGKILL');
const { manager } = await check(`${leader}, which led the ensemble, was killed`, { voters: [5, 3], price: 12 });

await stop(manager, 'SIGTERM');
await check(`${manager}, the manager, has stopped`, { voters: [3], price: 13 });

// As in a Kubernetes Deployment, an old instance goes as soon as a new one is ready.
const old = [...urls.keys()];
for (const [index, name] of old.entries()) {
  await start(NAMES[5 + index] as string);
  await stop(name, 'SIGKILL');
}
await check(`a rolling update has killed ${old.join(', ')}`, { voters: [3], price: 14 });

await Promise.all([...urls.keys()].map((name) => stop(name, 'SIGTERM')));
assert.equal(new Set(tickets.map(({ number }) => number)).size, tickets.length, 'a number was issued twice');
console.log(`${tickets.length} tickets were issued, and no number twice`);

async function start(name: string): Promise<void> {
  // The founders list each other. A later instance lists those that run, as DNS would.
  const members = (urls.size === 0 ? NAMES.slice(0, 3) : [...urls.keys()]).map(addressOf);
  const child = new Child(name, { program, args: [name, join(folder, name), addressOf(name), ...members], ready: /ready: (.*)/ });
  children.set(name, child);
  const [, url = ''] = await child.start();
  urls.set(name, url);
  void buyTickets(name);
}

function addressOf(name: string): string {
  return addresses[NAMES.indexOf(name)] as string;
}

async function stop(name: string, signal: NodeJS.Signals): Promise<void> {
  urls.delete(name);
  await children.get(name)?.kill(signal);
}

async function buyTickets(seller: string): Promise<void> {
  while (urls.has(seller)) {
    const number = await call<number>(seller, '/ticket');
    if (number !== undefined) tickets.push({ seller, number });
    await sleep(PAUSE_MS);
  }
}

/** Sets a price. Waits until all instances have it, agree on a manager, and issue a ticket. */
async function check(event: string, { voters, price }: Goal): Promise<{ leader: string; manager: string }> {
  const names = [...urls.keys()];
  const issued = tickets.length;
  for (const giveUpAt = performance.now() + GIVE_UP_MS; ; await sleep(PAUSE_MS)) {
    const statuses = await Promise.all(names.map((name) => call<Status>(name, '/status')));
    assert(performance.now() < giveUpAt, `timed out after ${event}: ${JSON.stringify(statuses)}`);
    if (statuses[0]?.price !== price) await call(names[0] as string, '/price', price);
    const leader = names.find((_, index) => statuses[index]?.leadsEnsemble);
    const manager = names.find((name) => statuses.every((status) => status?.manager === name));
    const votes = voters.find((count) => statuses.every((status) => status?.voters === count && status.price === price));
    const sell = names.every((name) => tickets.slice(issued).some(({ seller }) => seller === name));
    if (leader === undefined || manager === undefined || votes === undefined || !sell) continue;
    console.log(
      `${event}: ${names.length} instances run, ${votes} have a vote, ${manager} is the manager, and all sell tickets at ${price}`,
    );
    return { leader, manager };
  }
}

/** Calls an instance. Returns undefined if the call fails, as it may while the leader changes. */
function call<T>(name: string, path: string, body: unknown = null): Promise<T | undefined> {
  return fetch(`${urls.get(name)}${path}`, { method: 'POST', body: JSON.stringify(body) })
    .then((response) => response.json() as Promise<T>)
    .catch(() => undefined);
}
