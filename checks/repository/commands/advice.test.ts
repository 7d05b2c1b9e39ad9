/**
 * Follows the advice that gives up a store, on real servers. It must keep each acknowledged write
 * that some store still has, or say first that it does not.
 */
import { createHash } from 'node:crypto';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Client } from '@quorate/client';
import { connect, startServer } from '@quorate/node';
import { describe, expect, test } from 'vitest';
import { damageLogAt, deleteLog } from '../../harness/damaged-logs.ts';
import { freePorts } from '../../harness/free-ports.ts';
import { Service } from '../../harness/joined-service.ts';
import { run, Trio } from './command.ts';

const SERVING = /serving as/;
const LOGIN = 'super:test';
const SUPERUSER = `DigestAuthenticationProvider.superDigest=super:${createHash('sha1').update(LOGIN).digest('base64')}`;

/** The acknowledged writes. A server is given by its address, and an instance by its client. */
class Ledger {
  readonly #names: string[] = [];

  async write(at: string | Client, name: string): Promise<void> {
    await withClient(at, (client) => client.create(`/${name}`));
    this.#names.push(name);
  }

  async missing(at: string | Client): Promise<string[]> {
    const { children } = await withClient(at, (client) => client.sync('/').then(() => client.getChildren('/')));
    return this.#names.filter((name) => !children.includes(name));
  }
}

async function withClient<T>(at: string | Client, work: (client: Client) => Promise<T>): Promise<T> {
  if (typeof at !== 'string') return await work(at);
  await using client = await connect(at, { followEnsemble: false });
  return await work(client);
}

async function examine(directory: string): Promise<{ verdict: string; advice: string }> {
  return JSON.parse((await run('doctor', '--json', directory)).text);
}

describe('separate servers', () => {
  /** Leaves three stopped servers. Server 1 lacks the write `later`. */
  async function writeHistory(trio: Trio): Promise<Ledger> {
    const ledger = new Ledger();
    await trio.serve();
    await ledger.write(trio.clientAddress(1), 'early');
    await trio.stop(1);
    await ledger.write(trio.clientAddress(3), 'later');
    await trio.stop(2, 3);
    return ledger;
  }

  test('a damaged store that is ahead of the only intact one is started first, and keeps its writes', async () => {
    await using trio = await Trio.make();
    const ledger = await writeHistory(trio);
    damageLogAt(trio.dataDir(2), '/early');
    deleteLog(trio.dataDir(3));
    expect((await examine(trio.dataDir(2))).advice).toMatch(/Start it: quorate serve zoo.cfg.*none serves/s);
    await trio.serve();
    expect(await ledger.missing(trio.clientAddress(1))).toEqual([]);
  });

  test.each([
    { other: 'damaged', intact: 'current', sid: 3, lost: [] },
    { other: 'empty', intact: 'current', sid: 3, lost: [] },
    { other: 'damaged', intact: 'lagging', sid: 1, lost: ['later'] },
  ])('with one store damaged and one $other, the doctor goes on from the $intact one', async ({ other, sid, lost }) => {
    await using trio = await Trio.make();
    const ledger = await writeHistory(trio);
    const third = sid === 1 ? 3 : 1;
    // The lagging store cannot fill this gap, but the current one could.
    if (sid === 1) damageLogAt(trio.dataDir(2), '/later');
    else deleteLog(trio.dataDir(2));
    if (other === 'empty') trio.empty(third);
    else deleteLog(trio.dataDir(third));
    expect((await examine(trio.dataDir(2))).advice).toMatch(
      /doctor on each directory.*lost, even if a damaged store has them.*from the intact store.*abandon the other voters/s,
    );
    expect((await examine(trio.dataDir(sid))).verdict).toBe('OK');
    await trio.start(sid, ['--abandon-voters'], [sid]).says(SERVING);
    await trio.stop(sid);
    for (const each of [2, third]) trio.empty(each);
    await trio.serve();
    expect(await ledger.missing(trio.clientAddress(2))).toEqual(lost);
  });

  test('the only surviving store is damaged, and its writes before the damage go into a new ensemble', async () => {
    await using trio = await Trio.make();
    const [ledger, dataDir, backup] = [new Ledger(), trio.dataDir(2), join(trio.root, 'rescued.backup')];
    await trio.serve();
    for (const name of ['early', 'damaged', 'later']) await ledger.write(trio.clientAddress(2), name);
    await trio.stop(1, 2, 3);
    expect(await run('backup', dataDir, backup, '--before-damage')).toEqual({ code: 0, text: expect.not.stringContaining('lost') });
    rmSync(backup);
    for (const sid of [1, 3]) trio.empty(sid);
    damageLogAt(dataDir, '/damaged');
    const examination = await examine(dataDir);
    expect(examination.advice).toContain('--before-damage');
    expect(await run('backup', dataDir, backup)).toEqual({ code: 1, text: expect.stringMatching(/is damaged.*--before-damage/) });
    expect(existsSync(backup)).toBe(false);
    expect(await run('backup', dataDir, backup, '--before-damage')).toEqual({
      code: 0,
      text: expect.stringMatching(/kept .*after txn 0x.*\nlost +every write after that.*\n +"\/later"\n/),
    });
    expect(await examine(dataDir)).toEqual(examination);
    trio.empty(2);
    expect((await run('format', '--data', trio.dataDir(1), '--name', 'rescued', '--restore', backup)).code).toBe(0);
    await trio.serve();
    expect(await ledger.missing(trio.clientAddress(3))).toEqual(['damaged', 'later']);
  });

  test('a store of which nothing is left gives no backup, and its refusal names no option', async () => {
    await using trio = await Trio.make();
    const [dataDir, backup] = [trio.dataDir(1), join(trio.root, 'rescued.backup')];
    await trio.start(1, [], [1]).says(SERVING);
    await new Ledger().write(trio.clientAddress(1), 'early');
    await trio.stop(1);
    deleteLog(dataDir);
    expect(await run('backup', dataDir, backup)).toEqual({ code: 1, text: expect.not.stringContaining('--before-damage') });
    expect(await run('backup', dataDir, backup, '--before-damage')).toEqual({ code: 1, text: expect.stringContaining('finds nothing') });
    expect(existsSync(backup)).toBe(false);
  });

  test('the first server, damaged before the others joined, gets their data', async () => {
    await using trio = await Trio.make('reconfigEnabled=true', 'standaloneEnabled=false', SUPERUSER);
    const authFile = join(trio.root, 'auth');
    writeFileSync(authFile, LOGIN, { mode: 0o600 });
    const ledger = new Ledger();
    const joinAt = (sid: number, member: number) =>
      trio.start(sid, ['--join', trio.clientAddress(member), '--join-auth-file', authFile], [sid]);
    await trio.start(1, ['--create'], [1]).says(SERVING);
    await ledger.write(trio.clientAddress(1), 'early');
    for (const sid of [2, 3]) await joinAt(sid, 1).says(SERVING);
    await trio.stop(1);
    await ledger.write(trio.clientAddress(2), 'later');
    damageLogAt(trio.dataDir(1), '/early');
    expect((await examine(trio.dataDir(1))).advice).toMatch(/If the other servers of its ensemble serve.*only myid.*add --join/);
    await expect(trio.start(1, [], [1]).says(SERVING)).rejects.toThrow(/--join.*without any earlier write.*--create/);
    await expect(joinAt(1, 2).says(SERVING)).rejects.toThrow(/lose any write that only this store has, move its data away/);
    trio.empty(1);
    await joinAt(1, 2).says(SERVING);
    expect(await ledger.missing(trio.clientAddress(1))).toEqual([]);
  });

  test('a damaged server that still serves is saved from its memory', async () => {
    await using trio = await Trio.make();
    const [ledger, address, dataDir, backup] = [new Ledger(), trio.clientAddress(1), trio.dataDir(1), join(trio.root, 'backup')];
    await trio.start(1, [], []).says(SERVING);
    for (const name of ['early', 'later']) await ledger.write(address, name);
    damageLogAt(dataDir, '/early');
    expect((await examine(dataDir)).advice).toMatch(/^If its server still serves.*quorate backup HOST:PORT/);
    expect((await run('backup', address, backup)).code).toBe(0);
    await trio.stop(1);
    trio.empty(1);
    await run('format', '--data', dataDir, '--name', 'shop', '--restore', backup);
    await trio.start(1, [], []).says(SERVING);
    expect(await ledger.missing(address)).toEqual([]);
  });
});

describe('the instances of a service', () => {
  /** A short syncLimit, because a recovery waits for twice that. */
  const server = { tickTimeMs: 250, syncLimit: 10, initLimit: 60, maxSessionTimeoutMs: 60_000 };

  test.each([
    { role: 'an observer', others: [2], voters: [1] },
    { role: 'later voters', others: [2, 3], voters: [1, 2, 3] },
  ])('a damaged founder gets the data of $role, and not that of a backup', async ({ others, voters }) => {
    await using service = await Service.create({ founders: 1, server });
    const ledger = new Ledger();
    await service.start([1]);
    await ledger.write(service.at(1).client, 'early');
    await service.start(others);
    await service.hasMembers(voters);
    await ledger.write(service.at(2).client, 'later');
    await service.crash(1);
    damageLogAt(join(service.dataDir(1), 'store'), '/early');
    await expect(service.start([1])).rejects.toThrow(/do not serve, run quorate recover.*Once they serve, move this dataDir away/);
    if (voters.length === 1) expect((await run('recover', service.address(2), '--name', 'shop')).code).toBe(0);
    await service.leader();
    rmSync(service.dataDir(1), { recursive: true });
    await service.start([1]);
    expect(await ledger.missing(service.at(1).client)).toEqual([]);
  });

  test('the only instance keeps the writes before the damage of its store', async () => {
    await using service = await Service.create({ founders: 1 });
    const [ledger, dataDir, backup] = [new Ledger(), service.dataDir(1), service.dataDir(0)];
    await service.start([1]);
    for (const name of ['early', 'damaged', 'later']) await ledger.write(service.at(1).client, name);
    await service.crash(1);
    damageLogAt(join(service.dataDir(1), 'store'), '/damaged');
    expect((await run('backup', dataDir, backup, '--before-damage')).code).toBe(0);
    rmSync(dataDir, { recursive: true });
    await run('restore', backup, dataDir, '--name', 'shop');
    await service.start([1]);
    expect(await ledger.missing(service.at(1).client)).toEqual(['damaged', 'later']);
  });

  test('the only store is saved if its identity is damaged', async () => {
    await using service = await Service.create({ founders: 1 });
    const [ledger, dataDir, backup] = [new Ledger(), service.dataDir(1), service.dataDir(0)];
    await service.start([1]);
    await ledger.write(service.at(1).client, 'early');
    await service.stop(1);
    writeFileSync(join(dataDir, 'instance.json'), '{');
    const advice = /quorate backup.*If the other instances serve.*Otherwise.*restore/s;
    await expect(service.start([1])).rejects.toThrow(advice);
    expect((await examine(dataDir)).advice).toMatch(advice);
    await run('backup', dataDir, backup);
    rmSync(dataDir, { recursive: true });
    await run('restore', backup, dataDir, '--name', 'shop');
    await service.start([1]);
    expect(await ledger.missing(service.at(1).client)).toEqual([]);
  });

  test('a recovery among empty instances asks for the stopped one, which has the data', async () => {
    await using service = await Service.create({ server });
    const ledger = new Ledger();
    const recover = () => run('recover', service.address(1), '--name', 'shop');
    await service.start([1, 2, 3]);
    await ledger.write(service.at(3).client, 'early');
    await Promise.all([1, 2, 3].map((host) => service.crash(host)));
    for (const host of [1, 2]) rmSync(join(service.dataDir(host), 'store'), { recursive: true });
    const empty = service.start([1, 2]);
    await service.logs(/^1: waiting: no quorum/);
    expect((await recover()).text).toContain('Start every instance that has its directory, and try again');
    const intact = service.start([3]);
    await service.logs(/^3: waiting: no quorum/);
    expect((await recover()).code).toBe(0);
    await Promise.all([empty, intact]);
    expect(await ledger.missing(service.at(1).client)).toEqual([]);
  });
});

test('backup refuses the directory of a static observer that has no snapshot', async () => {
  await using trio = await Trio.make();
  const ports = await freePorts(4);
  const servers = [1, 2].map((sid) => ({
    sid,
    host: '127.0.0.1',
    quorumPort: ports[sid - 1] as number,
    electionPort: ports[sid + 1] as number,
    observer: sid === 2,
  }));
  const running = await Promise.all(
    servers.map(({ sid }) => startServer({ sid, servers, dataDir: trio.dataDir(sid), client: { port: 0 }, autocreate: true })),
  );
  await Promise.all(running.map((server) => server.ready()));
  {
    await using client = await connect(running[1]?.clientAddress as string);
    await client.create('/kept');
  }
  await Promise.all(running.map((server) => server.close()));
  expect(await run('backup', trio.dataDir(2), join(trio.root, 'of-observer'))).toEqual({
    code: 1,
    text: expect.stringContaining('has no data, or only a part'),
  });
  expect((await run('backup', trio.dataDir(1), join(trio.root, 'of-voter'))).code).toBe(0);
  const exported = join(trio.root, 'exported');
  expect((await run('export', '--data', trio.dataDir(2), exported)).code).toBe(0);
  expect(await run('import', exported, '--data', trio.dataDir(3), '--name', 'shop')).toMatchObject({
    code: 0,
    text: expect.stringContaining('5 znodes'),
  });
  expect((await run('backup', trio.dataDir(3), join(trio.root, 'of-import'))).code).toBe(0);
});
