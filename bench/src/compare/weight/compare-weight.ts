/** Measures what a coordinator costs its process, beside an empty script and earlier commits. */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../../../../checks/harness/free-ports.ts';
import { temporaryFolder } from '../builds.js';
import { Child } from '../child.js';
import { Contest, type ContestOptions, type Entrant, type Results } from '../contest.js';
import { emptyScript, type Installation, install, type Usage } from './installation.js';

const MEMBERS = 3;
const MANY_GUESTS = 7;

/** The time in which processes come to rest before a kill. */
const SETTLE_MS = 700;

/** The time from a start to the first look at the memory. */
const YOUNG_MS = 2_000;

/** An idle round lasts this many rounds under load, so that it covers several pings. */
const IDLE_ROUND_FACTOR = 5;

/** The wait before the idle rounds, in warm-ups. V8 returns the memory of a start only by then. */
const IDLE_WARMUP_FACTOR = 3;

/** The work of each busy member. A cycle is a lock, a permit and a task. */
const WORK = { cycles: 15_000, callers: 50 };

/** The flag that keeps the young generation of each thread small, also on a large computer. */
const SMALL_YOUNG_GENERATION = '--max-semi-space-size=16';

const MB = 1e6;

interface Program extends Entrant, Pick<Installation, 'program'>, Partial<Omit<Installation, 'program'>> {}

interface Times {
  readonly hostMs: number;
  readonly guestMs: number;
  readonly standstillMs: number;
}

/** The use of a process, or the mean of several, in one idle round. */
interface Idle {
  readonly share: number;
  readonly wakeUps: number;
  readonly bytes: number;
}

export async function compareWeight(options: ContestOptions): Promise<Contest['rows']> {
  const empty: Program = { name: 'an empty script', isOurs: false, program: emptyScript() };
  const builds = options.contestants.filter(({ build }) => build?.has('packages/service'));
  const services: Program[] = builds.map((each) => ({ name: each.name, isOurs: each.isOurs, ...install(each) }));
  const contest = new Contest({ ...options, contestants: [empty, ...services] });
  contest.printHead('what a coordinator costs its process');
  await compareTimes(contest, empty);
  await compareYoungProcesses(contest, empty);
  await compareIdleness(contest, empty, services);
  for (const flags of [[], [SMALL_YOUNG_GENERATION]]) await compareBusyMembers(contest, services, flags);
  for (const [title, key] of [
    ['the installed package', 'sizes'],
    ['the same with its dependencies', 'allSizes'],
  ] as const) {
    const sizes = new Map(services.map((service) => [service, [service[key] ?? []]]));
    contest.printRow(title, ' MB', sizes, (files) => files.reduce((sum, size) => sum + size, 0) / MB);
    contest.printRow(`${title}: files`, '', sizes, (files) => files.length);
  }
  return contest.rows;
}

/** Prints the times. For the empty script, each is that of its start. */
async function compareTimes(contest: Contest<Program>, empty: Program): Promise<void> {
  const roundsWith = (guests: number): Promise<Results<Times, Program>> =>
    contest.rounds(contest.options.contestants, async (entrant) => {
      await using group = new Group(entrant);
      if (entrant !== empty) return await lifeOfHost(group, guests);
      const { ms } = await group.start();
      return { hostMs: ms, guestMs: ms, standstillMs: ms };
    });
  const tests = await contest.rounds(contest.options.contestants, async (entrant) => {
    await using group = new Group({ ...entrant, program: entrant.test ?? entrant.program });
    return await group.start();
  });
  contest.printRow('start to the first write: a test with an `Ensemble`', ' ms', tests, ({ ms }) => ms);
  const times = await roundsWith(1);
  contest.printRow('start to the first lock: host', ' ms', times, ({ hostMs }) => hostMs);
  contest.printRow('start to the first lock: guest', ' ms', times, ({ guestMs }) => guestMs);
  contest.printRow('locks stand still after `kill -9` of the host', ' ms', times, ({ standstillMs }) => standstillMs);
  contest.printRow(`the same with ${MANY_GUESTS} guests`, ' ms', await roundsWith(MANY_GUESTS), ({ standstillMs }) => standstillMs);
}

/** Prints the memory that `file:` adds to an empty script, and the starts with a compile cache. */
async function compareYoungProcesses(contest: Contest<Program>, empty: Program): Promise<void> {
  const { contestants } = contest.options;
  const startPair = async (group: Group) => {
    const where = `file:${temporaryFolder()}`;
    return { host: await group.start(where), guest: await group.start(where) };
  };
  const added = await contest.rounds(
    contestants.filter((entrant) => entrant !== empty),
    async (entrant) => {
      await using bare = new Group(empty);
      await using group = new Group(entrant);
      const [base, { host, guest }] = [await bare.start(), await startPair(group)];
      await sleep(YOUNG_MS);
      const bytesOf = async ({ child }: typeof base): Promise<number> => (await child.ask<Usage>('usage')).bytes;
      const baseBytes = await bytesOf(base);
      return { host: (await bytesOf(host)) - baseBytes, guest: (await bytesOf(guest)) - baseBytes };
    },
  );
  const cache = temporaryFolder();
  const startCached = async (entrant: Program, liveMs = 0) => {
    await using group = new Group(entrant, [], cache);
    const pair = await startPair(group);
    await sleep(liveMs);
    // Node saves its cache at an exit, but not at a kill.
    await Promise.all([pair.host, pair.guest].map(({ child }) => child.end()));
    return pair;
  };
  for (const entrant of contestants) await startCached(entrant, YOUNG_MS);
  const cached = await contest.rounds(contestants, startCached);
  for (const role of ['host', 'guest'] as const) {
    contest.printRow(`start with NODE_COMPILE_CACHE: ${role}`, ' ms', cached, (pair) => pair[role].ms);
    contest.printRow(`added memory after ${YOUNG_MS / 1_000} s: ${role}`, ' MB', added, (pair) => pair[role] / MB);
  }
}

/** Starts a host and its guests, and kills the host while the last guest waits for its lock. */
async function lifeOfHost(group: Group, guests: number): Promise<Times> {
  const where = `file:${temporaryFolder()}`;
  const host = await group.start(where);
  await Promise.all(Array.from({ length: guests - 1 }, () => group.start(where)));
  const guest = await group.start(where);
  await host.child.ask('hold');
  const held = guest.child.ask('hold');
  await sleep(SETTLE_MS);
  const killedAtMs = performance.now();
  await Promise.all([host.child.stop(), held]);
  return { hostMs: host.ms, guestMs: guest.ms, standstillMs: performance.now() - killedAtMs };
}

/** Measures all processes in the same seconds, because idle ones do not compete. */
async function compareIdleness(contest: Contest<Program>, empty: Program, services: readonly Program[]): Promise<void> {
  const groups = [empty, ...services].map((entrant) => new Group(entrant));
  try {
    const [bare, ...others] = groups as [Group, ...Group[]];
    const baseline = [(await bare.start()).child];
    const roles = new Map<Program, Record<string, Child[]>>();
    for (const group of others) roles.set(group.entrant, await startRoles(group));
    await sleep(IDLE_WARMUP_FACTOR * contest.options.warmupMs);
    const rowOf = async (role: string): Promise<[string, Results<Idle, Program>]> => {
      const rounds = [...roles].map(async ([entrant, of]) => [entrant, await idleRounds(of[role] ?? [], contest.options)] as const);
      return [role, new Map(await Promise.all(rounds))];
    };
    const [base, ...rows] = await Promise.all([idleRounds(baseline, contest.options), ...['host', 'guest', 'member of `join`'].map(rowOf)]);
    for (const [role, results] of rows) {
      contest.printRow(`idle ${role}: share of a core`, ' %', results, ({ share }) => share * 100);
      contest.printRow(`idle ${role}: wake-ups`, '/s', results, ({ wakeUps }) => wakeUps);
      contest.printRow(`idle ${role}: resident memory`, ' MB', new Map([[empty, base], ...results]), ({ bytes }) => bytes / MB);
    }
  } finally {
    for (const group of groups) await group[Symbol.asyncDispose]();
  }
}

async function startRoles(group: Group): Promise<Record<string, Child[]>> {
  const where = `file:${temporaryFolder()}`;
  const [host, guest] = [await group.start(where), await group.start(where)];
  return { host: [host.child], guest: [guest.child], 'member of `join`': await startMembers(group) };
}

async function startMembers(group: Group): Promise<Child[]> {
  const members = (await freePorts(MEMBERS)).map((port) => `127.0.0.1:${port}`);
  const common = { name: 'bench', members, secret: randomBytes(32).toString('hex') };
  const joined = await Promise.all(members.map((listen) => group.start({ join: { ...common, listen, dataDir: temporaryFolder() } })));
  return joined.map(({ child }) => child);
}

async function idleRounds(children: readonly Child[], { rounds, timeMs }: Omit<ContestOptions, 'contestants'>): Promise<Idle[]> {
  const read = async (): Promise<Usage> => {
    const usages = await Promise.all(children.map((child) => child.ask<Usage>('usage')));
    const mean = (key: keyof Usage): number => usages.reduce((sum, usage) => sum + usage[key], 0) / usages.length;
    return { atMs: mean('atMs'), processorMs: mean('processorMs'), wakeUps: mean('wakeUps'), bytes: mean('bytes') };
  };
  const results: Idle[] = [];
  for (let before = await read(); results.length < rounds;) {
    await sleep(timeMs * IDLE_ROUND_FACTOR);
    const after = await read();
    const perMs = (key: keyof Usage): number => (after[key] - before[key]) / (after.atMs - before.atMs);
    results.push({ share: perMs('processorMs'), wakeUps: perMs('wakeUps') * 1_000, bytes: after.bytes });
    before = after;
  }
  return results;
}

/** Prints the memory of each member at the end of its work, without a forced garbage collection. */
async function compareBusyMembers(contest: Contest<Program>, services: readonly Program[], flags: readonly string[]): Promise<void> {
  const results = new Map<Program, Usage[]>();
  for (const service of services.filter(({ isOurs }) => isOurs)) {
    await using group = new Group(service, flags);
    const usages = (await startMembers(group)).map((child) => child.ask(WORK).then(() => child.ask<Usage>('usage')));
    results.set(service, await Promise.all(usages));
  }
  contest.printRow(`${['busy member of `join`', ...flags].join(' with ')}: resident memory`, ' MB', results, ({ bytes }) => bytes / MB);
}

/** The processes of one program, which end together. */
class Group implements AsyncDisposable {
  readonly entrant: Program;
  readonly #flags: readonly string[];
  readonly #compileCache: string | undefined;
  readonly #children: Child[] = [];

  constructor(entrant: Program, flags: readonly string[] = [], compileCache?: string) {
    this.#compileCache = compileCache;
    this.#flags = flags;
    this.entrant = entrant;
  }

  /** Resolves when a new process is ready, with the time that this has taken. */
  async start(where: unknown = null): Promise<{ readonly child: Child; readonly ms: number }> {
    const beganMs = performance.now();
    const child = new Child(this.entrant.name, [this.entrant.program, JSON.stringify(where)], this.#flags, this.#compileCache);
    this.#children.push(child);
    await child.ask('start');
    return { child, ms: performance.now() - beganMs };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#children.map((child) => child.stop()));
  }
}
