/** Measures recipes under contention, beside those of Curator (bench/peers/README.md). */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { CURATOR_JARS } from '../../../../checks/harness/curator.ts';
import { isInstalled, peersFolder } from '../../peers.js';
import { Cluster, THREE_DURABLE } from '../cluster.js';
import { Contest, type ContestOptions, type Entrant } from '../contest.js';
import { quorate } from '../contestants.js';

interface Load {
  readonly recipe: string;
  readonly callers: number;
}

const LOADS: readonly Load[] = ['Lock', 'Semaphore', 'Queue'].flatMap((recipe) => [6, 30].map((callers) => ({ recipe, callers })));

interface Library extends Entrant {
  /** The program of the callers, and its arguments before the ports. */
  readonly command: readonly [string, ...string[]];
}

/** Prints the table, and returns its rows. */
export async function compareRecipes(options: ContestOptions): Promise<Contest['rows']> {
  const builds = options.contestants.flatMap(({ name, isOurs, build }): Library[] =>
    build === undefined ? [] : [{ name, isOurs, command: [process.execPath, build.pathOf('recipes/callers')] }],
  );
  const cluster = await Cluster.create(quorate(), THREE_DURABLE);
  let contestants: Callers[] = [];
  try {
    cluster.start();
    await cluster.serving();
    contestants = [...curator(), ...builds].map((library, index) => new Callers(library, cluster.ports, `/recipes-${index}`));
    const contest = new Contest({ ...options, contestants });
    contest.printHead('cycles of callers on three clients');
    const warmStep = async (callers: Callers, ms: number): Promise<{ perSecond: number }> => {
      const rates = await callers.round(ms / LOADS.length);
      // In the geometric mean, each load counts alike.
      return { perSecond: rates.reduce((mean, rate) => mean * rate ** (1 / rates.length), 1) };
    };
    await contest.warm('all rows', contestants, warmStep, ({ pid }) => [pid]);
    const results = await contest.rounds(contestants, (callers) => callers.round(options.timeMs));
    for (const [index, { recipe, callers }] of LOADS.entries())
      contest.printRow(`${recipe}, ${callers} callers`, '/s', results, (rates) => rates[index] as number);
    return contest.rows;
  } finally {
    for (const callers of contestants) callers.stop();
    await cluster[Symbol.asyncDispose]();
  }
}

/** Returns Curator if it is available, and otherwise prints how to get it. */
function curator(): Library[] {
  if (!isInstalled('javac', 'default-jdk-headless')) return [];
  if (existsSync(CURATOR_JARS[0] as string))
    return [{ name: 'Curator', isOurs: false, command: ['java', '-cp', CURATOR_JARS.join(':'), `${peersFolder}curator/Callers.java`] }];
  console.log("\nCurator is left out: it needs Debian's package libcurator-recipes-java.");
  return [];
}

/** The process in which the callers of one library run. It ends with its input. */
class Callers implements Entrant {
  readonly name: string;
  readonly isOurs: boolean;
  readonly #root: string;
  readonly #process: ChildProcessByStdio<Writable, Readable, null>;
  readonly #answers: AsyncIterator<string>;

  constructor({ name, isOurs, command: [program, ...args] }: Library, ports: readonly number[], root: string) {
    this.name = name;
    this.isOurs = isOurs;
    this.#root = root;
    this.#process = spawn(program, [...args, ...ports.map(String)], { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#process.stdin.on('error', () => {});
    this.#answers = createInterface({ input: this.#process.stdout })[Symbol.asyncIterator]();
  }

  get pid(): number {
    return this.#process.pid as number;
  }

  /** Runs each load for a time, and returns their rates. */
  async round(timeMs: number): Promise<number[]> {
    const rates: number[] = [];
    for (const { recipe, callers } of LOADS) {
      this.#process.stdin.write(`${recipe} ${this.#root}/${recipe} ${callers} ${Math.ceil(timeMs)}\n`);
      const answer = await this.#answers.next();
      if (answer.done === true) throw new Error('the process of the callers has ended');
      rates.push(Number(answer.value));
    }
    return rates;
  }

  stop(): void {
    this.#process.kill('SIGKILL');
  }
}
