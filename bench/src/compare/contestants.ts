/** The servers that are compared. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { apacheCommand, requireApache } from '../../../checks/harness/apache.ts';
import { clientLines, type Place, serverLine, srvr, writeZooCfg } from '../../../checks/harness/server-process.ts';
import { type Build, buildOf, WORKING_TREE } from './builds.js';
import type { Launcher, Setup } from './cluster.js';
import { etcdLeads } from './etcd.js';
import type { Protocol } from './order.js';

/** The ticks after which a follower leaves a silent leader. A Quorate quorum needs only half. */
const SYNC_LIMIT = 5;

export interface Contestant extends Launcher {
  readonly protocol: Protocol;
  readonly isOurs: boolean;
  /** The programs of a contestant that is Quorate, from the working tree or from a commit. */
  readonly build?: Build | undefined;
}

interface QuorateOptions {
  /** The Node executable. */
  readonly node?: string | undefined;
  readonly nodeOptions?: readonly string[];
  /** Another build of the `quorate` command. */
  readonly program?: string | undefined;
}

export function quorate({ node = process.execPath, nodeOptions = [], program }: QuorateOptions = {}): Contestant {
  const command = [...nodeOptions, program ?? WORKING_TREE.pathOf('bin'), 'serve'];
  return {
    name: `Quorate on Node ${versionOf(node, 'give the path of a Node executable')}`,
    protocol: 'zookeeper',
    isOurs: true,
    build: program === undefined ? WORKING_TREE : undefined,
    configure: (member, members, setup) => [
      node,
      ...containerOptions(setup),
      ...command,
      zooCfgOf(member, members, setup),
      ...(setup.durable ? [] : ['--memory']),
    ],
    leads: zookeeperLeads,
  };
}

/** Returns the options with which Node behaves as it does in a small container. */
function containerOptions({ containerMib }: Setup): string[] {
  if (containerMib === undefined) return [];
  const limit = `--import=data:text/javascript,process.constrainedMemory=()=>${containerMib * 2 ** 20}`;
  return ['--max-old-space-size=256', '--max-semi-space-size=1', limit];
}

/** Returns Quorate as it was at a commit, as a peer. */
export function quorateAt(commit: string): Contestant {
  const build = buildOf(commit);
  return {
    name: commit,
    protocol: 'zookeeper',
    isOurs: false,
    build,
    configure: (member, members, setup) => quorate({ program: build.pathOf('bin') }).configure(member, members, setup),
    leads: zookeeperLeads,
  };
}

export function apache(): Contestant {
  requireApache();
  return {
    name: 'ZooKeeper',
    protocol: 'zookeeper',
    isOurs: false,
    configure(member, members, setup) {
      const java = setup.javaHeapMb === undefined ? [] : [`-Xmx${setup.javaHeapMb}m`];
      // Otherwise ZooKeeper keeps every snapshot and log.
      const file = zooCfgOf(member, members, setup, ['autopurge.purgeInterval=1']);
      return apacheCommand(file, java, { isStandalone: members.length === 1 });
    },
    leads: zookeeperLeads,
  };
}

/** Returns etcd. Its default election timeout of a second equals `SYNC_LIMIT` ticks of 200 ms. */
export function etcd(): Contestant {
  const url = (port: number): string => `http://127.0.0.1:${port}`;
  return {
    name: `etcd ${versionOf('etcd', "install Debian's etcd-server")}`,
    protocol: 'etcd',
    isOurs: false,
    configure: ({ sid, home, port, quorumPort }, members) => [
      'etcd',
      `--name=${sid}`,
      `--data-dir=${join(home, 'data')}`,
      `--listen-client-urls=${url(port)}`,
      `--advertise-client-urls=${url(port)}`,
      `--listen-peer-urls=${url(quorumPort)}`,
      `--initial-advertise-peer-urls=${url(quorumPort)}`,
      `--initial-cluster=${members.map((member) => `${member.sid}=${url(member.quorumPort)}`).join()}`,
      '--logger=zap',
      '--log-level=error',
    ],
    leads: etcdLeads,
  };
}

/** Returns the major and minor version of a program. @throws RangeError if it cannot be run. */
function versionOf(file: string, advice: string): string {
  const version = /\d+\.\d+/.exec(spawnSync(file, ['--version'], { encoding: 'utf8' }).stdout ?? '')?.[0];
  if (version === undefined) throw new RangeError(`cannot run ${file}: ${advice}`);
  return version;
}

/** Writes the configuration that ZooKeeper and Quorate share, and returns its path. */
function zooCfgOf(place: Place, places: readonly Place[], { tickTimeMs, zooCfgLines = [] }: Setup, more: readonly string[] = []): string {
  const ensemble = places.length > 1 ? ['initLimit=10', `syncLimit=${SYNC_LIMIT}`, ...places.map(serverLine)] : [];
  return writeZooCfg(place, [
    ...clientLines(place),
    'admin.enableServer=false',
    `tickTime=${tickTimeMs}`,
    ...ensemble,
    ...zooCfgLines,
    ...more,
  ]);
}

async function zookeeperLeads(port: number): Promise<boolean | undefined> {
  // A voter of a new ensemble may report itself as an observer until it has its vote.
  const mode = /^Mode: (leader|follower|standalone)$/m.exec(await srvr(port))?.[1];
  return mode === undefined ? undefined : mode !== 'follower';
}
