/** The queues that are compared, each with its servers. */
import { installPackages, isInstalled, peersFolder } from '../../peers.js';
import { built } from '../builds.js';
import { type Launcher, type Setup, THREE_DURABLE } from '../cluster.js';
import type { Entrant } from '../contest.js';
import type { Contestant } from '../contestants.js';
import { postgres, postgresProgram } from '../postgres.js';
import { FLUSH_ALWAYS, redis } from '../redis.js';
import { install } from '../weight/installation.js';

const PACKAGES = ['bullmq@6.9.0', 'ioredis@6.2.0', 'graphile-worker@0.18.0', 'pg@8.23.1'];
const FOLDER = `${peersFolder}tasks/`;
const QUEUE_SOURCES = 'packages/service/src/coordinator/queues';
const ONE_DURABLE: Setup = { ...THREE_DURABLE, servers: 1 };

/** The names for `--queues`. */
export const QUEUES = ['bullmq', 'graphile', 'no-flush', 'file', 'three'] as const;
export type QueueName = (typeof QUEUES)[number];

export interface TaskEntrant extends Entrant {
  /** The program of the service, and its arguments. */
  readonly command: readonly [string, ...string[]];
  /** The servers, unless they run within the service. */
  readonly servers?: { readonly launcher: Launcher; readonly setup: Setup };
}

/** Returns the chosen queues of a build of Quorate; none for any other contestant. */
export function queuesOf(launcher: Contestant, chosen: readonly QueueName[]): TaskEntrant[] {
  const { build, isOurs, name } = launcher;
  if (build?.has(QUEUE_SOURCES) !== true) return [];
  const entrant = (title: string): TaskEntrant => ({
    name: isOurs ? title : `${title} of ${name}`,
    isOurs,
    command: [build.pathOf('tasks/coordinator')],
  });
  const queues: TaskEntrant[] = [];
  if (chosen.includes('file')) queues.push(entrant('file:'));
  if (chosen.includes('three')) queues.push({ ...entrant('three servers'), servers: { launcher, setup: THREE_DURABLE } });
  return queues;
}

/** Returns the chosen peers that are available, and prints how to get the others. */
export function taskPeers(chosen: readonly QueueName[]): TaskEntrant[] {
  const peer = (name: string, library: 'bullmq' | 'graphile', launcher: Launcher): TaskEntrant => ({
    name,
    isOurs: false,
    command: [built('tasks/peer.js'), library, FOLDER],
    servers: { launcher, setup: ONE_DURABLE },
  });
  const peers: TaskEntrant[] = [];
  if (chosen.includes('bullmq')) peers.push(peer('BullMQ', 'bullmq', redis(...FLUSH_ALWAYS)));
  if (chosen.includes('no-flush')) peers.push(peer('BullMQ, no flush', 'bullmq', redis()));
  if (peers.length > 0 && !isInstalled('redis-server', 'redis-server')) peers.length = 0;
  if (chosen.includes('graphile') && isInstalled(postgresProgram('postgres'), 'postgresql'))
    peers.push(peer('graphile-worker', 'graphile', postgres));
  return peers.length > 0 && installPackages(PACKAGES, FOLDER) ? peers : [];
}

/** Returns BullMQ if it is chosen, and each build of Quorate. npm installs both. */
export function fleetEntrants(contestants: readonly Contestant[], chosen: readonly QueueName[]): Required<TaskEntrant>[] {
  const entrant = ({ name, isOurs }: Entrant, launcher: Launcher, ...args: string[]): Required<TaskEntrant> => ({
    name,
    isOurs,
    command: [built('tasks/fleet-member.js'), ...args],
    servers: { launcher, setup: ONE_DURABLE },
  });
  const peers = taskPeers(chosen.filter((name) => name === 'bullmq'));
  const builds = contestants.filter(({ build }) => build?.has(QUEUE_SOURCES));
  return [
    ...peers.map((peer) => entrant(peer, redis(...FLUSH_ALWAYS), 'bullmq', FOLDER)),
    ...builds.map((each) => entrant(each, each, 'quorate', install(each).folder)),
  ];
}
