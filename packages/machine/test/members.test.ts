import type { Zxid } from '@quorate/protocol';
import { type Effect, MemoryStorage, type StoredImage } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { defineMachine, type MachineMember } from '../src/index.js';
import { bank, ONE } from './support/bank.js';
import { Members } from './support/members.js';

const balance = (accounts: ReadonlyMap<string, number>) => accounts.get('ann');
const sidOf = ({ status }: Pick<MachineMember, 'status'>) => status.sid;
const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

describe('founding', () => {
  test('needs every voter, and a waiting call says which is missing', async () => {
    const world = new Members();
    const [one] = [world.start(bank, 1), world.start(bank, 2)];
    const message = expect.stringMatching(/first start needs all of the voters 1, 2, 3: replica 3 is out of reach/);
    await expect(world.run(one.submit('deposit', ONE))).rejects.toMatchObject({ code: 'TIMEOUT', message, mayHaveBeenApplied: false });
    const deposit = one.submit('deposit', ONE);
    world.start(bank, 3);
    expect(await world.run(deposit)).toBe(1);
  });

  test('is not repeated by two voters that have lost their stores', async () => {
    const world = new Members();
    const members = await world.found(bank);
    await world.run(members[0].submit('deposit', ONE));
    await world.run(Promise.all(members.map((member) => member.close())));
    world.stores.delete(1);
    world.stores.delete(2);
    const [one] = [world.start(bank, 1), world.start(bank, 2), world.start(bank, 3)];
    await expect(world.run(one.read(balance))).rejects.toThrow('a majority of the voters 1, 2, 3: replica 1 has no vote');
  });

  test('is not what a restarted replica says it waits for', async () => {
    const world = new Members();
    const members = await world.found(bank);
    await world.run(Promise.all(members.map((member) => member.close())));
    await expect(world.run(world.start(bank, 1).read(balance))).rejects.toThrow('a leader needs a majority');
  });

  test('by one voter can be forbidden', async () => {
    const world = new Members();
    await expect(world.run(world.start(bank, 1, { voters: [1], autocreate: false }).started())).rejects.toThrow('may not found');
    expect(await world.run(world.start(bank, 1, { voters: [1] }).submit('deposit', ONE))).toBe(1);
  });
});

describe('commands', () => {
  test('count once and in order if the leader is cut off at any moment', async () => {
    for (let steps = 0; steps < 14; steps++) {
      const world = new Members();
      const members = await world.found(bank);
      const lists = members.map((): Promise<unknown>[] => []);
      const deposit = () => members.map((member, at) => lists[at]?.push(member.submit('deposit', { to: `${at}`, amount: 1 })));
      for (let step = 0; step < steps; step++) {
        deposit();
        world.clock.step(world.clock.now());
      }
      world.network.partition([members.slice(1).map(sidOf)]);
      deposit();
      world.clock.advance(10_000);
      deposit();
      world.network.heal();
      for (const list of lists) expect(await world.run(Promise.all(list))).toEqual(upTo(steps + 2));
    }
  });

  test('need no repetition by timer while epochs end', async () => {
    const world = new Members();
    const members = await world.found(bank, { zab: { limits: { epochTxnsMax: 5 } } });
    const startMs = world.clock.now();
    const deposits = async (member: (typeof members)[0]) => {
      for (let left = 30; left > 0; left--) await member.submit('deposit', ONE);
    };
    await world.run(Promise.all(members.map(deposits)));
    expect(world.clock.now() - startMs).toBeLessThan(500);
  });

  test('need no repetition by timer while the leader hands over', async () => {
    const world = new Members();
    const [leader, , follower] = await world.found(bank);
    const closed = leader.close();
    const startMs = world.clock.now();
    for (const expected of upTo(5)) expect(await world.run(follower.submit('deposit', ONE))).toBe(expected);
    await world.run(closed);
    expect(follower.status.leader).not.toBe(sidOf(leader));
    expect(world.clock.now() - startMs).toBeLessThan(500);
  });
});

test('a leader has a successor when it has closed', async () => {
  const world = new Members();
  const [leader, ...others] = await world.found(bank);
  const leaders = await world.run(leader.close().then(() => others.filter(({ status }) => status.leader === status.sid)));
  expect(leaders).toHaveLength(1);
});

test('a leader that was cut off answers no read with old data', async () => {
  const world = new Members();
  const [leader, ...others] = await world.found(bank);
  world.network.partition([others.map(sidOf)]);
  const read = leader.read(balance);
  await world.run(others[0].submit('deposit', ONE));
  world.network.heal();
  expect(await world.run(read)).toBe(1);
});

describe('a store', () => {
  test.each([3, 1_000])('that is lost is filled again, with a snapshot every %i entries', async (snapshotEvery) => {
    const world = new Members();
    // A leader sends a snapshot only if it no longer has all txns.
    const limits = { committedLogTxns: snapshotEvery };
    const [leader, lost, third] = await world.found(bank, { snapshotEvery, zab: { limits } });
    for (const at of upTo(10)) await world.run(lost.submit('deposit', ONE, { id: `${at}` }));
    await world.run(lost.close());
    world.stores.delete(sidOf(lost));
    const effects = new Set<Effect['type']>();
    const refilled = world.start(bank, sidOf(lost), { snapshotEvery, zab: { limits, onEffect: ({ type }) => void effects.add(type) } });
    await world.run(refilled.ready());
    expect(effects.has('restore')).toBe(snapshotEvery === 3);
    expect(refilled.status.votes).toBe(true);
    world.network.partition([[sidOf(refilled), sidOf(third)], [sidOf(leader)]]);
    expect(await world.run(refilled.submit('deposit', ONE, { id: '4' }))).toBe(4);
    expect(await world.run(refilled.submit('deposit', ONE))).toBe(11);
  });

  test('keeps in its snapshot which ids were dropped', async () => {
    const world = new Members();
    const start = () => world.start(bank, 1, { voters: [1], snapshotEvery: 1 });
    const time = world.clock.wallNow().toString(16).padStart(12, '0');
    const id = `${time.slice(0, 8)}-${time.slice(8)}-7000-8000-000000000000`;
    const first = start();
    await world.run(first.submit('deposit', ONE, { id }));
    await world.run(first.close());
    world.clock.advance(26 * 3_600_000);
    const second = start();
    // A comparison drops the id, and a later snapshot replaces the entries.
    for (let round = 0; round < 3; round++) {
      await world.run(second.submit('deposit', ONE));
      world.clock.advance(1_000);
    }
    await world.run(second.close());
    await expect(world.run(start().submit('deposit', ONE, { id }))).rejects.toMatchObject({ code: 'ID_EXPIRED' });
  });

  test('of another machine, or of none, is refused', async () => {
    const world = new Members();
    const [, member] = await world.found(bank);
    await world.run(member.close());
    const other = defineMachine({ name: 'other', initial: () => ({}), commands: {} });
    const refusal = { code: 'WRONG_MACHINE', message: expect.stringContaining('belongs to machine bank') };
    await expect(world.run(world.start(other, sidOf(member)).started())).rejects.toMatchObject(refusal);
    const storage = new MemoryStorage({ clock: world.clock });
    storage.append({ zxid: (2 ** 32 + 1) as Zxid, payloads: [Uint8Array.of(1, 2)] }, () => {});
    await expect(world.run(world.start(bank, 4, { storage }).started())).rejects.toMatchObject({ code: 'WRONG_MACHINE' });
  });

  test('gets no part of a snapshot that its replica could not finish', async () => {
    const world = new Members();
    const keep = (state: { value: unknown }) => void Object.assign(state, { value: () => {} });
    const faulty = defineMachine({ name: 'm', initial: () => ({ value: 0 as unknown }), commands: { keep } });
    const member = world.start(faulty, 1, { voters: [1], snapshotEvery: 1 });
    await world.run(member.ready());
    world.clock.advance(100);
    await world.run(member.submit('keep').catch(() => {}));
    expect((await world.run(member.ended))?.message).toContain('state.value is a function');
    const image = await world.run(new Promise<StoredImage | Error>((done) => world.stores.get(1)?.recover(done)));
    expect(image).toMatchObject({ runs: [expect.anything()] });
    const mended = defineMachine({ name: 'm', initial: () => ({ value: 0 }), commands: { keep: (state) => ++state.value } });
    expect(await world.run(world.start(mended, 1, { voters: [1] }).submit('keep'))).toBe(2);
  });
});

test('a command that has made all replicas diverge can be corrected', async () => {
  const world = new Members();
  const machine = (draw: () => number, correction?: number) =>
    defineMachine({ name: 'm', correction, initial: () => [] as number[], commands: { draw: (list) => list.push(draw()) && list } });
  let outside = 0;
  const faulty = await world.found(machine(() => ++outside));
  await world.run(faulty[0].submit('draw'));
  world.clock.advance(5_000);
  await world.run(Promise.all(faulty.map((member) => member.close())));
  const restart = (correction?: number) =>
    [1, 2, 3].map((sid) =>
      world.start(
        machine(() => 0, correction),
        sid,
      ),
    );
  const unannounced = restart();
  expect(await world.run(Promise.race(unannounced.map(({ ended }) => ended)))).toMatchObject({ code: 'DIVERGED' });
  await world.run(Promise.all(unannounced.map((member) => member.close())));
  const corrected = restart(1);
  await world.run(Promise.all(corrected.map((member) => member.submit('draw'))));
  world.clock.advance(10_000);
  for (const member of corrected) expect(await world.run(member.read((list) => list))).toEqual([0, 0, 0, 0]);
});

describe('the members', () => {
  test.each([0, 1, 2])('change in one step at any replica, and the change outlives the old voters: %i', async (caller) => {
    const world = new Members();
    const old = await world.found(bank, { snapshotEvery: 5 });
    await world.run(old[0].submit('deposit', ONE));
    const start = (sid: number) => world.start(bank, sid, { voters: [1, 2, 3, sid], snapshotEvery: 5 });
    const added = [4, 5].map(start);
    expect(await world.run((old[caller] as MachineMember).changeMembers({ add: [4, 5], remove: [1, 2, 3] }))).toEqual([4, 5]);
    await world.run(Promise.all([...old, ...added].map((member) => member.close())));
    const [four] = [start(4), start(5)];
    expect(await world.run(four.submit('deposit', ONE))).toBe(2);
    expect(four.status).toMatchObject({ voters: [4, 5], votes: true });
  });

  test('have not changed for the caller until the new voters have committed a txn', async () => {
    const world = new Members();
    const cut = { isArmed: false };
    const onEffect = (effect: Effect) => void (cut.isArmed && effect.type === 'saveAcceptedEpoch' && world.network.partition([]));
    const [leader, , removed] = await world.found(bank, { zab: { onEffect } });
    cut.isArmed = true;
    const change = leader.changeMembers({ remove: [sidOf(removed)] });
    await expect(world.run(change)).rejects.toMatchObject({ code: 'TIMEOUT', mayHaveBeenApplied: true });
    expect(leader.status.voters).toHaveLength(2);
  });

  test('grow from one', async () => {
    const world = new Members();
    const one = world.start(bank, 1, { voters: [1] });
    await world.run(one.submit('deposit', ONE));
    const [two] = [world.start(bank, 2), world.start(bank, 3)];
    expect(await world.run(two.changeMembers({ add: [2, 3] }))).toEqual([1, 2, 3]);
    await world.run(one.close());
    expect(await world.run(two.submit('deposit', ONE))).toBe(2);
  });

  test('stay if a change would stop the machine, and the error says why', async () => {
    const world = new Members();
    const [leader, follower, down] = await world.found(bank);
    await world.run(down.close());
    await expect(world.run(follower.changeMembers({ add: [9] }))).rejects.toThrow('replica 9 does not follow the leader');
    await expect(world.run(leader.changeMembers({ remove: [sidOf(follower)] }))).rejects.toThrow('would have no majority');
    await expect(world.run(leader.changeMembers({ remove: [1, 2, 3] }))).rejects.toThrow(TypeError);
    await expect(leader.changeMembers({ add: 4 as never })).rejects.toMatchObject({ code: 'BAD_CALL' });
    expect(await world.run(leader.changeMembers({ add: [1], remove: [9] }))).toEqual([1, 2, 3]);
  });

  test('that are removed do not hold back a new version', async () => {
    const world = new Members();
    const old = await world.found(bank);
    await world.run(old[0].submit('deposit', ONE));
    await world.run(Promise.all(old.map((member) => member.close())));
    const second = defineMachine({ ...bank, version: 2, previous: bank, migrate: (accounts) => accounts });
    const [one] = [world.start(second, 1), world.start(second, 2)];
    await world.run(one.submit('deposit', ONE));
    world.clock.advance(5_000);
    expect(one.status.version).toBe(1);
    await world.run(one.changeMembers({ remove: [3] }));
    world.clock.advance(1_000);
    expect(one.status.version).toBe(2);
    await world.run(one.close());
    await expect(world.run(world.start(bank, 1).started())).rejects.toMatchObject({ code: 'WRONG_VERSION' });
  });
});

test('members that list only each other as voters name that mistake', async () => {
  const members = new Members();
  members.start(bank, 2, { voters: [1] });
  const submitted = members.start(bank, 1, { voters: [2] }).read(() => 0);
  await expect(members.run(submitted)).rejects.toThrow('server 1 is not among its own voters (2)');
});
