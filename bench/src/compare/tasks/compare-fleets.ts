/** Measures what a queue costs a service of several processes (bench/peers/README.md). */
import { setTimeout as sleep } from 'node:timers/promises';
import { blame, type Contest, type Results } from '../contest.js';
import { rounded } from '../table.js';
import { Fleet, type FleetEntrant, TASKS_PER_SECOND } from './fleet.js';

/** The time for the work that follows the last task of a backlog, such as a snapshot. */
const REST_MS = 3_000;

export async function compareSteadyLoad(contest: Contest<FleetEntrant>, processes: number): Promise<void> {
  const { timeMs, warmupMs } = contest.options;
  const prepare = async (fleet: Fleet): Promise<void> => {
    for (let at = 0; at < processes; at++) await fleet.grow({ type: at < processes / 2 ? 'work' : 'count' });
    await fleet.flow(1.5 * warmupMs);
  };
  const results = await inFleets(contest, prepare, (fleet) => fleet.flow(3 * timeMs));
  contest.printRow(`${processes} processes, ${TASKS_PER_SECOND} tasks a second: processor time per task`, ' µs', results, (cpuUs) => cpuUs);
}

export async function compareBusyWorker(contest: Contest<FleetEntrant>, taskMs: number): Promise<void> {
  const { timeMs, warmupMs } = contest.options;
  const prepare = async (fleet: Fleet): Promise<void> => {
    await fleet.grow({ type: 'compute', taskMs });
    await fleet.grow({ type: 'count' });
    await fleet.timeAdds(warmupMs / 2);
  };
  const results = await inFleets(contest, prepare, (fleet) => fleet.timeAdds(timeMs));
  const worker = taskMs === 0 ? 'an idle worker' : `a worker that computes for ${taskMs / 1_000} s`;
  contest.printRow(`add beside ${worker}`, ' ms', results, (ms) => ms);
}

export async function compareScript(contest: Contest<FleetEntrant>, waiting: number): Promise<void> {
  const prepare = (fleet: Fleet): Promise<void> => fleet.grow({ type: 'fill', count: waiting }).then(() => sleep(REST_MS));
  const results = await inFleets(contest, prepare, (fleet) => fleet.runScript());
  contest.printRow(`a script adds one task to ${rounded(waiting, 9)} waiting ones`, ' ms', results, ({ ms }) => ms);
  contest.printRow('the same: memory of the script', ' MB', results, ({ scriptBytes }) => scriptBytes / 1e6);
  contest.printRow('the same: memory of the process that has added them', ' MB', results, ({ producerBytes }) => producerBytes / 1e6);
  contest.printRow('the same: memory of the server', ' MB', results, ({ serverBytes }) => serverBytes / 1e6);
}

/** Gives each entrant a new fleet, and measures them in alternating rounds. */
async function inFleets<T>(
  contest: Contest<FleetEntrant>,
  prepare: (fleet: Fleet) => Promise<void>,
  measure: (fleet: Fleet) => Promise<T>,
): Promise<Results<T, FleetEntrant>> {
  const { contestants } = contest.options;
  const fleets = new Map<FleetEntrant, Fleet>();
  try {
    for (const entrant of contestants) {
      const fleet = await Fleet.start(entrant);
      fleets.set(entrant, fleet);
      await prepare(fleet).catch(blame(entrant));
    }
    return await contest.rounds(contestants, (entrant) => measure(fleets.get(entrant) as Fleet));
  } finally {
    for (const fleet of fleets.values()) await fleet.stop();
  }
}
