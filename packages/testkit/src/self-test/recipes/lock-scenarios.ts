/** Locks of all kinds. */

import { type Hold, isRecipeError, Lease, Lock, MultiLock, ReadWriteLock, Semaphore } from '@quorate/recipes';
import { Holders, type Holding } from '../../scenario/holders.js';
import type { Actor, Scenario, Stage } from '../../scenario/scenario.js';
import { between, chance, millis } from '../../world/random-streams.js';
import { type Acquirable, contest } from './contest.js';
import { judgeNothingLeft } from './nothing-left.js';

const PATH = '/locks/one';

export const lockScenarios: readonly Scenario[] = [
  { name: 'lock', play: (stage) => playExclusive(stage, ({ client, id }) => new Lock(client, PATH, { data: id })) },
  {
    name: 'read-write-lock',
    async play(stage) {
      const holders = new Holders(stage);
      await contest(stage, holders, ({ client }) => {
        const lock = new ReadWriteLock(client, PATH);
        return { reader: lock.read, writer: lock.write };
      });
      holders.judgeExclusion((a, b) => a === 'writer' || b === 'writer');
      if (holders.holdings().some((one) => holders.holdings().some((other) => overlap(one, other)))) stage.seen('two readers at a time');
      await judgeNothingLeft(stage, PATH);
    },
  },
  {
    name: 'semaphore',
    async play(stage) {
      const holders = new Holders(stage);
      const permits = between(stage.random, 1, 3);
      await contest(stage, holders, ({ client }) => ({ holder: new Semaphore(client, '/semaphore', { permits }) }));
      holders.judgeLimit(permits);
      await judgeNothingLeft(stage, '/semaphore/leases');
      await judgeNothingLeft(stage, '/semaphore/locks');
    },
  },
  {
    name: 'lease',
    play: (stage) => playExclusive(stage, ({ client }) => new Lease(client, PATH, { durationMs: stage.sessionTimeoutMs / 8 })),
  },
  { name: 'multi-lock', play: playMultiLock },
];

async function playExclusive(stage: Stage, lockOf: (actor: Actor) => Acquirable): Promise<void> {
  const holders = new Holders(stage);
  await contest(stage, holders, (actor) => ({ holder: lockOf(actor) }));
  holders.judgeExclusion();
  await judgeNothingLeft(stage, PATH);
}

function overlap(a: Holding, b: Holding): boolean {
  return a !== b && a.kind === 'reader' && b.kind === 'reader' && a.fromMs < b.untilMs && b.fromMs < a.untilMs;
}

/** Some processes want both locks, named in either order, and some want one of them. */
async function playMultiLock(stage: Stage): Promise<void> {
  const paths = ['/locks/x', '/locks/y'];
  const holders = new Map(paths.map((path) => [path, new Holders(stage)]));
  const keep = (actor: Actor, holds: readonly Hold[], forMs: number): Promise<unknown> =>
    Promise.all(holds.map((held) => holders.get(held.path.slice(0, held.path.lastIndexOf('/')))?.keep(actor, held, { forMs })));
  const program = async (actor: Actor): Promise<void> => {
    const { client, random, finishSignal, pause } = actor;
    const locks = paths.map((path) => new Lock(client, path));
    const both = new MultiLock(chance(random, 500) ? locks : locks.toReversed());
    while (!finishSignal.aborted) {
      await pause(millis(random, 0, stage.sessionTimeoutMs / 10), finishSignal);
      const one = locks[between(random, 0, 1)] as Lock;
      const timeoutMs = chance(random, 400) ? millis(random, 0, stage.sessionTimeoutMs / 2) : undefined;
      actor.inviteFault();
      try {
        const holds = chance(random, 400) ? [await one.acquire({ timeoutMs })] : (await both.acquire({ timeoutMs })).holds;
        await keep(actor, holds, millis(random, 0, stage.sessionTimeoutMs / 4));
      } catch (error) {
        if (!isRecipeError(error, 'TIMEOUT')) throw error;
        stage.seen('not had in time');
      }
    }
    await keep(actor, (await both.acquire()).holds, 1);
  };
  await Promise.all(['a', 'b', 'c'].map((name) => stage.spawn(name, program)));
  for (const [path, each] of holders) {
    each.judgeExclusion();
    await judgeNothingLeft(stage, path);
  }
}
