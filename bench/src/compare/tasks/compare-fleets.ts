/** Measures what a queue costs a service of several processes (bench/peers/README.md). */
import { setTimeout as sleep } from 'node:timers/promises';
import { blame, type Contest } from '../contest.js';
import { rounded } from '../table.js';
import { Fleet, type FleetEntrant, TASKS_PER_SECOND } from './fleet.js';

/** The time for the work that follows the last task of a backlog, such as a snapshot. */
const REST_MS = 3_000;

export async function compareSteadyLoad(contest: Contest<FleetEntrant>, processes: number): Promise<void> {
  const prepare = async (fleet: Fleet): Promise<void> => {
    for (let at = 0; at < processes; at++) await fleet.grow({ type: at < processes / 2 ? 'work' : 'count' });
  };
  const title = `${processes} processes, ${TASKS_PER_SECOND} tasks a second: CPU time per task`;
  await inFleets(contest, prepare, (fleetOf) => printCost(contest, title, ' µs', (entrant, ms) => fleetOf(entrant).flow(3 * ms)));
}

export async function compareBusyWorker(contest: Contest<FleetEntrant>, taskMs: number): Promise<void> {
  const prepare = async (fleet: Fleet): Promise<void> => {
    await fleet.grow({ type: 'compute', taskMs });
    await fleet.grow({ type: 'count' });
  };
  const title = `add beside ${taskMs === 0 ? 'an idle worker' : `a worker that computes for ${taskMs / 1_000} s`}`;
  await inFleets(contest, prepare, (fleetOf) => printCost(contest, title, ' ms', (entrant, ms) => fleetOf(entrant).timeAdds(ms)));
}

/** Warms each entrant until a cost has stopped falling, and then measures that cost. */
async function printCost(
  contest: Contest<FleetEntrant>,
  title: string,
  unit: string,
  costOf: (entrant: FleetEntrant, timeMs: number) => Promise<number>,
): Promise<void> {
  const { contestants, timeMs } = contest.options;
  await contest.warm(title, contestants, async (entrant, ms) => ({ perSecond: 1 / (await costOf(entrant, ms)) }));
  contest.printRow(title, unit, await contest.rounds(contestants, (entrant) => costOf(entrant, timeMs)), (cost) => cost);
}

export async function compareScript(contest: Contest<FleetEntrant>, waiting: number): Promise<void> {
  const prepare = (fleet: Fleet): Promise<void> => fleet.grow({ type: 'fill', count: waiting }).then(() => sleep(REST_MS));
  const results = await inFleets(contest, prepare, (fleetOf) =>
    contest.rounds(contest.options.contestants, (entrant) => fleetOf(entrant).runScript()),
  );
  contest.printRow(`a script adds one task to ${rounded(waiting, 9)} waiting ones`, ' ms', results, ({ ms }) => ms);
  contest.printRow('the same: memory of the script', ' MB', results, ({ scriptBytes }) => scriptBytes / 1e6);
  contest.printRow('the same: memory of the process that has added them', ' MB', results, ({ producerBytes }) => producerBytes / 1e6);
  contest.printRow('the same: memory of the server', ' MB', results, ({ serverBytes }) => serverBytes / 1e6);
}

/** Keeps a new fleet of each entrant running during `work`. */
async function inFleets<T>(
  contest: Contest<FleetEntrant>,
  prepare: (fleet: Fleet) => Promise<void>,
  work: (fleetOf: (entrant: FleetEntrant) => Fleet) => Promise<T>,
): Promise<T> {
  const { contestants } = contest.options;
  const fleets = new Map<FleetEntrant, Fleet>();
  try {
    for (const entrant of contestants) {
      const fleet = await Fleet.start(entrant);
      fleets.set(entrant, fleet);
      await prepare(fleet).catch(blame(entrant));
    }
    return await work((entrant) => fleets.get(entrant) as Fleet);
  } finally {
    for (const fleet of fleets.values()) await fleet.stop();
  }
}
