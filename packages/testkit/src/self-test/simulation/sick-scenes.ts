/**
 * The occasions on which disks fall sick for good. The seeds take the scenes in turn, so that a few
 * seeds have them all. Each seed draws the rest: the servers, the moment and the delay.
 */
import type { Random } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import type { Knobs } from '../../world/knobs.js';
import { between, chance, millis, pick, RandomStreams } from '../../world/random-streams.js';
import type { DiskOperation } from '../../world/stall.js';

/** The actions of a scene on an ensemble that serves. */
export interface SickStage {
  readonly random: Random;
  readonly leader: Sid;
  /** The other voters, by sid. */
  readonly followers: readonly Sid[];
  readonly sids: readonly Sid[];
  /** Stalls a disk for good. By default each flush hangs, or crawls with a drawn delay. */
  stall(server: Sid, options?: { readonly operation?: DiskOperation; readonly delayMs?: number }): void;
  crash(server: Sid): void;
  restart(server: Sid): void;
  handOver(to: Sid): void;
  reconfigure(voters: readonly Sid[]): void;
  wait(ms: number): void;
}

export interface SickScene {
  readonly name: string;
  /**
   * The service that the ensemble owes its clients.
   *
   * - `no wait`: those of sound servers never wait, and no client loses its lease.
   * - `pause`: all are served at full speed after a pause.
   * - `outage`: the same, after the time that the loss of a leader may take.
   * - `same leader`: no sound quorum exists. Writes go on slowly, without an election.
   */
  readonly owes: 'no wait' | 'pause' | 'outage' | 'same leader';
  readonly knobs?: (random: Random) => Partial<Knobs>;
  play(stage: SickStage): void;
}

/** The time within which the handshakes of an epoch happen. */
const HANDSHAKE_MS = 40;

const keepsLittleInMemory = (random: Random): Partial<Knobs> => ({
  snapshotEvery: between(random, 20, 60),
  limits: { committedLogTxns: 0 },
});

/** Returns a delay with which a server still answers within a session's timeout. */
const bearableMs = (random: Random): number => millis(random, 100, 2_000);

const SCENES: readonly SickScene[] = [
  { name: 'the leader falls sick', owes: 'no wait', play: ({ stall, leader }) => stall(leader) },
  { name: 'a flush of the leader takes 2 s', owes: 'no wait', play: ({ stall, leader }) => stall(leader, { delayMs: 2_000 }) },
  {
    name: 'a follower hangs',
    owes: 'no wait',
    play: ({ stall, random, followers }) => stall(pick(random, followers), { delayMs: Infinity }),
  },
  {
    name: 'the follower with the best vote hangs, and the leader restarts',
    owes: 'outage',
    play({ stall, crash, restart, handOver, wait, random, leader, followers }) {
      // Among equal logs the greatest sid wins, so that server must not be the one that restarts.
      const next = followers[0] as Sid;
      handOver(next);
      wait(1_000);
      stall(Math.max(leader, ...followers), { delayMs: Infinity });
      wait(millis(random, 0, 4_000));
      crash(next);
      wait(millis(random, 0, 12_000));
      restart(next);
    },
  },
  {
    name: 'all disks are slow',
    owes: 'same leader',
    play({ stall, random, sids }) {
      const delayMs = bearableMs(random);
      for (const sid of sids) stall(sid, { delayMs: millis(random, 0.75 * delayMs, delayMs) });
    },
  },
  {
    name: 'a disk is slow that the quorum needs',
    owes: 'same leader',
    play({ stall, crash, random, leader, followers }) {
      for (const sid of followers.slice(followers.length / 2)) crash(sid);
      stall(pick(random, [leader, ...followers.slice(0, 1)]), { delayMs: bearableMs(random) });
    },
  },
  {
    name: 'two of five fall sick',
    owes: 'pause',
    knobs: () => ({ servers: 5 }),
    play({ stall, wait, random, leader, followers }) {
      stall(pick(random, followers.slice(0, 2)));
      wait(millis(random, 0, 3_000));
      stall(pick(random, [leader, ...followers.slice(2)]));
    },
  },
  {
    name: 'an observer falls sick',
    owes: 'pause',
    knobs: () => ({ observers: 1 }),
    play: ({ stall, random, sids }) => stall(sids.at(-1) as Sid, { delayMs: pick(random, [2_000, 20_000, Infinity]) }),
  },
  {
    name: 'a server falls sick during an election',
    owes: 'outage',
    play({ stall, crash, restart, wait, random, leader, followers }) {
      crash(leader);
      wait(millis(random, 0, HANDSHAKE_MS));
      stall(pick(random, followers));
      wait(millis(random, 0, 3_000));
      restart(leader);
    },
  },
  {
    name: 'a server falls sick during a hand-over',
    owes: 'pause',
    play({ stall, handOver, wait, random, leader, followers }) {
      handOver(pick(random, followers));
      wait(millis(random, 0, HANDSHAKE_MS));
      stall(pick(random, [leader, ...followers]));
    },
  },
  {
    name: 'a server falls sick while the epochs are short',
    owes: 'pause',
    knobs: (random) => ({ limits: { epochTxnsMax: between(random, 10, 60) } }),
    play: ({ stall, random, leader, followers }) => stall(pick(random, [leader, ...followers])),
  },
  {
    name: 'a server falls sick during a change of members',
    owes: 'pause',
    knobs: () => ({ reconfigures: true, observers: 0 }),
    play({ stall, reconfigure, wait, random, leader, followers, sids }) {
      const involved = [leader, ...followers, sids.at(-1) as Sid];
      const leaving = pick(random, [leader, ...followers]);
      reconfigure(involved.filter((sid) => sid !== leaving));
      wait(millis(random, 0, HANDSHAKE_MS));
      stall(pick(random, involved));
    },
  },
  {
    name: 'a flush stalls while a follower catches up',
    owes: 'pause',
    knobs: keepsLittleInMemory,
    play({ stall, crash, restart, wait, random, leader, followers }) {
      const late = pick(random, followers);
      crash(late);
      wait(millis(random, 500, 5_000));
      restart(late);
      wait(millis(random, 0, HANDSHAKE_MS));
      stall(chance(random, 500) ? late : leader);
    },
  },
  {
    name: "the leader's reads or snapshots stall, and a follower catches up",
    owes: 'pause',
    knobs: keepsLittleInMemory,
    play({ stall, crash, restart, wait, random, leader, followers }) {
      const late = pick(random, followers);
      stall(leader, { operation: pick(random, ['read', 'read', 'snapshot']) });
      crash(late);
      wait(millis(random, 2_000, 12_000));
      restart(late);
    },
  },
];

export function sceneOf(seed: number): SickScene {
  return SCENES.at((seed - 1) % SCENES.length) as SickScene;
}

/** Returns a world that is sound apart from its scene, with the default times of real servers. */
export function sickKnobs(drawn: Knobs): Knobs {
  const random = new RandomStreams(drawn.seed).stream('knobs: sickness');
  const tickTimeMs = pick(random, [500, 2_000]);
  return {
    ...drawn,
    tickTimeMs,
    initLimit: 10,
    syncLimit: 5,
    sessionTimeoutTicks: 10_000 / tickTimeMs,
    sessions: 'ensemble',
    weights: undefined,
    limits: {},
    snapshotEvery: drawn.snapshotEvery && 10 * drawn.snapshotEvery,
    flushMaxMs: Math.min(drawn.flushMaxMs, 10),
    flushSpikePermille: 0,
    latencySpikePermille: 0,
    datagramLossPermille: 0,
    datagramLatePermille: 0,
    spoilPermille: 0,
    coreOnly: false,
    clients: 1,
    thinkMs: 500,
    ...sceneOf(drawn.seed).knobs?.(random),
  };
}
