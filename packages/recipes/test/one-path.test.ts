/** Different recipes that meet at one path, as while a deployment replaces one by another. */
import { type Client, CREATOR_ALL_ACL, CreateMode } from 'quorate';
import { beforeEach, describe, expect, it } from 'vitest';
import { recordWarnings } from '../../../checks/harness/warnings.ts';
import { LeaderLatch, LeaderSelector, Lease, Lock, ReadWriteLock, Semaphore } from '../src/index.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();
const { settled } = place;

let warnings: readonly string[];
beforeEach(() => {
  warnings = recordWarnings();
});

const lockOf = {
  Lock: (client: Client) => new Lock(client, '/p'),
  reader: (client: Client) => new ReadWriteLock(client, '/p').read,
  writer: (client: Client) => new ReadWriteLock(client, '/p').write,
  Semaphore: (client: Client) => new Semaphore(client, '/p', { permits: 2 }),
};
type Name = keyof typeof lockOf | 'LeaderLatch' | 'Lease';

/** Waits for a hold, and returns the function that gives it up. */
async function hold(name: Name, client: Client): Promise<() => Promise<void>> {
  if (name === 'LeaderLatch') {
    const latch = new LeaderLatch(client, '/p').start();
    await latch.leadership().catch(async (error) => {
      await latch.close();
      throw error;
    });
    return () => latch.close();
  }
  const held = await (name === 'Lease' ? new Lease(client, '/p', { durationMs: 60_000 }) : lockOf[name](client)).acquire();
  return () => held.release();
}

const connect = (): Promise<Client> => settled(place.ensemble.connect());

function outcomeOf(promise: Promise<unknown>): Promise<unknown> {
  const waits = new Promise((resolve) => place.clock.setTimer(1_000, () => resolve('waits')));
  return settled(Promise.race([promise.then(() => 'holds'), waits]));
}

const NAMES: readonly Name[] = ['Lock', 'Lease', 'reader', 'writer', 'Semaphore', 'LeaderLatch'];
const shares = (first: Name, second: Name): boolean => first === second && (first === 'reader' || first === 'Semaphore');

const recipeOf = (name: Name): string => name.replace('Lease', 'Lock').replace('writer', 'reader');

describe.each(NAMES)("behind another client's %s", (first) => {
  it.each(NAMES)('a %s waits, unless the two share', async (second) => {
    const release = await settled(hold(first, place.client));
    const holding = hold(second, await connect());
    expect(await outcomeOf(holding)).toBe(shares(first, second) ? 'holds' : 'waits');
    const warning = expect.stringMatching(/stands behind \/p\/\S+\d{10}, a znode of another recipe.*a path of its own/);
    expect(warnings).toEqual(recipeOf(first) === recipeOf(second) ? [] : [warning]);
    await settled(release());
    await settled((await settled(holding))());
  });

  it.each(['Lock', 'reader', 'writer', 'Semaphore'] as const)('a %s that tries or times out names the holder', async (second) => {
    const release = await settled(hold(first, place.client));
    const lock = lockOf[second](await connect());
    for (let tries = 0; tries < (shares(first, second) ? 1 : 2); tries++)
      expect((await settled(lock.tryAcquire())) !== undefined).toBe(shares(first, second));
    expect(warnings).toHaveLength(recipeOf(first) === recipeOf(second) ? 0 : 1);
    if (!shares(first, second))
      await expect(settled(lock.acquire({ timeoutMs: 2_000 }))).rejects.toMatchObject({ reason: 'HELD', holders: [{}] });
    await settled(release());
  });
});

it('locks and permits that are asked for at once take turns, and all get theirs', async () => {
  const names = ['Lock', 'Semaphore', 'writer', 'Semaphore', 'Semaphore', 'Lock', 'reader', 'Semaphore'] as const;
  const clients = await settled(Promise.all(names.map(() => place.ensemble.connect())));
  const holding: string[] = [];
  const runs = names.map(async (name, at) => {
    for (let round = 0; round < 3; round++)
      await lockOf[name](clients[at] as Client).run(async () => {
        expect(holding.filter((other) => !shares(name, other as Name))).toEqual([]);
        holding.push(name);
        await new Promise<void>((resolve) => place.clock.setTimer(5 + at, resolve));
        holding.pop();
      });
  });
  await settled(Promise.all(runs));
});

describe('behind its own client', () => {
  it.each([
    ['Lock', 'reader', /ReadWriteLock at \/p would wait for the Lock that this client/],
    ['reader', 'Lock', /Lock at \/p would wait for the ReadWriteLock/],
    ['writer', 'Lease', /Lock at \/p would wait for the ReadWriteLock/],
    ['Lock', 'Semaphore', /Semaphore at \/p would wait for the Lock/],
    ['Semaphore', 'writer', /ReadWriteLock at \/p would wait for the Semaphore/],
    ['LeaderLatch', 'Lock', /Lock at \/p would wait for the LeaderLatch/],
    ['writer', 'LeaderLatch', /LeaderLatch at \/p would wait for the ReadWriteLock/],
    ['Semaphore', 'LeaderLatch', /LeaderLatch at \/p would wait for the Semaphore/],
  ] as const)('with a %s, a %s is refused until the release', async (first, second, message) => {
    const holding = hold(first, place.client);
    const release = await settled(holding);
    await expect(outcomeOf(hold(second, place.client))).rejects.toMatchObject({
      code: 'CONFLICT',
      message: expect.stringMatching(message),
    });
    await settled(release());
    expect(await outcomeOf(hold(second, place.client))).toBe('holds');
  });

  it.each([
    ['Lock', 'writer'],
    ['LeaderLatch', 'Lock'],
    ['LeaderLatch', 'Semaphore'],
  ] as const)('with a %s, a %s that only tries is refused too', async (first, second) => {
    const release = await settled(hold(first, place.client));
    await expect(settled(lockOf[second](place.client).tryAcquire())).rejects.toMatchObject({ code: 'CONFLICT' });
    await settled(release());
    expect(await settled(lockOf[second](place.client).tryAcquire())).toBeDefined();
  });

  it('a latch that nobody awaits takes its turn, and one that leads gives its term', async () => {
    const release = await settled(hold('writer', place.client));
    const latch = new LeaderLatch(place.client, '/p').start();
    const selector = new LeaderSelector(place.client, '/p', async () => {}, { requeue: false });
    const leads = new Promise((resolve) => latch.onChange(resolve));
    expect(await outcomeOf(leads)).toBe('waits');
    selector.start();
    await settled(release());
    expect(await settled(leads)).toBe(await settled(latch.leadership()));
    await settled(latch.close());
    await settled(selector.ended());
  });

  it('a recipe is refused while the other still waits, and not after that has failed', async () => {
    await settled(hold('reader', await connect()));
    const waiting = lockOf.Lock(place.client).acquire({ timeoutMs: 500 });
    await expect(outcomeOf(hold('reader', place.client))).rejects.toMatchObject({ code: 'CONFLICT' });
    await expect(settled(waiting)).rejects.toMatchObject({ code: 'TIMEOUT' });
    expect(await outcomeOf(hold('reader', place.client))).toBe('holds');
  });

  it.each([
    ['Lock', 'Lock'],
    ['Lock', 'Lease'],
    ['reader', 'writer'],
  ] as const)('with a %s, a %s takes its turn', async (first, second) => {
    const release = await settled(hold(first, place.client));
    const holding = hold(second, place.client);
    expect(await outcomeOf(holding)).toBe('waits');
    await settled(release());
    await settled((await settled(holding))());
  });

  it('a Lock takes turns with a selector, and a recipe at another path is not concerned', async () => {
    const selector = new LeaderSelector(place.client, '/p', () => place.client.sync(), { requeue: false }).start();
    await settled(new ReadWriteLock(place.client, '/p/other').write.acquire());
    expect(await outcomeOf(hold('Lock', place.client))).toBe('holds');
    await settled(selector.ended());
  });
});

it('a reader is no candidate, and a folder named leases is no semaphore', async () => {
  await settled(place.client.ensurePath('/p/leases/lease-0000000001'));
  expect(await outcomeOf(hold('reader', await connect()))).toBe('holds');
  const latch = new LeaderLatch(place.client, '/p', { id: 'ann' }).start();
  await outcomeOf(latch.leadership().catch(() => {}));
  expect(await settled(latch.participants())).toEqual(['ann']);
  await settled(latch.close());
});

it('a wait warns once, also if the other recipe is not next to it in line', async () => {
  const release = await settled(hold('LeaderLatch', place.client));
  const [second, third] = [lockOf.Lock(await connect()), lockOf.Lock(await connect())];
  const givesUp = second.acquire({ timeoutMs: 1_500 }).catch(() => {});
  await outcomeOf(givesUp);
  expect(await outcomeOf(third.run(() => {}))).toBe('waits');
  expect(warnings).toEqual([expect.stringContaining('-latch-'), expect.stringContaining('-latch-')]);
  await settled(release());
});

it("kazoo's writer is no other recipe to a reader", async () => {
  await settled(place.client.create('/p'));
  await settled(place.client.create(`/p/${'0'.repeat(32)}__lock__`, '', { mode: CreateMode.EPHEMERAL_SEQUENTIAL }));
  await expect(settled(lockOf.reader(place.client).acquire({ timeoutMs: 500 }))).rejects.toMatchObject({ code: 'TIMEOUT' });
  expect(warnings).toEqual([]);
});

it('a Lock that may not read the permits at its path is refused', async () => {
  await settled(place.client.addAuth('digest', 'ann:sesame'));
  await settled(place.client.create('/p'));
  await settled(new Semaphore(place.client, '/p', { permits: 1, acl: CREATOR_ALL_ACL }).acquire());
  await expect(outcomeOf(hold('Lock', await connect()))).rejects.toMatchObject({ code: 'NO_AUTH', path: '/p/leases' });
});
