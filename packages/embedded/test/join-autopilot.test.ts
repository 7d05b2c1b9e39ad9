/** The moments at which the leader of `joinEnsemble` must not change the members yet. */
import { ErrorCode } from '@quorate/protocol/internal';
import { describe, expect, test } from 'vitest';
import {
  configOf,
  FOREIGN,
  id,
  LOOKING,
  peer,
  type Script,
  ScriptedInstance,
  SERVING,
  STEP_MS,
  TICK_MS,
  verdict,
  zxid,
} from './support/scripted-instance.js';

const WITH_SPARE = configOf([1, 2, 3], [4]);
const FIVE = configOf([1, 2, 3, 4, 5]);
const APPLICANT = peer(6, { admission: undefined });

const leader = (script: Script = {}): ScriptedInstance => new ScriptedInstance({ leads: true, ...script });
const proposals = ({ server }: ScriptedInstance): string[] =>
  server.reconfigure.mock.calls.map(([{ voters, observers }]) => `${voters.join('')}+${observers?.join('')}`);

describe('a change', () => {
  test('is proposed once in an epoch, and again if the next epoch lacks it', () => {
    const one = leader().start().tell(APPLICANT).pass(2_000);
    expect([proposals(one), one.greeting.settled]).toEqual([['123+4'], undefined]);
    one.server.lastZxid = zxid(2, 1);
    expect(proposals(one.setStatus({ epoch: 2 }).pass(2_000))).toEqual(['123+4', '123+4']);
  });

  test('is followed by the next once it is committed', () => {
    const one = leader().start().tell(APPLICANT).pass(2_000);
    one.server.config = configOf([1, 2, 3], [6], zxid(1, 6));
    expect(proposals(one.tell(peer(7, { admission: undefined })).pass(2_000))).toEqual(['123+4', '123+67']);
  });

  test('is proposed again after a refusal', () => {
    const one = leader().start();
    one.server.reconfigure.mockReturnValueOnce(ErrorCode.RECONFIG_IN_PROGRESS);
    expect(proposals(one.tell(APPLICANT).pass(2_000))).toEqual(['123+4', '123+4']);
  });

  test.each([
    ['serves', { serving: false }],
    ['has committed a txn of its epoch', { epoch: 2 }],
  ])('waits until the leader %s', (_, status) => {
    const one = leader().start().setStatus(status);
    expect(one.greeting.settled).toBeUndefined();
    expect(proposals(one.tell(APPLICANT).pass(2_000))).toEqual([]);
  });

  test.each([
    ['is stopping', { phase: 'LEAVING' as const }],
    ['still holds a revoked sid', { admission: { sid: 6, version: 0 } }],
    ['belongs to another ensemble', { ensemble: FOREIGN }],
    ['has yet to learn of its admission', { id: id(3) }],
  ])('admits no instance that %s', (_, changes) => {
    const one = leader().start();
    expect(proposals(one.tell({ ...APPLICANT, ...changes }).pass(2_000))).toEqual([]);
  });
});

describe('a change of voters', () => {
  test('waits for a new answer of the spare, which may have died in silence', () => {
    const one = leader({ config: WITH_SPARE }).start().silence(4).kill(3).pass(3_000);
    expect(proposals(one)).toEqual([]);
    one.callsTo(4).at(-1)?.answer(peer(4));
    expect(proposals(one.pass(STEP_MS))).toEqual(['124+3']);
  });

  test('waits for new answers of a quorum of the next voters', () => {
    const one = leader({ config: FIVE }).start().silence(2, 3).kill(4, 5).pass(3_000);
    expect(proposals(one)).toEqual([]);
    one.callsTo(2).at(-1)?.answer(peer(2));
    expect(proposals(one.pass(STEP_MS))).toEqual(['123+45']);
  });

  test('does not count an answer from the last time that it was due', () => {
    const one = leader({ config: WITH_SPARE }).start().silence(4).kill(3).pass(1_000);
    one.server.readyServers.push(3);
    one.tell(peer(3)).pass(1_000);
    one.callsTo(4).at(-1)?.answer(peer(4));
    expect(proposals(one.kill(3).pass(3_000))).toEqual([]);
  });

  test('does not count an answer about other voters', () => {
    const one = leader({ config: WITH_SPARE }).start();
    one.server.reconfigure.mockReturnValue(ErrorCode.RECONFIG_IN_PROGRESS);
    one.tell(peer(3, { phase: 'LEAVING' })).pass(1_000);
    one.silence(4).tell(peer(3), peer(2, { phase: 'LEAVING' }));
    expect(new Set(proposals(one.pass(3_000)))).toEqual(new Set(['124+3']));
  });

  test('gives the followers of a new leader a tick to connect, at each leadership', () => {
    const one = leader({ config: FIVE }).kill(4, 5).start(TICK_MS);
    one.server.readyServers.push(4, 5);
    expect(one.tell(peer(4), peer(5)).pass(2_000).greeting.settled).toEqual(verdict([1, 2, 3, 4, 5]));
    one.loseLeader().pass(TICK_MS).setStatus({ state: 'LEADING', serving: true, leader: 1 });
    expect(one.pass(TICK_MS - STEP_MS).greeting.settled).toBeUndefined();
    expect(proposals(one)).toEqual([]);
  });

  test('waits a tick for further voters that stop, and no longer', () => {
    const one = leader({ config: FIVE }).start();
    one.tell(peer(4, { phase: 'LEAVING' })).pass(2 * STEP_MS);
    one.tell(peer(5, { phase: 'LEAVING' })).pass(TICK_MS - 2 * STEP_MS);
    expect(proposals(one)).toEqual([]);
    expect(proposals(one.pass(3 * STEP_MS))).toEqual(['123+45']);
  });

  test('does not wait that tick if a spare replaces a stopped voter', () => {
    const leaving = leader({ config: WITH_SPARE }).start();
    expect(proposals(leaving.tell(peer(3, { phase: 'LEAVING' })).pass(3 * STEP_MS))).toEqual(['124+3']);
    const killed = leader({ config: WITH_SPARE }).start().kill(3).tell(peer(2));
    expect(proposals(killed.pass(4 * STEP_MS))).toEqual(['124+3']);
    const reconnecting = leader({ config: WITH_SPARE }).start().kill(3).tell(peer(3));
    expect(proposals(reconnecting.pass(4 * STEP_MS))).toEqual([]);
  });

  test('is only logged, once, if the autopilot is off', () => {
    const one = leader({ config: WITH_SPARE, settings: { autopilot: false } }).start();
    one.kill(3).pass(3_000);
    expect([proposals(one), one.log]).toEqual([[], ['autopilot is off, and would promote 4, demote 3 (absent)']]);
  });
});

describe('an absent observer', () => {
  test('is removed only after an absence without a break', () => {
    const one = leader({ config: WITH_SPARE }).start().kill(4).pass(50_000);
    one.server.readyServers.push(4);
    expect(proposals(one.tell(peer(4)).pass(1_000).kill(4).pass(50_000))).toEqual([]);
    expect(proposals(one.pass(11_000))).toEqual(['123+']);
  });

  test('does not pass its absence on to the next holder of its sid', () => {
    const one = leader({ config: WITH_SPARE }).start().kill(4).pass(61_000);
    one.server.config = configOf([1, 2, 3], [], zxid(1, 2));
    one.pass(1_000).server.config = configOf([1, 2, 3], [4], zxid(1, 3));
    expect(proposals(one.pass(50_000))).toEqual(['123+']);
  });

  test('stays a member for as long as its process answers', () => {
    const one = leader({ config: WITH_SPARE }).start().kill(4);
    one.tell(peer(4, {}, { server: LOOKING })).pass(70_000);
    expect([proposals(one), one.greeting.settled]).toEqual([[], verdict([1, 2, 3], [], [4])]);
  });
});

describe('the verdict', () => {
  test('releases one leaving voter of three, but not two while the leader stays', () => {
    const one = leader({ config: WITH_SPARE, settings: { votersMin: 3 } }).start();
    one.tell(peer(3, { phase: 'LEAVING' }), peer(4, { phase: 'LEAVING' }));
    expect(one.pass(2_000).greeting.settled).toEqual(verdict([1, 2], [3, 4]));
    expect(one.tell(peer(2, { phase: 'LEAVING' })).pass(2_000).greeting.settled).toEqual(verdict([1], [4]));
    one.instance.retire(() => {});
    expect(one.pass(2_000).greeting.settled).toEqual(verdict([], [1, 2, 3, 4]));
    expect(one.tell(peer(6)).pass(2_000).greeting.settled).toEqual(verdict([], [4]));
  });

  test('is withheld while a leaving leader hands over to a voter that stays', () => {
    const one = leader({ config: configOf([1, 3, 4], [2]), settings: { autopilot: false } }).start();
    one.tell(peer(3, { phase: 'LEAVING' })).instance.retire(() => {});
    expect(one.pass(2_000).greeting.settled).toBeUndefined();
    expect(new Set(one.server.handOver.mock.calls.flat())).toEqual(new Set([4]));
    one.server.handOver.mockReturnValue(false);
    expect(one.pass(STEP_MS).greeting.settled).toBeDefined();
  });

  test("counts out a member whose identity cannot be written, unless the leader's disk is slow too", () => {
    const one = leader().start();
    expect(one.tell(peer(3, {}, { hasSickDisk: true })).pass(2_000).greeting.settled).toEqual(verdict([1, 2], [], [3]));
    one.server.diskTrouble = { operation: 'write' };
    expect(one.pass(2_000).greeting.settled).toEqual(verdict([1, 2, 3]));
  });
});

describe('a slow disk', () => {
  const WITH_SPARES = configOf([1, 2, 3], [4, 5]);

  test.each([
    ['was synchronized', 1_000, LOOKING],
    ['reports this epoch', 0, SERVING],
  ])('costs a voter that %s neither its vote nor its readiness', (_, soundMs, server) => {
    const one = leader({ config: WITH_SPARE })
      .start(soundMs)
      .kill(3)
      .tell(peer(3, {}, { server }));
    one.server.slowDisks = [3];
    expect(one.pass(3_000).greeting.settled).toEqual(verdict([1, 2, 3, 4]));
  });

  test('is asked each tick, so that its sickness is noticed', () => {
    const one = leader().start().kill(3).tell(peer(3));
    one.server.slowDisks = [3];
    one.pass(2_000).put(peer(3, {}, { hasSickDisk: true }));
    expect(one.pass(3 * TICK_MS).greeting.settled).toEqual(verdict([1, 2], [], [3]));
  });

  test('keeps a spare from the vote that is due, and so from being ready', () => {
    const one = leader({ config: WITH_SPARES }).kill(5).put(peer(5));
    one.server.slowDisks = [5];
    expect(one.start().greeting.settled).toEqual(verdict([1, 2, 3, 4], [], [5]));
  });

  test('that was sick gives a spare no vote for 600 ticks', () => {
    const one = leader({ config: WITH_SPARES })
      .put(peer(5, {}, { hasSickDisk: true }))
      .start();
    expect(proposals(one.tell(peer(5)).pass(590 * TICK_MS))).toEqual([]);
    expect(proposals(one.pass(20 * TICK_MS))).toEqual(['12345+']);
  });

  test("restarts the ten ticks after which new members take an old one's vote", () => {
    const newer = [4, 5].map((sid) => peer(sid, { admission: { sid, version: 9 } }));
    const one = leader({ config: WITH_SPARES, settings: { votersMax: 3 } })
      .put(...newer)
      .start(8 * TICK_MS);
    one.server.slowDisks = [5];
    one.pass(TICK_MS).server.slowDisks = [];
    expect(proposals(one.pass(8 * TICK_MS))).toEqual([]);
    expect(proposals(one.pass(4 * TICK_MS))).toEqual(['145+23']);
  });

  test('makes the leader hand over if its identity cannot be written, and leaves its log to Zab', () => {
    const one = leader().start();
    one.server.diskTrouble = { operation: 'write', isHung: true, waitedMs: 10_000 };
    one.pass(2_000).server.diskTrouble = undefined;
    one.disk = 'hung';
    one.setStatus({ epoch: 2 }).server.lastZxid = zxid(2, 1);
    expect(one.pass(9_000).server.handOver).not.toHaveBeenCalled();
    expect(one.pass(2_000).server.handOver).toHaveBeenCalled();
    one.server.handOver.mockReturnValue(false);
    expect(one.pass(STEP_MS).greeting.settled).toBeDefined();
  });
});
