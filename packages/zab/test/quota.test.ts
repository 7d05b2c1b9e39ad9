/** Worlds in which servers provoke each other without end, and their opposites. */
import { VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { MemoryNetwork, MemoryStorage, type Notification, Replica, type Sid } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { TestEnsemble } from './ensemble.js';
import { image } from './scenes.js';
import { TimedEnsemble } from './support/timed-ensemble.js';

const TICK_MS = 2_000;

/** Messages take no time here, so an endless exchange would stop the clock. */
const TASKS_MAX = 50_000;

function passTicks(clock: VirtualClock, ticks: number): void {
  const endMs = clock.now() + ticks * TICK_MS;
  let tasks = 0;
  while (tasks < TASKS_MAX && clock.step(endMs)) tasks++;
  expect(tasks).toBeLessThan(TASKS_MAX);
}

/** Server 1 of three voters. The test plays the others. */
class Listener {
  readonly #ensemble = new TestEnsemble([1, 2, 3]);

  constructor() {
    this.#ensemble.start(1, image(1));
  }

  /** Gives the server a vote, refuses its dials, and returns its dials and its answers. */
  hear(from: Sid, state: Notification['state'], { round, leader }: { round: number; leader: Sid }): string[] {
    const peer = this.#ensemble.peer(1);
    const vote = { leader, zxid: makeZxid(0, 0), peerEpoch: 1 };
    peer.step({ type: 'notification', from, notification: { state, electionEpoch: round, vote } });
    peer.step({ type: 'leaderClosed', channel: peer.state.channelsOpened });
    return peer.effects
      .splice(0)
      .flatMap((effect) => (effect.type === 'openToLeader' || (effect.type === 'notify' && effect.to === from) ? [effect.type] : []));
  }

  endTick(): void {
    this.#ensemble.peer(1).step({ type: 'timer', name: 'quota' });
  }
}

const flood = (hear: (i: number) => string[]): string[] => Array.from({ length: 200 }, (_, i) => hear(i)).flat();

describe('Rule 57: in each tick, a server', () => {
  test('repeats its vote 16 times, which delays neither a changed vote nor a dial', () => {
    const server = new Listener();
    const ask = (): string[] => server.hear(2, 'LOOKING', { round: 0, leader: 2 });
    expect(flood(ask)).toHaveLength(16);
    expect(server.hear(3, 'LOOKING', { round: 0, leader: 3 })).toEqual(['notify']);
    expect(server.hear(2, 'LOOKING', { round: 1, leader: 2 })).toEqual(['notify']);
    expect(server.hear(2, 'LEADING', { round: 1, leader: 2 })).toEqual(['openToLeader']);
  });

  test('sends 32 changed votes', () => {
    const server = new Listener();
    for (const first of [1_000, 2_000]) {
      server.endTick();
      expect(flood((i) => server.hear(2, 'LOOKING', { round: first + i, leader: 2 }))).toHaveLength(32);
    }
  });

  test.each([
    ['an established', 'FOLLOWING', 'LEADING'],
    ['an elected', 'LOOKING', 'LOOKING'],
  ] as const)('dials %s leader 6 times, if its port refuses channels', (_, ofOther, ofLeader) => {
    const server = new Listener();
    for (const first of [1_000, 2_000]) {
      const sent = flood((i) => [
        ...server.hear(2, ofOther, { round: first + i, leader: 3 }),
        ...server.hear(3, ofLeader, { round: first + i, leader: 3 }),
      ]);
      expect(sent.filter((type) => type === 'openToLeader')).toHaveLength(6);
      server.endTick();
    }
  });
});

describe('Rule 57: time goes on', () => {
  test('in an election among two lists of voters, which ends once a quorum is there', () => {
    const clock = new VirtualClock();
    const network = new MemoryNetwork({ clock });
    const start = (sid: Sid, lastVoter: Sid): Replica => {
      const replica = new Replica({
        ...{ sid, clock, config: { version: 0, voters: [1, 2, 3, 4, lastVoter] } },
        transport: network.transport(sid),
        storage: new MemoryStorage({ clock }).format({ ensembleId: 'test' }),
        application: { deliver: () => {}, snapshot: () => [], restore: () => {}, onStatus: () => {} },
      });
      replica.start();
      return replica;
    };
    const replicas = [start(1, 5), start(5, 5), start(2, 6), start(6, 6)];
    passTicks(clock, 10);
    replicas.push(start(3, 6));
    passTicks(clock, 3);
    expect(replicas.filter(({ status }) => status.serving).map(({ sid }) => sid)).toEqual([2, 6, 3]);
  });

  test('after a hand-over among weighted voters whose channels work in one direction', () => {
    const weights = new Map([2, 1, 1, 0, 1].map((weight, i) => [i + 1, weight]));
    const ensemble = new TimedEnsemble({ config: { version: 0, voters: [1, 2, 3, 4, 5], groups: [{ weights }] } });
    ensemble.isSilent = (from) => from === 1;
    ensemble.clock.advance(3_000);
    ensemble.isSilent = (from, to) => from === 1 || to === 5;
    ensemble.leader?.handOver(3);
    passTicks(ensemble.clock, 30);
    ensemble.isSilent = () => false;
    passTicks(ensemble.clock, 50);
    expect(ensemble.serving).toEqual(ensemble.sids);
  });
});

test.each(['leader', 'follower'])('Rule 57: a test can restart a %s 200 times while no time passes', (role) => {
  const ensemble = new TimedEnsemble();
  for (let i = 0; i < 200; i++) {
    const sid = ensemble.sids.find((one) => ensemble.replica(one).isServingLeader === (role === 'leader')) as Sid;
    ensemble.replica(sid).stop();
    ensemble.clock.advance(0);
    ensemble.start(sid);
    ensemble.clock.advance(0);
    expect(ensemble.serving).toEqual([1, 2, 3]);
  }
});
