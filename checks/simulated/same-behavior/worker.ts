/** The child process of one side. It plays the campaigns that its own sources have. */
import { Worker } from 'node:worker_threads';
import { realRandom, SeededRandom } from '@quorate/ports';
import { serve } from '../../harness/remote.ts';
import { CAMPAIGNS } from '../explore/campaigns.ts';
import { beginRecording } from './probes.ts';
import { RANDOM_INPUTS } from './random-inputs.ts';
import type { Recorded } from './recording.ts';

export type Served = { record: typeof record };

/** The processor time after which a seed counts as hung. */
const SEED_MS_MAX = 120_000;
/** A pid that no process can have. */
const FIXED_PID = 2 ** 30;

const workerData = { seedMsMax: SEED_MS_MAX, parentPid: process.ppid };
const watchdog = new Worker(new URL('../explore/watchdog.mjs', import.meta.url), { workerData });
watchdog.unref();

async function record(name: string, seed: number, focus: number | undefined): Promise<Recorded> {
  const campaign = [...CAMPAIGNS, RANDOM_INPUTS].find((each) => each.name === name);
  if (campaign === undefined) throw new RangeError('it has no such campaign; choose others with --only');
  watchdog.postMessage(`${name}, seed ${seed}`);
  // Some campaigns leave the passwords of sessions to chance.
  const random = new SeededRandom(seed);
  realRandom.uint32 = () => random.uint32();
  const recording = beginRecording(focus);
  try {
    const verdict = await campaign.play(seed);
    return recording.end(typeof verdict === 'object' ? `${verdict.property}: ${verdict.message}` : verdict);
  } catch (error) {
    return recording.end(String(error));
  } finally {
    watchdog.postMessage(undefined);
  }
}

// Machines store stack traces, and coordinators their pid. Both would differ between the sides.
Error.stackTraceLimit = 0;
Object.defineProperty(process, 'pid', { value: FIXED_PID });
console.log = () => {};
console.warn = () => {};
serve({ record });
