import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { VirtualClock } from '@quorate/ports';
import { ErrorCode } from '@quorate/protocol';
import type { RunningServer } from '@quorate/system';
import { silent } from '@quorate/system/internal';
import { describe, expect, test, vi } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { type InstanceOptions, Service } from '../../../checks/harness/joined-service.ts';
import { IS_LINUX } from '../../../checks/harness/system.ts';
import type { JoinOptions } from '../src/index.js';
import { settingsOf } from '../src/join/join-options.js';
import { MemberLog } from '../src/join/member-log.js';

const SECRET = '0123456789abcdef'.repeat(2);
const FOUNDING = /founding an ensemble/;

/** Starts instances, and writes the znode that `expectData` reads. */
async function founded(hosts: readonly number[], options?: InstanceOptions): Promise<Service> {
  const service = await Service.create(options);
  await service.start(hosts);
  await service.at(1).client.create('/data', 'kept');
  return service;
}

async function expectData(service: Service, host: number): Promise<void> {
  const { client } = service.at(host);
  await client.sync('/data');
  expect((await client.getData('/data')).data.toString()).toBe('kept');
  expect(service.logged(FOUNDING)).toHaveLength(1);
}

describe('founding', () => {
  test('does not happen while the name fails to resolve', async () => {
    await using service = await Service.create({ founders: 1, resolve: () => Promise.reject(new Error('SERVFAIL')) });
    void service.start([1]);
    await service.logs(/no reply from shop.test \(SERVFAIL\)/);
    expect(service.logged(FOUNDING)).toEqual([]);
  });

  test.runIf(IS_LINUX)("uses the system's resolver by default", async () => {
    await using service = await founded([1], { founders: 1, members: 'localhost', resolve: undefined });
    await service.start([2], { listen: `127.0.0.2:${service.port(1)}` });
    await expectData(service, 2);
  });

  test('two ensembles stay apart, and a new instance joins neither', async () => {
    const visible = [2];
    await using service = await founded([1], { founders: 1, sees: [1] });
    await service.start([2], { sees: visible });
    void service.start([3], { members: [1, 2].map((host) => service.address(host)) });
    await service.logs(/^3: waiting: the instances belong to different ensembles/);
    visible.push(1);
    await service.logs(/^1: an instance of this service belongs to another ensemble/);
    expect(await service.at(2).client.exists('/data')).toBeFalsy();
  });
});

describe('scaling', () => {
  test('after all have stopped at once, any two continue at new addresses', async () => {
    await using service = await founded([1, 2, 3], { votersMin: 3 });
    await service.stop(1, 2, 3);
    await Promise.all([2, 3].map((host) => service.start([host + 10], { dataDir: service.dataDir(host) })));
    await expectData(service, 13);
  });

  test('without autopilot, votes change only by hand', async () => {
    await using service = await founded([1], { founders: 1, autopilot: false });
    await service.start([2, 3]);
    await service.logs(/autopilot is off, and would promote 2, promote 3/);
    const server = service.at(1).member.server as RunningServer;
    expect(server.config.voters).toEqual([1]);
    await service.until(() => server.reconfigure({ ...server.config, voters: [1, 2, 3], observers: [] }) === ErrorCode.OK);
    await service.hasMembers([1, 2, 3]);
  });
});

describe('an instance returns', () => {
  test('without the only store, and is advised no option of a separate server', async () => {
    await using service = await founded([1], { founders: 1, sees: [1] });
    await service.stop(1);
    rmSync(join(service.dataDir(1), 'store'), { recursive: true });
    await expect(service.start([1])).rejects.toThrow(/says more\. .* was the only voter\. .* quorate restore/);
  });

  test('by itself if it is removed while it runs, and keeps its client', async () => {
    await using service = await founded([1], { founders: 1 });
    await service.start([2]);
    const server = service.at(1).member.server as RunningServer;
    await service.until(() => server.reconfigure({ ...server.config, observers: [] }) === ErrorCode.OK);
    await service.logs(/^2: this instance was removed/);
    await service.at(2).member.ready();
    await expectData(service, 2);
  });
});

describe('readiness', () => {
  test('follows the quorum, and the log says what is missing', async () => {
    await using service = await founded([1, 2, 3]);
    const { member } = service.at(1);
    expect(member.isReady).toBe(true);
    await Promise.all([service.crash(2), service.crash(3)]);
    await service.logs(
      new RegExp(
        `^1: waiting: no quorum of the 3 voters: .*voter \\d at ${service.address(2)} does not reply \\(ECONNREFUSED\\).*quorate recover`,
      ),
    );
    expect(member.isReady).toBe(false);
    await expect(member.ready({ signal: AbortSignal.timeout(100) })).rejects.toMatchObject({ name: 'TimeoutError' });
    await Promise.all([service.start([2]), member.ready()]);
    expect(member.isReady).toBe(true);
    await service.logs(/^2: only 2 of 3 voters run/);
    void member.retire();
    expect(member.isReady).toBe(false);
    await expect(member.ready()).rejects.toThrow('stopping');
  });

  test('one or two instances say what a loss would cost', async () => {
    await using service = await founded([1], { founders: 1 });
    await service.start([2]);
    expect(service.logged(/survive the loss of one/)).toEqual([
      expect.stringMatching(/^1: the only instance has the only copy/),
      expect.stringMatching(/^2: one instance votes/),
    ]);
  });

  test('without a logger, a long wait is a process warning, and rarely repeated', () => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const clock = new VirtualClock();
    const log = new MemberLog({ logger: silent, tickTimeMs: 500 }, clock);
    for (const [seconds, reason] of [
      [9, 'short'],
      [1, undefined],
      [65, 'no quorum'],
      [11, 'another'],
    ] as const)
      for (let second = 0; second < seconds; second++, clock.advance(1_000)) log.noteWaiting(reason);
    const warnings = warn.mock.calls.flat();
    warn.mockRestore();
    expect(warnings).toEqual(['joinEnsemble is waiting: no quorum', 'joinEnsemble is waiting: another']);
  });

  test('without a logger, only a warning that nobody may miss is a process warning', () => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const log = new MemberLog({ logger: silent, tickTimeMs: 500 }, new VirtualClock());
    log.warn({}, 'was removed');
    log.warnAloud({}, 'its store is kept');
    const warnings = warn.mock.calls.flat();
    warn.mockRestore();
    expect(warnings).toEqual(['Quorate: its store is kept']);
  });
});

describe('admission', () => {
  async function expectOnlyInsiders(inside: Partial<JoinOptions>, outsiders: readonly Partial<JoinOptions>[]): Promise<void> {
    await using service = await Service.create({ founders: 1, sees: [1] });
    await service.start([1], inside);
    for (const [index, outside] of outsiders.entries()) {
      void service.start([index + 3], outside);
      await service.logs(new RegExp(`^${index + 3}: waiting: .* no reply from 127.0.0.1:\\d+ \\((?!not asked)`));
    }
    await service.start([2], inside);
    expect(service.at(1).member.members.map(({ address }) => address)).toEqual([service.address(1), service.address(2)]);
  }

  test('needs the secret and the name', async () => {
    await expectOnlyInsiders({ secret: SECRET }, [{}, { secret: `${SECRET}!` }, { secret: SECRET, name: 'bank' }]);
  });

  test('needs a certificate of the authority', async () => {
    const [own, other] = [await Authority.found('Test CA'), await Authority.found('Test CA')];
    const signedBy = async (authority: Authority) => ({ tls: { ...(await authority.issue()), ca: own.cert } });
    const [inside, outside] = [await signedBy(own), await signedBy(other)];
    await expectOnlyInsiders(inside, [outside, { secret: SECRET }]);
  });

  test('a malformed greeting closes only its connection', async () => {
    await using service = await founded([1], { founders: 1 });
    for (const bytes of ['GET / HTTP/1.1\r\n\r\n', '\0\0\0\0', '\0\0\0\x04null', '\0\0\0\x0f{"name":"shop"}', '\0\0', '\0\0\0\x09{']) {
      const socket = connect(service.port(1), '127.0.0.1').end(bytes).resume();
      await once(socket, 'close');
      expect(socket.bytesRead).toBe(0);
    }
    await expectData(service, 1);
  });

  test('a directory is refused if it is in use, copied, foreign or damaged', async () => {
    await using service = await founded([1], { founders: 1 });
    const file = (host: number): string => join(service.dataDir(host), 'instance.json');
    await expect(service.start([2], { dataDir: service.dataDir(1) })).rejects.toMatchObject({ code: 'LOCKED' });
    cpSync(file(1), file(2));
    await expect(service.start([2])).rejects.toThrow('is a copy');
    await expect(service.start([2], { name: 'bank' })).rejects.toThrow('belongs to "shop"');
    writeFileSync(file(2), readFileSync(file(1)).subarray(0, 40));
    await expect(service.start([2])).rejects.toThrow('damaged instance.json');
    await service.stop(1);
    rmSync(file(1));
    await expect(service.start([1])).rejects.toThrow('but no instance.json');
  });

  test('a single founder does not start afresh after losing its store', async () => {
    await using service = await founded([1], { founders: 1 });
    await service.stop(1);
    rmSync(join(service.dataDir(1), 'store'), { recursive: true });
    await expect(service.start([1])).rejects.toThrow('it is empty');
  });
});

test.each<[object, string]>([
  [{ name: undefined }, 'name must be'],
  [{ listen: '0.0.0.0:2888' }, 'listen must be the host:port at which'],
  [{ listen: 2888 }, 'listen must be'],
  [{ listen: 'shop-1.test:2888' }, 'give secret or tls'],
  [{ bindHost: '*' }, 'give secret or tls'],
  [{ secret: 'short' }, 'at least 32 characters'],
  [{ tls: { key: 'k', cert: 'c' } }, 'key, cert and ca'],
  [{ members: 'shop.test:2888' }, 'without a port'],
  [{ autocreate: undefined }, 'members is a DNS name, so autocreate must be given'],
  [{ members: ['127.0.0.1:2888'] }, 'set founders: 1'],
  [{ votersMax: 4 }, 'an odd number'],
  [{ votersMin: 7 }, 'at most votersMax'],
  [{ server: { sid: 1 } }, 'server.sid cannot be set'],
  [{ server: { tickTimeMs: 0 } }, 'tickTimeMs must be'],
  [{ voters: 3 }, 'voters is not an option'],
])('the options %j are refused', (options, message) => {
  expect(() =>
    settingsOf({ name: 'shop', dataDir: 'data', listen: '127.0.0.1:2888', members: 'shop.test', autocreate: true, ...options }),
  ).toThrow(message);
});

if (process.env.QUORATE_THOROUGH === '1') describe('long scenarios', longScenarios);

function longScenarios(): void {
  test('founding waits for enough instances, and for every address of the name', async () => {
    await using service = await Service.create();
    const first = service.start([1, 2]);
    await service.logs(/only 2 of 3 founders/);
    service.dns.add(4);
    const third = service.start([3]);
    await service.logs(new RegExp(`^3: .*no reply from ${service.address(4)} \\(ECONNREFUSED\\)`));
    expect(service.logged(FOUNDING)).toEqual([]);
    await Promise.all([first, third, service.start([4])]);
    expect(service.logged(FOUNDING)).toHaveLength(1);
  });

  test('founding happens once if DNS shows different instances to each', async () => {
    await using service = await Service.create();
    await Promise.all([service.start([1, 2], { sees: [1, 2, 3] }), service.start([3, 4, 5], { sees: [3, 4, 5] })]);
    await service.hasMembers([1, 2, 3, 4, 5]);
    expect(service.logged(FOUNDING)).toHaveLength(1);
  });

  test('founding does not happen among new instances that cannot find the old ones, without autocreate', async () => {
    await using service = await founded([1], { founders: 1, sees: [1] });
    const visible = [2, 3];
    const later = service.start([2, 3], { autocreate: false, sees: visible });
    await service.logs(/autocreate is false/);
    visible.push(1);
    await later;
    await expectData(service, 3);
  });

  test('three grow to six at once, and shrink to one by stopping each leader', async () => {
    await using service = await founded([1, 2, 3]);
    await service.start([4, 5, 6]);
    expect([1, 2, 3, 4, 5, 6].map((host) => service.at(host).member.server?.sid).sort()).toEqual([1, 2, 3, 4, 5, 6]);
    for (const voters of [5, 5, 3, 3, 1]) {
      await service.stop(await service.leader());
      const { member } = service.at(await service.leader());
      await service.until(() => member.members.filter(({ votes }) => votes).length === voters);
    }
    await expectData(service, await service.leader());
  });

  test.each([1, 3])('a rolling restart keeps the sids, and a rolling replacement the data (votersMin %i)', async (votersMin) => {
    await using service = await founded([1, 2, 3], { votersMin });
    for (const host of [1, 2, 3]) {
      await service.stop(host);
      await service.start([host]);
      expect(service.at(host).member.votes).toBe(true);
    }
    expect(service.logged(/members: admit/)).toEqual([]);
    for (const host of [1, 2, 3]) {
      await service.stop(host);
      await service.start([host + 3]);
    }
    await service.hasMembers([4, 5, 6]);
    await expectData(service, 6);
  });

  test('after all have stopped in turn, the others wait for the last one', async () => {
    await using service = await founded([1, 2, 3]);
    for (const host of [1, 2, 3]) await service.stop(host);
    service.lines.splice(0, Number.POSITIVE_INFINITY, ...service.logged(FOUNDING));
    const early = service.start([1, 2]);
    await service.logs(/^1: no leader/);
    await Promise.all([early, service.start([3])]);
    await service.hasMembers([1, 2, 3]);
    await expectData(service, 1);
  });

  test('if all retire, the voters serve until the slowest instance closes', async () => {
    await using service = await founded([1, 2, 3], { votersMin: 3, leaveTimeoutMs: 60_000 });
    await Promise.all([1, 2, 3].map((host) => service.at(host).member.retire()));
    const others = service.stop(1, 2);
    for (let write = 0; write < 100; write++) await service.at(3).client.setData('/data', 'kept');
    await Promise.all([others, service.stop(3)]);
    expect(service.logged(/stopping after/)).toEqual([]);
  });

  test.each(['.', 'store'])('an instance returns without its directory %s, and votes again', async (lost) => {
    await using service = await founded([1, 2, 3]);
    await service.crash(3);
    rmSync(join(service.dataDir(3), lost), { recursive: true });
    await service.start([3]);
    await service.crash(1);
    await expectData(service, 3);
  });

  test('an instance returns after its sid went to another instance, and joins with a new sid and store', async () => {
    await using service = await founded([1, 2, 3], { replaceAfterMs: 300 });
    await service.start([4]);
    await service.crash(4);
    await service.hasMembers([1, 2, 3], []);
    await service.start([5]);
    const witness = join(service.dataDir(4), 'store', 'witness');
    writeFileSync(witness, '');
    await service.start([4]);
    expect([5, 4].map((host) => service.at(host).member.server?.sid)).toEqual([4, 5]);
    expect(existsSync(witness)).toBe(false);
    await expectData(service, 4);
  });

  test('an instance returns after a spare has replaced it as a voter', async () => {
    await using service = await founded([1, 2, 3], { replaceAfterMs: 300 });
    await service.start([4]);
    await service.crash(2);
    await service.hasMembers([1, 3, 4], []);
    await service.start([2]);
    await expectData(service, 2);
  });
}
