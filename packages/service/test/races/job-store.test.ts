/** The znodes of a job, if somebody else acts between two requests of an instance. */
import type { JobRecord, RunRecord } from '@quorate/recipes/internal';
import { READ_ACL_UNSAFE, ZooKeeperError } from 'quorate';
import { describe, expect, test, vi } from 'vitest';
import type { Context } from '../../src/coordinator/context.js';
import { type Claim, JobStore, type StoredJob } from '../../src/coordinator/jobs/job-store.js';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

const RUN: RunRecord = { scheduledAtMs: 1, startedAtMs: 1, attempt: 1, outcome: 'running', host: 'h', pid: 1 };
const IDLE: JobRecord = { throughMs: 0, skipped: 0, success: null };
const RUNNING = { ...IDLE, throughMs: 1, run: RUN };
const ENDED: JobRecord = { ...RUNNING, run: { ...RUN, outcome: 'succeeded', endedAtMs: 2 } };
const LATER = { ...IDLE, throughMs: 5, run: { ...RUN, scheduledAtMs: 5 } };
const EXCUSED = { ...RUN, excused: 1 };

const { signal } = new AbortController();
const store = new JobStore({ root: '/quorate' } as Context, 'j');

/** Creates a job. `client` is the instance under test, on a follower if there is one. */
async function start(servers = 1) {
  const world = await World.start(servers);
  const leader = world.ensemble.leader as number;
  const sid = (leader % servers) + 1;
  const member = await joinByWire(world, { sid });
  const [client, other] = [member.client(), (await joinByWire(world, { sid: leader })).client()];
  await world.settled(store.create(client, IDLE, signal));
  const read = (reader = other) => world.settled(store.read(reader)) as Promise<StoredJob>;
  const claimBy = async (claimant = client, record = RUNNING) =>
    (await world.settled(store.claim(claimant, record, await read(claimant)))) as Claim;
  const overwrite = async (record: JobRecord) => world.settled(store.write(other, record, await read()));
  return { world, wire: member.wire, sid, client, other, read, claimBy, overwrite };
}

describe('a read', () => {
  test('does not take a run that ends meanwhile for one whose instance has died', async () => {
    const { world, wire, client, other, claimBy } = await start();
    const claim = await claimBy(other);
    const reading = store.read(client);
    await wire.requests.holdFrom(/^getChildren/);
    await world.settled(store.finish(other, claim, ENDED));
    wire.requests.release();
    expect(await world.settled(reading)).toMatchObject({ record: ENDED, isOrphaned: false });
  });

  test('finds no job if that is deleted meanwhile', async () => {
    const { world, wire, client, other, claimBy } = await start();
    const { marker } = await claimBy(other);
    const reading = store.read(client);
    await wire.requests.holdFrom(/^getChildren/);
    await world.settled(Promise.all([other.delete(marker), other.delete(store.path)]));
    wire.requests.release();
    expect(await world.settled(reading)).toBeUndefined();
  });
});

describe.each(['write', 'claim'] as const)('a %s is not made', (step) => {
  test.each(['changed', 'deleted'])('if the record was %s since the read', async (event) => {
    const { world, client, other, read, overwrite } = await start();
    const before = await read(client);
    await (event === 'changed' ? overwrite(ENDED) : world.settled(other.delete(store.path)));
    expect(await world.settled<unknown>(store[step](client, RUNNING, before))).toBeFalsy();
  });

  test('on a later connection than the read', async () => {
    const { world, wire, client, read } = await start();
    const before = await read(client);
    wire.cut();
    await world.failure(store[step](client, RUNNING, before));
    expect((await read(client)).record).toMatchObject(IDLE);
  });
});

describe('a claim', () => {
  test('fails if the job was paused since the read', async () => {
    const { world, client, other, read } = await start();
    const before = await read(client);
    await world.settled(store.pause(other, signal));
    expect(await world.settled(store.claim(client, RUNNING, before))).toBeUndefined();
  });

  test('fails if its request was withdrawn', async () => {
    const { client, claimBy } = await start();
    expect(await claimBy(client, { ...RUNNING, run: { ...RUN, isRequested: true } })).toBeUndefined();
  });

  test('reports a refusal, which is no lost race', async () => {
    const { world, other, claimBy } = await start();
    await world.settled(other.setACL(store.path, READ_ACL_UNSAFE));
    await expect(claimBy()).rejects.toMatchObject({ code: 'NO_AUTH' });
  });

  test('without an answer is found with its own zxid, also on a server that lags', async () => {
    const { world, sid, client, other, read } = await start(3);
    const before = await read(client);
    vi.spyOn(client, 'multi').mockImplementationOnce(async (operations) => {
      await other.multi(operations);
      throw new ZooKeeperError('CONNECTION_LOSS', 'the answer of another server was lost');
    });
    world.ensemble.stallDisk(sid, { flushMs: 20 });
    const claim = await world.settled(store.claim(client, RUNNING, before));
    expect(claim?.zxid).toBe((await read()).stat.mzxid);
  });
});

describe.each(['an excuse', 'the end'])('%s of a run', (what) => {
  const report = (client: World['operator'], claim: Claim): Promise<unknown> =>
    what === 'the end' ? store.finish(client, claim, ENDED) : store.amend(client, claim, EXCUSED);
  const run = what === 'the end' ? ENDED.run : EXCUSED;

  test('keeps what somebody else has written meanwhile', async () => {
    const { world, client, read, claimBy, overwrite } = await start();
    const claim = await claimBy();
    await overwrite({ ...RUNNING, skipped: 7 });
    await world.settled(report(client, claim));
    expect(await read()).toMatchObject({ record: { run, skipped: 7 }, isRunning: what !== 'the end' });
  });

  test('spares a new job of that name, whose record has reached the same version', async () => {
    const { world, client, other, read, claimBy } = await start();
    const claim = await claimBy();
    await world.settled(Promise.all([other.delete(claim.marker), other.delete(store.path), store.create(other, IDLE, signal)]));
    await claimBy(other, LATER);
    await world.settled(report(client, claim));
    expect(await read()).toMatchObject({ record: LATER, isRunning: true });
  });

  test('is written after the connection of the claim has ended', async () => {
    const { world, wire, client, read, claimBy } = await start();
    const claim = await claimBy();
    wire.cut();
    await world.settled(report(client, claim));
    expect((await read()).record.run).toEqual(run);
  });

  test('is not sent by the version of a connection that ends just then', async () => {
    const { world, wire, client, read, claimBy } = await start();
    const claim = await claimBy();
    const multi = client.multi.bind(client);
    vi.spyOn(client, 'multi').mockImplementationOnce((operations, options) => {
      wire.cut();
      return multi(operations, options);
    });
    expect(await world.failure(report(client, claim))).toMatchObject({ code: 'CONNECTION_LOSS' });
    expect((await read(client)).stat.mzxid).toBe(claim.zxid);
  });

  test('is written by a later session, whose server lags behind the claim', async () => {
    const { world, sid, client, other, read, claimBy } = await start(3);
    world.ensemble.stallDisk(sid, { flushMs: 20 });
    await world.settled(report(client, { ...(await claimBy(other)), last: undefined }));
    expect((await read()).record.run).toEqual(run);
  });
});

test('an excuse does not revive a run whose marker is gone', async () => {
  const { world, client, other, read, claimBy } = await start();
  const claim = await claimBy();
  await world.settled(other.delete(claim.marker));
  await world.settled(store.amend(client, claim, EXCUSED));
  expect((await read()).stat.mzxid).toBe(claim.zxid);
});

describe('the end of a run', () => {
  test('is written again if another instance records its interruption first', async () => {
    const { world, wire, client, other, read, claimBy, overwrite } = await start();
    const claim = await claimBy();
    await world.settled(other.delete(claim.marker));
    const finishing = store.finish(client, claim, ENDED);
    await wire.requests.holdFrom(/^setData/);
    await overwrite((await read()).record);
    wire.requests.release();
    expect(await world.settled(finishing)).toBe(false);
    expect((await read()).record).toMatchObject(ENDED);
  });

  test('is written once, and not at all if the job was deleted', async () => {
    const { world, client, other, read, claimBy } = await start();
    const claim = { ...(await claimBy()), last: undefined };
    const finish = () => world.settled(store.finish(client, claim, ENDED));
    expect([await finish(), await finish(), (await read()).stat.version]).toEqual([true, false, 2]);
    await world.settled(other.delete(store.path));
    expect(await finish()).toBe(false);
  });

  test.each([
    ['QUOTA_EXCEEDED', false],
    ['NO_AUTH', false],
    ['CONNECTION_LOSS', true],
  ] as const)('that fails with %s keeps its marker: %s', async (code, isRunning) => {
    const { world, client, read, claimBy } = await start();
    const claim = await claimBy();
    vi.spyOn(client, 'multi').mockRejectedValueOnce(new ZooKeeperError(code, 'not written'));
    expect(await world.failure(store.finish(client, claim, ENDED))).toMatchObject({ code });
    expect(await read()).toMatchObject({ isRunning });
  });
});

test('two instances may give the same order at once', async () => {
  const { world, client, other, read } = await start();
  for (const order of ['request', 'pause', 'resume'] as const) {
    await world.settled(Promise.all([client, other].map((each) => store[order](each, signal))));
    expect((await read()).isPaused).toBe(order === 'pause');
  }
});
