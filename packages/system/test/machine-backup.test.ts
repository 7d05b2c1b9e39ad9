import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineMachine, MachineMember, type MachineReplica, openMachine } from '@quorate/machine';
import { realClock } from '@quorate/ports';
import { crc32 } from '@quorate/protocol/internal';
import { MemoryNetwork, MemoryStorage } from '@quorate/zab';
import { Ensemble } from 'quorate';
import { describe, expect, test, vi } from 'vitest';
import { MachineSite, QUIET } from '../../../checks/harness/machine-site.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { readMachine, type StartMachineOptions } from '../src/index.js';

const WAIT = { timeout: 20_000 };

const shop = defineMachine({
  name: 'shop',
  initial: () => ({ sold: 0, stock: [] as Uint8Array[] }),
  commands: {
    sell: (state) => ++state.sold,
    stock: (state, kibibytes: number) => state.stock.push(new Uint8Array(1024 * kibibytes).fill(state.stock.length)),
    order(_state, delayMs: number, { after, emit }) {
      after(delayMs, 'sell');
      emit('ordered', delayMs);
    },
  },
});
type Shop = MachineReplica<ReturnType<typeof shop.initial>, typeof shop.commands>;

const soldAt = (replica: Shop) => replica.read(({ sold }) => sold);

/** Returns a backup of a machine that has sold that many, and has stock for several znodes. */
async function backupOf(site: MachineSite, sold: number): Promise<string> {
  const { replica } = await site.alone(shop);
  await Promise.all([replica.submit('stock', 1_500), ...Array.from({ length: sold }, () => replica.submit('sell'))]);
  await replica.backup(site.path(`${sold}.backup`));
  await replica.close();
  return site.path(`${sold}.backup`);
}

const filesOf = (directory: string) => readdirSync(directory).map((name) => [name, readFileSync(join(directory, name)).toString('base64')]);

describe('a backup', () => {
  const places = {
    'on Zab': async (site: MachineSite, _ensemble: Ensemble, restore?: string): Promise<Shop[]> => {
      const group = await (restore === undefined ? site.group(1, 2) : site.group(2, 7, 9));
      return Promise.all(group.map((options) => site.start(shop, { ...options, restore, goneAfterMs: 1_000 })));
    },
    'through a client': (_site: MachineSite, ensemble: Ensemble, restore?: string): Promise<Shop[]> => {
      const options = { restore, goneAfterMs: 1_000, logger: QUIET };
      return Promise.all([1, 2, 3].map(async () => openMachine(await ensemble.connect(), restore ? '/new/shop' : '/old', shop, options)));
    },
  };
  const names = Object.keys(places) as (keyof typeof places)[];

  test.each(names.flatMap((from) => names.map((to) => [from, to])))(
    'made %s goes on %s, with ids, timers and effects',
    async (from, to) => {
      await using site = new MachineSite();
      await using ensemble = await Ensemble.start({ servers: 1 });
      const old = await places[from](site, ensemble);
      const [writer, other] = old as [Shop, Shop];
      // The owner of the effect never finishes it.
      writer.handle('ordered', () => new Promise(() => {}));
      await Promise.all([writer.submit('stock', 1_500), writer.submit('sell', undefined, { id: 'first' })]);
      await vi.waitFor(() => expect(writer.status.format).toBe(2), WAIT);
      await writer.submit('order', 1_000);
      await other.backup(site.path('shop.backup'));
      await Promise.all(old.map((replica) => replica.close()));

      const replicas = await places[to](site, ensemble, site.path('shop.backup'));
      const handled: unknown[] = [];
      replicas[1]?.handle('ordered', async (delayMs) => void handled.push(delayMs));
      expect(await replicas[0]?.submit('sell', undefined, { id: 'first' })).toBe(1);
      await vi.waitFor(async () => expect([await Promise.all(replicas.map(soldAt)), handled]).toEqual([[2, 2, 2], [1_000]]), WAIT);
      await Promise.all(replicas.map((replica) => replica.close()));
      expect(await Promise.all(replicas.map(({ ended }) => ended))).toEqual([undefined, undefined, undefined]);
    },
  );

  test('lets commands go on, and is private', async () => {
    await using site = new MachineSite();
    const { replica } = await site.alone(shop);
    await replica.submit('stock', 8_000);
    const progress = { isDone: false, sold: 0 };
    const backup = replica.backup(site.path('a')).finally(() => (progress.isDone = true));
    while (!progress.isDone) progress.sold = await replica.submit('sell');
    await backup;
    expect((await readMachine(shop, site.path('a'))).state.sold).toBeLessThan(progress.sold);
    if (IS_POSIX) expect(statSync(site.path('a')).mode & 0o777).toBe(0o600);
  });

  test('has the commands that its replica has yet to receive', async () => {
    await using site = new MachineSite();
    await using ensemble = await Ensemble.start({ servers: 3 });
    const leader = await ensemble.ready();
    const [late, other] = [1, 2, 3].filter((sid) => sid !== leader) as [number, number];
    for (const server of [late, other]) await ensemble.ready({ server });
    await using writer = await openMachine(await ensemble.connect({ server: leader }), '/shop', shop);
    await using reader = await openMachine(await ensemble.connect({ server: late }), '/shop', shop);
    ensemble.partition([late], [leader, other]);
    await writer.submit('sell');
    const backup = reader.backup(site.path('a'));
    await sleep(100);
    ensemble.heal();
    await backup;
    expect((await readMachine(shop, site.path('a'))).state.sold).toBe(1);
  });

  test('that fails leaves the file as it was, and the replica running', async () => {
    await using site = new MachineSite();
    const { replica } = await site.alone(shop);
    await replica.submit('stock', 8_000);
    const file = join(site.path('backups'), 'shop');
    await expect(replica.backup(file)).rejects.toThrow(/could not be written to .*ENOENT/);
    mkdirSync(site.path('backups'));
    await expect(replica.backup(site.path('backups'))).rejects.toThrow('not a regular file');
    await expect(replica.backup(undefined as never)).rejects.toMatchObject({ code: 'BAD_CALL' });
    writeFileSync(file, 'earlier');
    const abort = new AbortController();
    const aborted = replica.backup(file, { signal: abort.signal }).catch((error) => error);
    while (readdirSync(site.path('backups')).length === 1) await new Promise(setImmediate);
    abort.abort();
    expect(await aborted).toMatchObject({ code: 'ABORTED' });
    expect([readdirSync(site.path('backups')), readFileSync(file, 'utf8'), await replica.submit('sell')]).toEqual([['shop'], 'earlier', 1]);
  });
});

test('a platform without files refuses a backup and a restore', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  await using replica = await openMachine(client, '/shop', shop);
  using _browser = vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined);
  const refusal = { code: 'BAD_CALL', message: expect.stringContaining('this platform has none') };
  await expect(replica.backup('shop.backup')).rejects.toMatchObject(refusal);
  await expect(openMachine(client, '/other', shop, { restore: 'shop.backup' })).rejects.toMatchObject(refusal);
});

describe('the option restore', () => {
  test('changes nothing on Zab after a restart or a lost disk, even if the file has changed', async () => {
    await using site = new MachineSite();
    const [restore, other] = await Promise.all([backupOf(site, 1), backupOf(site, 50)]);
    const group = (await site.group(1, 2, 3)) as [StartMachineOptions, ...StartMachineOptions[]];
    const [first, ...rest] = await Promise.all(group.map((options, at) => site.start(shop, { ...options, ...(at === 0 && { restore }) })));
    await Promise.all([first, ...rest].map((member) => member?.ready()));
    expect(await first?.submit('sell')).toBe(2);
    await first?.close();
    const again = await site.start(shop, { ...group[0], restore: site.path('missing') });
    expect(await soldAt(again)).toBe(2);
    await again.close();
    rmSync(group[0].dataDir, { recursive: true });
    expect(await soldAt(await site.start(shop, { ...group[0], restore: other }))).toBe(2);
  });

  test('does not replace a machine that was founded empty', async () => {
    await using site = new MachineSite();
    await using ensemble = await Ensemble.start({ servers: 1 });
    const restore = await backupOf(site, 5);
    const group = (await site.group(1, 2, 3)) as [StartMachineOptions, ...StartMachineOptions[]];
    const members = await Promise.all(group.map((options) => site.start(shop, options)));
    await Promise.all(members.map((member) => member.ready()));
    await members[0]?.close();
    rmSync(group[0].dataDir, { recursive: true });
    expect(await soldAt(await site.start(shop, { ...group[0], restore }))).toBe(0);
    await (await openMachine(await ensemble.connect(), '/shop', shop)).close();
    await using replica = await openMachine(await ensemble.connect(), '/shop', shop, { restore });
    expect(await soldAt(replica)).toBe(0);
  });

  test('founds nothing with autocreate: false, and says so', async () => {
    await using site = new MachineSite();
    const options = { restore: site.path('unread'), autocreate: false };
    await expect(site.alone(shop, options)).rejects.toThrow('without autocreate: false');
    const member = await site.start(shop, { ...((await site.group(1, 2))[0] as StartMachineOptions), ...options });
    expect(member.status.waitingFor).toContain('no backup is restored');
  });

  test('takes the newest backup if the founders have different ones', async () => {
    await using site = new MachineSite();
    const older = await backupOf(site, 1);
    await sleep(1_000);
    const files = [await backupOf(site, 2), older];
    const members = await Promise.all((await site.group(1, 2)).map((options, at) => site.start(shop, { ...options, restore: files[at] })));
    expect(await Promise.all(members.map(soldAt))).toEqual([2, 2]);
  });

  test('gives a founder the state of the leader, even if their backups have the same time', async () => {
    await using site = new MachineSite();
    const files: string[] = [];
    for (const sold of [1, 2]) {
      const { replica } = await site.alone(shop);
      for (let count = 0; count < sold; count++) await replica.submit('sell');
      await replica.backup(site.path(sold));
      const bytes = readFileSync(site.path(sold)).fill(0, 8, 16);
      bytes.writeUInt32BE(crc32(bytes, 0, bytes.length - 4), bytes.length - 4);
      writeFileSync(site.path(sold), bytes);
      files.push(site.path(sold));
    }
    const members = await Promise.all((await site.group(1, 2)).map((options, at) => site.start(shop, { ...options, restore: files[at] })));
    expect(new Set(await Promise.all(members.map(soldAt))).size).toBe(1);
  });

  test('goes on in a store that a crash has left between its mark and its snapshot', async () => {
    await using site = new MachineSite();
    const restore = await backupOf(site, 5);
    const storage = new MemoryStorage({ clock: realClock });
    const transport = () => new MemoryNetwork({ clock: realClock }).transport(1);
    const start = () => new MachineMember(shop, { sid: 1, voters: [1], storage, transport: transport(), restore });
    const crashed = start();
    vi.spyOn(storage, 'installSnapshot').mockImplementationOnce(() => crashed.stop());
    await crashed.ended;
    await using member = start();
    expect(await soldAt(member)).toBe(5);
  });

  test('finishes an interrupted restore into znodes, and nobody begins empty meanwhile', async () => {
    await using site = new MachineSite();
    await using ensemble = await Ensemble.start({ servers: 1 });
    const restore = await backupOf(site, 5);
    const [dying, client] = await Promise.all([ensemble.connect(), ensemble.connect()]);
    const create = dying.create.bind(dying);
    const createAndDie = (...call: Parameters<typeof create>) => create(...call).finally(() => call[0].endsWith('+1') && dying.close());
    vi.spyOn(dying, 'create').mockImplementation(createAndDie as typeof create);
    await expect(openMachine(dying, '/shop', shop, { restore, logger: QUIET })).rejects.toMatchObject({ code: 'FAILED' });
    expect((await client.getChildren('/shop/snapshots')).children).toHaveLength(2);
    await expect(openMachine(client, '/shop', shop, { timeoutMs: 1_000 })).rejects.toThrow('To finish it, give the option restore');
    const replicas = await Promise.all([{}, { restore }].map((options) => openMachine(client, '/shop', shop, options)));
    expect(await Promise.all(replicas.map(soldAt))).toEqual([5, 5]);
    await Promise.all(replicas.map((replica) => replica.close()));
  });

  test('refuses a file that it cannot use, and founds nothing', async () => {
    await using site = new MachineSite();
    await using ensemble = await Ensemble.start({ servers: 1 });
    const good = await backupOf(site, 5);
    const bytes = readFileSync(good);
    const changed = (name: string, contents: Uint8Array | string) => {
      writeFileSync(site.path(name), contents);
      return site.path(name);
    };
    const [options] = (await site.group(1)) as [StartMachineOptions];
    const client = await ensemble.connect();
    const next = defineMachine({ ...shop, version: 2 });
    for (const [machine, restore, code, text] of [
      [shop, site.path('missing'), 'FAILED', 'ENOENT'],
      [shop, changed('cut', bytes.subarray(0, -1)), 'FAILED', 'checksum'],
      [shop, changed('flipped', bytes.with(100_000, 7)), 'FAILED', 'checksum'],
      [shop, changed('empty', ''), 'FAILED', 'too short'],
      [shop, changed('newer', bytes.with(7, 2)), 'WRONG_VERSION', 'upgrade Quorate'],
      [shop, changed('znodes', 'QBAK'.padEnd(40)), 'WRONG_MACHINE', 'quorate restore'],
      [next, good, 'WRONG_VERSION', 'as previous'],
      [defineMachine({ ...shop, name: 'other' }), good, 'WRONG_MACHINE', 'of machine shop'],
    ] as const) {
      const refusal = { code, message: expect.stringContaining(text) };
      await expect(site.start(machine, { ...options, restore })).rejects.toMatchObject(refusal);
      await expect(openMachine(client, '/shop', machine, { restore, logger: QUIET })).rejects.toMatchObject(refusal);
    }
    expect(await client.exists('/shop')).toBeUndefined();
    expect(await soldAt(await site.start(defineMachine({ ...next, previous: shop }), { ...options, restore: good }))).toBe(5);
  });
});

describe('readMachine', () => {
  test.each([{}, { snapshotEvery: 3 }])('reads a stopped directory and changes nothing: %j', async (more) => {
    await using site = new MachineSite();
    const { replica, options } = await site.alone(shop, more);
    for (let count = 0; count < 10; count++) await replica.submit('sell');
    await replica.close();
    const before = filesOf(options.dataDir);
    expect(await readMachine(shop, options.dataDir)).toEqual({ state: { sold: 10, stock: [] }, version: 1, index: 10 });
    expect(filesOf(options.dataDir)).toEqual(before);
    const next = defineMachine({
      name: 'shop',
      version: 2,
      previous: shop,
      initial: () => [0],
      migrate: ({ sold }) => [sold],
      commands: {},
    });
    expect(await readMachine(next, options.dataDir)).toEqual({ state: [10], version: 1, index: 10 });
    await expect(readMachine(defineMachine({ ...shop, name: 'other' }), options.dataDir)).rejects.toMatchObject({ code: 'WRONG_MACHINE' });
  });

  test('refuses what is missing, empty or damaged', async () => {
    await using site = new MachineSite();
    await expect(readMachine(shop, site.path('missing'))).rejects.toMatchObject({ code: 'FAILED' });
    expect(existsSync(site.path('missing'))).toBe(false);
    await expect(readMachine(shop, site.path(''))).rejects.toMatchObject({ code: 'WRONG_MACHINE' });
    const { replica, options } = await site.alone(shop);
    await replica.submit('sell').then(() => replica.close());
    for (const name of readdirSync(options.dataDir)) if (name.startsWith('segment')) rmSync(join(options.dataDir, name));
    await expect(readMachine(shop, options.dataDir)).rejects.toThrow(/is damaged.*quorate doctor/);
  });
});
