/** Which votes stop a replica, and when. The replica under test is a, and its digests are 0. */
import { VirtualClock } from '@quorate/ports';
import { describe, expect, test } from 'vitest';
import { Comparison } from '../../src/core/replica/comparison.js';
import { Type } from '../../src/core/state/records.js';
import type { OrderedLog } from '../../src/index.js';

const WAIT_MS = 3_000;

function replaying(replicas = 'abc') {
  const clock = new VirtualClock();
  const [verdicts, notes, backlog]: [string[], string[], (() => void)[]] = [[], [], []];
  const log: OrderedLog = {
    replica: 'a',
    replicas: [...replicas],
    entryBytesMax: 4_096,
    appendsMax: 1,
    start() {},
    append() {},
    sync() {},
  };
  const comparison = new Comparison(log, clock, 0, {
    afterBacklog: (task) => backlog.push(task),
    onDiverged: ({ message }) => verdicts.push(message),
    onOtherReplay: (place) => notes.push(place),
  });
  let session = 0;
  return {
    ...{ clock, comparison, verdicts, notes },
    end: (round: number, hasState = true) =>
      comparison.onRoundEnd({ round, index: round, results: 0, state: hasState ? { digest: 0, sinceIndex: 0 } : null, hasCodec: false }),
    /** Lets each of these replicas vote, under a new session. */
    vote(names: string, { round = 1, results = 0, state = 0, correction = 0, hasCodec = false } = {}): void {
      for (const name of names) comparison.onVote(++session, name, [Type.VOTE, round, results, state, null, correction, hasCodec]);
    },
    /** Returns the number of verdicts after the wait for further votes. */
    wait(): number {
      clock.advance(WAIT_MS);
      for (const task of backlog.splice(0)) task();
      return verdicts.length;
    },
  };
}

function voting(replicas?: string) {
  const parts = replaying(replicas);
  parts.comparison.endReplay();
  parts.end(1);
  return parts;
}

describe.each(['results', 'state'])('votes on the %s', (digest) => {
  test.each([
    ['a majority', 'abc', 'b1 c1', [1, 1]],
    ['one vote', 'abc', 'b1', [0, 1]],
    ['one vote that is outvoted', 'abc', 'b1 a0 c0', [0, 0]],
    ['two former replicas after the own vote', 'abc', 'a0 x1 y1', [0, 1]],
    ['half of the replicas', 'abcd', 'b1 c1', [0, 1]],
    ['two runs of one replica', 'abc', 'b1 b1', [0, 1]],
    ['former replicas', 'abc', 'x1 y1', [0, 1]],
    ['a former replica that agrees', 'abc', 'x0 a0 b1 y1 z1', [0, 0]],
    ['a tie that another has begun', 'abc', 'b1 a0 c2', [1, 1]],
    ['a tie that this replica has begun', 'abc', 'a0 b1 c2', [0, 0]],
  ])('%s (of %s: %s) gives %j verdicts, at once and after the wait', (_, replicas, votes, expected) => {
    const { vote, verdicts, wait } = voting(replicas);
    for (const [name = '', value] of votes.split(' ')) vote(name, { [digest]: Number(value) });
    expect([verdicts.length, wait()]).toEqual(expected);
  });
});

test.each([{ round: 2 }, { correction: 1 }, { hasCodec: true }])('votes with %j are ignored', (other) => {
  const { vote, wait } = voting();
  vote('bc', { state: 1, ...other });
  expect(wait()).toBe(0);
});

test('the own vote alone does not close a round', () => {
  const { vote, wait } = voting();
  vote('a');
  wait();
  vote('bc', { state: 1 });
  expect(wait()).toBe(1);
});

test.each(['votes', 'snapshot'])('the %s in the backlog can still save a replica whose wait is over', (saviour) => {
  const { clock, comparison, end, vote, wait } = voting();
  vote('b', { state: 1 });
  clock.advance(WAIT_MS);
  if (saviour === 'votes') vote('ac');
  else {
    comparison.reset();
    end(1);
  }
  expect(wait()).toBe(0);
});

test('a round that is decided leaves no timer', () => {
  const { clock, vote } = voting();
  vote('b', { state: 1 });
  vote('ac');
  expect(clock.nextDue()).toBeUndefined();
});

test('old rounds are dropped, but not one with a vote against this replica', () => {
  const { comparison, end, vote, wait } = voting();
  vote('b', { state: 1 });
  for (let round = 2; round < 100; round++) end(round);
  expect([comparison.takeVotes(9).length, wait()]).toEqual([65, 1]);
});

test('a vote is sent once in each session, and repeated only while the log lacks it', () => {
  const { comparison, vote } = voting();
  expect([2, 2, 1].map((session) => comparison.takeVotes(session).length)).toEqual([1, 0, 1]);
  comparison.repeatVotes();
  expect([comparison.owesVote(1), comparison.takeVotes(1).length]).toEqual([true, 1]);
  vote('a');
  comparison.repeatVotes();
  expect([comparison.owesVote(1), comparison.takeVotes(1).length]).toEqual([false, 0]);
});

test.each([
  ['abc', 0, 2_048],
  ['abc', 1, undefined],
  ['bcda', 0, undefined],
])('among %s, after %i restored commands, the trail of a long round has %s bytes', (replicas, index, bytes) => {
  const { comparison, end } = voting(replicas);
  comparison.reset({ roundIndex: 0, index });
  for (let count = 0; count < 3_000; count++) comparison.onCommand('add', count);
  end(1);
  comparison.volunteer();
  expect(comparison.takeVotes(1).map((vote) => vote[4]?.length)).toEqual([bytes]);
});

test.each([
  [[0, 9], 'command 2 (first)'],
  [[0, 1, 0, 9], 'command 3 (second)'],
  [[0, 1], 'a command up to number 3'],
])('a vote with the trail %j points to %s', (trail, place) => {
  const { comparison, end, vote, verdicts } = voting();
  comparison.onCommand('earlier', 7);
  end(1);
  comparison.onCommand('first', 1);
  comparison.onCommand('second', 2);
  end(3);
  vote('b', { round: 3, results: 1 });
  comparison.onVote(9, 'c', [Type.VOTE, 3, 1, 0, Uint8Array.from(trail), 0]);
  expect(verdicts).toEqual([expect.stringContaining(`from replica b and replica c: the result of ${place} differs`)]);
});

test.each([
  ['agree', 'b0', [0, 0]],
  ['differ from its digests', 'b1', [1, 0]],
  ['differ from each other', 'b0 c0 d0 h1', [1, 0]],
  ['are missing', '', [0, 1]],
])('a later replica, if the votes %s (%s), sends %j: at once and after the wait', (_, votes, expected) => {
  const { comparison, vote, wait } = voting('bcdefgha');
  for (const [name = '', value] of votes.split(' ')) vote(name, { state: Number(value) });
  const atOnce = comparison.takeVotes(99).length;
  expect(comparison.owesVote(99)).toBe(atOnce > 0);
  wait();
  expect([atOnce, comparison.takeVotes(99).length]).toEqual(expected);
});

describe('a replay', () => {
  test('is judged by the last round that has compared the state, however many follow', () => {
    const { comparison, end, vote, verdicts } = replaying();
    end(1);
    vote('bc', { state: 1 });
    for (let round = 2; round < 100; round++) end(round, false);
    expect(verdicts).toEqual([]);
    comparison.endReplay();
    expect([verdicts.length, comparison.isUnjudged]).toEqual([1, false]);
  });

  test.each([2, 100])('is not judged by the first of %i rounds, which is only reported', (rounds) => {
    const { comparison, end, vote, wait, notes } = replaying();
    for (let round = 1; round <= rounds; round++) {
      end(round);
      vote('bc', { round, results: round - 1, state: round === 1 ? 1 : 0 });
    }
    comparison.endReplay();
    vote('bc', { state: 1 });
    expect([wait(), notes]).toEqual([0, ['the snapshot of its state after command 1 differs']]);
    expect([comparison.takeVotes(0), comparison.owesVote(0)]).toEqual([[], false]);
  });

  test.each([0, 1])('that has reached the right state is reported if its results differ by %i', (results) => {
    const { comparison, end, vote, wait, notes } = replaying();
    end(1);
    vote('bc', { results });
    comparison.endReplay();
    expect([wait(), notes.length]).toEqual([0, results]);
  });

  test('is in doubt from a vote against it until the decision', () => {
    const { comparison, end, vote, wait } = replaying();
    end(1);
    vote('b', { state: 1 });
    comparison.endReplay();
    end(2);
    expect(comparison.isInDoubt).toBe(true);
    vote('cx');
    expect([comparison.isInDoubt, wait()]).toEqual([false, 0]);
  });

  test('is not judged by what came before a snapshot, and waits for the next comparison of the state', () => {
    const { comparison, end, vote, wait, notes } = replaying();
    for (let round = 1; round < 100; round++) {
      end(round);
      vote('bc', { round, state: 1 });
    }
    comparison.reset();
    comparison.endReplay();
    end(100, false);
    expect([wait(), notes, comparison.isUnjudged]).toEqual([0, [], true]);
    end(101);
    expect(comparison.isUnjudged).toBe(false);
  });
});
