/** Measures Quorate inside an application's process: its rates, and what it costs while idle. */
import { type ChildProcess, fork } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import type { Rate } from '../embedded/ensemble.js';
import type { Build, Program } from './builds.js';
import type { Contest } from './contest.js';
import type { Contestant } from './contestants.js';

const MEMBERS = 3;
const STORES = 40;
/** An idle round lasts this many rounds under load, so that it covers several ticks. */
const IDLE_ROUND_FACTOR = 4;

type Programs = ReadonlyMap<Contestant, readonly Embedded[]>;

export function compareEmbeddedReads(contest: Contest): Promise<void> {
  contest.printHead('three servers in the process');
  return compareRate(contest, 'getData, one outstanding', ensembleOf);
}

export function compareStores(contest: Contest): Promise<void> {
  contest.printHead(`${STORES} durable servers in the process`);
  return compareRate(contest, 'setData, one outstanding at each', (build) => [new Embedded(build, 'embedded/stores', String(STORES))]);
}

async function compareRate(contest: Contest, title: string, start: (build: Build) => Embedded[]): Promise<void> {
  await withPrograms(contest.options.contestants, start, async (programs) => {
    const run = (contestant: Contestant, ms: number): Promise<Rate> => (programs.get(contestant)?.[0] as Embedded).ask(ms);
    const entrants = [...programs.keys()];
    await contest.warm(title, entrants, run);
    contest.printRate(title, await contest.rounds(entrants, (contestant) => run(contestant, contest.options.timeMs)));
  });
}

export async function compareIdleness(contest: Contest): Promise<void> {
  const { contestants } = contest.options;
  const joining = contestants.filter(({ build }) => build?.has('packages/embedded') || build?.has('packages/node/src/embedded'));
  await withPrograms(joining, membersOf, (members) =>
    withPrograms(contestants, ensembleOf, async (ensembles) => {
      await sleep(contest.options.warmupMs);
      const [ofMembers, ofEnsembles] = await Promise.all([idleRounds(contest, members), idleRounds(contest, ensembles)]);
      contest.printRow(`one of ${MEMBERS} idle members of \`joinEnsemble\`: share of a core`, ' %', ofMembers, (share) => share * 100);
      contest.printRow('an idle ensemble in one process: share of a core', ' %', ofEnsembles, (share) => share * 100);
    }),
  );
}

/** Measures all contestants in the same seconds, because idle processes do not compete. */
async function idleRounds(contest: Contest, programs: Programs): Promise<Map<Contestant, number[]>> {
  const roundMs = contest.options.timeMs * IDLE_ROUND_FACTOR;
  const measure = async (group: readonly Embedded[]): Promise<number[]> => {
    const shares: number[] = [];
    let before = await meanProcessorMs(group);
    while (shares.length < contest.options.rounds) {
      await sleep(roundMs);
      const after = await meanProcessorMs(group);
      shares.push((after - before) / roundMs);
      before = after;
    }
    return shares;
  };
  return new Map(await Promise.all([...programs].map(async ([contestant, group]) => [contestant, await measure(group)] as const)));
}

async function meanProcessorMs(group: readonly Embedded[]): Promise<number> {
  const usages = await Promise.all(group.map((program) => program.ask<NodeJS.CpuUsage>('usage')));
  return usages.reduce((sum, { user, system }) => sum + user + system, 0) / 1_000 / group.length;
}

function ensembleOf(build: Build): Embedded[] {
  return [new Embedded(build, 'embedded/ensemble')];
}

async function membersOf(build: Build): Promise<Embedded[]> {
  const members = (await freePorts(MEMBERS)).map((port) => `127.0.0.1:${port}`);
  const secret = randomBytes(32).toString('hex');
  return members.map((listen) => new Embedded(build, 'embedded/member', JSON.stringify({ listen, members, secret })));
}

/** Keeps the programs of each contestant that is a build of Quorate running during `work`. */
async function withPrograms(
  contestants: readonly Contestant[],
  start: (build: Build) => Embedded[] | Promise<Embedded[]>,
  work: (programs: Programs) => Promise<void>,
): Promise<void> {
  const programs = new Map<Contestant, readonly Embedded[]>();
  try {
    for (const contestant of contestants) {
      if (contestant.build === undefined) continue;
      const group = await start(contestant.build);
      programs.set(contestant, group);
      await Promise.all(group.map((program) => program.answer()));
    }
    await work(programs);
  } finally {
    await Promise.all([...programs.values()].flat().map((program) => program.stop()));
  }
}

/** A program of `bench/src/embedded`. It says when it is ready, and answers each question. */
class Embedded {
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;
  readonly #failed: Promise<never>;

  constructor(build: Build, program: Program, ...args: readonly string[]) {
    process.on('exit', this.#discard);
    this.#child = fork(build.pathOf(program), args, { cwd: this.#folder, execArgv: [] });
    this.#exited = once(this.#child, 'exit');
    this.#failed = this.#exited.then(() => Promise.reject(new Error(`the program ${program} has ended`)));
    // An exit is a failure only while an answer is awaited.
    this.#failed.catch(() => undefined);
  }

  async answer<T>(): Promise<T> {
    const [message] = await Promise.race([once(this.#child, 'message'), this.#failed]);
    return message as T;
  }

  ask<T>(question: string | number): Promise<T> {
    this.#child.send(question);
    return this.answer();
  }

  async stop(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#exited;
    this.#discard();
  }

  readonly #discard = (): void => {
    process.off('exit', this.#discard);
    this.#child?.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  };
}
