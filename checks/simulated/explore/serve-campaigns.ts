/** The child's side of `Player`. */
import { inspect } from 'node:util';
import { Worker } from 'node:worker_threads';
import { SIGNALS } from '../../harness/command-line.ts';
import { serve } from '../../harness/remote.ts';
import { turn } from '../recipes/turn.ts';
import type { Campaign, Failure, Listed } from './campaign.ts';

export type Served = {
  list(): Listed[];
  play(name: string, seed: number): Promise<{ failure: Failure | undefined; rssBytes: number }>;
};

/** The processor time after which a seed counts as hung. The longest ones need seconds. */
const SEED_MS_MAX = 120_000;

export function serveCampaigns(campaigns: readonly Campaign[], seedMsMax = SEED_MS_MAX): void {
  const watchdog = new Worker(new URL('./watchdog.mjs', import.meta.url), { workerData: { seedMsMax, parentPid: process.ppid } });
  watchdog.unref();
  // Ctrl-C reaches this process too, and must not look like a crash. The parent ends it.
  for (const signal of Object.keys(SIGNALS)) process.on(signal, () => {});
  // Checks print their progress, and the test kit warns that a single run has reached little.
  console.log = () => {};
  console.warn = () => {};
  serve({
    list: () => campaigns.map(({ name, seedsMax }) => ({ name, seedsMax })),
    async play(name, seed) {
      const campaign = campaigns.find((each) => each.name === name) as Campaign;
      watchdog.postMessage(`${name}, seed ${seed}`);
      const message = await unlessStuck(faultOf(campaign, seed));
      watchdog.postMessage(undefined);
      const failure = message === undefined ? undefined : { message, details: detailsOf(campaign, seed) };
      return { failure, rssBytes: process.memoryUsage.rss() };
    },
  } satisfies Served);
}

async function faultOf(campaign: Campaign, seed: number): Promise<string | undefined> {
  try {
    const verdict = await campaign.play(seed);
    // An unhandled rejection must end the process during its own seed.
    await turn();
    return typeof verdict === 'object' ? `${verdict.property}: ${verdict.message}` : verdict;
  } catch (error) {
    return inspect(error, { depth: 0 });
  }
}

/** Returns a fault as soon as the event loop has nothing left that could end the run. */
async function unlessStuck(run: Promise<string | undefined>): Promise<string | undefined> {
  process.channel?.unref();
  const stuck = new Promise<string>((resolve) =>
    process.once('beforeExit', () => resolve('it waits for a promise that nothing can settle')),
  );
  const fault = await Promise.race([run, stuck]);
  process.removeAllListeners('beforeExit');
  process.channel?.ref();
  return fault;
}

function detailsOf({ check, details }: Campaign, seed: number): string | undefined {
  const [name, ...options] = check.split(' ');
  return details && ['npm run check', name, '--', ...options, details(seed)].join(' ');
}
