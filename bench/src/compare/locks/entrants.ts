/** The libraries for locks that are compared, each with its servers. */
import { installPackages, isInstalled, peersFolder } from '../../peers.js';
import { built } from '../builds.js';
import { type Launcher, type Setup, THREE_DURABLE } from '../cluster.js';
import type { Entrant } from '../contest.js';
import { type Contestant, etcd } from '../contestants.js';
import { FLUSH_ALWAYS, redis } from '../redis.js';

const PACKAGES = ['redis-semaphore@5.8.0', 'ioredis@5.9.2', 'etcd3@1.1.2', 'proper-lockfile@4.1.2'];

/** The names for `--locks`. */
export const LOCKS = ['redlock', 'redis', 'etcd', 'lockfile', 'coordinator', 'recipe', 'one-write', 'file'] as const;
export type LockName = (typeof LOCKS)[number];

export interface LockEntrant extends Entrant {
  readonly library: LockName;
  /** The program of the callers, and its arguments. */
  readonly command: readonly [string, ...string[]];
  /** The servers, unless the locks are for one machine. Entrants with one launcher share them. */
  readonly servers: { readonly launcher: Launcher; readonly setup: Setup } | undefined;
}

/** Returns the chosen locks of a build of Quorate, and their bound; none for another contestant. */
export function locksOf(launcher: Contestant, chosen: readonly LockName[]): LockEntrant[] {
  const { build, isOurs, name } = launcher;
  if (build === undefined) return [];
  const servers = { launcher, setup: THREE_DURABLE };
  const locks: LockEntrant[] = [];
  const add = (title: string, library: LockName, program: 'locks/coordinator' | 'locks/recipe'): void => {
    if (!chosen.includes(library)) return;
    const command = [build.pathOf(program)] as const;
    locks.push({
      name: isOurs ? title : `${title} of ${name}`,
      isOurs,
      library,
      command,
      servers: library === 'file' ? undefined : servers,
    });
  };
  if (build.has('packages/service')) {
    add('coordinator.locks', 'coordinator', 'locks/coordinator');
    add('file:', 'file', 'locks/coordinator');
  }
  add('Lock.run', 'recipe', 'locks/recipe');
  if (isOurs && chosen.includes('one-write'))
    locks.push({ name: 'one setData', isOurs: false, library: 'one-write', command: [built('locks/one-write.js')], servers });
  return locks;
}

/** Returns the chosen peers that are available, and prints how to get the others. */
export function lockPeers(chosen: readonly LockName[]): LockEntrant[] {
  const folder = `${peersFolder}locks/`;
  const peer = (name: string, library: LockName, launcher?: Launcher, servers = 3): LockEntrant => ({
    name,
    isOurs: false,
    library,
    command: [built('locks/peer.js'), library, folder],
    servers: launcher && { launcher, setup: { ...THREE_DURABLE, servers } },
  });
  const peers: LockEntrant[] = [];
  if (chosen.includes('redlock')) peers.push(peer('Redlock', 'redlock', redis(...FLUSH_ALWAYS)));
  if (chosen.includes('redis')) peers.push(peer('one Redis, no flush', 'redis', redis(), 1));
  if (peers.length > 0 && !isInstalled('redis-server', 'redis-server')) peers.length = 0;
  if (chosen.includes('etcd') && isInstalled('etcd', 'etcd-server')) peers.push(peer('etcd3', 'etcd', etcd()));
  if (chosen.includes('lockfile')) peers.push(peer('proper-lockfile', 'lockfile'));
  return peers.length > 0 && installPackages(PACKAGES, folder) ? peers : [];
}
