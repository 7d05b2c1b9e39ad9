/** The end of an epoch without an election, while disks lag, learners join and channels close. */
import { makeZxid } from '@quorate/protocol';
import { describe, expect, test } from 'vitest';
import { applicationBytes } from '../src/driver/application-bytes.js';
import { Inbox } from '../src/driver/inbox.js';
import { PeerPayloads } from '../src/driver/peer-payloads.js';
import type { ReplicaOptions } from '../src/index.js';
import { hasHandOverEnded } from '../src/transitions.js';
import { BLANK, TestEnsemble } from './ensemble.js';
import { serving } from './scenes.js';
import { TimedEnsemble } from './support/timed-ensemble.js';

const FIVE = [1, 2, 3, 4, 5];

const linesWith = ({ lines }: TestEnsemble, part: string): string[] =>
  lines.filter((line) => line.includes(part)).map((line) => line.trim());
const runUntil = (ensemble: TestEnsemble, part: string): number => ensemble.run(() => linesWith(ensemble, part).length > 0);

function handOver(ensemble: TestEnsemble, { from, to }: { readonly from: number; readonly to?: number }): void {
  ensemble.step(from, { type: 'handOver', to });
  ensemble.run();
}

/** Restarts server 1 with a disk that hangs, so that it cannot store the txn that it has missed. */
function leaveJoining(ensemble: TestEnsemble): void {
  ensemble.crash(1);
  ensemble.propose(3, 'missed');
  ensemble.run();
  ensemble.restart(1);
  ensemble.hold(1);
  ensemble.run();
  expect(ensemble.peer(1).status).toMatchObject({ state: 'FOLLOWING', serving: false });
  ensemble.lines.length = 0;
}

/** Returns five servers whose leader has named server 1, which does not hear of that. */
function unanswered(): TestEnsemble {
  const ensemble = serving(FIVE);
  ensemble.step(5, { type: 'handOver', to: 1 });
  runUntil(ensemble, '5 has paused');
  ensemble.drop((line) => line.includes('HANDOVER'));
  ensemble.lines.length = 0;
  return ensemble;
}

describe('a hand-over', () => {
  test('waits for the commit, although the successor has everything', () => {
    const ensemble = serving(FIVE);
    for (const sid of [2, 3, 4]) ensemble.hold(sid);
    ensemble.propose(5, 'a');
    handOver(ensemble, { from: 5, to: 1 });
    expect(linesWith(ensemble, 'HANDOVER')).toEqual([]);
    ensemble.flush(2);
    ensemble.run();
    expect(linesWith(ensemble, 'HANDOVER')[0]).toBe('5 → 1 HANDOVER to 1');
  });

  test("needs the disk of the successor, and not the leader's", () => {
    const ensemble = serving(FIVE);
    for (const sid of [1, 5]) ensemble.hold(sid);
    ensemble.propose(5, 'a');
    handOver(ensemble, { from: 5, to: 1 });
    expect(linesWith(ensemble, 'HANDOVER')).toEqual([]);
    ensemble.flush(1);
    ensemble.run();
    expect([linesWith(ensemble, 'HANDOVER')[0], ensemble.delivered(5)]).toEqual(['5 → 1 HANDOVER to 1', []]);
  });

  test('neither chooses nor redirects a learner that is still joining', () => {
    const ensemble = serving([1, 2, 3]);
    leaveJoining(ensemble);
    handOver(ensemble, { from: 3, to: 1 });
    expect(ensemble.leader()).toBe(3);
    handOver(ensemble, { from: 3, to: 2 });
    expect(linesWith(ensemble, 'HANDOVER')).toEqual(['3 → 2 HANDOVER to 2']);
  });

  test('keeps its successor once it drains', () => {
    const ensemble = serving([1, 2, 3]);
    ensemble.hold(1);
    ensemble.propose(3, 'a');
    for (const to of [1, 2]) handOver(ensemble, { from: 3, to });
    ensemble.flush(1);
    ensemble.run();
    expect(linesWith(ensemble, 'HANDOVER')[0]).toBe('3 → 1 HANDOVER to 1');
  });

  test('is given up if a change removes the successor', () => {
    const ensemble = serving([1, 2, 3]);
    ensemble.propose(3, 'voters 2 3');
    handOver(ensemble, { from: 3, to: 1 });
    expect(ensemble.peer(3).status).toMatchObject({ state: 'LEADING', epoch: 2, serving: true });
  });

  test('tells nobody else before the successor has closed its channel', () => {
    const ensemble = unanswered();
    ensemble.crash(2);
    ensemble.step(5, { type: 'paused' });
    handOver(ensemble, { from: 5, to: 3 });
    expect(linesWith(ensemble, 'HANDOVER')).toEqual([]);
    expect(ensemble.peer(5).status).toMatchObject({ state: 'LEADING', serving: false });
  });

  test("ends in an election if the successor is silent, even while the leader's disk hangs", () => {
    const ensemble = serving([1, 2, 3]);
    ensemble.hold(3);
    ensemble.propose(3, 'a');
    ensemble.run();
    ensemble.step(3, { type: 'handOver', to: 1 });
    runUntil(ensemble, '3 has paused');
    for (const timer of ['disk', 'disk', 'disk', 'init'] as const) ensemble.fire(3, timer);
    expect(ensemble.peer(3).status.state).toBe('LOOKING');
  });

  test('is refused by a learner that lacks the history', () => {
    const ensemble = serving([1, 2, 3]);
    leaveJoining(ensemble);
    ensemble.step(1, { type: 'leaderMessage', channel: 1, message: { type: 'HANDOVER', leader: 1 } });
    expect(linesWith(ensemble, 'rejects')).toEqual([expect.stringContaining('HANDOVER')]);
    expect(ensemble.peer(1).status.state).toBe('LOOKING');
  });

  test('is refused by a server that has lost its store, and with it its promises', () => {
    const ensemble = serving([1, 2, 3]);
    ensemble.crash(1);
    ensemble.restart(1, BLANK);
    ensemble.run();
    ensemble.step(1, { type: 'leaderMessage', channel: 1, message: { type: 'HANDOVER', leader: 1 } });
    expect(linesWith(ensemble, 'rejects')).toEqual(['1 rejects: HANDOVER names this server, which has no vote']);
  });

  test("passes no answer to the former leader's heartbeat on to the successor", () => {
    const ensemble = serving([1, 2, 3]);
    handOver(ensemble, { from: 3, to: 1 });
    ensemble.step(2, { type: 'heartbeat', round: 7, payload: new Uint8Array() });
    expect(ensemble.sentToLeader(2).filter(({ type }) => type === 'PING')).toEqual([]);
  });

  test('passes over a server that has everything, but is known to be slow', () => {
    for (const [slow, sound] of [
      [1, 2],
      [2, 1],
    ] as const) {
      const ensemble = new TimedEnsemble();
      ensemble.stall(slow, 2_000);
      ensemble.deliveredWithin(2_100);
      expect([ensemble.replica(3).handOver(slow), ensemble.replica(3).handOver()]).toEqual([false, true]);
      ensemble.clock.advance(100);
      expect(ensemble.elected).toEqual([sound]);
    }
  });

  test('has not ended while the old epoch serves', () => {
    const { status } = serving([1, 2, 3]).peer(3);
    expect([hasHandOverEnded(status.epoch, status), hasHandOverEnded(status.epoch - 1, status)]).toEqual([false, true]);
  });
});

describe('the next epoch of a leader', () => {
  function withShortEpochs(): TestEnsemble {
    const ensemble = new TestEnsemble([1, 2, 3], {}, { epochTxnsMax: 2 });
    for (const sid of [1, 2, 3]) ensemble.start(sid);
    ensemble.settle();
    return ensemble;
  }

  test('begins only when it has delivered the last one', () => {
    const ensemble = withShortEpochs();
    ensemble.hold(3);
    ensemble.propose(3, 'a', 'b');
    ensemble.run();
    expect(ensemble.peer(3).state).toMatchObject({ acceptedEpoch: 1, lastCommitted: makeZxid(1, 2) });
    ensemble.flush(3);
    expect(ensemble.peer(3).state).toMatchObject({ acceptedEpoch: 2, lastDelivered: makeZxid(1, 2) });
  });

  test('dismisses a learner that is joining the last one', () => {
    const ensemble = withShortEpochs();
    leaveJoining(ensemble);
    ensemble.propose(3, 'last');
    ensemble.run();
    expect(linesWith(ensemble, '3 → 1 close')).not.toEqual([]);
    expect(linesWith(ensemble, 'rejects')).toEqual([]);
  });

  test('is not begun by a pause that it has not asked for', () => {
    const ensemble = serving([1, 2, 3]);
    ensemble.step(3, { type: 'paused' });
    expect(ensemble.peer(3).status).toMatchObject({ epoch: 1, serving: true });
  });
});

describe('the driver', () => {
  test('does not report the pause of one leadership in the next', () => {
    const inbox = new Inbox();
    inbox.pause();
    inbox.dropProposals();
    expect(inbox.take(makeZxid(1, 0))).toBeUndefined();
  });

  test('lets no request overtake those that a pause has held back', () => {
    const passed: number[] = [];
    const application = { onRequest: (from: number) => void passed.push(from) };
    const options = { application } as unknown as ReplicaOptions;
    const payloads = new PeerPayloads(options, applicationBytes(options));
    const { status } = serving([1, 2, 3]).peer(3);
    payloads.passOrHold({ type: 'request', from: 1, payload: new Uint8Array() }, { ...status, serving: false });
    payloads.passOrHold({ type: 'request', from: 2, payload: new Uint8Array() }, status);
    while (payloads.isHolding) payloads.passOldest();
    expect(passed).toEqual([1, 2]);
  });
});
