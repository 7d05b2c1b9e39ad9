/**
 * Odd uses of recipes that hold something. Some participants give up or throw. The limit of holders
 * is never exceeded, and in the end a new participant can still acquire.
 */
import { type Hold, LeaderLatch, LeaderSelector, Lease, Lock, MultiLock, Partitioner, ReadWriteLock, Semaphore } from 'quorate';
import type { Bounds, Game, World } from './world.ts';

const PARTICIPANTS_MAX = 40;
const ROUNDS_MAX = 6;

/** The current holders, and their limit. */
class Held {
  readonly #most: number;
  readonly #signals = new Set<AbortSignal>();

  constructor(most: number) {
    this.#most = most;
  }

  /** Holds for a while. Then it returns, or throws the failure. */
  async hold(world: World, signal: AbortSignal, failure?: { readonly error: unknown }): Promise<void> {
    this.#signals.add(signal);
    const count = [...this.#signals].filter(({ aborted }) => !aborted).length;
    if (count > this.#most) throw new Error(`there are ${count} holders, but the limit is ${this.#most}`);
    await world.pause(world.upTo(50));
    this.#signals.delete(signal);
    if (failure !== undefined) throw failure.error;
  }
}

/** An error that a task throws on purpose, with any reason. */
class Told {
  readonly reason: unknown;

  constructor(reason: unknown) {
    this.reason = reason;
  }
}

type Run = (task: (held: Pick<Hold, 'signal'>) => Promise<void>, bounds: Bounds) => Promise<void>;

/** Returns the game of a recipe that runs a task while it holds something. */
function holding(name: string, most: (world: World) => number, make: (world: World, most: number) => () => Run): Game {
  return {
    name,
    async play(world) {
      const permits = most(world);
      const held = new Held(permits);
      const participant = make(world, permits);
      await world.together(PARTICIPANTS_MAX, async () => {
        const run = participant();
        for (let round = world.upTo(ROUNDS_MAX); round >= 0; round--) {
          const bounds = world.bounds();
          const fails = world.oneIn(3);
          const running = run(({ signal }) => held.hold(world, signal, fails ? { error: new Told(world.thrown()) } : undefined), bounds);
          const outcome = await world.given(
            running.then(
              () => 'ended',
              (error: unknown) => {
                if (error instanceof Told) return 'told';
                throw error;
              },
            ),
            bounds,
          );
          if (outcome !== undefined && outcome.result !== (fails ? 'told' : 'ended'))
            throw new Error(`a task that ${fails ? 'threw' : 'returned'} was reported as "${outcome.result}"`);
        }
      });
      // If the others had left anything behind, this one would have to wait for it.
      await participant()(() => Promise.resolve(), {});
    },
  };
}

const one = (): number => 1;

export const holdingGames: readonly Game[] = [
  holding('lock', one, (world) => () => (task, bounds) => new Lock(world.client, world.path).run(task, bounds)),
  holding('write lock', one, (world) => () => (task, bounds) => new ReadWriteLock(world.client, world.path).write.run(task, bounds)),
  holding('lease', one, (world) => () => (task, bounds) => new Lease(world.client, world.path, { durationMs: 10_000 }).run(task, bounds)),
  holding('several locks', one, (world) => {
    const names = world.names(4);
    return () => (task, bounds) => {
      // All participants take the first lock, and some of the others in any order.
      const chosen = names.filter((_, index) => index === 0 || world.oneIn(2)).reverse();
      return new MultiLock(chosen.map((name) => new Lock(world.client, `${world.path}/${name}`))).run(task, bounds);
    };
  }),
  holding(
    'semaphore',
    (world) => 1 + world.upTo(100),
    (world, permits) => () => async (task, bounds) => {
      const semaphore = new Semaphore(world.client, world.path, { permits });
      const tried = world.oneIn(3) ? await semaphore.tryAcquire() : undefined;
      if (tried === undefined) return semaphore.run(task, bounds);
      try {
        await task(tried);
      } finally {
        await tried.release();
      }
    },
  ),
  {
    name: 'selector',
    async play(world) {
      const held = new Held(1);
      await world.together(PARTICIPANTS_MAX, async (index) => {
        const mine = world.thrown();
        const fails = world.oneIn(2);
        const task = async ({ signal }: Hold): Promise<void> => {
          await held.hold(world, signal);
          if (fails) throw mine;
        };
        const selector = new LeaderSelector(world.client, world.path, task, { requeue: false, id: String(index) }).start();
        const ended = selector.ended().then(
          () => undefined,
          (error: unknown) => ({ error }),
        );
        const isClosed = world.oneIn(4);
        if (isClosed) {
          await world.pause(world.upTo(500));
          await selector.close();
        }
        const outcome = await ended;
        if (outcome === undefined ? fails && !isClosed : !fails || outcome.error !== mine)
          throw new Error(`a selector whose task ${fails ? 'throws' : 'ends'} has ended with ${JSON.stringify(outcome)}`);
      });
    },
  },
  {
    name: 'latch',
    async play(world) {
      const held = new Held(1);
      await world.together(PARTICIPANTS_MAX, async (index) => {
        const latch = new LeaderLatch(world.client, world.path, { id: String(index) }).start();
        const bounds = world.bounds();
        const led = await world.given(latch.leadership(bounds), bounds);
        if (led !== undefined) await held.hold(world, led.result.signal);
        await latch.close();
      });
      const [left] = await new LeaderLatch(world.client, world.path).participants();
      if (left !== undefined) throw new Error(`${left} has closed its latch, but is still a participant`);
    },
  },
  {
    name: 'partitioner',
    async play(world) {
      const partitions = world.names(1 + world.upTo(60));
      const owners = new Map<string, Held>(partitions.map((partition) => [partition, new Held(1)]));
      const worked = new Set<string>();
      const stop = new AbortController();
      const playing = world.together(8, async (index) => {
        const own = new AbortController();
        if (index > 0) world.clock.setTimer(world.upTo(5_000), () => own.abort(world.thrown()));
        stop.signal.addEventListener('abort', () => own.abort());
        const work = async ({ partition, signal }: { readonly partition: string; readonly signal: AbortSignal }): Promise<void> => {
          await owners.get(partition)?.hold(world, signal);
          worked.add(partition);
          if (world.oneIn(2)) return;
          await new Promise<void>((resolve) => (signal.aborted ? resolve() : signal.addEventListener('abort', () => resolve())));
          throw world.thrown();
        };
        await new Partitioner(world.client, world.path, { id: `member ${index}`, partitions, work }).run({ signal: own.signal });
      });
      while (worked.size < partitions.length) await Promise.race([world.pause(100), playing]);
      stop.abort();
      await playing;
    },
  },
];
