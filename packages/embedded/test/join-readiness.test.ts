/** The evidence that an instance of `joinEnsemble` needs before it is ready, or stops. */
import { describe, expect, test, vi } from 'vitest';
import type { Greeting } from '../src/join/core/greeting.js';
import {
  address,
  configOf,
  FIRST_TERM,
  LOOKING,
  peer,
  ScriptedInstance,
  SERVING,
  STEP_MS,
  TICK_MS,
  term,
  verdict,
  zxid,
} from './support/scripted-instance.js';

const SECOND_EPOCH = [FIRST_TERM, term(2, zxid(1, 5))];

/** Asks as `member.ready()` does. Returns the answers that have come. */
function ask({ instance }: ScriptedInstance): boolean[] {
  const answers: boolean[] = [];
  instance.awaitReady((answer) => answers.push(answer));
  return answers;
}

describe('an instance is not ready', () => {
  test.each<[string, Greeting]>([
    ['a voter does not serve', peer(3, {}, { server: LOOKING })],
    ['a voter serves in another epoch', peer(3, {}, { server: { ...SERVING, epoch: 0 } })],
    ['a voter may not vote yet', peer(3, {}, { server: { ...SERVING, votes: false } })],
    ['a voter has not recorded the founding', peer(3, { isFounded: undefined })],
    ['a voter stops, and the leader does not know', peer(3, { phase: 'LEAVING' })],
    ['a voter is sick, and the leader does not know', peer(3, {}, { hasSickDisk: true })],
    ['a voter knows a later epoch', peer(3, { terms: SECOND_EPOCH })],
    ['the leader has no verdict', peer(2)],
    ['the leader does not count on it', peer(2, { settled: verdict([2, 3]) })],
    ['the leader stops, but still counts on itself', peer(2, { phase: 'LEAVING', settled: verdict([1, 2, 3]) })],
  ])('while %s', (_, greeting) => {
    const one = new ScriptedInstance().put(greeting).start();
    expect(one.instance.isReady).toBe(false);
    expect(one.put(peer(2, { settled: verdict([1, 2, 3]) }), peer(3)).pass(2_000).instance.isReady).toBe(true);
  });

  test.each([2, 3])('by an answer that instance %d gave before the question', (number) => {
    const one = new ScriptedInstance().start();
    const reply = one.peers.get(address(number)) as Greeting;
    one.silence(number).instance.directory.probe(address(number));
    const answers = ask(one);
    one.callsTo(number).at(-1)?.answer(reply);
    one.pass(2_000);
    expect(answers).toEqual([]);
    one.callsTo(number).at(-1)?.answer(reply);
    one.pass(STEP_MS);
    expect(answers).toEqual([true]);
  });

  test.each<[string, (one: ScriptedInstance) => unknown]>([
    ['its server did not serve', (one) => one.setStatus({ serving: false })],
    ['its disk hung', (one) => (one.server.diskTrouble = { operation: 'write', isHung: true, waitedMs: 10_000 })],
    ['the leader had no verdict', (one) => one.tell(peer(2))],
    ['a spare was awaited', (one) => one.tell(peer(2, { settled: verdict([1, 2]) }), peer(4))],
  ])('by an answer from the time at which %s', (_, disturb) => {
    const one = new ScriptedInstance().start();
    disturb(one);
    const answers = ask(one);
    one.pass(2_000).silence(3).pass(STEP_MS);
    one.server.diskTrouble = undefined;
    one.setStatus({ serving: true }).tell(peer(2, { settled: verdict([1, 2, 3]) }));
    one.pass(2_000);
    expect(answers).toEqual([]);
  });

  test('by the answer of a voter that has died since', () => {
    const one = new ScriptedInstance().start().silence(2);
    const answers = ask(one);
    one.pass(TICK_MS).kill(3).pass(2_000);
    one
      .callsTo(2)
      .at(-1)
      ?.answer(peer(2, { settled: verdict([1, 2, 3]) }));
    one.pass(TICK_MS);
    expect(answers).toEqual([]);
  });

  test('by the old verdict of a leaving leader', () => {
    const one = new ScriptedInstance().put(peer(2, { phase: 'LEAVING', settled: verdict([1, 3], [2]) })).start();
    expect(one.instance.isReady).toBe(true);
    const answers = ask(one.silence(2));
    one.pass(2_000);
    expect(answers).toEqual([]);
  });

  test('from the loss of its leader until a new confirmation', () => {
    const one = new ScriptedInstance().start().loseLeader();
    expect(one.instance.isReady).toBe(false);
    one.silence(3).pass(STEP_MS).setStatus({ state: 'FOLLOWING', serving: true, leader: 2 });
    expect(one.pass(2_000).instance.isReady).toBe(false);
  });

  test("until its leader's term is on its disk", () => {
    const one = new ScriptedInstance({ identity: { terms: [] } }).start(STEP_MS + 1);
    one.disk = 'hung';
    expect(one.pass(2_000).instance.isReady).toBe(false);
    one.disk = 'sound';
    expect([one.pass(2_000).instance.isReady, one.identity.terms]).toEqual([true, [FIRST_TERM]]);
  });

  test('from the moment in which a write hangs, and tells the others', () => {
    const one = new ScriptedInstance().start();
    one.server.diskTrouble = { operation: 'write', isHung: true, waitedMs: 10_000 };
    expect(one.instance.isReady).toBe(false);
    expect(
      one
        .pass(TICK_MS / 2)
        .callsTo(3)
        .at(-1)?.greeting.process?.hasSickDisk,
    ).toBe(true);
  });

  test('until it has recorded the founding', () => {
    const one = new ScriptedInstance({ config: configOf([1, 2, 3], [], 0), identity: { isFounded: undefined } }).start();
    expect([one.started?.autocreate, one.instance.isReady]).toEqual([true, false]);
    one.started?.transport.setConfigs?.([configOf([1, 2, 3])]);
    expect(one.pass(2_000).instance.isReady).toBe(true);
  });

  test('once it retires, and a question that waits is denied', () => {
    const one = new ScriptedInstance().start().silence(3);
    const answers = ask(one);
    one.instance.retire(() => {});
    expect([one.pass(STEP_MS).instance.isReady, answers]).toEqual([false, [false]]);
  });
});

describe('beside an absent voter', () => {
  test.each<[string, boolean, Greeting, number[], number[]?]>([
    ['still synchronizes', false, peer(4), [1, 2]],
    ['is synchronized', true, peer(4), [1, 2, 4]],
    ['stops', true, peer(4, { phase: 'LEAVING' }), [1, 2]],
    ['is sick', true, peer(4, {}, { hasSickDisk: true }), [1, 2]],
    ['is too slow', true, peer(4), [1, 2], [4]],
  ])('and a spare that %s, readiness is %s', (_, isReady, spare, staying, stalled = []) => {
    const one = new ScriptedInstance({ config: configOf([1, 2, 3], [4]) }).put(spare, peer(2, { settled: verdict(staying, [], stalled) }));
    expect(one.start().instance.isReady).toBe(isReady);
  });

  test('of five, no spare is awaited', () => {
    const one = new ScriptedInstance({ config: configOf([1, 2, 3, 4, 5], [6]) }).put(peer(2, { settled: verdict([1, 2, 3, 4]) }));
    expect(one.kill(5).start().instance.isReady).toBe(true);
  });
});

describe('an instance that closes', () => {
  const RELEASE = peer(2, { settled: verdict([2, 3], [1]) });
  const hasEnded = (one: ScriptedInstance): boolean => one.pass(2_000).onEnd.mock.calls.length === 1;

  function closing(one = new ScriptedInstance().start()): ScriptedInstance {
    one.instance.close((done) => done());
    return one;
  }

  test('tells the others at once, and waits for the leader to release it', () => {
    const one = closing();
    expect(one.callsTo(3).at(-1)?.greeting.phase).toBe('LEAVING');
    expect([hasEnded(one), hasEnded(one.put(RELEASE)), one.work.at(-1)]).toEqual([false, true, 'stopServer']);
  });

  test('waits for the end of its sessions', () => {
    const one = new ScriptedInstance().start().put(RELEASE);
    const endSessions = vi.fn<(done: () => void) => void>();
    one.instance.close(endSessions);
    expect(hasEnded(one)).toBe(false);
    endSessions.mock.calls[0]?.[0]();
    one.instance.retire(() => {});
    expect(hasEnded(one)).toBe(true);
  });

  test('trusts no release while its server does not serve', () => {
    expect(hasEnded(closing().tell(RELEASE).setStatus({ serving: false }))).toBe(false);
  });

  test('stays as a voter, but not as a spare, while another instance finishes its work', () => {
    const others = [RELEASE, peer(3, { phase: 'LEAVING' })];
    const voter = closing().tell(...others);
    const spare = closing(new ScriptedInstance({ config: configOf([2, 3, 4], [1]) }).start()).tell(...others);
    expect([hasEnded(voter), hasEnded(spare)]).toEqual([false, true]);
  });

  test('needs no release if all others close, and no newcomer is there', () => {
    const [second, third] = [peer(2, { phase: 'CLOSING' }), peer(3, { phase: 'CLOSING' })];
    const beside = (...others: Greeting[]): boolean => hasEnded(closing(new ScriptedInstance().start().tell(...others)));
    expect(beside(second, third)).toBe(true);
    expect(beside(second, peer(3, { phase: 'LEAVING' }))).toBe(false);
    expect(beside(second, third, peer(4, { ensemble: undefined }))).toBe(false);
  });

  test('gives up after leaveTimeoutMs, with a warning', () => {
    const one = closing().pass(19_000);
    expect([hasEnded(one), one.log]).toEqual([true, ['stopping after 20000 ms, although others may need this instance']]);
  });

  test('gives up after three seconds without a leader', () => {
    const [one, done] = [new ScriptedInstance().start().pass(5_000), vi.fn()];
    one.instance.retire(done);
    closing(one).pass(1_000).loseLeader();
    expect([hasEnded(one), hasEnded(one), done.mock.calls]).toEqual([false, true, [[true]]]);
  });

  test('starts no server', () => {
    const one = new ScriptedInstance();
    const done = vi.fn();
    one.instance.retire(done);
    expect([one.start().work, done.mock.calls]).toEqual([[], [[true]]]);
  });

  test('stops a server that was still starting', () => {
    const one = new ScriptedInstance();
    one.disk = 'hung';
    expect(hasEnded(closing(one.start()))).toBe(false);
    one.disk = 'sound';
    expect([hasEnded(one), one.work]).toEqual([true, ['startServer', 'stopServer']]);
  });
});

test('a failed instance ends once, denies all questions, and calls nobody', () => {
  const one = new ScriptedInstance().start();
  const [error, early] = [new Error('first'), ask(one)];
  for (const each of [error, new Error('second')]) one.started?.onEnd(each);
  expect([one.instance.server, one.instance.isReady]).toEqual([undefined, false]);
  one.pass(STEP_MS).calls.length = 0;
  expect(early).toEqual([false]);
  const late = ask(one);
  one.instance.retire(() => {});
  expect([one.pass(STEP_MS).onEnd.mock.calls, late, one.calls]).toEqual([[[error]], [false], []]);
});

test('an instance ends with the error of a server that cannot start, or of a step', () => {
  const error = new Error('broken');
  const unstarted = Object.assign(new ScriptedInstance(), { disk: error }).start();
  const leader = new ScriptedInstance({ leads: true }).start();
  leader.server.reconfigure.mockImplementation(() => {
    throw error;
  });
  leader.tell(peer(4, { admission: undefined })).pass(1_000);
  expect([unstarted.onEnd.mock.calls, leader.onEnd.mock.calls]).toEqual([[[error]], [[error]]]);
});

test.each<[string, (one: ScriptedInstance) => unknown]>([
  ['a call', (one) => one.tell(peer(3))],
  ['a question', ask],
  ['a new status', (one) => one.setStatus({})],
  ['the order to retire', (one) => one.instance.retire(() => {})],
  ['the order to recover', (one) => one.instance.recover(() => {})],
])('%s wakes a resting instance, and more of them do not delay its step', (_, wake) => {
  const one = new ScriptedInstance().start();
  one.reason = 'no step yet';
  for (let times = 0; times < 2; times++) {
    wake(one);
    one.pass(STEP_MS / 2);
  }
  expect(one.reason).not.toBe('no step yet');
});

test('a question that the answer to another has cancelled gets no answer', () => {
  const [one, done] = [new ScriptedInstance().start(), vi.fn()];
  one.instance.awaitReady(() => cancel());
  const cancel = one.instance.awaitReady(done);
  one.pass(1_000);
  expect(done).not.toHaveBeenCalled();
});

describe('the clients of a sick instance', () => {
  function sick(one = new ScriptedInstance({ config: configOf([1, 2, 3], [4]) }).start()): ScriptedInstance {
    one.server.diskTrouble = { operation: 'write', isHung: true, waitedMs: 10_000 };
    return one.loseLeader();
  }

  test.each<[string, Greeting]>([
    ['does not serve', peer(2, {}, { server: LOOKING })],
    ['is sick', peer(2, {}, { hasSickDisk: true })],
  ])('go neither to a spare, nor to a silent voter, nor to one that %s', (_, greeting) => {
    expect(sick().put(greeting).silence(3).pass(2_000).instance.standIn).toBeUndefined();
  });

  test('are sent once to a voter that stays, and return after ten ticks of service', () => {
    const one = sick()
      .put(peer(2, { phase: 'LEAVING' }))
      .pass(10_000);
    expect([one.instance.standIn?.address, one.server.shedConnections.mock.calls.length]).toEqual([address(3), 1]);
    one.server.diskTrouble = undefined;
    one.pass(2_000).setStatus({ state: 'FOLLOWING', serving: true, leader: 2 });
    expect(one.pass(9 * TICK_MS).instance.standIn).toBeDefined();
    expect(one.pass(2 * TICK_MS).instance.standIn).toBeUndefined();
  });

  test('return at once to a cured server if the stand-in dies', () => {
    const one = sick().pass(2_000).kill(2, 3).setStatus({ serving: true });
    expect(one.pass(2 * TICK_MS).instance.standIn).toBeUndefined();
  });

  test('leave a stand-in that falls silent, for a slow voter only if this server is far slower', () => {
    const one = sick().pass(1_000);
    expect(one.instance.standIn?.address).toBe(address(2));
    one.silence(2).server.slowDisks = [3];
    expect(one.pass(3_000).instance.standIn?.address).toBe(address(2));
    expect(one.setStatus({ sick: true }).pass(TICK_MS).instance.standIn?.address).toBe(address(3));
  });

  test('do not replace the verdict once the disk is cured', () => {
    const [one, done] = [sick().pass(1_000), vi.fn()];
    one.server.diskTrouble = undefined;
    one.instance.retire(done);
    one.pass(10_000);
    expect(done).not.toHaveBeenCalled();
  });

  test('need no further calls while their stand-in confirms each tick', () => {
    const one = sick().pass(3 * STEP_MS);
    expect(one.instance.standIn).toBeDefined();
    one.calls.length = 0;
    one.pass(20 * TICK_MS);
    expect(one.callsTo(2).length).toBeGreaterThan(1.5 * one.callsTo(3).length);
    expect(one.callsTo(2).length).toBeLessThanOrEqual(30);
  });

  test('stay if only the leader is missing', () => {
    expect(new ScriptedInstance().start().loseLeader().pass(2_000).instance.standIn).toBeUndefined();
  });

  test('let it retire without a verdict, once they are served elsewhere', () => {
    const [one, done] = [sick().kill(2, 3), vi.fn()];
    one.instance.retire(done);
    one.pass(1_000);
    expect(done).not.toHaveBeenCalled();
    one.put(peer(2)).pass(1_000);
    expect(done).toHaveBeenCalled();
  });
});
