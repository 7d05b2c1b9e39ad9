/**
 * The steps that an ensemble takes on a transport, a store or a disk. Three servers elect, hand
 * over, crash and catch up. A failure names its step.
 */
import type { Sid } from '@quorate/zab';
import type { SuiteWorld, Trial } from '../trial.js';
import { withoutLeftovers } from './leftovers.js';
import { SNAPSHOT_EVERY, type Trio, VOTERS } from './trio.js';

export const ENSEMBLE_RULE = 'an ensemble makes progress and agrees, through failovers, snapshots and restarts';

const FEW = 3;
/** The size of a txn with which a snapshot needs several pieces, and waits for room. */
const LARGE_BYTES = 12_000;
/** The snapshots after which a store in memory no longer has the log that a learner lacks. */
const SNAPSHOTS_TO_FORGET = 3;

/** @param ownSteps the steps for one kind of part. They follow the first election. */
export async function playEnsemble(trio: Trio, world: SuiteWorld, trial: Trial, ownSteps?: () => Promise<void>): Promise<void> {
  trial.step('three new servers elect a leader');
  await trio.start(...VOTERS);
  await trio.write(FEW);
  await ownSteps?.();
  await trio.stop(...VOTERS);
  await withoutLeftovers(world, trial, async () => {
    trial.step('all servers restart');
    await trio.start(...VOTERS);
    for (const sid of VOTERS) await failOver(trio, trial, sid);
    // Server 1 has the store under test, so it takes both roles.
    await catchUp(trio, trial, { leader: 1, learners: [2, 3] });
    await catchUp(trio, trial, { leader: 3, learners: [1, 1] });
    await dropLoneTxn(trio, trial);
    trial.step('all servers restart from their snapshots');
    await trio.stop(...VOTERS);
    await trio.start(...VOTERS);
    await trio.write(FEW);
    trial.step('all servers stop');
    await trio.stop(...VOTERS);
  });
}

async function failOver(trio: Trio, trial: Trial, sid: Sid): Promise<void> {
  trial.step(`server ${sid} takes over`);
  await trio.handOver(sid);
  await trio.write(FEW);
  trial.step(`leader ${sid} crashes, and the others elect a new one`);
  await trio.stop(sid);
  await trio.write(FEW);
  trial.step(`the former leader ${sid} returns`);
  await trio.start(sid);
}

/** Lets the first learner miss several snapshots, and the second only some txns. */
async function catchUp(trio: Trio, trial: Trial, { leader, learners }: { leader: Sid; learners: readonly [Sid, Sid] }): Promise<void> {
  const [far, near] = learners;
  trial.step(`server ${far} misses several snapshots, and catches up with leader ${leader}`);
  await trio.handOver(leader);
  await trio.stop(far);
  for (let i = 0; i < SNAPSHOTS_TO_FORGET; i++) await trio.write(SNAPSHOT_EVERY, LARGE_BYTES);
  await trio.start(far);
  trial.step(`server ${near} misses some writes, and catches up with leader ${leader}`);
  await trio.stop(near);
  await trio.write(SNAPSHOT_EVERY);
  await trio.start(near);
  trial.step(`follower ${near} restarts within the epoch`);
  await trio.stop(near);
  await trio.start(near);
}

async function dropLoneTxn(trio: Trio, trial: Trial): Promise<void> {
  trial.step('leader 1 crashes with a txn that no other server has, and returns');
  await trio.handOver(1);
  await trio.write(FEW);
  await trio.stopWithLoneTxn(1);
  await trio.start(2, 3);
  await trio.write(FEW);
  await trio.start(1);
  await trio.write(SNAPSHOT_EVERY);
}
