import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Service } from '../../harness/joined-service.ts';
import { run } from './command.ts';

const SECRET = '0123456789abcdef'.repeat(2);
const ACCESS = ['--name', 'shop'];

/** A short syncLimit, because a recovery waits for twice that. */
const SERVER = { tickTimeMs: 250, syncLimit: 16, initLimit: 60, maxSessionTimeoutMs: 60_000 };

/** Only one test gives a secret, because it makes a costly TLS handshake of each probe. */
async function founded(secret?: string): Promise<Service> {
  const service = await Service.create({ secret, server: SERVER });
  await service.start([1, 2, 3]);
  await service.at(1).client.create('/data', 'kept');
  return service;
}

async function childrenAt(service: Service, host: number): Promise<readonly string[]> {
  const { client } = service.at(host);
  await client.sync('/');
  return (await client.getChildren('/')).children.toSorted();
}

describe('the commands for an ensemble inside a service', () => {
  test('recover takes the most complete history, and an abandoned voter joins it', async () => {
    await using service = await founded();
    await service.stop(1);
    await service.at(2).client.create('/later');
    await Promise.all([service.crash(2), service.crash(3)]);
    // Instances 1 and 2 would be a quorum, so 1 comes back without its vote.
    rmSync(join(service.dataDir(1), 'store'), { recursive: true });
    const survivors = service.start([1, 2]);
    await service.logs(/^1: waiting: no quorum/);
    const { code, text } = await run('recover', service.address(1), ...ACCESS);
    expect([code, text]).toEqual([
      0,
      expect.stringMatching(`history of ${service.address(2)}, which ends at txn 0x\\w+\ngiven up: voter .*are lost`),
    ]);
    await survivors;
    await service.start([3]);
    await service.logs(/^3: this instance is outdated: its ensemble \w+ was given up/);
    await service.hasMembers([1, 2, 3]);
    for (const host of [1, 3]) expect(await childrenAt(service, host)).toEqual(['data', 'later', 'zookeeper']);
    await service.stop(3);
    expect((await run('doctor', service.dataDir(3))).text).toMatch(/set aside {2}.*outdated-store-/);
  });

  test('recover and backup are refused where they would do harm, or without the secret', async () => {
    await using service = await founded(SECRET);
    const [address, file, secretFile] = [service.address(1), join(service.dataDir(1), '../backup'), `${service.dataDir(0)}.secret`];
    writeFileSync(secretFile, `\ufeff${SECRET}\r\n`, 'utf16le');
    const access = [...ACCESS, '--secret-file', secretFile];
    expect(await run('recover', address, ...access)).toEqual({ code: 1, text: expect.stringContaining('needs no recovery') });
    expect(await run('backup', address, file, ...ACCESS)).toEqual({ code: 1, text: expect.stringContaining('is secret or tls') });
    expect((await run('backup', address, file, ...access, '--name', 'bank')).text).toContain('belongs to the service "shop"');
    expect((await run('backup', service.address(9), file, ...access)).text).toContain('ECONNREFUSED');
    expect([(await run('recover', address)).code, existsSync(file)]).toEqual([2, false]);
    expect((await run('backup', address, file, ...access)).code).toBe(0);
  });

  test.each([[[2]], [[1, 2, 3]]])('a backup that is restored at %j founds one ensemble', async (hosts) => {
    await using service = await founded();
    const file = join(service.dataDir(1), '../backup');
    const restore = (host: number) => run('restore', file, '--data', service.dataDir(host), '--name', 'shop');
    for (let index = 0; index < 3; index++) await service.at(1).client.create(`/data/${index}`, new Uint8Array(500_000).fill(index));
    expect(await run('backup', service.address(1), file, ...ACCESS)).toEqual({ code: 0, text: expect.stringContaining('as of txn') });
    await service.at(1).client.create('/later');
    await service.stop(1, 2, 3);
    expect(await restore(1)).toEqual({ code: 2, text: expect.stringContaining('has been in use') });
    for (const host of [1, 2, 3]) rmSync(service.dataDir(host), { recursive: true });
    for (const host of hosts) expect((await restore(host)).code).toBe(0);
    expect((await run('doctor', service.dataDir(2))).text).toContain('found a new ensemble from the backup');
    await service.start([1, 2, 3], { autocreate: false });
    await service.hasMembers([1, 2, 3]);
    expect(service.logged(/founding an ensemble from/)).toHaveLength(1);
    expect(await childrenAt(service, 3)).toEqual(['data', 'zookeeper']);
    expect((await service.at(1).client.getData('/data/2')).data.at(-1)).toBe(2);
    await service.until(() => !readdirSync(service.dataDir(2)).includes('backup'));
  });

  test('a restored volume of the only voter catches up, and doctor reads it', async () => {
    await using service = await Service.create({ founders: 1 });
    const [dataDir, snapshot] = [service.dataDir(1), service.dataDir(0)];
    await service.start([1]);
    await service.stop(1);
    cpSync(dataDir, snapshot, { recursive: true });
    for (const directory of [dataDir, join(dataDir, 'store')])
      expect(await run('doctor', directory)).toEqual({
        code: 0,
        text: expect.stringMatching(/service "shop".*server 1.*start the service/s),
      });
    await service.start([1]);
    await service.start([2, 3]);
    await service.at(2).client.create('/later');
    await service.crash(1);
    await service.start([1], { dataDir: snapshot });
    expect(await childrenAt(service, 1)).toEqual(['later', 'zookeeper']);

    const file = join(dataDir, 'instance.json');
    writeFileSync(file, readFileSync(file).subarray(0, 40));
    expect(await run('doctor', dataDir)).toEqual({ code: 1, text: expect.stringMatching(/DAMAGED: .*instance.json/) });
  });
});
