/** Everyday needs: parents, data as text, results as JSON, helpful errors, and a new session. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type Client, CreateMode, Ensemble, forEachSession } from '../src/index.js';

let ensemble: Ensemble;
let client: Client;

beforeEach(async () => {
  ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 10 });
  client = await ensemble.connect();
});

afterEach(() => ensemble.close());

describe('a path', () => {
  test('is created with its parents, by any number of clients at once', async () => {
    const others = await Promise.all([1, 2, 3].map(() => ensemble.connect()));
    const created = await Promise.all(
      others.map((other) => other.create('/a/b/c/n-', 'x', { mode: CreateMode.EPHEMERAL_SEQUENTIAL, parents: true })),
    );
    expect(created.map(({ path }) => path).sort()).toEqual([0, 1, 2].map((number) => `/a/b/c/n-000000000${number}`));
    await Promise.all(others.map((other) => other.ensurePath('/a/b/d/e')));
    await client.ensurePath('/');
    expect((await client.getChildren('/a/b')).children.sort()).toEqual(['c', 'd']);
    await expect(client.create('/a/b/d', '', { parents: true })).rejects.toMatchObject({ code: 'NODE_EXISTS' });
    // Below a chroot that does not exist yet.
    const below = await ensemble.connect({ chroot: '/app' });
    await below.create('/x/y', '', { parents: true });
    expect(await client.exists('/app/x/y')).toBeDefined();
  });

  test('is deleted with everything below it, while others create there', async () => {
    for (let depth = 1; depth <= 20; depth++) await client.create('/t'.repeat(depth));
    await client.multi(Array.from({ length: 2500 }, (_, index) => ({ op: 'create', path: `/t/t/${index}` })));
    const other = await ensemble.connect();
    const busy = Promise.all(Array.from({ length: 50 }, (_, index) => other.create(`/t/t/late-${index}`).catch(() => {})));
    await client.deleteSubtree('/t');
    await busy;
    await client.deleteSubtree('/t');
    expect(await client.exists('/t')).toBeUndefined();
    await expect(client.deleteSubtree('/')).rejects.toMatchObject({ code: 'BAD_ARGUMENTS' });
  });
});

describe('a result', () => {
  test('is text, or JSON, without a decoder, and stays what it was', async () => {
    await client.create('/config', 'für');
    const { data, stat } = await client.getData('/config');
    expect([data.toString(), data.toString('utf8'), `${data}`, data.toString('hex')]).toEqual(['für', 'für', 'für', '66c3bc72']);
    await client.setData('/config', Uint8Array.of(65, 255, 66));
    expect((await client.getData('/config')).data.toString()).toBe('A\uFFFDB');
    expect(() => data.toString('latin1' as never)).toThrow(/encoding of data must be 'utf8' or 'hex'/);
    expect(Buffer.from(JSON.parse(JSON.stringify({ data })).data).toString()).toBe('für');
    expect(JSON.parse(JSON.stringify(stat))).toEqual({ ...stat, ephemeralOwner: '0' });
    // The text methods are invisible to copies and to strict comparisons, which check prototypes.
    expect(data).toStrictEqual(new TextEncoder().encode('für'));
    expect(Object.getPrototypeOf(data)).toBe(Uint8Array.prototype);
    expect(structuredClone({ data, stat })).toStrictEqual({ data, stat });
  });

  test('is cut and searched like a Buffer', async () => {
    await client.create('/master', 'v1:db-2');
    const { data } = await client.getData('/master');
    expect([`${data.subarray(3)}`, `${data.slice(0, 2)}`, data.includes('db-2'), data.indexOf(':')]).toEqual(['db-2', 'v1', true, 2]);
  });

  test('a session can be taken up from its JSON', async () => {
    await client.create('/mine', '', { mode: CreateMode.EPHEMERAL });
    const next = await ensemble.connect({ session: JSON.parse(JSON.stringify(client.session)) });
    expect(next.sessionId).toBe(client.sessionId);
    expect(await next.getEphemerals()).toEqual(['/mine']);
  });
});

describe('an error', () => {
  test('of a create names the parent that is missing', async () => {
    await expect(client.create('/a/b/c')).rejects.toThrow('create /a/b/c: NO_NODE, the parent /a/b does not exist');
    await expect(client.multi([{ op: 'create', path: '/a/b' }])).rejects.toThrow(
      'operation 0 on /a/b: NO_NODE, the parent /a does not exist',
    );
  });

  test('has the line of the caller in its stack', async () => {
    async function readTheConfiguration(): Promise<void> {
      await client.getData('/no-such-znode');
    }
    const error = await readTheConfiguration().catch((reason: Error) => reason);
    expect(error?.stack).toMatch(/NO_NODE[^]*readTheConfiguration[^]*everyday-calls\.test\.ts/);
  });
});

/** Follows a znode until the session ends. */
async function untilItEnds(each: Client): Promise<void> {
  const loop = each.watchData('/')[Symbol.asyncIterator]();
  while ((await loop.next()).done !== true);
}

describe('a program with one session after the other', () => {
  test('goes on with the next one, and ends with what it returns', async () => {
    const lives: bigint[] = [];
    const result = await forEachSession(
      () => ensemble.connect(),
      async (each) => {
        lives.push(each.sessionId);
        await each.create('/member', '', { mode: CreateMode.EPHEMERAL });
        if (lives.length < 3) ensemble.expireSession(each);
        // An expired session ends a loop, and fails a call. Both lead to the next session.
        if (lives.length === 1) await untilItEnds(each);
        else await each.sync();
        return 'done';
      },
    );
    expect([result, new Set(lives).size]).toEqual(['done', 3]);
  });

  test('ends by any other error, and by its signal', async () => {
    const fault = new TypeError('mine');
    const connect = () => ensemble.connect();
    await expect(forEachSession(connect, () => Promise.reject(fault))).rejects.toBe(fault);
    const controller = new AbortController();
    const live = async (each: Client): Promise<void> => {
      controller.abort('enough');
      await untilItEnds(each);
      await each.sync();
    };
    await expect(forEachSession(connect, live, { signal: controller.signal })).rejects.toBe('enough');
    await expect(forEachSession(connect, live, { timeout: 1 } as never)).rejects.toThrow(/timeout is not an option of forEachSession/);
  });
});

test('crash without a server takes the leader, and says which one it was', async () => {
  const three = await Ensemble.start({ tickTimeMs: 10 });
  const { leader } = three;
  expect(three.crash()).toBe(leader);
  expect(three.servers[(leader as number) - 1]?.state).toBe('DOWN');
  await three.close();
  expect(() => three.crash()).toThrow(expect.objectContaining({ code: 'CLOSED' }));
});
