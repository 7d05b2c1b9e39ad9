/**
 * An ensemble in virtual time, whose participants use recipes in odd ways. All their random choices
 * come from one seed.
 */
import { randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';
import { type Client, Ensemble, isRecipeError } from 'quorate';
import { turn } from '../turn.ts';

/** The time after which a participant counts as stuck, in virtual milliseconds. */
const FOR_EVER_MS = 600_000;

/** Values that tasks throw, and abort reasons. */
const THROWN: readonly unknown[] = [
  undefined,
  null,
  false,
  0,
  '',
  'text',
  new Error('mine'),
  { code: 'LOST' },
  new DOMException('ended', 'AbortError'),
];

/** Names that a path can have. All are different. */
const NAMES = [
  'a',
  'a,b',
  'a, b',
  ' ',
  'a b',
  '"',
  "'",
  '\\',
  'é',
  'e\u0301',
  '名前',
  '%2F',
  '-',
  '_c_',
  'lock-0000000001',
  '0',
  'null',
  'constructor',
  '__proto__',
];

export interface Bounds {
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number | undefined;
}

/** A use of one recipe, with a model of its guarantees. `play` throws if one is violated. */
export interface Game {
  readonly name: string;
  play(world: World): Promise<void>;
}

export class World {
  readonly clock = new VirtualClock();
  readonly random: SeededRandom;
  ensemble!: Ensemble;
  clients: readonly Client[] = [];
  /** The path of the recipe. */
  path = '';

  constructor(seed: number) {
    this.random = new SeededRandom(seed);
  }

  /** Returns a whole number of any magnitude up to a limit. */
  upTo(most: number): number {
    const bits = randomBelow(this.random, Math.floor(Math.log2(most + 1)) + 2);
    return Math.min(most, randomBelow(this.random, 2 ** bits));
  }

  oneIn(count: number): boolean {
    return randomBelow(this.random, count) === 0;
  }

  pick<T>(from: readonly T[]): T {
    return from[randomBelow(this.random, from.length)] as T;
  }

  get client(): Client {
    return this.pick(this.clients);
  }

  /** Returns distinct names. */
  names(count: number): string[] {
    return Array.from({ length: count }, (_, index) => (index < NAMES.length ? (NAMES[index] as string) : `${this.pick(NAMES)}${index}`));
  }

  /** Returns a value that code may throw. */
  thrown(): unknown {
    return this.pick(THROWN);
  }

  /** Returns the limits of a call: none, a time, or a signal that aborts at some moment. */
  bounds(mostMs = 2_000): Bounds {
    if (this.oneIn(2)) return {};
    if (this.oneIn(2)) return { timeoutMs: this.upTo(mostMs) };
    const controller = new AbortController();
    const reason = this.thrown();
    if (this.oneIn(8)) controller.abort(reason);
    else this.clock.setTimer(this.upTo(mostMs), () => controller.abort(reason));
    return { signal: controller.signal };
  }

  /**
   * Returns the result of a call, or undefined if the call ended at its limits.
   *
   * @throws every other error of the call.
   */
  async given<T>(call: Promise<T>, { signal, timeoutMs }: Bounds): Promise<{ readonly result: T } | undefined> {
    try {
      return { result: await call };
    } catch (error) {
      if (signal?.aborted === true && error === signal.reason) return undefined;
      if (timeoutMs !== undefined && isRecipeError(error, 'TIMEOUT')) return undefined;
      throw error;
    }
  }

  pause(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.setTimer(ms, resolve));
  }

  /** Lets a random number of participants play at the same time. */
  async together(most: number, play: (index: number) => Promise<void>): Promise<void> {
    await Promise.all(Array.from({ length: 1 + this.upTo(most - 1) }, (_, index) => play(index)));
  }

  /** Crashes a server now and then, and restarts it. */
  async loseServers(isOver: () => boolean): Promise<void> {
    while (!isOver()) {
      await this.pause(500 + this.upTo(8_000));
      const sid = 1 + randomBelow(this.random, 3);
      this.ensemble.crash(sid);
      await this.pause(this.upTo(1_000));
      this.ensemble.restart(sid);
      await this.ensemble.ready();
    }
  }
}

/** Plays a game with a seed, and returns the error, if any. */
export async function playOdd(game: Game, seed: number): Promise<string | undefined> {
  const world = new World(seed);
  const { clock, random } = world;
  let outcome: { readonly error?: unknown } | undefined;
  const play = async (): Promise<void> => {
    world.ensemble = await Ensemble.start({ servers: 3, clock, random });
    world.clients = await Promise.all(
      Array.from({ length: 1 + world.upTo(5) }, () => world.ensemble.connect({ sessionTimeoutMs: 20_000 })),
    );
    world.path = `/${world.pick(NAMES)}${'/n'.repeat(world.upTo(100))}`;
    let isOver = false;
    const losing = world.loseServers(() => isOver);
    try {
      await game.play(world);
    } finally {
      isOver = true;
    }
    await losing;
    await world.ensemble.close();
  };
  play().then(
    () => {
      outcome = {};
    },
    (error) => {
      outcome = { error };
    },
  );
  while (outcome === undefined) {
    await turn();
    if (outcome === undefined && !clock.step(FOR_EVER_MS)) return 'somebody waits for ever';
  }
  return 'error' in outcome ? describeError(outcome.error) : undefined;
}

function describeError(error: unknown): string {
  return error instanceof Error ? (error.stack ?? String(error)) : `thrown: ${String(error)}`;
}
